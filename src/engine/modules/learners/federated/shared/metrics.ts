/**
 * The metrics of every learner that trains one model on distributed data, such as FedAvg or gossip learning.
 */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { agentModel, globalModel, meanModel, type ModelState, squaredDistance } from './models.ts';
import { privacyLoss, type PrivacyValues } from './privacy.ts';

/** With more agents than this, per-agent averages use an evenly spaced sample. */
const MAX_EVALUATED_AGENTS = 200;

/** The step between the ids of the agents in that sample. */
const sampleStride = (n: number): number => Math.max(1, Math.ceil(n / MAX_EVALUATED_AGENTS));

/**
 * `server` is the agent that holds the global model, if there is one. The learner minimizes the mean loss of the
 * agents from `firstTrainer` on, weighted equally if `hasUniformWeights` and otherwise by their sample counts.
 */
export const trainingMetrics = <V extends object>(
  server = NO_AGENT,
  hasUniformWeights: (values: V) => boolean = () => true,
  firstTrainer: (host: Host, values: V) => number = () => 0,
): readonly Metric<ModelState, V>[] => [
  {
    id: 'loss',
    label: 'Training loss',
    unit: '',
    help: 'Loss of each agent’s model on its local data, averaged over agents.',
    better: 'less',
    primary: true,
    *read(state, host, values) {
      const stride = sampleStride(host.n);
      let loss = 0;
      let count = 0;
      for (let agent = firstTrainer(host, values); agent < host.n; agent += stride) {
        loss += host.training?.loss(agent, agentModel(state, agent)) ?? 0;
        count += 1;
        yield;
      }
      return loss / count;
    },
  },
  {
    id: 'consensus',
    label: 'Consensus distance',
    unit: '',
    help: 'Root mean square distance of the agents’ models from their mean.',
    better: 'less',
    read(state, { n }) {
      const mean = meanModel(state, n);
      let squares = 0;
      for (let agent = 0; agent < n; agent++) squares += squaredDistance(agentModel(state, agent), mean);
      return Math.sqrt(squares / n);
    },
  },
  {
    id: 'accuracy',
    label: 'Test accuracy',
    regressionLabel: 'Test R²',
    unit: '%',
    better: 'more',
    help: 'Accuracy of the global model on the test set (for regression R², which can be negative). Missing without a test set.',
    primary: true,
    read: (state, { n, training }) => 100 * (training?.accuracy(globalModel(state, n, server)) ?? Number.NaN),
  },
  {
    id: 'rounds',
    label: 'Rounds',
    axis: 'round',
    unit: '',
    help: 'Communication rounds so far.',
    read: ({ rounds }) => rounds,
  },
  {
    id: 'accuracy-each',
    label: 'Local model accuracy',
    regressionLabel: 'Local model R²',
    unit: '%',
    better: 'more',
    help: 'Test accuracy of each agent’s own model, averaged over agents.',
    *read(state, { n, training }) {
      const stride = sampleStride(n);
      let accuracy = 0;
      let count = 0;
      for (let agent = 0; agent < n; agent += stride) {
        accuracy += training?.accuracy(agentModel(state, agent)) ?? Number.NaN;
        count += 1;
        yield;
      }
      return (100 * accuracy) / count;
    },
  },
  {
    id: 'bytes-sent',
    label: 'Model bytes sent',
    unit: 'B',
    help: 'Total size of the models and updates sent.',
    better: 'less',
    read: ({ bytes }) => bytes,
  },
  {
    id: 'off-optimum',
    label: 'Distance to optimum',
    unit: '',
    help: 'Distance from the global model to the minimizer of the mean loss. Missing if that has no closed form.',
    better: 'less',
    *read(state, host, values) {
      const { n, training } = host;
      if (training === null) return Number.NaN;
      const optimum = yield* training.optimum(hasUniformWeights(values), firstTrainer(host, values));
      if (optimum === null) return Number.NaN;
      return Math.sqrt(squaredDistance(globalModel(state, n, server), optimum));
    },
  },
  {
    id: 'epsilon',
    label: 'Privacy loss ε (0: no guarantee)',
    short: 'Privacy loss ε',
    unit: '',
    help: 'ε of (ε, δ)-differential privacy: T/2σ² + √(2T ln(1/δ))/σ, where T is the most noisy updates released by any agent. Reads 0 without noise, when there is no guarantee.',
    better: 'less',
    read: (state, _host, values) => worstPrivacyLoss(state, values),
  },
];

/** ε of the agent that has released the most noisy updates. */
function worstPrivacyLoss(
  { releases }: ModelState,
  { privacy = 'none', noise = 0, delta = 1e-5 }: Partial<PrivacyValues>,
): number {
  if (privacy === 'none') return 0;
  const mostReleases = releases.reduce((max, count) => Math.max(max, count), 0);
  return privacyLoss(mostReleases, noise, delta);
}
