import type { Host } from '../../../contract/host.ts';
import { choice, integer, number, type ValuesOf } from '../../../contract/params.ts';
import { estimateTimeout, type RttEstimate } from './roundTrip.ts';

/** The size parameter of mitigations that acknowledge messages. */
export const headerBytes = integer({
  label: 'Ack size',
  help: 'Size of an acknowledgement, also added to each message as a header.',
  default: 40,
  min: 0,
  max: 1000,
  unit: 'B',
  live: true,
});

/** The parameters of mitigations that use a fixed or an adaptive timeout. */
export const timeoutParams = {
  patience: choice<'learned' | 'fixed'>({
    label: 'Timeout mode',
    words: 'adaptive timeout, RTO',
    help: 'How the response timeout is set.',
    default: 'learned',
    options: [
      {
        value: 'learned',
        label: 'Adaptive',
        help: 'Mean response time plus four mean deviations (Jacobson 1988).',
      },
      { value: 'fixed', label: 'Fixed' },
    ],
    live: true,
  }),
  waitSeconds: number({
    label: 'Timeout',
    help: 'Fixed time to wait for each response.',
    default: 1,
    min: 0.001,
    max: 1000,
    scale: 'log',
    unit: 's',
    live: true,
    when: { key: 'patience', is: ['fixed'] },
  }),
};

/** The timeout in seconds. An adaptive timeout is `initialSeconds` until the first round-trip sample. */
export const currentTimeout = (
  { patience: mode, waitSeconds }: ValuesOf<typeof timeoutParams>,
  rtt: RttEstimate,
  initialSeconds: number,
): number => (mode === 'fixed' ? waitSeconds : estimateTimeout(rtt, initialSeconds));

/** The timeout before the first sample, in expected round trips. */
const INITIAL_ROUND_TRIPS = 3;

export const initialTimeout = ({ expectedLatencySeconds }: Host): number =>
  2 * INITIAL_ROUND_TRIPS * expectedLatencySeconds;
