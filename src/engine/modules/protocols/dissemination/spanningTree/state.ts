import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';

/** A child is dropped if its last Join is more than this many Hellos old. */
const MAX_MISSED_JOINS = 2;

interface Child {
  id: number;
  /** The parent's Hello sequence number when this child's last Join arrived. */
  joinedAt: number;
}

/** Each agent's position in the tree of the root that it currently accepts. A missing root or parent is NO_AGENT. */
export interface TreeState {
  seen: SeenSet;
  root: Int32Array;
  parent: Int32Array;
  /** The sequence number of the latest Hello that each agent has accepted. */
  sequence: Int32Array;
  /** When that Hello arrived, in seconds. */
  lastHelloAt: Float64Array;
  children: Child[][];
  parentChanges: number;
}

export function createTreeState(host: Host): TreeState {
  const createUnset = () => new Int32Array(host.n).fill(NO_AGENT);
  return {
    seen: createSeenSet(host),
    root: createUnset(),
    parent: createUnset(),
    sequence: new Int32Array(host.n),
    lastHelloAt: new Float64Array(host.n).fill(-Infinity),
    children: Array.from({ length: host.n }, () => []),
    parentChanges: 0,
  };
}

export function addChild({ children }: TreeState, agent: number, child: number, sequence: number): void {
  const known = children[agent].find(({ id }) => id === child);
  if (known) known.joinedAt = sequence;
  else children[agent].push({ id: child, joinedAt: sequence });
}

export function removeChild({ children }: TreeState, agent: number, child: number): void {
  const index = children[agent].findIndex(({ id }) => id === child);
  if (index >= 0) children[agent].splice(index, 1);
}

export function expireChildren({ children, sequence }: TreeState, agent: number): void {
  const list = children[agent];
  for (let i = list.length - 1; i >= 0; i--)
    if (list[i].joinedAt < sequence[agent] - MAX_MISSED_JOINS) list.splice(i, 1);
}
