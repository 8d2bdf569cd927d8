// Primary-backup replication: P. Alsberg and J. Day, ICSE 1976; N. Budhiraja et al., 1993.
//
// The primary orders all writes and sends them to the backups. It acknowledges a write either immediately
// (asynchronous) or once every responsive backup has stored it (synchronous). Backups take over in agent
// order when heartbeats stop. There is no quorum, so a partition can produce two primaries and lose
// acknowledged writes, which a metric counts. Each failover starts a later view, whose primary is agent view mod n.
//
// Simplification: a message carries only the id of the sender's last write. The receiver obtains any earlier
// writes from a shared history, and their bytes are not counted.

import { perAgent } from '../../../../contract/channel.ts';
import type { Host } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { createHistory } from '../../shared/replicatedLog/history.ts';
import { type ClientRequest, createRequest, wasApplied } from '../../shared/replicatedLog/sessions.ts';
import { phasesOfCommit } from '../../shared/scaling.ts';
import { timeOutAction } from '../../shared/timeOutAction.ts';
import { primaryBackupDemo } from '../demos.ts';
import { glyphs, RULES } from './explanation.ts';
import { describeMessage, inspect } from './inspect.ts';
import { params, type Values } from './params.ts';
import {
  acknowledgeWrites,
  applyWrites,
  becomePrimary,
  broadcastStatus,
  discardLostWrites,
  handleRequest,
  resetFailoverTimer,
  successionRank,
} from './replica.ts';
import { scenes } from './scenes.ts';
import {
  ACK,
  createReplica,
  FAILOVER_TIMER,
  HEADER_BYTES,
  HEARTBEAT,
  HEARTBEAT_TIMER,
  NO_WRITE,
  primaryOf,
  type PrimaryStatus,
  REPLY,
  REQUEST,
  type State,
} from './state.ts';

