import type { Host } from '../../../contract/host.ts';
import { defineLearner } from '../../../contract/learner.ts';
import { number, type ValuesOf } from '../../../contract/params.ts';
import { RULES } from './clientServer/explanation.ts';
import { agentName, clientChannels, clientMetrics } from './clientServer/metrics.ts';
import { clientParams, type ClientValues, clientWarnings, firstClient } from './clientServer/params.ts';
import { clientServerHooks } from './clientServer/rounds.ts';
import {
  type ClientAlgorithm,
  type ClientServerState,
  createClientServerState,
  SERVER,
  type TrainingRequest,
} from './clientServer/state.ts';
import { BYTES_PER_NUMBER } from './compression/compressor.ts';
import { compressWithFeedback, encodeUpdate, updateBytes } from './shared/encodeUpdate.ts';
import { describeRoundMessage } from './shared/inspect.ts';
import {
  agentModel,
  agentVector,
  createModelState,
  missingDataWarnings,
  runLocalSgd,
} from './shared/models.ts';
import { clientScaling } from './clientServer/scaling.ts';
import { listScenes } from './scaffoldScenes.ts';

// SCAFFOLD weights all clients equally, so it has no parameter for that.
const { weights: _unused, ...unweightedParams } = clientParams;
const rules = {
  ...RULES,
  train: {
    ...RULES.train,
    action: 'Train it, correcting each step by the server’s control variate minus your own.',
  },
};

const params = {
  ...unweightedParams,
  globalRate: number({
    label: 'Server learning rate',
    help: 'Scales the aggregated update. 1 applies it in full.',
    default: 1,
    min: 0.01,
    max: 2,
    step: 0.01,
    live: true,
  }),
};

type Values = ValuesOf<typeof params>;

interface State extends ClientServerState {
  /** The server's control variate c, an estimate of the gradient over all clients. */
  serverControl: Float64Array;
  /** Each client's control variate cᵢ, laid out like `models`. */
  clientControls: Float64Array;
}

/**
 * A client's cᵢ changes only when the server accepts its reply, which a real client would learn from the next request.
 * So c stays the mean of the cᵢ, even if messages are lost, late, duplicated or reordered.
 */
function createAlgorithm(state: State, host: Host, values: Values): ClientAlgorithm {
  return {
    name: 'SCAFFOLD',
    trainingRule: rules.train,
    extraVectors: 1,
    requestExtra: () => Object.freeze([...state.serverControl]),
    train: (client, request) => train(state, host, values, client, request),
    afterAggregation(updates) {
      const clientCount = countClients(host, values);
      // A reply's `extra` is its Δcᵢ.
      for (const { from, update } of updates)
        if (update.extra) shiftControl(state, from, update.extra, clientCount);
    },
    forget(agent) {
      if (agent === SERVER) {
        state.serverControl.fill(0);
        state.clientControls.fill(0);
      } else {
        const delta = controlOf(state, agent).map((entry) => -entry);
        shiftControl(state, agent, delta, countClients(host, values));
      }
    },
  };
}

const controlOf = ({ clientControls, dimension }: State, client: number): Float64Array =>
  agentVector(clientControls, dimension, client);

/** N: the clients that have data, whether or not they are sampled. At least 1. */
function countClients(host: Host, values: Values): number {
  let count = 0;
  for (let client = firstClient(host, values); client < host.n; client++)
    if (host.training?.weight(client) !== 0) count += 1;
  return Math.max(1, count);
}

/** cᵢ ← cᵢ + Δcᵢ and c ← c + Δcᵢ / N. */
function shiftControl(state: State, client: number, delta: Float64Array, clientCount: number): void {
  const clientControl = controlOf(state, client);
  for (let d = 0; d < delta.length; d++) {
    clientControl[d] += delta[d];
    state.serverControl[d] += delta[d] / clientCount;
  }
}

/**
 * Local steps y ← y − η (∇fᵢ(y) − cᵢ + c), then option II: cᵢ⁺ = cᵢ − c + (x − y) / (K η) (algorithm 1, lines
 * 10 to 16). Here x is the global model, y the client's, K the number of steps and η the learning rate.
 */
