import type { AlgorithmRule } from '../../../contract/explanation.ts';
import type { Host } from '../../../contract/host.ts';
import { defineLearner } from '../../../contract/learner.ts';
import type { ValuesOf } from '../../../contract/params.ts';
import type { Resumable } from '../../../contract/resumable.ts';
import { canSend, createSendWindow, requiredSlots, sendItem, type SendWindow } from '../shared/sendWindow.ts';
import { selectCompressor } from './compression/index.ts';
import { keptCount, topKIndices } from './compression/topK.ts';
import { HOPS_LABEL, hopsScene, type Journeys, observeArrivals, observeGossip } from './gossipHops.ts';
import { trainingActions } from './shared/actions.ts';
import { trainingChannels } from './shared/channels.ts';
import { SPREAD_OPTIMA } from './shared/demos.ts';
import { clipAndAddNoise, updateBytes } from './shared/encodeUpdate.ts';
import { trainingGlyphs } from './shared/glyphs.ts';
import { trainingMetrics } from './shared/metrics.ts';
import {
  agentModel,
  aggregateModels,
  applyCommand,
  checkModelDivergence,
  createModelState,
  missingDataWarnings,
  type ModelState,
  runLocalSgd,
  agentVector,
} from './shared/models.ts';
import { claimedModel, computeSeconds, reportedModel, sampleDropout } from './shared/unreliableAgents.ts';
import { compressionParams, localPrivacyParams, stragglerParams, trainingParams } from './shared/params.ts';
import { federatedScaling } from './shared/scaling.ts';
import { modelScenes, withTrace } from './shared/scenes.ts';
import type { TraceNames } from './shared/trace.ts';

const params = { ...trainingParams, ...stragglerParams, ...compressionParams, ...localPrivacyParams };
type Values = ValuesOf<typeof params>;

/** The timer that fires when an agent finishes local training. */
const TRAINED = 0;

const RULES = {
  collect: { when: 'A model arrives', action: 'Keep it until the next round.' },
  merge: { when: 'A round starts with models waiting', action: 'Aggregate them with your own.' },
  train: { when: 'In each round', action: 'Train your model on your own data.' },
  share: { when: 'Training is done', action: 'Send the model, or drop out.' },
} satisfies Record<string, AlgorithmRule>;

const TRACE_NAMES: TraceNames = {
  label: 'Models in each round',
  caption: 'merge whichever models gossip has brought, then train',
  moves: { merge: 'A peer’s model, direct or relayed', keep: 'Own model', train: 'Local training' },
};

/** A full model, or some of its coordinates. */
interface SharedModel {
  model: readonly number[];
  /** The coordinates that `model` holds, or null for all. */
  indices: readonly number[] | null;
}

interface ReceivedModel extends SharedModel {
  /** For scenes: who trained it, and in which round. */
  origin: number;
  round: number;
}

interface State extends ModelState, Journeys {
  /** Models that have reached each agent since its last step. */
  inbox: ReceivedModel[][];
  /** The models that went into each agent's training in progress, or null if it is not training. */
  trainingInputs: (ReceivedModel[] | null)[];
  sendWindow: SendWindow;
  /** When an agent last found the window full. */
  windowFullAt: number;
  /** The round in which each agent was last reset, or -1. */
  resetRound: Int32Array;
}

/**
 * Gossip learning. In each round an agent aggregates the models that it has received with its own, trains
 * locally and shares the result through the scenario's protocol. There is no server.
 */
