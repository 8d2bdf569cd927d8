import type { Host } from '../../../../contract/host.ts';
import { number } from '../../../../contract/params.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { describePiggyback } from '../../shared/inspectUpdates.ts';
import {
  acceptPiggyback,
  bytesWithPiggyback,
  createPiggyback,
  piggybackHooks,
} from '../../shared/piggyback.ts';
import { clearAgent, createSeenSet } from '../../shared/seenSet.ts';
import { ROUNDING_SECONDS } from '../../../../math/timerRounding.ts';
import type { SetPayload } from '../../shared/updateSets.ts';
import { heartbeatDemo } from '../demos.ts';
import {
  beginSuspicion,
  createDetectorStats,
  detectorChannel,
  detectorMetrics,
  detectorVerdict,
  dropSuspicion,
  recordCrash,
  recordRestart,
  WITHDRAW_RULE,
  withdrawSuspicion,
} from '../detectorStats.ts';
import { heartbeatScaling } from '../scaling.ts';
import { suspectAction } from '../suspectAction.ts';
import { glyphs, inspectPeers, measureLongestSilence, timersScene } from './explanation.ts';
import { type HeartbeatState, linkIndex, listPeers } from './state.ts';

const HEARTBEAT = 0;

const HEARTBEAT_TIMER = 0;
const TIMEOUT_TIMER = 1;

/** The state has n² entries, and each interval costs n² messages. */
const MAX_AGENTS = 3000;

const params = {
  periodSeconds: number({
    label: 'Heartbeat interval',
    help: 'Time between two heartbeats of an agent.',
    default: 2,
    min: 0.05,
    max: 600,
    scale: 'log',
    unit: 's',
    live: true,
  }),
  timeoutSeconds: number({
    label: 'Timeout',
    help: 'An agent that is silent for this long is suspected until its next heartbeat.',
    default: 6,
    min: 0.05,
    max: 3600,
    scale: 'log',
    unit: 's',
    live: true,
  }),
};

const RULES = {
  beat: { when: 'A heartbeat is due', action: 'Send it to every other agent.' },
  reset: { when: 'A heartbeat arrives', action: 'Restart the timeout for its sender.' },
  suspect: { when: 'A peer is silent for the whole timeout', action: 'Suspect it.' },
  withdraw: WITHDRAW_RULE,
};

/**
 * All-to-all heartbeats with a timeout. Every agent periodically sends a heartbeat to every other. It
 * suspects a peer that has been silent for the timeout, until that peer's next heartbeat. This is the
 * baseline of the SWIM paper; the detector of Aguilera et al. only counts heartbeats and has no timeout.
 */
