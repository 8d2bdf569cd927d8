/**
 * The metrics of every learner that trains one model on distributed data, such as FedAvg or gossip learning.
 */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import {
  agentModel,
  globalModel,
  meanModel,
  type ModelState,
  runningAgents,
  squaredDistance,
} from './models.ts';
import { privacyLoss, type PrivacyValues } from './privacy.ts';

/** With more agents than this, per-agent averages use an evenly spaced sample. */
const MAX_EVALUATED_AGENTS = 200;

function sampleEvenly(agents: readonly number[]): number[] {
  const stride = Math.ceil(agents.length / MAX_EVALUATED_AGENTS);
  return agents.filter((_, i) => i % stride === 0);
}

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
    help: 'Loss of each agent’s model on its local data, averaged over the running agents that have data.',
    better: 'less',
    primary: true,
    intermittent: true,
    *read(state, host, values) {
      const first = firstTrainer(host, values);
      const trainers = sampleEvenly(
        runningAgents(host).filter((agent) => agent >= first && host.training?.weight(agent) !== 0),
      );
      let loss = 0;
      for (const agent of trainers) {
        loss += host.training?.loss(agent, agentModel(state, agent)) ?? 0;
        yield;
      }
      return ratio(loss, trainers.length);
    },
  },
  {
    id: 'consensus',
    label: 'Consensus distance',
    unit: '',
    help: 'Root mean square distance of the running agents’ models from their mean.',
    better: 'less',
    intermittent: true,
    read(state, host) {
      const mean = meanModel(state, host);
      const agents = runningAgents(host);
      let squares = 0;
      for (const agent of agents) squares += squaredDistance(agentModel(state, agent), mean);
      return Math.sqrt(ratio(squares, agents.length));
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
    read: (state, host) => 100 * (host.training?.accuracy(globalModel(state, host, server)) ?? Number.NaN),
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
    help: 'Test accuracy of each agent’s own model, averaged over running agents.',
    intermittent: true,
    *read(state, host) {
      const agents = sampleEvenly(runningAgents(host));
      let accuracy = 0;
      for (const agent of agents) {
        accuracy += host.training?.accuracy(agentModel(state, agent)) ?? Number.NaN;
        yield;
      }
      return percent(accuracy, agents.length);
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
      const { training } = host;
      if (training === null) return Number.NaN;
      const optimum = yield* training.optimum(hasUniformWeights(values), firstTrainer(host, values));
      if (optimum === null) return Number.NaN;
      return Math.sqrt(squaredDistance(globalModel(state, host, server), optimum));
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