export const gossipLearning = defineLearner<typeof params, State>({
  id: 'gossip-learning',
  label: 'Gossip learning',
  summary: 'Agents train locally, pass their models from peer to peer, and merge the models they receive.',
  words: 'decentralized federated learning, peer-to-peer learning, model averaging',
  source:
    'Ormándi, Hegedűs & Jelasity, Gossip learning with linear models, Concurrency and Computation 25(4), 2013; model subsampling as in Hegedűs, Danner & Jelasity, Decentralized learning works, JPDC 148, 2021.',
  profile: { sharesThroughProtocol: true, hasTimers: false },
  demo: {
    topic: 'training',
    tagline: 'Merge the models that gossip brings, with no server',
    values: { rate: 0.03, dropout: 0.5 },
    scenario: {
      agents: 5,
      network: { id: 'constant', meanSeconds: 0.2 },
      protocol: { id: 'infect-and-die', fanout: 1 },
      environment: SPREAD_OPTIMA,
    },
    opensRules: true,
    view: {
      main: 'environment',
      panel: HOPS_LABEL,
      charts: ['learner.off-optimum', 'learner.consensus'],
      controls: ['learner.localSteps', 'learner.dropout', 'protocol.fanout', 'agents'],
      scaling: {
        measure: 'off-optimum',
        against: 'learner.localSteps',
        from: 1,
        to: 32,
        steps: 6,
        spacing: 'log',
      },
      xAxis: 'learner.rounds',
      colour: 'none',
      size: 'none',
      pace: 0.6,
      start: 4,
      duration: 40,
    },
  },
  params,
  slots: ({ periodSeconds }, n, host) => requiredSlots(n, periodSeconds, host),
  channels: trainingChannels,
  rules: RULES,
  actions: trainingActions(),
  claimedModel,
  glyphs: trainingGlyphs(),
  scenes: (state, host) =>
    host.training
      ? [...withTrace(modelScenes(state, host), state, host, TRACE_NAMES), hopsScene(state, host)]
      : [],
  metrics: trainingMetrics(),
  scaling: federatedScaling,

  init: (host) => ({
    ...createModelState(host),
    roundAt: 0,
    journeys: [],
    trainingInputs: Array.from({ length: host.n }, () => null),
    sendWindow: createSendWindow(host),
    windowFullAt: -Infinity,
    resetRound: new Int32Array(host.n).fill(-1),
    inbox: Array.from({ length: host.n }, () => []),
  }),
  roundSeconds: ({ periodSeconds }) => periodSeconds,
  timers: ['trained'],
  physicalTimers: ['trained'],
  timerSeconds: ({ localSteps, stepSeconds }) => ({ trained: localSteps * stepSeconds }),

  *round(state, host, values) {
    if (!host.training) return;
    state.rounds += 1;
    state.roundAt = host.now;
    const { firstSender } = state.sendWindow;
    for (let i = 0; i < host.n; i++) {
      const agent = (firstSender + i) % host.n;
      // An agent that is still training skips the round.
      if (!host.alive[agent] || state.trainingInputs[agent] !== null) continue;
      state.trainingInputs[agent] = state.inbox[agent];
      state.inbox[agent] = [];
      const seconds = computeSeconds(host, values, agent, values.localSteps);
      if (seconds > 0) host.after(agent, TRAINED, seconds);
      else yield* finishTraining(state, host, values, agent);
    }
  },
  onTimer: finishTraining,

  // The protocol has delivered a shared model, which is stored in `slot` of `host.items`.
  learned(state, host, { periodSeconds }, agent, slot, from) {
    const body = host.items.bodies[slot] as Partial<ReceivedModel> | null;
    const origin = host.items.origin[slot];
    if (!body?.model) return;
    const round = body.round ?? 0;
    observeArrivals(state, host, periodSeconds, agent)?.arrived(origin, round, from);
    // The protocol also delivers a model to the agent that shared it.
    if (origin === agent) return;
    // A model in transit must not bring back what both agents have since forgotten.
    if (round <= Math.min(state.resetRound[origin], state.resetRound[agent])) return;
    host.log?.followed(agent, RULES.collect);
    state.inbox[agent].push({
      model: body.model,
      indices: body.indices ?? null,
      origin,
      round,
    });
  },
  crash: (state, host, _values, agent) => abandonTraining(state, host, agent),
  restart(state, host, _values, agent, wiped) {
    if (wiped) forget(state, host, agent);
  },
  hand(state, host, _values, command, agent, on) {
    if (command === 'forget') forget(state, host, agent);
    else applyCommand(state, host, command, agent, on);
  },
  warnings: (host) => missingDataWarnings(host, 'Gossip learning'),
});

function abandonTraining(state: State, host: Host, agent: number): void {
  state.inbox[agent] = [];
  state.trainingInputs[agent] = null;
  host.cancel(agent, TRAINED);
}

