/**
 * Averages Q-tables that arrive late. A peer's table is a snapshot from an earlier step, so averaging it into
 * the current table would erase part of what the agent has learned since. Instead, the agent averages it with
 * its own snapshot from that step, and adds (mean − own snapshot) to its current table.
 */
import type { Host } from '../../../contract/host.ts';
import type { Resumable } from '../../../contract/resumable.ts';
import type { SharedTable } from './sharedItems.ts';

/** All agents' tables at one sharing step. */
interface Snapshot {
  /**
   * Frozen, so that saved simulation states share it. The tables are stored minus `corrections` at that step.
   */
  readonly data: Readonly<{ step: number; tables: Float64Array }>;
  /** The number of peer tables that each agent has averaged into this snapshot. */
  readonly mergedCount: Int32Array;
}

export interface TableAveraging {
  /**
   * The sum of all changes that averaging has made to each table entry. Adding it to a snapshot gives the
   * current table without the agent's own learning since then. This keeps overlapping exchanges stable.
   */
  corrections: Float64Array;
  /** Oldest first. */
  snapshots: Snapshot[];
}

export const createTableAveraging = (size: number): TableAveraging => ({
  corrections: new Float64Array(size),
  snapshots: [],
});

/** Records the tables of all agents, and drops snapshots that no item in transit can refer to. */
export function* takeSnapshot(
  { corrections, snapshots }: TableAveraging,
  host: Host,
  current: Float64Array,
  step: number,
): Resumable {
  const tables = new Float64Array(current.length);
  const width = current.length / host.n;
  for (let agent = 0; agent < host.n; agent++) {
    for (let i = agent * width; i < (agent + 1) * width; i++) tables[i] = current[i] - corrections[i];
    yield;
  }
  snapshots.push({ data: Object.freeze({ step, tables }), mergedCount: new Int32Array(host.n) });
  const exchangesInTransit = Math.ceil(host.items.capacity / host.n);
  if (snapshots.length > exchangesInTransit + 1) snapshots.shift();
}

/**
 * Averages a peer's table from `step` into the agent's part of `current`. All tables of a step count equally.
 */
export function mergeTable(
  { corrections, snapshots }: TableAveraging,
  current: Float64Array,
  agent: number,
  resetAt: number,
  { table, step }: SharedTable,
): void {
  const snapshot = snapshots.findLast(({ data }) => data.step <= step) ?? snapshots[0];
  snapshot.mergedCount[agent] += 1;
  const weight = 1 / (1 + snapshot.mergedCount[agent]);
  const offset = agent * table.length;
  // A snapshot from before a reset holds what the agent has forgotten.
  if (snapshot.data.step < resetAt) {
    for (let i = 0; i < table.length; i++) {
      const correction = weight * (table[i] - current[offset + i]);
      current[offset + i] += correction;
      corrections[offset + i] += correction;
    }
  } else mergeWithSnapshot(current, corrections, snapshot.data.tables, offset, table, weight);
}

/** The hot loop of policy sharing. `| 0` spares the JIT an overflow check per entry. */
function mergeWithSnapshot(
  current: Float64Array,
  corrections: Float64Array,
  snapshot: Float64Array,
  offset: number,
  table: Readonly<Float64Array>,
  weight: number,
): void {
  const width = table.length | 0;
  for (let i = 0, index = offset | 0; i < width; i++, index = (index + 1) | 0) {
    const corrected = corrections[index];
    const correction = weight * (table[i] - (snapshot[index] + corrected));
    corrections[index] = corrected + correction;
    current[index] += correction;
  }
}
