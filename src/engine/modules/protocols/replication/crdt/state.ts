import type { Host } from '../../../../contract/host.ts';
import { createSeenSet, type SeenSet } from '../../shared/seenSet.ts';
import { type CounterVector, EMPTY_VECTOR } from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import type { Values } from './params.ts';

/** One agent's copy. It is frozen, so messages and agents can share it without cloning. */
export interface Replica {
  readonly data: unknown;
  /** The number of each actor's operations that `data` includes. */
  readonly versionVector: CounterVector;
  /** Those of them that no merge has displaced, if the type can lose updates. Only the picture reads it. */
  readonly retained?: CounterVector;
}

/** A merge that changed the replica of `agent`. */
export interface Merge {
  time: number;
  agent: number;
  from: number;
  local: Replica;
  remote: Replica;
  merged: Replica;
}

export interface CrdtState {
  replicas: Replica[];
  /** The id under which each agent makes its operations. It changes when the agent loses its disk (actor.ts). */
  actors: Float64Array;

  // For delivery.ts, which tells the environment when its updates and commands reach an agent.

  /** Each update from the environment causes one operation. This records which replicas include it. */
  seen: SeenSet;
  /** The actor and serial number of that operation, by the update's index in `host.items`. */
  origins: Float64Array;
  serials: Int32Array;
  /** The commands that clients have submitted, by the actor and serial number of their operation. */
  commands: Map<string, unknown>;
  /** The number of commands that each agent has applied. */
  applied: Int32Array;

  // For the metrics and the picture.

  operations: number;
  latestMerge: Merge | null;
  /** The agents on each side of the latest partition, in a recorded run. */
  sides: number[][] | null;
}

export function createCrdtState(host: Host, values: Values): CrdtState {
  return {
    replicas: new Array(host.n).fill(createEmptyReplica(values)),
    actors: Float64Array.from({ length: host.n }, (_, agent) => agent),
    seen: createSeenSet(host),
    origins: new Float64Array(host.items.capacity),
    serials: new Int32Array(host.items.capacity),
    commands: new Map(),
    applied: new Int32Array(host.n),
    operations: 0,
    latestMerge: null,
    sides: null,
  };
}

export const createEmptyReplica = ({ kind }: Values): Replica =>
  Object.freeze({ data: dataTypes[kind].empty, versionVector: EMPTY_VECTOR });