function forget(state: State, host: Host, agent: number): void {
  applyCommand(state, host, 'forget', agent, true);
  abandonTraining(state, host, agent);
  state.resetRound[agent] = state.rounds;
}

/** An agent's model changes, and is shared, only when the time for its training has passed. */
function* finishTraining(state: State, host: Host, values: Values, agent: number): Resumable {
  yield* mergeAndTrain(state, host, values, agent);
  checkModelDivergence(host, 'Gossip learning', state, agent);
  // The window limits how many models the protocol spreads at once. While it is full, agents only train.
  if (state.windowFullAt === host.now || sampleDropout(host, values, agent)) return;
  if (canSend(state.sendWindow, host)) return shareModel(state, host, values, agent);
  state.windowFullAt = host.now;
  // The first agent that cannot send goes first in the next round.
  state.sendWindow.firstSender = agent;
}

function* mergeAndTrain(state: State, host: Host, values: Values, agent: number): Resumable {
  const own = agentModel(state, agent);
  const received = state.trainingInputs[agent] ?? [];
  state.trainingInputs[agent] = null;
  if (state.frozen[agent]) return;
  const observer = observeGossip(state, host, agent);
  const models = received.map((body) => decodeModel(body, own));
  if (received.length > 0) {
    host.log?.followed(agent, RULES.merge);
    aggregateModels(values, [own.slice(), ...models], own);
  }
  observer?.merged(received, models);
  yield* train(state, host, values, agent);
  observer?.trained();
}

/** With privacy on, the change from local training is clipped and noised. */
function* train(state: State, host: Host, values: Values, agent: number): Resumable {
  const own = agentModel(state, agent);
  host.log?.followed(agent, RULES.train);
  const before = own.slice();
  yield* runLocalSgd(state, host, agent, own, values.localSteps, values.rate);
  if (values.privacy === 'none') return;
  const delta = own.map((weight, d) => weight - before[d]);
  clipAndAddNoise(host, values, agent, delta);
  // Each noised update counts against the agent's privacy budget.
  state.releases[agent] += 1;
  for (let d = 0; d < own.length; d++) own[d] = before[d] + delta[d];
}

function shareModel(state: State, host: Host, values: Values, agent: number): void {
  const bytes = updateBytes(state, values);
  state.bytes += bytes;
  host.log?.followed(agent, RULES.share);
  const body = { ...encodeModel(state, host, values, agent), round: state.rounds };
  sendItem(state.sendWindow, host, agent, body, bytes);
}

/**
 * Top-k with error feedback: the coordinates that have changed most since the agent last sent them. Here `residuals`
 * holds the values last sent, relative to the initial model.
 */
function selectCoordinates(
  state: State,
  host: Host,
  agent: number,
  model: Float64Array,
  count: number,
): Int32Array {
  if (state.residuals.length === 0) state.residuals = new Float64Array(state.models.length);
  const sent = agentVector(state.residuals, state.dimension, agent);
  const initial = new Float64Array(model.length);
  host.training?.begin(initial);
  const unsent = model.map((weight, d) => weight - initial[d] - sent[d]);
  const indices = topKIndices(unsent, count);
  for (const d of indices) sent[d] += unsent[d];
  return indices;
}

function encodeModel(state: State, host: Host, values: Values, agent: number): Readonly<SharedModel> {
  const model = reportedModel(host, values, agent, agentModel(state, agent));
  if (values.compression === 'top-k') {
    const indices = selectCoordinates(state, host, agent, model, keptCount(model.length, values.kept));
    return Object.freeze({
      model: Object.freeze(Array.from(indices, (d) => model[d])),
      indices: Object.freeze(Array.from(indices)),
    });
  }
  const decoded = new Float64Array(model.length);
  selectCompressor(values).compress(model, values, host.chance.at(agent), decoded);
  return Object.freeze({ model: Object.freeze(Array.from(decoded)), indices: null });
}

/** Coordinates that were not sent are taken from the receiver's own model. */
function decodeModel({ model, indices }: SharedModel, own: Float64Array): Float64Array {
  if (indices === null) return Float64Array.from(model);
  const full = own.slice();
  indices.forEach((d, i) => {
    full[d] = model[i];
  });
  return full;
}
