import { choice, integer, toggle, type ValuesOf } from '../../../../contract/params.ts';
import { contactLoss, mode, periodSeconds, timing } from '../../shared/gossipTiming.ts';

/** The variations of rumour mongering in Demers et al. 1987, section 1.4. */
export const params = {
  mode: { ...mode, default: 'push' as const },
  response: choice({
    label: 'Loss of interest',
    isDesign: true,
    help: 'With feedback, only contacts that already knew the rumour count towards stopping. Blind counts every contact.',
    default: 'feedback',
    options: [
      { value: 'feedback', label: 'Feedback' },
      { value: 'blind', label: 'Blind' },
    ],
    live: true,
  }),
  tiring: choice({
    label: 'Stopping rule',
    isDesign: true,
    help: 'Counter stops after k counted contacts. Coin stops with probability 1/k after each.',
    default: 'counter',
    options: [
      { value: 'counter', label: 'Counter' },
      { value: 'coin', label: 'Coin' },
    ],
    live: true,
  }),
  k: integer({
    label: 'Stopping threshold k',
    help: 'Counted contacts before an agent stops spreading: exactly k (counter) or k on average (coin).',
    default: 2,
    min: 1,
    max: 50,
    live: true,
  }),
  reset: toggle({
    label: 'Reset counter',
    help: 'A contact that did not know the rumour resets the counter to 0.',
    default: true,
    live: true,
    when: { key: 'tiring', is: ['counter'] },
  }),
  judged: choice({
    label: 'Feedback based on',
    help: 'When two senders reach an uninformed agent in one round, both count as useful (round start) or only the first (current state).',
    default: 'round',
    options: [
      { value: 'round', label: 'State at round start' },
      { value: 'live', label: 'Current state' },
    ],
    live: true,
    when: { key: 'timing', is: ['rounds'] },
  }),
  fanout: integer({
    label: 'Fanout',
    help: 'Number of peers each agent contacts per round.',
    words: 'fan-out',
    default: 1,
    min: 1,
    max: 16,
    countsAgents: 'allButOne',
    live: true,
  }),
  connectionLimit: integer({
    label: 'Connection limit',
    help: 'Maximum contacts an agent accepts per round. 0 means unlimited.',
    zeroLabel: 'No limit',
    default: 0,
    min: 0,
    max: 100,
    live: true,
    when: { key: 'timing', is: ['rounds'] },
  }),
  hunts: integer({
    label: 'Hunt limit',
    help: 'Number of other peers that a rejected agent tries in the same round.',
    default: 0,
    min: 0,
    max: 10,
    live: true,
    when: { key: 'timing', is: ['rounds'] },
  }),
  timing,
  periodSeconds: { ...periodSeconds, default: 2 },
  contactLoss,
};

export type Values = ValuesOf<typeof params>;
