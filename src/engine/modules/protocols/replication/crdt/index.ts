import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { percent } from '../../../../math/ratio.ts';
import { fields, tableOf } from '../../shared/details.ts';
import { forEachAlive } from '../../shared/forEachAlive.ts';
import { roundSeconds, schedulePoissonTick } from '../../shared/gossipTiming.ts';
import { clearAgent, clearSlot, createSeenSet, markSeen } from '../../shared/seenSet.ts';
import { crdtDemo } from '../demos.ts';
import { formatActor, INCARNATION_STRIDE } from './actor.ts';
import { dominates, EMPTY_VECTOR } from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import { countLost, glyphs, scenes } from './explanation.ts';
import { params } from './params.ts';
import {
  applyLocalOperation,
  commandText,
  contactPeer,
  type CrdtState,
  mergeAllReplicas,
  mergeReplica,
  operationKey,
  PULL_REPLY,
  PULL_REQUEST,
  PUSH_STATE,
  type Replica,
  sendReplica,
} from './replicas.ts';
import type { ReplicatedType } from './replicatedType.ts';
import { RULES } from './rules.ts';
import { crdtScaling } from './scaling.ts';
import { recordSides } from './sidesScene.ts';

const CLOCK_TIMER = 0;

/**
 * State-based CRDTs over gossip. An agent applies each operation to its own replica immediately. It
 * periodically exchanges its full state with a random neighbour, and merges what it receives. Replicas that
 * include the same operations have the same value (strong eventual consistency). dataTypes.ts lists the data
 * types.
 */
export const crdt = defineProtocol<typeof params, CrdtState>({
  id: 'crdt',
  label: 'CRDT',
  summary:
    'Conflict-free replicated data types: agents update local replicas without coordination, and gossip merges them in any order.',
  words: 'eventual consistency, replicated data, shopping cart, offline sync, replication, database',
  source: 'Shapiro, Preguiça, Baquero & Zawirski, Conflict-free replicated data types, SSS 2011.',
  profile: { hasTimers: [{ key: 'timing', is: ['poisson'] }], maxAgents: 1000, maxAgentsWhenChosen: 1000 },
  demo: crdtDemo,
  params,
  scaling: crdtScaling,
  messages: [
    { id: 'state', label: 'Push state', glyph: 'payload', colour: 'pink' },
    { id: 'ask', label: 'Pull request', glyph: 'request', colour: 'purple' },
    { id: 'reply', label: 'Pull reply', glyph: 'reply', replyTo: 'state' },
  ],
  inspect: ({ replicas }, _host, values, agent) => describeReplica(replicas[agent], dataTypes[values.kind]),
  describeMessage: (kind, _value, payload, values) =>
    kind === PULL_REQUEST
      ? fields({ Request: 'full replica state' })
      : describeReplica(payload as Replica, dataTypes[values.kind]),
  glyphs,
  scenes,
  rules: RULES,
  timers: ['clock'],
  channels: [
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
      read: ({ replicas }) =>
        replicas.map(({ versionVector }) => versionVector.counts.reduce((sum, count) => sum + count, 0)),
    },
  ],
  metrics: [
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
        const mergedValue = type.format((yield* mergeAllReplicas(replicas, host, type)).data);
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
  ],
  paceSeconds: (values) => values.periodSeconds,
  roundSeconds,
  warnings: ({ n }) =>
    n > 20_000 ? [`Every message carries the full replica state, which is large with ${n} agents.`] : [],

  init(host, values) {
    const empty: Replica = Object.freeze({ data: dataTypes[values.kind].empty, versionVector: EMPTY_VECTOR });
    return {
      replicas: new Array(host.n).fill(empty),
      actors: Float64Array.from({ length: host.n }, (_, agent) => agent),
      seen: createSeenSet(host),
      origins: new Float64Array(host.items.capacity),
      serials: new Int32Array(host.items.capacity),
      commands: new Map(),
      applied: new Int32Array(host.n),
      operations: 0,
      merges: 0,
      latestMerge: null,
      sides: null,
    };
  },

  start: (_state, host, values, agent) => schedulePoissonTick(host, values, agent, CLOCK_TIMER),

  restart(state, host, values, agent, wiped) {
    if (wiped) {
      state.applied[agent] = 0;
      clearAgent(state.seen, host, agent);
      state.actors[agent] += INCARNATION_STRIDE;
      state.replicas[agent] = Object.freeze({
        data: dataTypes[values.kind].empty,
        versionVector: EMPTY_VECTOR,
      });
    }
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  share(state, host, values, agent, slot) {
    host.log?.followed(agent, RULES.update);
    recordSides(state, host);
    const random = host.chance.at(agent).uint32();
    const actor = state.actors[agent];
    state.origins[slot] = actor;
    state.serials[slot] = applyLocalOperation(
      state,
      agent,
      (type, data, serial) => type.applyRandom(data, actor, serial, random),
      values,
    );
    markSeen(state.seen, agent, slot);
    host.learned(agent, slot, -1);
  },

  // There is no consensus: a command is applied locally at once, and other agents apply it in their own
  // order.
  agree(state, host, values, agent, command) {
    host.log?.followed(agent, RULES.update);
    const text = commandText(command);
    const actor = state.actors[agent];
    const serial = applyLocalOperation(
      state,
      agent,
      (type, data, nextSerial) => type.applyCommand(data, actor, nextSerial, text),
      values,
    );
    state.commands.set(operationKey(actor, serial), command);
    host.committed(agent, state.applied[agent]++, command);
  },

  *round(state, host, values) {
    recordSides(state, host);
    yield* forEachAlive(host, (agent) => contactPeer(state, host, values, agent));
  },

  wake(state, host, values, agent) {
    if (agent === 0) recordSides(state, host);
    contactPeer(state, host, values, agent);
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  receive(state, host, values, to, from, kind, _value, payload) {
    if (kind !== PULL_REQUEST) mergeReplica(state, host, values, to, from, payload as Replica);
    if (kind === PULL_REQUEST || (kind === PUSH_STATE && values.mode === 'push-pull'))
      sendReplica(state, host, values, to, from, PULL_REPLY);
  },

  retired: ({ seen }, _host, _values, slot) => clearSlot(seen, slot),
});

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

function describeReplica({ data, versionVector }: Replica, type: ReplicatedType<unknown>): Detail[] {
  return [
    ...fields({ Value: type.format(data) }),
    ...tableOf('Version vector', ['Replica', 'Operations'], versionVector.actors, (actor, i) => [
      `Agent ${formatActor(actor)}`,
      versionVector.counts[i],
    ]),
  ];
}
