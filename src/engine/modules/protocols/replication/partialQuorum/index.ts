import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { fields } from '../../shared/details.ts';
import { partialQuorumDemo } from '../demos.ts';
import { glyphs, RULES, scenes } from './explanation.ts';
import { channels, metrics, recordQuorum, recordRead, recordReply } from './metrics.ts';
import { params, type Values } from './params.ts';
import { createQuorumState, type QuorumState } from './state.ts';
import { scaling } from './scaling.ts';

/** Message kinds. A message's value is a version, and its payload is the number of the operation. */
const WRITE = 0;
const ACK = 1;
const READ = 2;
const READ_REPLY = 3;

const CLIENT_TIMER = 0;
const MESSAGE_BYTES = 24;

/**
 * Partial quorum replication, as in Dynamo. A client periodically writes a new version through a random
 * coordinator to W random replicas. When all have acknowledged, it reads from R random replicas and takes the
 * newest version. The read is stale if the two sets do not intersect, which R + W > n rules out.
 *
 * This is the paper's model of non-expanding quorums: a write never reaches the other replicas later, because
 * there is no anti-entropy or read repair. With `ask` set to all, every replica is asked and the first W or R replies
 * count, so an operation survives n − W or n − R crashes.
 */
export const partialQuorum = defineProtocol<typeof params, QuorumState>({
  id: 'partial-quorum',
  label: 'Quorum replication',
  summary: 'Writes go to W random replicas and reads query R. Reads can be stale unless R + W > n.',
  words: 'partial quorums, Dynamo, Cassandra, tunable consistency, PBS, database',
  source:
    'Bailis, Venkataraman, Franklin, Hellerstein & Stoica, Probabilistically bounded staleness, PVLDB 5 (2012) 776, section 2.',
  profile: {
    sendsToNeighbours: false,
    maxAgents: 200,
    maxAgentsWhenChosen: 40,
    charts: ['protocol.stale', 'protocol.reads'],
  },
  demo: partialQuorumDemo,
  params,
  messages: [
    { id: 'write', label: 'Write', glyph: 'payload', colour: 'blue' },
    { id: 'ack', label: 'Ack', glyph: 'reply', replyTo: 'write' },
    { id: 'read', label: 'Read', glyph: 'request', colour: 'purple' },
    { id: 'value', label: 'Read reply', glyph: 'reply', replyTo: 'read' },
  ],
  inspect: ({ version, acknowledged, coordinator, missingReplies }, _host, _values, agent) =>
    fields({
      'Versions behind': Math.max(0, acknowledged - version[agent]),
      'Replies pending': agent === coordinator ? missingReplies : undefined,
    }),
  describeMessage: (kind, version, operation) =>
    fields({ Operation: operation as number, Version: kind === READ ? undefined : version }),
  glyphs,
  scenes,
  rules: RULES,
  scaling,
  timers: ['client'],
  timerSeconds: (values) => ({ client: values.periodSeconds }),
  channels,
  metrics,
  paceSeconds: (values) => values.periodSeconds / 4,

  warnings({ n }, values) {
    const largestQuorum = Math.max(values.write, values.read);
    return largestQuorum > n
      ? [`A quorum of ${largestQuorum} exceeds the ${n} replicas, so all replicas are used.`]
      : [];
  },

  init: createQuorumState,

  // The client is not an agent, so its timer belongs to none.
  begin: (_state, host, values) => host.after(NO_AGENT, CLIENT_TIMER, values.periodSeconds),

  // The client abandons an unfinished operation, and starts the next.
  onTimer(state, host, values) {
    host.after(NO_AGENT, CLIENT_TIMER, values.periodSeconds);
    if (state.missingReplies > 0) state.timeouts += 1;
    state.missingReplies = 0;
    if (host.down === host.n) {
      state.timeouts += 1;
      return;
    }
    state.operation += 1;
    state.coordinator = chooseCoordinator(host);
    state.isReading = false;
    sendToQuorum(state, host, values);
  },

  receive(state, host, values, to, from, kind, value, payload) {
    const operation = payload as number;
    if (kind === WRITE) {
      host.log?.followed(to, RULES.store);
      state.version[to] = Math.max(state.version[to], value);
      host.route(to, from, ACK, value, operation, MESSAGE_BYTES);
    } else if (kind === READ) {
      host.log?.followed(to, RULES.reply);
      host.route(to, from, READ_REPLY, state.version[to], operation, MESSAGE_BYTES);
    } else {
      // Replies to an earlier operation, or to the write after the read has begun, are ignored.
      const awaitedKind = state.isReading ? READ_REPLY : ACK;
      if (operation === state.operation && kind === awaitedKind) countReply(state, host, values, from, value);
    }
  },

  // After a lost disk or a change of the quorum sizes, a read may be stale even if R + W > n, and is no violation.
  restart(state, _host, _values, agent, wiped) {
    if (!wiped) return;
    state.version[agent] = 0;
    state.isGuaranteeVoid = true;
  },

  changed(state) {
    state.readsByOverlap.clear();
    state.isGuaranteeVoid = true;
  },

  check(state, host) {
    if (state.violation !== '') host.violate('Quorum intersection', state.violation);
  },
});

/** A crashed replica refuses the connection, so the client tries another. At least one must be running. */
function chooseCoordinator({ n, alive, moduleRandom }: Host): number {
  let coordinator = moduleRandom.below(n);
  while (!alive[coordinator]) coordinator = moduleRandom.below(n);
  return coordinator;
}

/** Sends the current write or read to a random quorum or to all. If that includes the coordinator, it replies locally. */
function sendToQuorum(state: QuorumState, host: Host, values: Values): void {
  const { coordinator, operation, isReading } = state;
  const kind = isReading ? READ : WRITE;
  const asksAll = values.ask === 'all';
  state.missingReplies = Math.min(isReading ? values.read : values.write, host.n);
  const asked = asksAll
    ? host.moduleRandom.permutation(host.n)
    : host.moduleRandom.sample(host.n, state.missingReplies);
  host.log?.followed(coordinator, isReading ? RULES.read : RULES.write);
  recordQuorum(state, asksAll ? [] : asked);
  state.pending = Array.from(asked);
  state.newestReply = 0;
  // Operation number k writes version k, so it is both the message's value and its payload.
  for (const replica of asked)
    if (replica !== coordinator) host.route(coordinator, replica, kind, operation, operation, MESSAGE_BYTES);
  if (!asked.includes(coordinator)) return;
  if (kind === WRITE) state.version[coordinator] = operation;
  countReply(state, host, values, coordinator, state.version[coordinator]);
}

/** Counts each replica once. The last acknowledgement starts the read, and the last read reply completes it. */
function countReply(state: QuorumState, host: Host, values: Values, replica: number, value: number): void {
  if (state.missingReplies === 0 || !state.pending.includes(replica)) return;
  recordReply(state, replica, value);
  state.missingReplies -= 1;
  state.pending = state.pending.filter((other) => other !== replica);
  state.newestReply = Math.max(state.newestReply, value);
  if (state.missingReplies > 0) return;
  if (!state.isReading) {
    state.acknowledged = state.operation;
    state.isReading = true;
    // The write's coordinator would be the first to reply to its own read, which could then never be stale.
    if (values.ask === 'all') state.coordinator = chooseCoordinator(host);
    sendToQuorum(state, host, values);
    return;
  }
  host.log?.followed(state.coordinator, RULES.answer);
  recordRead(state, host, values);
}
