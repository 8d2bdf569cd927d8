import { degree, listNeighbours, neighbour } from '../../../../contract/graph.ts';
import { NO_AGENT } from '../../../../contract/host.ts';
import { defineProtocol } from '../../../../contract/protocol.ts';
import { percent } from '../../../../math/ratio.ts';
import { formatAgent, tableOf } from '../../shared/details.ts';
import { describePiggyback } from '../../shared/inspectUpdates.ts';
import {
  acceptPiggyback,
  bytesWithPiggyback,
  createPiggyback,
  piggybackHooks,
} from '../../shared/piggyback.ts';
import { clearAgent } from '../../shared/seenSet.ts';
import type { SetPayload } from '../../shared/updateSets.ts';
import { phiAccrualDemo } from '../demos.ts';
import {
  detectorChannel,
  detectorMetrics,
  detectorVerdict,
  dropSuspicion,
  recordCrash,
  recordRestart,
  withdrawSuspicion,
} from '../detectorStats.ts';
import { suspectAction } from '../suspectAction.ts';
import { clearWindow } from './arrivalWindow.ts';
import { glyphs, phiChannel } from './glyphs.ts';
import {
  checkThresholds,
  createPhiAccrualState,
  currentPhi,
  findLink,
  HEARTBEAT_TIMER,
  type PhiAccrualState,
  recordHeartbeat,
  RULES,
  setThresholdTimer,
  startMonitoring,
  THRESHOLD_TIMER,
  thresholdCrossingTime,
  updateCrossings,
} from './monitors.ts';
import { params } from './params.ts';
import { deviationsAt } from './phi.ts';
import { scenes } from './scenes.ts';
import { heartbeatScaling } from '../scaling.ts';

const HEARTBEAT = 0;

/** Jitter can make an interval between heartbeats negative, so it is raised to this. */
const MIN_INTERVAL_SECONDS = 0.001;

/**
 * The φ accrual failure detector. Agents send heartbeats to their neighbours, and each receiver fits a normal
 * distribution to recent inter-arrival times. The suspicion level φ is −log₁₀ of the probability that a
 * running neighbour would stay silent for this long. A neighbour is suspected while φ exceeds a threshold.
 *
 * In the paper, applications query φ. Here each agent computes when φ will cross the threshold and sets a
 * timer.
 *
 * A scenario has one protocol, so this one must also spread any updates that the workload or learner shares. They
 * are piggybacked on the heartbeats and play no part in failure detection.
 */
