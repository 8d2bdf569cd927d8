import type { Entry } from './entry.ts';
import { number, type Params, type ValuesOf } from './params.ts';
import type { Chance } from './chance.ts';

/** A latency model. Loss, jitter and the other `common` parameters are applied by the kernel. */
export interface Network<P extends Params = Params> extends Entry<P> {
  /**
   * Draws the latency of one hop in seconds. `distance` is the link's length in the unit square if `spatial`
   * is set, otherwise 0.5.
   */
  draw(values: ValuesOf<P>, chance: Chance, distance: number): number;
  /**
   * An optional optimization for models whose `draw` is a function of one `chance.uniform()`. It replaces each
   * of the first `count` uniform numbers, at most 64, with exactly the latency that `draw` would return.
   */
  quantiles?(values: ValuesOf<P>, numbers: Float64Array, count: number): void;
  /** Mean latency of one hop, in seconds. */
  mean(values: ValuesOf<P>): number;
  /** True if every message takes the same time, so that arrivals come in the order of sending. */
  constant?: boolean;
  /** True if `draw` uses the distance. */
  spatial?: boolean;
}

/** Parameters that every network has. */
export const common = {
  jitter: number({
    label: 'Jitter',
    help: 'Maximum extra latency per message, drawn uniformly.',
    default: 0,
    min: 0,
    max: 5,
    step: 0.01,
    unit: 's',
    live: true,
  }),
  loss: number({
    label: 'Packet loss',
    words: 'message loss, drop rate, lossy network',
    percent: true,
    help: 'Probability that a message is dropped, independently of others.',
    default: 0,
    min: 0,
    max: 0.95,
    step: 0.01,
    live: true,
  }),
  duplication: number({
    label: 'Duplication',
    percent: true,
    help: 'Probability that a message is delivered twice.',
    default: 0,
    min: 0,
    max: 0.95,
    step: 0.01,
    live: true,
  }),
  reordering: number({
    label: 'Reordering',
    percent: true,
    help: 'Probability that a message is delayed by up to three times the mean latency.',
    default: 0,
    min: 0,
    max: 0.95,
    step: 0.01,
    live: true,
  }),
  bandwidth: number({
    label: 'Bandwidth',
    compareNotes: [
      {
        lists: ['protocol', 'protocol.mode'],
        text: 'Each agent has a sending limit',
        when: [{ key: 'network.bandwidth', not: 0 }],
      },
      // Under the whole list, readers would take it for the reason why a star loses.
      {
        lists: ['topology'],
        text: 'Its links share a sending limit',
        when: [
          { key: 'network.bandwidth', not: 0 },
          { key: 'topology', is: ['complete'] },
        ],
      },
    ],
    zeroLabel: 'No limit',
    help: 'Outgoing bytes per second per agent. Excess messages are queued. 0 means unlimited.',
    default: 0,
    min: 0,
    max: 1e6,
    step: 1000,
    unit: 'B/s',
    live: true,
  }),
  between: number({
    label: 'Inter-group latency',
    help: 'Latency multiplier for links between groups (clusters, levels) of the topology.',
    default: 1,
    min: 0.1,
    max: 100,
    step: 0.1,
    scale: 'log',
    unit: '×',
    live: true,
  }),
} satisfies Params;

export type Common = ValuesOf<typeof common>;

/** The mean latency parameter of every network. */
export const meanSeconds = number({
  label: 'Latency',
  words: 'delay, lag, ping, RTT',
  help: 'Mean one-way latency of a link.',
  default: 0.4,
  min: 0.0001,
  max: 10,
  step: 0.001,
  scale: 'log',
  unit: 's',
  live: true,
});
