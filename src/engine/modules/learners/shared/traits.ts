/** How an agent's individual traits, which the population sets, change its learning rate, discount and reward. */
import type { Play } from '../../../contract/play.ts';
import { discountOf, type Traits } from '../../../contract/traits.ts';
import type { Context } from './algorithm.ts';

/** Scales a learning rate by the agent's trait. The result is at most 1, unless `rate` itself is larger. */
export function agentLearningRate(
  { host }: Pick<Context<unknown>, 'host'>,
  agent: number,
  rate: number,
): number {
  const factor = host.traits.stepSize[agent];
  if (factor === 1) return rate;
  const maxRate = Math.max(1, rate);
  return Math.min(maxRate, rate * factor);
}

/** Adjusts a discount factor by the agent's horizon trait. */
export const agentDiscount = (
  { host }: Pick<Context<unknown>, 'host'>,
  agent: number,
  discount: number,
): number => discountOf(host.traits, agent, discount);

/**
 * The rewards that agents learn from: (1 − w) × own reward + w × mean reward, where w is the agent's concern
 * for others. The mean is over the agent and its partner if it has one, and otherwise over all agents that
 * acted.
 */
export function prosocialRewards(
  { concern }: Traits,
  play: Play,
  actions: Int32Array,
  rewards: Float64Array,
): Float64Array {
  if (isAllZero(concern)) return rewards;
  // An action of -1 means that the agent did not act.
  let sum = 0;
  let count = 0;
  actions.forEach((action, agent) => {
    if (action < 0) return;
    sum += rewards[agent];
    count += 1;
  });
  return rewards.map((own, agent) => {
    if (actions[agent] < 0 || concern[agent] === 0) return own;
    const partner = play.partner?.(agent) ?? -1;
    const mean = partner >= 0 ? (own + rewards[partner]) / 2 : sum / count;
    return (1 - concern[agent]) * own + concern[agent] * mean;
  });
}

/** A loop, because V8 does not inline `every` on typed arrays. */
function isAllZero(weights: Float64Array): boolean {
  for (let i = 0; i < weights.length; i++) if (weights[i] !== 0) return false;
  return true;
}
