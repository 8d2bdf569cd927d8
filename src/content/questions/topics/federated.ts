/**
 * Questions about federated learning. The data's `split` is IID ('alike'), skewed by a Dirichlet `alpha` ('labels') or
 * pooled at one agent ('one'). `privacy` says who adds the noise, and each `noise` option is labelled with its ε.
 * ../question.ts documents a question's fields. Links hold the ids, so they stay when a label changes.
 */
import { plainScenario } from '../../../engine/contract/demo.ts';
import type { SweepMetric } from '../../../analysis/studies/sweep/sweep.ts';
import { messagesSent, noLinks, numberOptions, percentMetric, sizeAxis, SOLE_PARAMETER } from '../common.ts';
import type { Question } from '../question.ts';

const accuracy = percentMetric('learner.accuracy', 'Test accuracy');
const epsilon = { id: 'learner.epsilon', label: 'Privacy loss ε (0: no guarantee)', unit: '' };
const trainingLoss: SweepMetric = {
  id: 'learner.loss',
  label: 'Training loss',
  unit: '',
  better: 'less',
  logScale: true,
};

/** Keeps the number of clients, and so the amount of data, equal to that of the designs without a server. */
const serverIsClient = { 'learner.serverTrains': true };

const data: Question = {
  id: 'data',
  title: 'Must learners share their data?',
  subtitle: 'FedAvg, with and without differential privacy, vs. pooled data and local training',
  keywords: 'federated learning, federated averaging, non-IID, privacy, epsilon, DP',
  description:
    'Each client has 20 samples, and one is also the server. FedAvg shares only model updates. DP-FedAvg clips them and adds noise; a smaller ε is more private.',
  notes:
    'ε covers a client’s whole dataset over all rounds, at δ = 0.00001. Values far above 8 give no meaningful guarantee. Only DP-FedAvg depends on ε. All designs take 5 gradient steps per second, and the cost of moving raw data is not counted.',
  scenario: {
    ...plainScenario,
    agents: 8,
    topology: { id: 'star' },
    network: { id: 'constant', meanSeconds: 0.05 },
    protocol: { id: 'broadcast' },
    environment: { id: 'dataset', samples: 20, alpha: 0.5, split: 'labels' },
    learner: { id: 'fedavg', privacy: 'server', clip: 0.5, noise: 3.17 },
  },
  axis: sizeAxis('Clients', [2, 4, 8, 16]),
  designs: [
    { id: 'models', label: 'DP-FedAvg', patch: { 'learner.id': 'fedavg', ...serverIsClient } },
    { id: 'data', label: 'Pooled data', patch: { 'environment.split': 'one', 'learner.privacy': 'none' } },
    {
      id: 'own',
      label: 'Local training',
      patch: {
        ...noLinks,
        'learner.id': 'decentralized-sgd',
        'learner.periodSeconds': 0.2,
        'learner.privacy': 'none',
      },
      metric: 'learner.accuracy-each',
    },
    { id: 'plain', label: 'FedAvg', patch: { 'learner.privacy': 'none', ...serverIsClient } },
  ],
  parameters: [
    {
      id: 'kinds',
      path: 'environment.alpha',
      label: 'Client data',
      order: 'descending',
      options: [
        { value: 100, label: 'IID' },
        { value: 0.5, label: 'Non-IID' },
        { value: 0.1, label: 'Strongly non-IID' },
      ],
    },
    {
      id: 'noise',
      path: 'learner.noise',
      label: 'Privacy budget',
      order: 'descending',
      options: [
        { value: 22.5, label: 'ε = 1' },
        { value: 11.5, label: 'ε = 2' },
        { value: 5.95, label: 'ε = 4' },
        { value: 3.17, label: 'ε = 8' },
        { value: 1, label: 'ε = 32' },
      ],
      formerOptions: [
        { value: 4, label: 'ε = 6.2' },
        { value: 2, label: 'ε = 14' },
        { value: 0.1, label: 'ε = 1,270' },
      ],
    },
  ],
  metric: accuracy,
  details: [epsilon],
  guess: {
    kind: 'value',
    known: 'own',
    at: 8,
    prompt: 'What accuracy do 8 clients reach with DP-FedAvg at ε = 8?',
  },
  run: { pace: 0.7, start: 11 },
  seconds: 20,
  seeds: 20,
};

