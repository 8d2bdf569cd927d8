import { perAgent } from '../../../../contract/channel.ts';
import { defineLearner } from '../../../../contract/learner.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { trainingActions } from '../shared/actions.ts';
import { trainingChannels } from '../shared/channels.ts';
import { hasAttackers, trainingGlyphs } from '../shared/glyphs.ts';
import { describeWeights } from '../shared/inspect.ts';
import { trainingMetrics } from '../shared/metrics.ts';
import { applyCommand, createModelState, missingDataWarnings, type SentModel } from '../shared/models.ts';
import { onModel, startCompute } from './compute.ts';
import { inside } from './inside.ts';
import { params, serverWarnings } from './params.ts';
import { RULES } from './rules.ts';
import { forget, onBarrierTimeout, onPull, onPush, proceed, readmit, restartBarrierTimer } from './server.ts';
import {
  COMPUTE_TIMER,
  createParameterServerState,
  MODEL,
  type ParameterServerState,
  PULL,
  PULL_TIMER,
  PUSH,
  type Push,
  SERVER,
} from './state.ts';
import { modelsScene } from './timeline.ts';
import { workersScene } from './workersScene.ts';
import { sendPull, trainAndPush } from './worker.ts';
import { abortComputeTime, parameterServerScaling, scaleComputeTime, timeMetrics } from './timeUse.ts';
import { claimedModel } from '../shared/unreliableAgents.ts';
import { modelScenes } from '../shared/scenes.ts';

/** Indices into the categories of the role channel. */
const ROLE = { computing: 0, waiting: 1, server: 2, byzantine: 3 };

/**
 * A parameter server. Agent 0 holds the global model. Workers train from it at their own speed and push
 * deltas, and the server replies with the new model: after all have pushed (BSP), while the worker is at most
 * s pushes ahead of the slowest (SSP), or immediately. The server is also a worker.
 */
