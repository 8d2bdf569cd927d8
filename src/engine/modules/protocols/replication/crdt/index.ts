import type { Detail } from '../../../../contract/inspection.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { fields, tableOf } from '../../shared/details.ts';
import { forEachAlive } from '../../shared/forEachAlive.ts';
import { roundSeconds, schedulePoissonTick } from '../../shared/gossipTiming.ts';
import { clearAgent, clearSlot } from '../../shared/seenSet.ts';
import { crdtDemo } from '../demos.ts';
import { formatActor, nextIncarnation } from './actor.ts';
import { dataTypes } from './dataTypes.ts';
import { commandText, deliverOwnCommand, deliverOwnUpdate } from './delivery.ts';
import { glyphs, scenes } from './explanation.ts';
import { channels, metrics } from './metrics.ts';
import { params } from './params.ts';
import {
  applyLocalOperation,
  contactPeer,
  mergeReplica,
  PULL_REPLY,
  PULL_REQUEST,
  PUSH_STATE,
  sendReplica,
} from './replicas.ts';
import type { ReplicatedType } from './replicatedType.ts';
import { RULES } from './rules.ts';
import { crdtScaling } from './scaling.ts';
import { notePartitionForScene } from './sidesScene.ts';
import { type CrdtState, createCrdtState, createEmptyReplica, type Replica } from './state.ts';

const CLOCK_TIMER = 0;

/**
 * State-based CRDTs over gossip. An agent applies each operation to its own replica immediately. It
 * periodically exchanges its full state with a random neighbour, and merges what it receives. Replicas that
 * include the same operations have the same value (strong eventual consistency). dataTypes.ts lists the data
 * types.
 *
 * An operation is identified by its `actor`, which is an agent between two losses of its disk, and its `serial`, which
 * counts that actor's operations from 1. To deliver it is to tell the environment that it has reached an agent: at once
 * where it was made, and elsewhere when a merge brings it. `notePartitionForScene` never affects a result.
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
  timerSeconds: (values) => ({ clock: values.periodSeconds }),
  channels,
  metrics,
  paceSeconds: (values) => values.periodSeconds,
  roundSeconds,
  warnings: ({ n }) =>
    n > 20_000 ? [`Every message carries the full replica state, which is large with ${n} agents.`] : [],

  init: createCrdtState,

  start: (_state, host, values, agent) => schedulePoissonTick(host, values, agent, CLOCK_TIMER),

  restart(state, host, values, agent, wiped) {
    if (wiped) {
      state.applied[agent] = 0;
      clearAgent(state.seen, host, agent);
      // Under its old identity it would count from zero again, and merges would hide its new operations.
      state.actors[agent] = nextIncarnation(state.actors[agent]);
      state.replicas[agent] = createEmptyReplica(values);
    }
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  // An update from the environment causes a random operation at the agent where it appears.
  share(state, host, values, agent, slot) {
    host.log?.followed(agent, RULES.update);
    notePartitionForScene(state, host);
    const random = host.chance.at(agent).uint32();
    const actor = state.actors[agent];
    const serial = applyLocalOperation(state, values, agent, (type, data, nextSerial) =>
      type.applyRandom(data, actor, nextSerial, random),
    );
    deliverOwnUpdate(state, host, agent, serial, slot);
  },

  // There is no consensus: a command is applied locally at once, and other agents apply it in their own
  // order.
  agree(state, host, values, agent, command) {
    host.log?.followed(agent, RULES.update);
    const text = commandText(command);
    const actor = state.actors[agent];
    const serial = applyLocalOperation(state, values, agent, (type, data, nextSerial) =>
      type.applyCommand(data, actor, nextSerial, text),
    );
    deliverOwnCommand(state, host, agent, serial, command);
  },

  *round(state, host, values) {
    notePartitionForScene(state, host);
    yield* forEachAlive(host, (agent) => contactPeer(state, host, values, agent));
  },

  onTimer(state, host, values, agent) {
    // Without rounds, agent 0's clock decides when the picture looks for a partition.
    if (agent === 0) notePartitionForScene(state, host);
    contactPeer(state, host, values, agent);
    schedulePoissonTick(host, values, agent, CLOCK_TIMER);
  },

  receive(state, host, values, to, from, kind, _value, payload) {
    if (kind !== PULL_REQUEST) mergeReplica(state, host, values, to, from, payload as Replica);
    const needsReply = kind === PULL_REQUEST || (kind === PUSH_STATE && values.mode === 'push-pull');
    if (needsReply) sendReplica(state, host, values, to, from, PULL_REPLY);
  },

  retired: ({ seen }, _host, _values, slot) => clearSlot(seen, slot),
});

function describeReplica({ data, versionVector }: Replica, type: ReplicatedType<unknown>): Detail[] {
  return [
    ...fields({ Value: type.format(data) }),
    ...tableOf('Version vector', ['Replica', 'Operations'], versionVector.actors, (actor, i) => [
      `Agent ${formatActor(actor)}`,
      versionVector.counts[i],
    ]),
  ];
}