const privacy: Question = {
  id: 'privacy',
  title: 'What does differential privacy cost?',
  subtitle: 'FedAvg with central, local and no differential privacy',
  keywords: 'federated learning, DP, epsilon, Gaussian noise',
  description:
    'Clients train for 60 rounds. With central DP the server adds noise once; with local DP every client adds its own.',
  notes:
    'Both private designs have the same ε and clip updates. Central DP needs a trusted server. Noise averages out as clients are added. One of the clients also acts as the server.',
  scenario: {
    ...plainScenario,
    agents: 6,
    topology: { id: 'star' },
    network: { id: 'constant', meanSeconds: 0.35 },
    protocol: { id: 'broadcast' },
    environment: { id: 'dataset', split: 'alike' },
    learner: { id: 'fedavg', privacy: 'server', clip: 0.5, noise: 4, serverTrains: true },
  },
  axis: sizeAxis('Clients', [6, 12, 24, 48]),
  designs: [
    { id: '1', label: 'Central DP', patch: {} },
    { id: '2', label: 'Plain FedAvg', patch: { 'learner.privacy': 'none' } },
    { id: '3', label: 'Local DP', patch: { 'learner.privacy': 'agents' } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'learner.noise',
      label: 'Privacy budget',
      order: 'descending',
      options: [
        { value: 16, label: 'ε = 2.5' },
        { value: 8, label: 'ε = 5.2' },
        { value: 4, label: 'ε = 11' },
        { value: 2, label: 'ε = 26' },
        { value: 1, label: 'ε = 68' },
      ],
    },
  ],
  metric: accuracy,
  details: [epsilon],
  condition: SOLE_PARAMETER,
  guess: {
    kind: 'value',
    design: '3',
    at: 48,
    prompt: 'What accuracy do 48 clients reach with local DP at ε = 11?',
  },
  run: { pace: 2, start: 20, view: 'network' },
  seconds: 60,
  seeds: 12,
};

const noServer: Question = {
  id: 'no-server',
  title: 'Can agents learn without a server?',
  subtitle: 'Decentralized SGD vs. FedAvg',
  keywords: 'federated learning, gossip learning, peer-to-peer, non-IID',
  description:
    'Clients average their models with neighbours on a small-world graph, or through a server. Both take one gradient step per round.',
  notes:
    'Accuracy is that of the averaged model. Without a server no client holds that model, and each client’s own model is usually worse. In FedAvg, one of the clients also acts as the server.',
  scenario: {
    ...plainScenario,
    agents: 6,
    topology: { id: 'watts-strogatz', eachSide: 2, rewired: 0.2 },
    network: { id: 'constant', meanSeconds: 0.35 },
    protocol: { id: 'broadcast' },
    environment: { id: 'dataset', alpha: 0.5 },
    learner: { id: 'decentralized-sgd', rate: 0.2 },
  },
  axis: sizeAxis('Clients', [6, 12, 24, 48]),
  designs: [
    { id: '1', label: 'Decentralized SGD', patch: {} },
    {
      id: '2',
      label: 'FedAvg',
      patch: { 'learner.id': 'fedavg', 'learner.localSteps': 1, 'topology.id': 'star', ...serverIsClient },
    },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'environment.alpha',
      label: 'Data uniformity (Dirichlet α)',
      options: numberOptions([0.125, 0.25, 0.5, 1, 2]),
    },
  ],
  metric: accuracy,
  details: [
    { id: 'learner.accuracy-each', label: 'Accuracy of each client’s model', unit: '%' },
    messagesSent,
  ],
  guess: { kind: 'design', at: 48, prompt: 'Which is more accurate with 48 clients?' },
  run: { pace: 1.7 },
  seconds: 20,
  seeds: 20,
};

