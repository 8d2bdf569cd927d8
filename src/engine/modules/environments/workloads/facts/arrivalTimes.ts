/**
 * Records when the updates that a protocol spreads reach each agent. It has two representations, a log and a
 * table (see `ArrivalTimes`), and the functions here hide which one is in use.
 */
import { incrementAll } from '../../../../math/tally.ts';

/** Arrivals indexed by agent. */
interface ArrivalTable {
  /** When each agent received the newest update, or Infinity if it has not. */
  receivedAt: Float64Array;
  /** How many updates each agent has received. */
  receivedCount: Uint32Array;
}

/** Arrivals of the first update in chronological order. The capacity is the number of agents. */
interface ArrivalLog {
  agents: Int32Array;
  times: Float64Array;
  count: number;
}

/**
 * Records when updates reach agents. In a large simulation, random writes to a table would cost more than the
 * rest of a delivery. Arrivals are therefore appended to a log, which is converted to a table when a second
 * update appears or the log is full.
 */
export interface ArrivalTimes {
  arrivals: ArrivalLog | ArrivalTable;
  /** 1 for each agent that has received any update. That includes all agents below `informedBelow`. */
  informed: Uint8Array;
  informedBelow: number;
}

const isLog = (arrivals: ArrivalLog | ArrivalTable): arrivals is ArrivalLog => 'count' in arrivals;

/** A run that is recorded for display starts with the table, because the node colours read it in every frame. */
export function createArrivals(n: number, isRecorded: boolean): ArrivalLog | ArrivalTable {
  const times = new Float64Array(n).fill(Infinity);
  return isRecorded
    ? { receivedAt: times, receivedCount: new Uint32Array(n) }
    : { agents: new Int32Array(n), times, count: 0 };
}

export const firstUninformed = ({ informed, informedBelow }: ArrivalTimes): number | null =>
  informedBelow < informed.length ? informedBelow : null;

function markInformed(state: ArrivalTimes, agent: number): void {
  const { informed } = state;
  informed[agent] = 1;
  if (agent !== state.informedBelow) return;
  const next = informed.indexOf(0, agent);
  state.informedBelow = next < 0 ? informed.length : next;
}

/** The arrivals as a table, without converting the state. */
export const readTable = (state: ArrivalTimes): ArrivalTable => ({
  receivedAt: readReceivedAt(state),
  receivedCount: readReceivedCount(state),
});

export function readReceivedAt({ arrivals }: ArrivalTimes): Float64Array {
  if (!isLog(arrivals)) return arrivals.receivedAt;
  const { agents, times, count } = arrivals;
  const receivedAt = new Float64Array(agents.length).fill(Infinity);
  for (let i = 0; i < count; i++) receivedAt[agents[i]] = times[i];
  return receivedAt;
}

export function readReceivedCount({ arrivals }: ArrivalTimes): Uint32Array {
  if (!isLog(arrivals)) return arrivals.receivedCount;
  const receivedCount = new Uint32Array(arrivals.agents.length);
  incrementAll(receivedCount, arrivals.agents, arrivals.count);
  return receivedCount;
}

function convertToTable(state: ArrivalTimes): ArrivalTable {
  if (isLog(state.arrivals)) state.arrivals = readTable(state);
  return state.arrivals;
}

export function recordArrival(state: ArrivalTimes, agent: number, isNewest: boolean, now: number): void {
  const { arrivals } = state;
  markInformed(state, agent);
  if (isLog(arrivals) && isNewest && arrivals.count < arrivals.agents.length) {
    arrivals.agents[arrivals.count] = agent;
    arrivals.times[arrivals.count++] = now;
    return;
  }
  const { receivedAt, receivedCount } = convertToTable(state);
  receivedCount[agent] += 1;
  if (isNewest) receivedAt[agent] = now;
}

/** Equivalent to `recordArrival` for each of the agents. */
export function recordArrivals(
  state: ArrivalTimes,
  agents: Int32Array,
  isNewest: boolean,
  now: number,
): void {
  const { arrivals } = state;
  for (let i = 0; i < agents.length; i++) markInformed(state, agents[i]);
  if (isLog(arrivals) && isNewest && arrivals.count + agents.length <= arrivals.agents.length) {
    arrivals.agents.set(agents, arrivals.count);
    arrivals.times.fill(now, arrivals.count, arrivals.count + agents.length);
    arrivals.count += agents.length;
    return;
  }
  const { receivedAt, receivedCount } = convertToTable(state);
  incrementAll(receivedCount, agents, agents.length);
  if (isNewest) for (let i = 0; i < agents.length; i++) receivedAt[agents[i]] = now;
}

/** Resets the arrival times when a new update becomes the newest. */
export function resetArrivalTimes(state: ArrivalTimes): void {
  const { arrivals } = state;
  // The log's `times` has one entry per agent, and so is reused for the table.
  if (isLog(arrivals))
    state.arrivals = { receivedAt: arrivals.times.fill(Infinity), receivedCount: readReceivedCount(state) };
  else arrivals.receivedAt.fill(Infinity);
}
