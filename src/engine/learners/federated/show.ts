import { type Channel, perAgent } from '../../contract/channel.ts';
import type { Metric } from '../../contract/metric.ts';
import { meanModel, modelOf, type Models } from './common.ts';
import { epsilonOf, type PrivacyValues } from './privacy.ts';

/** Agents whose loss is evaluated for the curve at most: with more, every k-th stands for all. */
const EVALUATED = 200;

export const learningChannels: readonly Channel<Models>[] = [
  {
    id: 'loss',
    label: 'Own loss',
    *read(state, { n, training }) {
      const losses = new Float32Array(n);
      if (!training || n > EVALUATED * 5) return losses;
      for (let agent = 0; agent < n; agent++) {
        losses[agent] = training.loss(agent, modelOf(state, agent));
        yield;
      }
      return losses;
    },
  },
  {
    id: 'apart',
    label: 'Distance from the mean model',
    read(state, host) {
      const mean = meanModel(state, host.n);
      return perAgent(host, (agent) => Math.sqrt(squaredDistance(modelOf(state, agent), mean)));
    },
  },
  {
    id: 'samples',
    label: 'Samples held',
    read: (_state, host) => perAgent(host, (agent) => host.training?.weight(agent) ?? 0),
  },
];

/** What every learner of one model measures: `server` is the agent whose model counts, or -1; `isEven`: agents weigh alike, not samples. */
export const learningMetrics = <V extends object>(
  server = -1,
  isEven: (values: V) => boolean = () => true,
): readonly Metric<Models, V>[] => [
  {
    id: 'loss',
    label: 'Mean loss',
    unit: '',
    help: 'Mean over agents of the loss of the agent’s model on its own data.',
    better: 'less',
    primary: true,
    *read(state, host) {
      const stride = Math.max(1, Math.ceil(host.n / EVALUATED));
      let loss = 0;
      let count = 0;
      for (let agent = 0; agent < host.n; agent += stride) {
        loss += host.training?.loss(agent, modelOf(state, agent)) ?? 0;
        count += 1;
        yield;
      }
      return loss / count;
    },
  },
  {
    id: 'consensus',
    label: 'Distance of models',
    unit: '',
    help: 'Root mean square distance of the agents’ models from their mean.',
    better: 'less',
    primary: true,
    read(state, { n }) {
      const mean = meanModel(state, n);
      let squares = 0;
      for (let agent = 0; agent < n; agent++) squares += squaredDistance(modelOf(state, agent), mean);
      return Math.sqrt(squares / n);
    },
  },
  {
    id: 'accuracy',
    label: 'Accuracy',
    unit: '%',
    better: 'more',
    help: 'Share of held-out samples that the common model gets right (of numbers: of their variance that it explains, below 0 where their mean would do better); 0 where nothing is held out.',
    primary: true,
    read: (state, { n, training }) => 100 * (training?.accuracy(modelAt(state, n, -1, server)) || 0),
  },
  {
    id: 'rounds',
    label: 'Rounds learned',
    unit: '',
    help: 'Exchanges made so far.',
    read: ({ rounds }) => rounds,
  },
  {
    id: 'accuracy-each',
    label: 'Accuracy of each',
    unit: '%',
    better: 'more',
    help: 'Mean over agents of the share of held-out samples that the agent’s own model gets right.',
    *read(state, { n, training }) {
      const stride = Math.max(1, Math.ceil(n / EVALUATED));
      let right = 0;
      let count = 0;
      for (let agent = 0; agent < n; agent += stride) {
        right += training?.accuracy(modelOf(state, agent)) || 0;
        count += 1;
        yield;
      }
      return (100 * right) / count;
    },
  },
  {
    id: 'bytes-sent',
    label: 'Bytes of models',
    unit: 'B',
    help: 'Bytes of models and changes that learners have handed over to be sent.',
    better: 'less',
    read: ({ bytes }) => bytes,
  },
  {
    id: 'off-optimum',
    label: 'Distance from the optimum',
    short: 'Off the optimum',
    unit: '',
    help: 'Distance of the common model from the one of least mean loss; 0 where no closed form is known.',
    better: 'less',
    *read(state, { n, training }, values) {
      const best = training && (yield* training.optimum(isEven(values)));
      return best === null ? 0 : Math.sqrt(squaredDistance(modelAt(state, n, -1, server), best));
    },
  },
  {
    id: 'epsilon',
    label: 'Privacy spent ε',
    unit: '',
    help: 'ε of (ε, δ)-differential privacy of an agent’s data, T/2σ² + √(2T ln(1/δ))/σ after T noisy changes of the agent that made most; 0 where no noise is added and nothing is promised.',
    better: 'less',
    read: (state, _host, values) => spent(state, values),
  },
];

/** The model of an agent; of -1 the one that all work for: the server's, or the mean where there is none. */
export const modelAt = (state: Models, n: number, agent: number, server = -1): Float64Array =>
  agent < 0 && server < 0 ? meanModel(state, n) : modelOf(state, agent < 0 ? server : agent).slice();

function squaredDistance(a: Float64Array, b: Float64Array): number {
  let squares = 0;
  for (let d = 0; d < a.length; d++) squares += (a[d] - b[d]) * (a[d] - b[d]);
  return squares;
}

/** ε that the agent has spent which made most noisy changes. */
export function spent(
  { releases }: Models,
  { privacy = 'none', noise = 0, delta = 1e-5 }: Partial<PrivacyValues>,
): number {
  if (privacy === 'none') return 0;
  return epsilonOf(
    releases.reduce((most, one) => Math.max(most, one), 0),
    noise,
    delta,
  );
}
