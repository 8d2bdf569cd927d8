/** The metrics that every reinforcement learner has. */
import type { Host } from '../../../contract/host.ts';
import { sum } from '../../../math/sum.ts';
import type { Metric } from '../../../contract/metric.ts';
import { log2 } from '../../../math/index.ts';
import { ratio } from '../../../math/ratio.ts';
import type { RlState } from './state.ts';

/** Writes an agent's action probabilities in its current state. */
export type PolicyReader = (agent: number, probabilities: Float64Array) => void;

/** `createPolicyReader` returns null if the algorithm has no explicit policy. */
export const createRlMetrics = <M, V>(
  createPolicyReader: (state: RlState<M>, host: Host, values: V) => PolicyReader | null,
): readonly Metric<RlState<M>, V>[] => [
  {
    id: 'reward',
    label: 'Step reward',
    unit: '',
    help: 'Mean reward of the agents that acted in the latest step.',
    better: 'more',
    intermittent: true,
    read({ actions, rewards }) {
      const acted = rewards.filter((_, agent) => actions[agent] >= 0);
      return ratio(sum(acted), acted.length);
    },
  },
  {
    id: 'meanReward',
    label: 'Mean reward',
    unit: '',
    help: 'Mean reward per step since the start, over all agents.',
    better: 'more',
    primary: true,
    count: ({ stepCounts }) => sum(stepCounts),
    read: ({ totalReward, stepCounts }) => ratio(sum(totalReward), sum(stepCounts)),
  },
  {
    id: 'entropy',
    label: 'Policy entropy',
    unit: 'bit',
    help: 'Mean of −Σ p log₂ p over agents’ action probabilities, or over their action frequencies if the learner has no explicit policy.',
    intermittent: true,
    read: (state, host, values) => meanEntropy(state, host.n, createPolicyReader(state, host, values)),
  },
  {
    id: 'heard',
    label: 'Shared updates applied',
    unit: '',
    help: 'Total transitions and tables that agents have learned from peers.',
    read: ({ peerUpdates }) => sum(peerUpdates),
  },
  {
    id: 'rounds',
    label: 'Steps',
    unit: '',
    help: 'Environment steps so far. All agents act once per step.',
    axis: 'round',
    axisNoun: 'step',
    read: ({ time }) => time,
  },
];

/** Over the agents that acted in the latest step. */
function meanEntropy(state: RlState<unknown>, n: number, readPolicy: PolicyReader | null): number {
  const probabilities = new Float64Array(state.actionCounts.length / n);
  let acted = 0;
  let entropy = 0;
  for (let agent = 0; agent < n; agent++) {
    if (state.actions[agent] < 0) continue;
    acted += 1;
    if (readPolicy) readPolicy(agent, probabilities);
    else readActionFrequencies(state, agent, probabilities);
    entropy += entropyBits(probabilities);
  }
  return ratio(entropy, acted);
}

function readActionFrequencies({ actionCounts }: RlState<unknown>, agent: number, into: Float64Array): void {
  const counts = actionCounts.subarray(agent * into.length, (agent + 1) * into.length);
  const total = sum(counts);
  for (let action = 0; action < into.length; action++) into[action] = counts[action] / total;
}

/** Entries that are not positive, including NaN, count as 0. */
function entropyBits(probabilities: Float64Array): number {
  let entropy = 0;
  for (const p of probabilities) if (p > 0) entropy -= p * log2(p);
  return Math.max(0, entropy);
}