export const primaryBackup = defineProtocol<typeof params, State>({
  id: 'primary-backup',
  label: 'Primary-backup',
  summary:
    'The primary handles all writes and replicates them to backups. If it times out, the next backup takes over.',
  words: 'leader-follower, passive replication, failover, standby, database',
  source:
    'Alsberg & Day, A principle for resilient sharing of distributed resources, ICSE 1976; Budhiraja, Marzullo, Schneider & Toueg, The primary-backup approach, 1993.',
  profile: { sendsToNeighbours: false, charts: ['environment.answered'], guarantee: 'none' },
  demo: primaryBackupDemo,
  params,
  messages: [
    { id: 'request', label: 'Request', glyph: 'request', colour: 'green' },
    { id: 'update', label: 'Update', glyph: 'payload' },
    { id: 'beat', label: 'Heartbeat', glyph: 'control' },
    { id: 'answer', label: 'Reply', glyph: 'reply', replyTo: 'request' },
    { id: 'ack', label: 'Ack', glyph: 'vote', replyTo: 'update' },
  ],
  inspect,
  describeMessage,
  timers: ['beat', 'watch'],
  timerSeconds: (values) => ({ beat: values.beatSeconds }),
  actions: [timeOutAction(FAILOVER_TIMER, 'It gives up on the primary and takes over.')],
  channels: [
    {
      id: 'role',
      label: 'Role',
      categories: ['backup', 'primary'],
      colours: ['grey', 'ink'],
      meanings: { main: 1, isElected: true },
      read: ({ replicas }, host) => perAgent(host, (agent) => (replicas[agent].primary === null ? 0 : 1)),
    },
  ],
  glyphs,
  scenes,
  rules: RULES,
  scaling: () =>
    phasesOfCommit({
      'Client traffic': ['request', 'answer'],
      'Updates and heartbeats': ['update', 'beat'],
      Acks: ['ack'],
    }),
  metrics: [
    {
      id: 'vacant',
      label: 'Time without a primary',
      unit: 's',
      help: 'Total time from each primary crash to the failover.',
      better: 'less',
      primary: true,
      read: ({ leaderlessSeconds, leaderlessSince }, { now }) =>
        leaderlessSeconds + (leaderlessSince === null ? 0 : now - leaderlessSince),
    },
    {
      id: 'answered',
      label: 'Acknowledged commands',
      unit: '',
      help: 'Commands acknowledged by a primary.',
      better: 'more',
      read: ({ acknowledged }) => acknowledged,
    },
    {
      id: 'lost',
      label: 'Lost writes',
      unit: '',
      help: 'Acknowledged commands that the next primary does not have.',
      better: 'less',
      primary: true,
      read: ({ lost }) => lost,
    },
  ],

  warnings: (_host, { beatSeconds, timeoutSeconds }) =>
    timeoutSeconds <= beatSeconds
      ? [
          'The failover timeout does not exceed the heartbeat interval, so backups will replace a healthy primary.',
        ]
      : [],

  init: (host) => ({
    replicas: Array.from({ length: host.n }, createReplica),
    history: createHistory(),
    nextSequence: new Float64Array(host.n),
    latestView: 0,
    lastAcknowledged: NO_WRITE,
    acknowledged: 0,
    lost: 0,
    leaderlessSeconds: 0,
    leaderlessSince: null,
  }),

  start(state, host, values, agent) {
    if (agent === 0) becomePrimary(state, host, agent);
    else resetFailoverTimer(state, host, values, agent);
  },

  agree(state, host, values, agent, command) {
    const { view, sessions } = state.replicas[agent];
    const request = createRequest(command, agent, host.now, state.nextSequence);
    if (wasApplied(sessions, request.client, request.sequence)) return;
    const primary = primaryOf(view, host.n);
    if (primary === agent) handleRequest(state, host, values, agent, request);
    else host.route(agent, primary, REQUEST, 0, request, request.bytes);
  },

  *onTimer(state, host, values, agent, timer) {
    const replica = state.replicas[agent];
    if (timer === FAILOVER_TIMER) {
      host.log?.followed(agent, RULES.takeOver);
      // This is the next view in which the agent is the primary.
      replica.view += successionRank(replica, agent, host.n);
      becomePrimary(state, host, agent);
    } else if (replica.primary !== null) {
      host.after(agent, HEARTBEAT_TIMER, values.beatSeconds);
      acknowledgeWrites(state, host, values, agent);
      yield* broadcastStatus(state, host, agent, HEARTBEAT, HEADER_BYTES);
    }
  },

  receive(state, host, values, to, from, kind, value, payload) {
    if (kind === REQUEST) handleRequest(state, host, values, to, payload as ClientRequest);
    else if (kind === ACK) handleAck(state, host, values, to, from, value, payload as PrimaryStatus);
    else {
      // An update, a heartbeat or a reply from a primary, whose value is the id of its last write.
      const status = payload as PrimaryStatus;
      if (status.view < state.replicas[to].view) return;
      followPrimary(state, host, values, to, value, status);
      if (kind === REPLY) return;
      host.log?.followed(to, RULES.store);
      host.route(to, from, ACK, state.replicas[to].lastStored, status, HEADER_BYTES);
    }
  },

  changed(state, host, values, key) {
    if (key !== 'timeoutSeconds') return;
    for (let agent = 0; agent < host.n; agent++)
      if (host.alive[agent] && state.replicas[agent].primary === null)
        resetFailoverTimer(state, host, values, agent);
  },

  crash(state, host, _values, agent) {
    const wasPrimary = state.replicas[agent].primary !== null;
    state.replicas[agent].primary = null;
    if (wasPrimary && state.replicas.every((replica) => replica.primary === null))
      state.leaderlessSince = host.now;
  },

  restart(state, host, values, agent, wiped) {
    if (wiped) state.replicas[agent] = createReplica();
    state.replicas[agent].isCatchingUp = true;
    resetFailoverTimer(state, host, values, agent);
  },
});

/** The primary learns that a backup has stored all writes up to `lastStored`. */
function handleAck(
  state: State,
  host: Host,
  values: Values,
  agent: number,
  backup: number,
  lastStored: number,
  { view }: PrimaryStatus,
): void {
  const { primary, view: ownView } = state.replicas[agent];
  if (primary === null || view !== ownView) return;
  primary.lastAckAt[backup] = host.now;
  primary.storedBy[backup] = Math.max(primary.storedBy[backup], lastStored);
  acknowledgeWrites(state, host, values, agent);
}

/** A replica hears from the primary of its own or a later view, whose last write is `lastWrite`. */
function followPrimary(
  state: State,
  host: Host,
  values: Values,
  agent: number,
  lastWrite: number,
  { view, lastAcknowledged }: PrimaryStatus,
): void {
  const replica = state.replicas[agent];
  if (view > replica.view) discardLostWrites(state, host, agent, lastWrite);
  // An update includes all earlier writes, and a new primary's state replaces the backup's.
  if (view > replica.view || lastWrite > replica.lastStored) replica.lastStored = lastWrite;
  replica.view = view;
  replica.isCatchingUp = false;
  replica.primary = null;
  resetFailoverTimer(state, host, values, agent);
  applyWrites(state, host, agent, lastAcknowledged);
}
