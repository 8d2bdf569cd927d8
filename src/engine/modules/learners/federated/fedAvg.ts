import type { Host } from '../../../contract/host.ts';
import { defineLearner } from '../../../contract/learner.ts';
import { number, type ValuesOf } from '../../../contract/params.ts';
import { agentName, clientChannels, clientMetrics } from './clientServer/metrics.ts';
import { clientParams, clientWarnings } from './clientServer/params.ts';
import { clientServerHooks } from './clientServer/rounds.ts';
import {
  type ClientAlgorithm,
  type ClientServerState,
  createClientServerState,
  SERVER,
} from './clientServer/state.ts';
import { encodeUpdate } from './shared/encodeUpdate.ts';
import { describeRoundMessage } from './shared/inspect.ts';
import { agentModel, createModelState, missingDataWarnings, runLocalSgd } from './shared/models.ts';
import { centralPrivacyParams } from './shared/params.ts';
import { clientScaling } from './clientServer/scaling.ts';

const params = {
  ...clientParams,
  ...centralPrivacyParams,
  proximal: number({
    label: 'Proximal term μ',
    help: 'FedProx penalty that keeps local models near the global model. 0 gives FedAvg.',
    words: 'FedProx',
    default: 0,
    min: 0,
    max: 100,
    step: 0.01,
    live: true,
  }),
};

type Values = ValuesOf<typeof params>;

/**
 * Clients run local SGD from the global model. FedProx adds μ (w − w_global) to each gradient (Li et al.
 * 2020, eq. 2).
 */
function createAlgorithm(state: ClientServerState, host: Host, values: Values): ClientAlgorithm {
  return {
    name: 'FedAvg',
    extraVectors: 0,
    requestExtra: () => null,
    *train(client, request) {
      const globalModel = request.model;
      // The server's own vector holds the global model, so a server that also trains uses a copy.
      const localModel = client === SERVER ? globalModel.slice() : agentModel(state, client);
      localModel.set(globalModel);
      const { proximal } = values;
      const addProximalTerm = (model: Float64Array, gradient: Float64Array) => {
        for (let d = 0; d < model.length; d++) gradient[d] += proximal * (model[d] - globalModel[d]);
      };
      yield* runLocalSgd(
        state,
        host,
        client,
        localModel,
        values.localSteps,
        values.rate,
        proximal > 0 ? addProximalTerm : undefined,
      );
      return { model: encodeUpdate(state, host, values, client, globalModel, localModel), extra: null };
    },
  };
}

/**
 * Federated averaging. In each round the server, agent 0, sends the global model to a sample of clients. They
 * train it on their local data and send it back, and the server aggregates the models that arrive before the
 * next round. This file has the clients' training; the averaging is `aggregate` in clientServer/rounds.ts.
 */
export const fedAvg = defineLearner<typeof params, ClientServerState>({
  id: 'fedavg',
  label: 'Federated averaging (FedAvg)',
  summary:
    'A server sends out the global model, clients train it on local data, and the server aggregates their updates.',
  words: 'FedAvg, federated learning, FL, FedProx, local SGD, privacy, hospitals, phones, neural network',
  source: 'McMahan et al., AISTATS 2017 (FedAvg); Li et al., MLSys 2020 (FedProx).',
  demo: {
    topic: 'training',
    tagline: 'A server averages the models that its clients train',
    values: { rate: 0.03, participation: 0.5 },
    scenario: {
      agents: 9,
      topology: { id: 'star' },
      network: { id: 'constant', meanSeconds: 0.35 },
      environment: { id: 'dataset', classes: 4, distance: 1, alpha: 0.1 },
    },
    opensRules: true,
    view: {
      main: 'environment',
      charts: ['learner.accuracy', 'learner.loss'],
      controls: ['learner.participation', 'learner.localSteps', 'environment.alpha', 'agents'],
      xAxis: 'learner.rounds',
      colour: 'none',
      size: 'none',
      pace: 1.2,
      duration: 40,
    },
  },
  params,
  messages: [
    { id: 'model', label: 'Global model', glyph: 'request', colour: 'ink' },
    { id: 'update', label: 'Client update', glyph: 'payload', replyTo: 'model' },
  ],
  describeMessage: describeRoundMessage,
  channels: clientChannels,
  agentName,
  metrics: clientMetrics(({ weights }) => weights === 'uniform'),
  scaling: clientScaling,

  init: (host) => createClientServerState(host, createModelState(host)),

  ...clientServerHooks(createAlgorithm, (values) => values),
  warnings: (host, values, scenario) => [
    ...missingDataWarnings(host, 'Federated averaging'),
    ...clientWarnings(values, scenario),
  ],
});