const poisoned: Question = {
  id: 'poisoned',
  title: 'Which aggregation best resists model poisoning?',
  subtitle: 'FedAvg with mean vs. median aggregation',
  keywords: 'model poisoning, Byzantine, robust aggregation, federated learning, attack, trust',
  description:
    'In every round, 3 Byzantine clients send a model with every weight set to the same extreme value. The picture shows how far that pulls the global model. Training loss is measured on the clients’ own models.',
  notes:
    'One extreme value can move a mean arbitrarily far. The coordinate-wise median stays among the honest values while most clients are honest. One of the clients also acts as the server.',
  scenario: {
    ...plainScenario,
    agents: 7,
    topology: { id: 'star' },
    network: { id: 'constant', meanSeconds: 0.35 },
    protocol: { id: 'broadcast' },
    environment: { id: 'quadratics', noise: 0.2 },
    learner: { id: 'fedavg', liars: 3, attack: 30, weights: 'uniform', serverTrains: true },
    faults: [{ id: 'byzantine', liars: 3, behaviour: 'lying' }],
  },
  axis: sizeAxis('Clients', [7, 12, 24, 48]),
  designs: [
    { id: '1', label: 'Mean aggregation', patch: {} },
    { id: '2', label: 'Median aggregation', patch: { 'learner.merging': 'median' } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'learner.attack',
      label: 'Poisoned weight value',
      options: numberOptions([7.5, 15, 30, 60, 120]),
    },
  ],
  metric: trainingLoss,
  details: [],
  guess: { kind: 'design', at: 48, prompt: 'Which aggregation gives the lower loss with 48 clients?' },
  run: { pace: 1, start: 2, panel: 'Loss surface' },
  seconds: 60,
  seeds: 20,
};

const stragglers: Question = {
  id: 'stragglers',
  title: 'Should training wait for the slowest worker?',
  subtitle: 'Asynchronous, stale-synchronous and synchronous SGD on a parameter server',
  keywords: 'stragglers, SSP, BSP, staleness, heterogeneity, distributed training',
  description:
    'Workers of different speeds train for 20 s. Stale-synchronous SGD lets a worker run at most 3 steps ahead.',
  notes:
    'All use the same learning rate. Synchronous SGD averages a round’s updates into one step, while the others apply each in full, so they also take more steps. A speed spread of 0 shows that part of the gap.',
  scenario: {
    ...plainScenario,
    agents: 3,
    topology: { id: 'star' },
    network: { id: 'constant', meanSeconds: 0.1 },
    protocol: { id: 'broadcast' },
    environment: { id: 'dataset', source: 'line', noise: 0.5, model: 'linear', batch: 0 },
    learner: { id: 'parameter-server', rate: 0.01, stepSeconds: 0.2 },
    population: { id: 'spread', speedSigma: 0.8 },
  },
  axis: sizeAxis('Nodes', [3, 6, 12, 24]),
  designs: [
    { id: '1', label: 'Asynchronous', patch: {} },
    { id: '2', label: 'Stale-synchronous', patch: { 'learner.pace': 'bounded' } },
    { id: '3', label: 'Synchronous', patch: { 'learner.pace': 'together' } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'population.speedSigma',
      label: 'Speed spread',
      options: numberOptions([0, 0.25, 0.5, 0.8, 1]),
    },
  ],
  metric: trainingLoss,
  details: [
    { id: 'learner.staleness', label: 'Staleness', unit: '' },
    { id: 'learner.idle', label: 'Idle time', unit: '%' },
  ],
  guess: { kind: 'design', at: 24, prompt: 'Which reaches the lowest loss with 24 nodes?' },
  run: { pace: 0.7, start: 11 },
  seconds: 20,
  seeds: 20,
};

export const federatedQuestions: readonly Question[] = [data, privacy, noServer, poisoned, stragglers];