export const parameterServer = defineLearner<typeof params, ParameterServerState>({
  id: 'parameter-server',
  label: 'Parameter server',
  summary:
    'Workers pull the model from a server, train on local data and push updates, synchronously or asynchronously.',
  words:
    'distributed training, data parallelism, asynchronous SGD, stale gradients, SSP, BSP, neural network, GPU',
  source:
    'Li et al., Scaling distributed machine learning with the parameter server, OSDI 2014; bounded staleness: Ho et al., NeurIPS 2013; staleness weighting: Zhang, Gupta, Lian & Liu, IJCAI 2016; buffers: Nguyen et al. (FedBuff), AISTATS 2022.',
  demo: {
    topic: 'training',
    tagline: 'Workers push updates to one shared model',
    values: { rate: 0.003, unsteadiness: 0.5, stepSeconds: 0.2 },
    scenario: {
      agents: 7,
      topology: { id: 'star' },
      network: { id: 'constant', meanSeconds: 0.4 },
      environment: { id: 'quadratics', curvature: [[1]], start: 10 },
    },
    opensRules: true,
    view: {
      main: 'network',
      charts: ['learner.off-optimum', 'learner.staleness'],
      controls: ['agents', 'learner.unsteadiness', 'learner.pace'],
      scaling: { measure: 'update-rate', seconds: 15 },
      colour: 'part',
      pace: 1,
      duration: 40,
      start: 5,
      window: 5,
    },
  },
  params,
  // In the order of MODEL, PUSH and PULL.
  messages: [
    { id: 'model', label: 'Model', glyph: 'reply', replyTo: 'push' },
    { id: 'push', label: 'Push', glyph: 'payload', colour: 'ink' },
    { id: 'pull', label: 'Pull', glyph: 'request', colour: 'purple' },
  ],
  describeMessage(kind, value, payload) {
    if (kind === PULL) return [{ label: 'Updates pushed', value }];
    const weights = kind === PUSH ? (payload as Push).delta : (payload as SentModel | undefined)?.model;
    return [{ label: 'Model version', value }, ...describeWeights(weights)];
  },
  rules: RULES,
  inside,
  actions: trainingActions(SERVER),
  claimedModel,
  glyphs: [
    ...trainingGlyphs(SERVER),
    {
      kind: 'caption',
      label: 'Model version',
      applies: (_state, host) => !hasAttackers(host),
      read: ({ version, baseVersion }, _host, _values, agent) =>
        `version ${agent === SERVER ? version : baseVersion[agent]}`,
    },
  ],
  // In the order of COMPUTE_TIMER, PULL_TIMER and BARRIER_TIMER.
  timers: ['done', 'waited', 'deadline'],
  physicalTimers: ['done'],
  timerSeconds: ({ localSteps, stepSeconds, patienceSeconds }) => ({
    done: localSteps * stepSeconds,
    waited: patienceSeconds,
    deadline: patienceSeconds,
  }),
  agentName: (_state, _host, _values, agent) => (agent === SERVER ? 'Server' : `Worker ${agent}`),
  channels: [
    {
      id: 'part',
      label: 'Role',
      categories: ['computing', 'waiting', 'server', 'Byzantine'],
      colours: ['blue', 'grey', 'ink', 'wrong'],
      meanings: { main: 2, byzantine: 3 },
      read: ({ waiting }, host) =>
        perAgent(host, (agent) => {
          if (host.byzantine[agent]) return ROLE.byzantine;
          if (agent === SERVER) return ROLE.server;
          return waiting[agent] ? ROLE.waiting : ROLE.computing;
        }),
    },
    ...trainingChannels,
    {
      id: 'behind',
      label: 'Staleness',
      read: ({ version, baseVersion }, host) =>
        perAgent(host, (agent) => Math.max(0, version - baseVersion[agent])),
    },
  ],
  metrics: [
    ...trainingMetrics(SERVER),
    {
      id: 'staleness',
      label: 'Staleness',
      unit: 'versions',
      help: 'Mean number of model versions between a worker’s pull and the merge of its update.',
      better: 'less',
      primary: true,
      count: ({ acceptedPushes }) => acceptedPushes,
      read: ({ acceptedPushes, stalenessSum }) => ratio(stalenessSum, acceptedPushes),
    },
    {
      id: 'idle',
      label: 'Idle workers',
      unit: '%',
      better: 'less',
      help: 'Percentage of running workers currently waiting for the server.',
      intermittent: true,
      read({ waiting }, { alive }) {
        const running = waiting.filter((_, agent) => alive[agent] === 1);
        return percent(running.filter((isWaiting) => isWaiting !== 0).length, running.length);
      },
    },
    {
      id: 'throughput',
      label: 'Updates per second',
      unit: '',
      help: 'Workers’ updates that the server has accepted, per second.',
      better: 'more',
      count: ({ acceptedPushes }) => acceptedPushes,
      weight: (_state, { now }) => now,
      read: ({ acceptedPushes }, { now }) => ratio(acceptedPushes, now),
    },
    ...timeMetrics,
  ],
  scenes(state, host, values) {
    if (!host.training) return [];
    return [
      workersScene(state, host, values),
      { ...modelsScene(state, host, values), main: state.dimension === 1 },
      ...modelScenes(state, host, SERVER).map((scene) => ({ ...scene, main: false })),
    ];
  },
  scaling: parameterServerScaling,

  init: (host) => createParameterServerState(host, createModelState(host)),

  start(state, host, values, agent) {
    if (!host.training) return;
    startCompute(state, host, values, agent);
    if (agent === SERVER) restartBarrierTimer(host, values);
  },
  receive(state, host, values, to, from, kind, value, payload) {
    if (kind === MODEL) onModel(state, host, values, to, value, (payload as SentModel).model);
    else if (kind === PUSH) onPush(state, host, values, from, payload as Push);
    else if (kind === PULL) onPull(state, host, from);
  },
  *onTimer(state, host, values, agent, timer) {
    if (timer === COMPUTE_TIMER) yield* trainAndPush(state, host, values, agent);
    else if (timer === PULL_TIMER) sendPull(state, host, values, agent);
    else onBarrierTimeout(state, host, values);
  },
  crash(state, host, values, agent) {
    // `waiting` is the worker's view: it has no model to train. `blocked` is the server's: it withholds the reply.
    state.waiting[agent] = 0;
    state.blocked[agent] = 0;
    abortComputeTime(state, host, agent);
    // Workers that were blocked by the crashed one can continue.
    proceed(state, host, values);
  },
  changed(state, host, values, key, previous) {
    if (key === 'localSteps' || key === 'stepSeconds')
      scaleComputeTime(state, host, values[key] / Number(previous));
    proceed(state, host, values);
  },
  restart(state, host, values, agent, wiped) {
    if (!host.training) return;
    if (wiped) forget(state, host, values, agent);
    readmit(state, host, values, agent);
    if (agent === SERVER) {
      startCompute(state, host, values, SERVER);
      restartBarrierTimer(host, values);
    } else sendPull(state, host, values, agent);
  },
  hand(state, host, values, command, agent, on) {
    if (command === 'forget') forget(state, host, values, agent);
    else applyCommand(state, host, command, agent, on);
  },
  paceSeconds: ({ stepSeconds, localSteps }) => Math.max(0.5, 2 * stepSeconds * localSteps),
  warnings: (host, values) => [
    ...missingDataWarnings(host, 'The parameter server'),
    ...serverWarnings(host.n, values),
  ],
});
