// Measures how far the CRDT replicas are from converging.

import type { Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import { percent } from '../../../../math/ratio.ts';
import { dominates, EMPTY_VECTOR, mergeVectors, sumCounts } from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import { countLost } from './explanation.ts';
import type { params } from './params.ts';
import type { ReplicatedType } from './replicatedType.ts';
import type { CrdtState, Replica } from './state.ts';

type CrdtProtocol = Protocol<typeof params, CrdtState>;

export const channels: CrdtProtocol['channels'] = [
  {
    id: 'role',
    label: 'Replica state',
    categories: ['stale', 'up to date'],
    categoryLabels: () => ['Has not heard of every update', 'Has heard of every update'],
    colours: ['paleBlue', 'blue'],
    *read({ replicas }, host, values) {
      const { versionVector } = yield* mergeAllReplicas(replicas, host, dataTypes[values.kind]);
      return replicas.map((replica) => (dominates(replica.versionVector, versionVector) ? 1 : 0));
    },
  },
  {
    id: 'operations',
    label: 'Operations seen',
    read: ({ replicas }) => replicas.map(({ versionVector }) => sumCounts(versionVector)),
  },
];

export const metrics: CrdtProtocol['metrics'] = [
  {
    id: 'divergence',
    label: 'Divergence',
    unit: '%',
    help: 'Percentage of running replicas whose value differs from the merge of all replicas.',
    better: 'less',
    primary: true,
    intermittent: true,
    *read({ replicas }, host, values) {
      const type = dataTypes[values.kind];
      const merged = yield* mergeAllReplicas(replicas, host, type);
      const mergedValue = type.format(merged.data);
      const current = readValues(replicas, host, type);
      return percent(current.filter((value) => value !== mergedValue).length, current.length);
    },
  },
  {
    id: 'values',
    label: 'Distinct values',
    unit: '',
    help: 'Number of distinct values among running replicas.',
    read: ({ replicas }, host, values) => new Set(readValues(replicas, host, dataTypes[values.kind])).size,
  },
  {
    id: 'operations',
    label: 'Operations',
    unit: '',
    help: 'Total operations applied.',
    read: ({ operations }) => operations,
  },
  {
    id: 'lost',
    label: 'Lost updates',
    unit: '',
    help: 'Updates that a merge has discarded in favour of a concurrent one, at the replica that has lost most.',
    better: 'less',
    read: ({ replicas }, _host, values) =>
      replicas.reduce((most, replica) => Math.max(most, countLost(replica, values)), 0),
  },
  {
    id: 'size',
    label: 'Replica size',
    unit: 'B',
    help: 'Mean size of a replica’s data, without the version vector that is sent along with it.',
    better: 'less',
    read: ({ replicas }, { n }, values) =>
      replicas.reduce((sum, { data }) => sum + dataTypes[values.kind].bytes(data), 0) / n,
  },
];

/** The merge of all running replicas, to which they converge if there are no more updates. */
function* mergeAllReplicas(
  replicas: readonly Replica[],
  host: Host,
  type: ReplicatedType<unknown>,
): Resumable<Replica> {
  let merged: Replica = { data: type.empty, versionVector: EMPTY_VECTOR };
  let previous: Replica | null = null;
  for (let agent = 0; agent < host.n; agent++) {
    const replica = replicas[agent];
    // Agents often share one frozen replica, and merging it again would change nothing.
    if (!host.alive[agent] || replica === previous) continue;
    previous = replica;
    merged = {
      data: type.merge(merged.data, replica.data),
      versionVector: mergeVectors(merged.versionVector, replica.versionVector),
    };
    yield;
  }
  return merged;
}

/** The value of each running agent's replica. A replica that several agents share is formatted only once. */
function readValues(replicas: readonly Replica[], { alive }: Host, type: ReplicatedType<unknown>): string[] {
  const formatted = new Map<Replica, string>();
  return replicas
    .filter((_, agent) => alive[agent] === 1)
    .map((replica) => {
      const value = formatted.get(replica) ?? type.format(replica.data);
      formatted.set(replica, value);
      return value;
    });
}
