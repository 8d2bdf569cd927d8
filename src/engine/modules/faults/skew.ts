import { number } from '../../contract/params.ts';
import { defineFault } from '../../contract/fault.ts';

const params = {
  spread: number({
    label: 'Max clock drift',
    help: 'Each clock’s rate is drawn uniformly within this margin of real time.',
    default: 0.1,
    min: 0,
    max: 0.9,
    percent: true,
    step: 0.01,
  }),
};

/** Gives each agent a constant clock drift, which scales the duration of all its timers. */
export const skew = defineFault<typeof params, null>({
  id: 'skew',
  label: 'Clock skew',
  summary: 'Clocks run fast or slow, so timers fire early on some agents and late on others.',
  listing: { topic: 'agentFaults', tagline: 'Timers fire early or late' },
  words: 'clock drift, time synchronization, NTP',
  source:
    'Drifting clocks; Lamport & Melliar-Smith, Synchronizing clocks in the presence of faults, JACM 32(1), 1985.',
  profile: { needs: ['timers'] },
  params,
  init(host, values) {
    for (let agent = 0; agent < host.n; agent++)
      host.skew[agent] = 1 + values.spread * (2 * host.moduleRandom.uniform() - 1);
    return null;
  },
});
