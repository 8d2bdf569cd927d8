/**
 * Averages the Q-tables that agents share, although they arrive late. `sharing.ts` calls `takeSnapshot` when
 * the agents send their tables, and `mergeTable` when one arrives.
 *
 * A peer's table dates from an earlier step, so averaging it into the current table would erase part of what
 * the agent has learned since. Instead, the agent averages it with its own snapshot from that step, and adds
 * the difference to its current table. For example, an agent had Q = 2 when a peer sent Q = 6, and has since
 * learned Q = 3. With weights of 3 to 1 the mean of 2 and 6 is 3, so the correction is +1, and its Q becomes 4.
 *
 * The agent's own learning may already have closed the gap, and then the correction overshoots. With a latency just
 * under the sharing interval, that resonates. So a late table gets less weight, and no correction takes a value
 * further outside the range of the two tables.
 *
 * Each array of tables holds those of all agents, one after another.
 */
import type { Host } from '../../../contract/host.ts';
import type { Resumable } from '../../../contract/resumable.ts';
import type { Range, SharedTable } from './sharedItems.ts';

/** How many peers' tables the agent's own counts for, if it has taken a step since they were sent. */
const OWN_WEIGHT_IF_LATE = 3;

/** All agents' tables at one sharing step. */
interface Snapshot {
  /** Frozen, so that saved simulation states share it instead of copying it. */
  readonly data: Readonly<{
    step: number;
    /** The tables minus `corrections` at that step, which leaves what each agent had learned by itself. */
    tables: Float64Array;
  }>;
  /** The number of peer tables that each agent has averaged into this snapshot. */
  readonly mergedCount: Int32Array;
}

export interface TableAveraging {
  /**
   * The sum of all changes that averaging has made to each table entry. A snapshot plus the latest corrections
   * is the agent's table of that step, with every merge so far applied to it. Without this, overlapping
   * exchanges would correct the same difference twice.
   */
  corrections: Float64Array;
  /** Oldest first. */
  snapshots: Snapshot[];
  /** The range of each agent's table at the latest snapshot. */
  ranges: Range[];
}

export const createTableAveraging = (size: number): TableAveraging => ({
  corrections: new Float64Array(size),
  snapshots: [],
  ranges: [],
});

/** Records the tables of all agents, and drops snapshots that are older than any table in transit. */
export function* takeSnapshot(
  { corrections, snapshots, ranges }: TableAveraging,
  host: Host,
  current: Float64Array,
  step: number,
): Resumable {
  const tables = new Float64Array(current.length);
  const tableSize = current.length / host.n;
  for (let agent = 0; agent < host.n; agent++) {
    let min = Infinity;
    let max = -Infinity;
    for (let i = agent * tableSize; i < (agent + 1) * tableSize; i++) {
      const value = current[i];
      tables[i] = value - corrections[i];
      if (value < min) min = value;
      if (value > max) max = value;
    }
    ranges[agent] = { min, max };
    yield;
  }
  snapshots.push({ data: Object.freeze({ step, tables }), mergedCount: new Int32Array(host.n) });
  // At most `items.capacity` tables are in transit at once, and an exchange sends one per agent.
  const exchangesInTransit = Math.ceil(host.items.capacity / host.n);
  if (snapshots.length > exchangesInTransit + 1) snapshots.shift();
}

/**
 * Averages a peer's table, which was sent at `step`, into the agent's table in `current`. `resetAt` is the
 * step at which the agent last forgot everything, and `time` the number of completed steps.
 */
export function mergeTable(
  { corrections, snapshots, ranges }: TableAveraging,
  current: Float64Array,
  agent: number,
  resetAt: number,
  time: number,
  peer: SharedTable,
): void {
  const { table, step } = peer;
  const snapshot = snapshots.findLast(({ data }) => data.step <= step) ?? snapshots[0];
  snapshot.mergedCount[agent] += 1;
  const ownWeight = time > step + 1 ? OWN_WEIGHT_IF_LATE : 1;
  // A running mean, in which all peers' tables of this step count equally.
  const weight = 1 / (ownWeight + snapshot.mergedCount[agent]);
  const offset = agent * table.length;
  const range = { min: Math.min(peer.min, ranges[agent].min), max: Math.max(peer.max, ranges[agent].max) };
  const isSnapshotForgotten = snapshot.data.step < resetAt;
  if (isSnapshotForgotten) mergeWithCurrent(current, corrections, offset, table, weight);
  else mergeWithSnapshot(current, corrections, snapshot.data.tables, offset, table, weight, range);
}

/** Moves the agent's table, which starts at `offset`, towards the peer's by `weight`. */
function mergeWithCurrent(
  current: Float64Array,
  corrections: Float64Array,
  offset: number,
  peerTable: Readonly<Float64Array>,
  weight: number,
): void {
  for (let i = 0; i < peerTable.length; i++) {
    const correction = weight * (peerTable[i] - current[offset + i]);
    current[offset + i] += correction;
    corrections[offset + i] += correction;
  }
}

/**
 * The same, but the peer's table is compared with the agent's snapshot. This is the hot loop of policy sharing,
 * and `| 0` spares the JIT an overflow check per entry.
 */
function mergeWithSnapshot(
  current: Float64Array,
  corrections: Float64Array,
  snapshot: Float64Array,
  offset: number,
  peerTable: Readonly<Float64Array>,
  weight: number,
  { min, max }: Range,
): void {
  const tableSize = peerTable.length | 0;
  const centre = (min + max) / 2;
  const radius = (max - min) / 2;
  for (let i = 0, index = offset | 0; i < tableSize; i++, index = (index + 1) | 0) {
    const earlierCorrections = corrections[index];
    const ownValue = snapshot[index] + earlierCorrections;
    let correction = weight * (peerTable[i] - ownValue);
    const value = current[index];
    if (Math.abs(value + correction - centre) > radius)
      correction = Math.min(Math.max(correction, Math.min(0, min - value)), Math.max(0, max - value));
    corrections[index] = earlierCorrections + correction;
    current[index] = value + correction;
  }
}
