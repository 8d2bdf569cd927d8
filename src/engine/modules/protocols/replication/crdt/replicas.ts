import type { Host } from '../../../../contract/host.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import { randomNeighbour } from '../../shared/gossipTiming.ts';
import { hasSeen, HEADER_BYTES, markSeen, type SeenSet } from '../../shared/seenSet.ts';
import {
  type CounterVector,
  dominates,
  EMPTY_VECTOR,
  ENTRY_BYTES,
  getCount,
  increment,
  mergeVectors,
} from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import type { Values } from './params.ts';
import type { ReplicatedType } from './replicatedType.ts';
import { findMergeRule, RULES } from './rules.ts';

export const PUSH_STATE = 0;
export const PULL_REQUEST = 1;
export const PULL_REPLY = 2;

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
  /** The actor under which each agent makes its updates. */
  actors: Float64Array;
  /** Each item that the environment shares causes one operation. This records which replicas include it. */
  seen: SeenSet;
  /** The actor and serial number of that operation, by slot. */
  origins: Float64Array;
  serials: Int32Array;
  /** The commands submitted with `agree`, by `operationKey`. */
  commands: Map<string, unknown>;
  /** The number of commands that each agent has applied. */
  applied: Int32Array;
  operations: number;
  /** Merges that changed a replica. */
  merges: number;
  latestMerge: Merge | null;
  /** The agents on each side of the latest partition, in a recorded run. */
  sides: number[][] | null;
}

export const operationKey = (actor: number, serial: number): string => `${actor}:${serial}`;

/**
 * Applies an operation to an agent's own replica. Returns its serial number, which counts from 1 per actor.
 */
export function applyLocalOperation(
  state: CrdtState,
  agent: number,
  apply: (type: ReplicatedType<unknown>, data: unknown, serial: number) => unknown,
  values: Values,
): number {
  const { data, versionVector, retained = EMPTY_VECTOR } = state.replicas[agent];
  const type = dataTypes[values.kind];
  const actor = state.actors[agent];
  const next = increment(versionVector, actor, 1);
  const serial = getCount(next, actor);
  state.replicas[agent] = Object.freeze({
    data: apply(type, data, serial),
    versionVector: next,
    retained: type.countRetained && increment(retained, actor, 1),
  });
  state.operations += 1;
  return serial;
}

export function contactPeer(state: CrdtState, host: Host, values: Values, agent: number): void {
  const peer = randomNeighbour(host, agent);
  if (peer < 0) return;
  host.log?.followed(agent, RULES.gossip);
  if (values.mode === 'pull') host.send(agent, peer, PULL_REQUEST, 0, undefined, HEADER_BYTES);
  else sendReplica(state, host, values, agent, peer, PUSH_STATE);
}

export function sendReplica(
  state: CrdtState,
  host: Host,
  values: Values,
  from: number,
  to: number,
  kind: number,
): void {
  const replica = state.replicas[from];
  host.send(
    from,
    to,
    kind,
    0,
    replica,
    HEADER_BYTES +
      dataTypes[values.kind].bytes(replica.data) +
      ENTRY_BYTES * replica.versionVector.actors.length,
  );
}

/** Merges a received replica, and reports the commands and items that it adds to the host. */
export function mergeReplica(
  state: CrdtState,
  host: Host,
  values: Values,
  agent: number,
  from: number,
  remote: Replica,
): void {
  const local = state.replicas[agent];
  const data = dataTypes[values.kind].merge(local.data, remote.data);
  const versionVector = mergeVectors(local.versionVector, remote.versionVector);
  const isKnown = dominates(local.versionVector, remote.versionVector);
  host.log?.followed(agent, isKnown ? RULES.ignore : findMergeRule(values));
  if (isKnown) host.redundant();
  if (data === local.data && versionVector === local.versionVector) return;
  state.merges += 1;
  const { retained } = data === local.data ? local : remote;
  state.replicas[agent] = Object.freeze({ data, versionVector, retained });
  state.latestMerge = { time: host.now, agent, from, local, remote, merged: state.replicas[agent] };
  if (state.commands.size > 0) commitNewCommands(state, host, agent, local.versionVector, versionVector);
  const { items } = host;
  for (let slot = 0; slot < items.capacity; slot++) {
    if (!items.live[slot] || hasSeen(state.seen, agent, slot)) continue;
    // The serial number is 0 until an operation has been made for this slot.
    const serial = state.serials[slot];
    if (serial === 0 || getCount(versionVector, state.origins[slot]) < serial) continue;
    markSeen(state.seen, agent, slot);
    host.learned(agent, slot, from);
  }
}

/** Commits the commands that are in version vector `after` but not in `before`. */
function commitNewCommands(
  state: CrdtState,
  host: Host,
  agent: number,
  before: CounterVector,
  after: CounterVector,
): void {
  after.actors.forEach((actor, i) => {
    for (let serial = getCount(before, actor) + 1; serial <= after.counts[i]; serial++) {
      const command = state.commands.get(operationKey(actor, serial));
      if (command !== undefined) host.committed(agent, state.applied[agent]++, command);
    }
  });
}

/** The merge of all running replicas, to which they converge if there are no more updates. */
export function* mergeAllReplicas(
  replicas: readonly Replica[],
  host: Host,
  type: ReplicatedType<unknown>,
): Resumable<Replica> {
  let merged: Replica = { data: type.empty, versionVector: EMPTY_VECTOR };
  let last: Replica | null = null;
  for (let agent = 0; agent < host.n; agent++) {
    const replica = replicas[agent];
    if (!host.alive[agent] || replica === last) continue;
    last = replica;
    merged = {
      data: type.merge(merged.data, replica.data),
      versionVector: mergeVectors(merged.versionVector, replica.versionVector),
    };
    yield;
  }
  return merged;
}

/** The text of a command, for `applyCommand`. */
export function commandText(command: unknown): string {
  if (typeof command === 'string') return command;
  if (
    typeof command === 'object' &&
    command !== null &&
    'text' in command &&
    typeof command.text === 'string'
  )
    return command.text;
  return JSON.stringify(command) ?? '';
}