export const phiAccrual = defineProtocol<typeof params, PhiAccrualState>({
  id: 'phi-accrual',
  label: 'Phi accrual failure detector',
  summary:
    'Agents estimate the distribution of their neighbours’ heartbeat intervals. The suspicion level φ rises as a silence becomes less likely.',
  words: 'phi-accrual, adaptive failure detection, Akka, Cassandra',
  source: 'Hayashibara, Défago, Yared & Katayama, The φ accrual failure detector, SRDS 2004.',
  profile: {
    purpose: 'failureDetection',
    maxAgents: 1000,
    maxAgentsWhenChosen: 200,
    charts: ['protocol.false-suspicions'],
  },
  demo: phiAccrualDemo,
  params,
  messages: [{ id: 'heartbeat', label: 'Heartbeat', glyph: 'control' }],
  describeMessage: describePiggyback,
  inspect(state, host, values, agent) {
    const peers = listNeighbours(host.graph, agent);
    return tableOf('Monitored peers', ['Peer', 'Suspicion φ', 'Suspected'], peers, (peer, k) => [
      formatAgent(peer),
      currentPhi(state, host, values, agent, peer),
      state.suspects[state.firstLink[agent] + k] ? 'yes' : 'no',
    ]);
  },
  timers: ['beat', 'expire'],
  timerSeconds: (values) => ({ beat: values.periodSeconds + values.deviationSeconds }),
  actions: [
    suspectAction<PhiAccrualState>(({ firstLink }, { graph }, agent) =>
      Array.from({ length: degree(graph, agent) }, (_, k) => ({
        peer: neighbour(graph, agent, k),
        link: firstLink[agent] + k,
      })),
    ),
  ],
  channels: [detectorChannel, phiChannel],
  glyphs,
  scenes,
  rules: RULES,
  metrics: [
    ...detectorMetrics,
    {
      id: 'mistakes',
      label: 'False positive rate',
      unit: '%',
      help: 'Percentage of a running agent’s heartbeat intervals in which φ crossed the threshold before the heartbeat arrived.',
      better: 'less',
      count: ({ intervals }) => intervals,
      read: ({ intervals, mistakes }) => percent(mistakes, intervals),
    },
  ],
  paceSeconds: (values) => values.periodSeconds,

  scaling: heartbeatScaling,

  init: createPhiAccrualState,

  start(state, host, values, agent) {
    host.after(agent, HEARTBEAT_TIMER, values.periodSeconds * host.chance.at(agent).uniform());
    startMonitoring(state, host, values, agent);
  },

  ...piggybackHooks,

  onTimer(state, host, values, agent, timer) {
    if (timer === THRESHOLD_TIMER) {
      checkThresholds(state, host, agent);
      return;
    }
    host.log?.followed(agent, RULES.beat);
    const interval = host.chance.at(agent).normal(values.periodSeconds, values.deviationSeconds);
    host.after(agent, HEARTBEAT_TIMER, Math.max(MIN_INTERVAL_SECONDS, interval));
    const piggyback = createPiggyback(state.seen, agent);
    const bytes = bytesWithPiggyback(host, piggyback, 0);
    // The second argument is a neighbour to skip.
    host.sendAround(agent, NO_AGENT, HEARTBEAT, state.incarnation[agent], piggyback, bytes);
  },

  receive(state, host, values, to, from, _kind, incarnation, payload) {
    acceptPiggyback(state.seen, host, to, from, payload as SetPayload);
    // A link is the index under which `to` keeps its records of one neighbour.
    const link = findLink(state, host, to, from);
    recordHeartbeat(state, host, values, link, incarnation);
    host.log?.followed(to, state.suspects[link] ? RULES.withdraw : RULES.reset);
    if (state.suspects[link]) {
      state.suspects[link] = 0;
      withdrawSuspicion(state, from);
    }
    // The timer is only ever moved earlier. If it fires before any crossing, `checkThresholds` sets it again.
    const crossingTime = thresholdCrossingTime(state, values, to, link);
    state.crossingAt[link] = crossingTime;
    if (crossingTime < state.timerDueAt[to]) setThresholdTimer(state, host, to, crossingTime);
  },

  changed(state, host, values) {
    // A parameter was changed during the run, which can move the time at which each φ crosses the threshold.
    state.thresholdDeviations = deviationsAt(values.threshold);
    for (let agent = 0; agent < host.n; agent++)
      if (host.alive[agent]) updateCrossings(state, host, values, agent);
  },

  crash(state, host, _values, agent) {
    recordCrash(state, host, agent);
    for (let k = 0; k < degree(host.graph, agent); k++) {
      const link = state.firstLink[agent] + k;
      if (state.suspects[link]) dropSuspicion(state, neighbour(host.graph, agent, k));
      state.suspects[link] = 0;
      // The arrival history is volatile.
      state.lastHeartbeatAt[link] = Number.NEGATIVE_INFINITY;
      clearWindow(state.windows, link);
    }
    state.timerDueAt[agent] = Infinity;
  },

  restart(state, host, values, agent, wiped) {
    recordRestart(state, agent);
    if (wiped) clearAgent(state.seen, host, agent);
    state.incarnation[agent] += 1;
    host.after(agent, HEARTBEAT_TIMER, 0);
    startMonitoring(state, host, values, agent);
  },

  verdict: detectorVerdict,
});
