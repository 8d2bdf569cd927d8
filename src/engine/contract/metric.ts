import type { MetricInfo, Verdict } from './frame.ts';
import type { Host } from './host.ts';
import type { Pausing } from './pausing.ts';

/**
 * What a part measures: its words, and how it is read from the part's own state at any moment. Reading changes nothing. NaN where there is
 * nothing to say yet, such as the mean of no tasks.
 *
 *     { id: 'elections', label: 'Candidacies', unit: '', help: 'How often …', read: ({ elections }) => elections }
 */
export interface Metric<S = unknown, V = unknown> extends MetricInfo {
  read(state: S, host: Host, values: V): number | Pausing<number>;
}

/** A metric's name in a world: the path of its layer, or "world", and its id: "environment.stepsRight". */
export type FullName = `${string}.${string}`;

/** What every world counts, whatever it is made of. */
export interface Counts {
  /** Simulated seconds. */
  readonly now: number;
  /** 1 for a running agent, 0 for a crashed one. */
  readonly alive: Uint8Array;
  /** How often agents went down and came back, and the seconds they were down until a time, over all of them. */
  readonly outages: {
    readonly falls: number;
    readonly returns: number;
    secondsUntil(now: number): number;
  };
  /** How the run was ended, where something has ended it. */
  readonly verdict: Verdict | null;
  /** Messages that told their receivers nothing new. */
  readonly redundant: number;
  /** Messages since the start; `inFlight`: at this moment. */
  readonly wire: {
    readonly sent: number;
    readonly delivered: number;
    readonly dropped: number;
    readonly inFlight: number;
    readonly bytes: number;
    /** Messages that each agent has sent. */
    readonly sentBy: Uint32Array;
  };
}

/**
 * A number that every world has. To add one, write such a file and name it in metrics/index.ts:
 *
 *     export const sent: WorldMetric = { id: 'sent', label: 'Messages sent', unit: '', help: '…', read: ({ wire }) => wire.sent };
 */
export interface WorldMetric extends MetricInfo {
  read(counts: Counts): number;
}
