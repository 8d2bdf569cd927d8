import { number } from '../../contract/params.ts';
import type { Fault } from '../../contract/fault.ts';
import type { Listing } from '../../contract/listing.ts';
import { defineNetworkFault } from './schedule/network.ts';

const params = {
  share: number({
    label: 'Messages affected',
    help: 'Probability that a message is affected during a burst.',
    default: 0.3,
    min: 0,
    max: 0.95,
    percent: true,
    step: 0.05,
    live: true,
  }),
};

/** A burst fault's catalog entry, and the timeline's texts for the start and the end of a burst. */
interface BurstTexts {
  label: string;
  summary: string;
  listing: Listing;
  words?: string;
  source: string;
  period: string;
  endNote: string;
}

/** Defines a fault that raises the network's loss, duplication or reordering probability during bursts. */
export const defineBurstFault = (
  key: 'loss' | 'duplication' | 'reordering',
  { period, endNote, ...entry }: BurstTexts,
): Fault =>
  defineNetworkFault({
    id: key,
    ...entry,
    profile: { needs: ['messages'], dropsMessages: key === 'loss' },
    params,
    betweenSeconds: 10,
    lastsSeconds: 5,
    inject(host, { share }) {
      host.raiseNetwork(key, share);
      host.note(key, `${period} started.`, undefined, 'bad', period);
    },
    update: (host, { share }) => host.raiseNetwork(key, share),
    recover(host) {
      host.raiseNetwork(key, 0);
      host.note(key, endNote, undefined, 'good');
    },
  });
