// The CRDT algorithm: an agent applies operations to its own replica, sends that to neighbours and merges
// theirs.

import type { Host } from '../../../../contract/host.ts';
import { randomNeighbour } from '../../shared/gossipTiming.ts';
import { HEADER_BYTES } from '../../shared/seenSet.ts';
import { dominates, EMPTY_VECTOR, ENTRY_BYTES, getCount, increment, mergeVectors } from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import { deliverCommands, deliverUpdates } from './delivery.ts';
import type { Values } from './params.ts';
import type { ReplicatedType } from './replicatedType.ts';
import { findMergeRule, RULES } from './rules.ts';
import type { CrdtState, Replica } from './state.ts';

/** Message kinds. A push and a pull reply have the sender's whole replica as their payload. */
export const PUSH_STATE = 0;
export const PULL_REQUEST = 1;
export const PULL_REPLY = 2;

/** Returns a replica's data after one more operation, which has the given serial number. */
type Operation = (type: ReplicatedType<unknown>, data: unknown, serial: number) => unknown;

/** Applies an operation to an agent's own replica. Returns its serial number, which counts from 1 per actor. */
export function applyLocalOperation(
  state: CrdtState,
  values: Values,
  agent: number,
  operation: Operation,
): number {
  const before = state.replicas[agent];
  const type = dataTypes[values.kind];
  const actor = state.actors[agent];
  const versionVector = increment(before.versionVector, actor, 1);
  const serial = getCount(versionVector, actor);
  const data = operation(type, before.data, serial);
  const retained = retainedAfterOperation(type, before, actor);
  state.replicas[agent] = Object.freeze({ data, versionVector, retained });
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
  const dataBytes = dataTypes[values.kind].bytes(replica.data);
  const vectorBytes = ENTRY_BYTES * replica.versionVector.actors.length;
  host.send(from, to, kind, 0, replica, HEADER_BYTES + dataBytes + vectorBytes);
}

/** Merges the replica that `agent` has received from `from` into its own. */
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
  const bringsNothingNew = dominates(local.versionVector, remote.versionVector);
  host.log?.followed(agent, bringsNothingNew ? RULES.ignore : findMergeRule(values));
  if (bringsNothingNew) host.redundant();
  if (data === local.data && versionVector === local.versionVector) return;
  const merged = Object.freeze({ data, versionVector, retained: retainedAfterMerge(local, remote, data) });
  state.replicas[agent] = merged;
  state.latestMerge = { time: host.now, agent, from, local, remote, merged };
  deliverCommands(state, host, agent, local.versionVector);
  deliverUpdates(state, host, agent, from);
}

/**
 * For a type whose merge discards concurrent operations, the picture shows whose operations survive. These two
 * functions keep that count in `Replica.retained`.
 */
function retainedAfterOperation(
  type: ReplicatedType<unknown>,
  before: Replica,
  actor: number,
): Replica['retained'] {
  const canLoseOperations = type.countRetained !== undefined;
  return canLoseOperations ? increment(before.retained ?? EMPTY_VECTOR, actor, 1) : undefined;
}

/** Such a merge keeps the data of one replica whole. */
const retainedAfterMerge = (local: Replica, remote: Replica, mergedData: unknown): Replica['retained'] =>
  mergedData === local.data ? local.retained : remote.retained;