export const heartbeat = defineProtocol<typeof params, HeartbeatState>({
  id: 'heartbeat',
  label: 'All-to-all heartbeats',
  summary:
    'Every agent sends heartbeats to every other and suspects those that time out. This costs about n² messages per interval.',
  words: 'failure detector, failure detection, health check, keepalive',
  source:
    'Aguilera, Chen & Toueg, Heartbeat, WDAG 1997; the comparison in Das, Gupta & Motivala, SWIM, DSN 2002.',
  profile: {
    purpose: 'failureDetection',
    sendsToNeighbours: false,
    hasTimeouts: true,
    maxAgents: 1000,
    maxAgentsWhenChosen: 200,
  },
  demo: heartbeatDemo,
  params,
  messages: [{ id: 'heartbeat', label: 'Heartbeat', glyph: 'control' }],
  describeMessage: describePiggyback,
  inspect: (state, host, _values, agent) => inspectPeers(state, host, agent),
  timers: ['beat', 'expire'],
  timerSeconds: (values) => ({ beat: values.periodSeconds }),
  actions: [
    suspectAction<HeartbeatState>((_state, host, agent) =>
      listPeers(host, agent).map((peer) => ({ peer, link: linkIndex(host, agent, peer) })),
    ),
  ],
  channels: [detectorChannel],
  glyphs,
  scenes: (state, host, { timeoutSeconds }) => [timersScene(state, host, timeoutSeconds)],
  rules: RULES,
  metrics: [
    ...detectorMetrics,
    {
      id: 'silence',
      label: 'Longest silence',
      unit: 's',
      help: 'The longest that any running agent has now gone without a heartbeat from one of its peers.',
      read: measureLongestSilence,
    },
    {
      id: 'load',
      label: 'Heartbeats per agent',
      unit: '',
      better: 'less',
      help: 'Heartbeats each agent sends per interval: n − 1.',
      read: ({ heartbeatRounds }, { n }) => (heartbeatRounds === 0 ? 0 : n - 1),
    },
  ],
  paceSeconds: (values) => values.periodSeconds,

  warnings: (_host, values) =>
    values.timeoutSeconds <= values.periodSeconds
      ? [
          'The timeout does not exceed the heartbeat interval, so every agent is suspected between heartbeats.',
        ]
      : [],

  scaling: heartbeatScaling,

  init(host) {
    if (host.n > MAX_AGENTS)
      throw new RangeError(
        `agents: ${host.n}; all-to-all heartbeats cost n² messages per interval; expected at most ${MAX_AGENTS}`,
      );
    return {
      ...createDetectorStats(host),
      lastHeartbeatAt: new Float64Array(host.n * host.n),
      suspects: new Uint8Array(host.n * host.n),
      seen: createSeenSet(host),
      heartbeatRounds: 0,
    };
  },

  start(_state, host, values, agent) {
    host.after(agent, HEARTBEAT_TIMER, values.periodSeconds * host.chance.at(agent).uniform());
    host.after(agent, TIMEOUT_TIMER, values.timeoutSeconds);
  },

  ...piggybackHooks,

  *onTimer(state, host, values, agent, timer) {
    if (timer === TIMEOUT_TIMER) checkTimeouts(state, host, values.timeoutSeconds, agent);
    else yield* sendHeartbeats(state, host, values.periodSeconds, agent);
  },

  receive(state, host, values, to, from, _kind, _value, payload) {
    const index = linkIndex(host, to, from);
    // Lets an adaptive-timeout mitigation observe the interval. `true` says that the wait ended with a message.
    host.waited(to, from, (host.now - state.lastHeartbeatAt[index]) / host.skew[to], true);
    state.lastHeartbeatAt[index] = host.now;
    host.log?.followed(to, state.suspects[index] ? RULES.withdraw : RULES.reset);
    if (state.suspects[index]) {
      state.suspects[index] = 0;
      withdrawSuspicion(state, from);
      // A suspected peer has no deadline, so the timer may not be running.
      checkTimeouts(state, host, values.timeoutSeconds, to);
    }
    acceptPiggyback(state.seen, host, to, from, payload as SetPayload);
  },

  changed(state, host, values) {
    for (let agent = 0; agent < host.n; agent++)
      if (host.alive[agent]) checkTimeouts(state, host, values.timeoutSeconds, agent);
  },

  crash(state, host, _values, agent) {
    recordCrash(state, host, agent);
    for (let peer = 0; peer < host.n; peer++) {
      const index = linkIndex(host, agent, peer);
      if (state.suspects[index]) dropSuspicion(state, peer);
      state.suspects[index] = 0;
    }
  },

  restart(state, host, values, agent, wiped) {
    recordRestart(state, agent);
    if (wiped) clearAgent(state.seen, host, agent);
    // A restarted agent waits a full timeout before it suspects any peer.
    const firstLink = linkIndex(host, agent, 0);
    state.lastHeartbeatAt.fill(host.now, firstLink, firstLink + host.n);
    host.after(agent, HEARTBEAT_TIMER, 0);
    host.after(agent, TIMEOUT_TIMER, values.timeoutSeconds);
  },

  verdict: detectorVerdict,
});

function* sendHeartbeats(state: HeartbeatState, host: Host, periodSeconds: number, agent: number): Resumable {
  host.after(agent, HEARTBEAT_TIMER, periodSeconds);
  host.log?.followed(agent, RULES.beat);
  state.heartbeatRounds += 1;
  // A scenario has one protocol. If another module has updates to spread, they travel with the heartbeats.
  const piggyback = createPiggyback(state.seen, agent);
  const bytes = bytesWithPiggyback(host, piggyback, 0);
  for (let peer = 0; peer < host.n; peer++) {
    if (peer !== agent) host.route(agent, peer, HEARTBEAT, 0, piggyback, bytes);
    if (isPauseDue(peer)) yield;
  }
}

/** Suspects every peer whose timeout has expired, and sets the timer for the next deadline. */
function checkTimeouts(state: HeartbeatState, host: Host, timeoutSeconds: number, agent: number): void {
  const skew = host.skew[agent];
  let nextDeadline = Infinity;
  for (let peer = 0; peer < host.n; peer++) {
    const index = linkIndex(host, agent, peer);
    if (peer === agent || state.suspects[index]) continue;
    // `host.timeout` returns the timeout, which a mitigation may have adapted.
    const deadline = state.lastHeartbeatAt[index] + host.timeout(agent, peer, timeoutSeconds) * skew;
    if (deadline <= host.now + ROUNDING_SECONDS) {
      host.log?.followed(agent, RULES.suspect);
      state.suspects[index] = 1;
      beginSuspicion(state, host, agent, peer);
    } else nextDeadline = Math.min(nextDeadline, deadline);
  }
  if (nextDeadline < Infinity) host.after(agent, TIMEOUT_TIMER, (nextDeadline - host.now) / skew);
}