function* train(state: State, host: Host, values: Values, client: number, request: TrainingRequest) {
  const serverControl = request.extra ?? [];
  const clientControl = controlOf(state, client);
  const globalModel = request.model;
  // The server's own vector holds the global model, so a server that also trains uses a copy.
  const model = client === SERVER ? globalModel.slice() : agentModel(state, client);
  model.set(globalModel);
  yield* runLocalSgd(state, host, client, model, values.localSteps, values.rate, (_model, gradient) => {
    for (let d = 0; d < gradient.length; d++) gradient[d] += serverControl[d] - clientControl[d];
  });
  const totalStep = values.localSteps * values.rate * host.traits.stepSize[client];
  const controlDelta = new Float64Array(model.length);
  for (let d = 0; d < model.length; d++)
    controlDelta[d] = state.frozen[client] ? 0 : (globalModel[d] - model[d]) / totalStep - serverControl[d];
  // Only quantization applies to Δcᵢ. The client adds what it sends, so that its cᵢ and the server's c agree.
  const isQuantized = values.compression === 'qsgd';
  const sentDelta = isQuantized
    ? compressWithFeedback(state, host, values, client, controlDelta)
    : controlDelta;

  // The size of Δcᵢ. `encodeUpdate` adds that of the model.
  state.bytes += isQuantized ? updateBytes(state, values) : state.dimension * BYTES_PER_NUMBER;
  const sentModel = encodeUpdate(state, host, values, client, globalModel, model);
  return {
    // The server only aggregates models, so its learning rate is applied to each update here.
    model: sentModel.map((weight, d) => globalModel[d] + values.globalRate * (weight - globalModel[d])),
    extra: sentDelta,
  };
}

const withUniformWeights = (values: Values): ClientValues => ({ ...values, weights: 'uniform' });
const hasUniformWeights = (): boolean => true;

const hooks = clientServerHooks(createAlgorithm, withUniformWeights);

/**
 * SCAFFOLD. It runs FedAvg's rounds, but each client corrects its gradients by the difference between the
 * server's control variate and its own, which cancels client drift.
 */
export const scaffold = defineLearner<typeof params, State>({
  id: 'scaffold',
  label: 'SCAFFOLD',
  summary: 'Federated learning with control variates, which correct the client drift caused by non-IID data.',
  words: 'client drift, variance reduction, control variates, federated learning',
  source:
    'Karimireddy et al., SCAFFOLD: stochastic controlled averaging for federated learning, ICML 2020, algorithm 1 with option II.',
  demo: {
    topic: 'training',
    tagline: 'Correct each client’s drift towards its own optimum',
    values: { rate: 0.02, localSteps: 10 },
    scenario: {
      agents: 5,
      topology: { id: 'star' },
      network: { id: 'constant', meanSeconds: 0.35 },
      environment: { id: 'quadratics', noise: 0.3, start: 3 },
    },
    opensRules: true,
    view: {
      main: 'environment',
      charts: ['learner.off-optimum', 'learner.drift'],
      controls: ['learner.localSteps', 'learner.rate', 'learner.participation'],
      scaling: {
        measure: 'off-optimum',
        against: 'learner.localSteps',
        from: 5,
        to: 80,
        steps: 5,
        spacing: 'log',
      },
      xAxis: 'learner.rounds',
      pace: 1.2,
      duration: 40,
    },
  },
  params,
  messages: [
    { id: 'model', label: 'Model and control variate', glyph: 'request', colour: 'ink' },
    { id: 'update', label: 'Update and control variate', glyph: 'payload', replyTo: 'model' },
  ],
  describeMessage: describeRoundMessage,
  channels: clientChannels,
  agentName,
  metrics: clientMetrics(hasUniformWeights),
  scaling: clientScaling,

  init(host) {
    const models = createModelState(host);
    return {
      ...createClientServerState(host, models),
      serverControl: new Float64Array(models.dimension),
      clientControls: new Float64Array(models.models.length),
    };
  },

  ...hooks,
  scenes: (state, host, values) =>
    listScenes(state, host, withUniformWeights(values), (client) => controlOf(state, client)),
  rules,
  warnings: (host, values, scenario) => [
    ...missingDataWarnings(host, 'SCAFFOLD'),
    ...clientWarnings(withUniformWeights(values), scenario),
  ],
});
