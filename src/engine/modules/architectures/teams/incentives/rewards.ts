/** Credit assignment: how the reward for a task is divided among the agents. */
import type { Chance } from '../../../../contract/chance.ts';
import type { Step } from '../../../../contract/task.ts';
import { sampledShapley, shapleyValues } from '../../../../math/shapley.ts';
import type { Incentive } from './params.ts';

/** With more contributors, Shapley values are estimated from random joining orders. */
const MAX_EXACT_CONTRIBUTORS = 8;
const SAMPLED_ORDERS = 200;

/** Who contributed what to a submitted task. */
export interface Contributions {
  steps: readonly Step[];
  /** The agents that attempted a step. */
  members: readonly number[];
  hasResult(agent: number, step: number): boolean;
  hasCorrectResult(agent: number, step: number): boolean;
  isCorrectInAnswer(step: number): boolean;
}

/**
 * The global reward G of a coalition: the correct steps of the answer that would remain if only its members
 * had taken part. A step remains if one of them got it right and all its inputs remain.
 */
function coalitionValue(
  { steps, isCorrectInAnswer, hasCorrectResult }: Contributions,
  coalition: readonly number[],
): number {
  const remains: boolean[] = [];
  let count = 0;
  steps.forEach(({ needs }, step) => {
    remains[step] =
      isCorrectInAnswer(step) &&
      needs.every((need) => remains[need]) &&
      coalition.some((agent) => hasCorrectResult(agent, step));
    count += remains[step] ? 1 : 0;
  });
  return count;
}

/** Each member's reward, in the order of `members`. A correct step is worth 1. */
export function computeRewards(
  contributions: Contributions,
  incentive: Incentive,
  teamSize: number,
  random: Chance,
): number[] {
  const { members, steps, hasResult } = contributions;
  if (incentive === 'wage')
    return members.map((agent) => steps.filter((_, step) => hasResult(agent, step)).length);
  const valueOf = (coalition: readonly number[]): number => coalitionValue(contributions, coalition);
  const total = valueOf(members);
  if (incentive === 'team') return members.map(() => total / teamSize);
  if (incentive === 'difference')
    return members.map((agent) => total - valueOf(members.filter((other) => other !== agent)));
  return shapleyRewards(contributions, random);
}

/** Each member's Shapley value. It is 0 for a member without a correct result, so those are left out. */
function shapleyRewards(contributions: Contributions, random: Chance): number[] {
  const { members, steps, hasCorrectResult } = contributions;
  const contributors = members.filter((agent) => steps.some((_, step) => hasCorrectResult(agent, step)));
  // The two algorithms describe a coalition differently: by a bit or by a flag for each contributor.
  const valueOfBits = (bits: number): number => {
    const coalition = contributors.filter((_, i) => (bits & (1 << i)) !== 0);
    return bits === 0 ? 0 : coalitionValue(contributions, coalition);
  };
  const valueOfFlags = (isPresent: ArrayLike<number>): number => {
    const coalition = contributors.filter((_, i) => isPresent[i] === 1);
    return coalitionValue(contributions, coalition);
  };
  const values =
    contributors.length <= MAX_EXACT_CONTRIBUTORS
      ? shapleyValues(contributors.length, valueOfBits)
      : sampledShapley(random, contributors.length, SAMPLED_ORDERS, valueOfFlags);
  return members.map((agent) => values[contributors.indexOf(agent)] ?? 0);
}
