// The state of averaging in synchronous rounds (rounds.ts), and the metrics and glyph that read it.

import type { Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { createSeenSet, type SeenSet } from '../seenSet.ts';

/** The table of an agent's latest update (scene.ts) is drawn only for this many agents or fewer. */
const MAX_EXPLAINED_AGENTS = 12;

/** The terms of one agent's weighted mean, and the value that it took. */
export interface RoundUpdate {
  own: number;
  /** Σ weight × value and Σ weight over the values received. */
  weightedSum: number;
  totalWeight: number;
  next: number;
}

export interface RoundState {
  /** Each agent's current value. */
  x: Float64Array;
  initial: Float64Array;
  /** The range of the initial values. */
  low: number;
  high: number;
  /** Σ weight × value and Σ weight over the values that each agent has received in this round. */
  weightedSum: Float64Array;
  totalWeight: Float64Array;
  /** When this round started. Messages sent earlier are late and are ignored. */
  roundStartedAt: number;
  round: number;
  /** Messages sent and accepted in this round. */
  sent: number;
  received: number;
  /** Late messages in all rounds. */
  late: number;
  /** Whether the network can duplicate this round's messages. */
  mayDuplicate: boolean;
  /** If so, the links that have already delivered a value, as to × n + from. */
  deliveredLinks: Set<number>;
  /** The hashes of this round's messages, sent minus received, so that a duplicate cannot pass for a lost one. */
  checksum: number;
  /** The largest change of a value in the last round. Infinity before the first update. */
  maxChange: number;
  /** Whether every message of the last round arrived in time and all agents were honest. */
  wasComplete: boolean;
  /** For the picture: the updates of the last round, by agent. Null unless the run is small and recorded. */
  updates: Map<number, RoundUpdate> | null;
  seen: SeenSet;
}

export function createRoundState(host: Host, x: Float64Array): RoundState {
  return {
    x,
    initial: x.slice(),
    low: x.reduce((min, value) => Math.min(min, value), Infinity),
    high: x.reduce((max, value) => Math.max(max, value), -Infinity),
    weightedSum: new Float64Array(host.n),
    totalWeight: new Float64Array(host.n),
    roundStartedAt: 0,
    round: 0,
    sent: 0,
    received: 0,
    late: 0,
    mayDuplicate: false,
    deliveredLinks: new Set(),
    checksum: 0,
    maxChange: Infinity,
    wasComplete: true,
    updates: host.log && host.n <= MAX_EXPLAINED_AGENTS ? new Map() : null,
    seen: createSeenSet(host),
  };
}

export const roundMetrics: readonly Metric<RoundState>[] = [
  {
    id: 'moved',
    label: 'Max change',
    unit: '',
    help: 'Largest change of a value in the last round.',
    read: ({ maxChange }) => (maxChange === Infinity ? 0 : maxChange),
  },
  {
    id: 'late',
    label: 'Late messages',
    unit: '',
    better: 'less',
    help: 'Values ignored because they arrived after their round.',
    read: ({ late }) => late,
  },
  {
    id: 'rounds',
    label: 'Rounds',
    unit: '',
    help: 'Averaging rounds started so far.',
    axis: 'round',
    read: ({ round }) => round,
  },
];

export const valueGlyph = (label: string): Glyph<RoundState> => ({
  kind: 'number',
  label,
  read: ({ x }, _host, _values, agent) => x[agent],
});
