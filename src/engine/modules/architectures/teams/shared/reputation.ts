/** Beta reputations (Jøsang & Ismail 2002), used to weight votes and to allocate steps. */
import type { Host } from '../../../../contract/host.ts';
import { OPEN, RIGHT } from '../../../../contract/work.ts';
import { log } from '../../../../math/index.ts';

/** Counts of each agent's correct and wrong results in submitted tasks, by skill type × agents + agent. */
export interface Reputation {
  agents: number;
  skillTypes: number;
  correct: Float64Array;
  wrong: Float64Array;
}

/** Minimum vote weight, so that agents without a history count equally. */
const MIN_VOTE_WEIGHT = 0.001;

export const createReputation = ({ n, traits }: Host): Reputation => ({
  agents: n,
  skillTypes: traits.skills,
  correct: new Float64Array(traits.skills * n),
  wrong: new Float64Array(traits.skills * n),
});

/** A skill type that the population lacks maps to its last one. */
const countIndex = ({ agents, skillTypes }: Reputation, skillType: number, agent: number): number =>
  Math.min(skillType, skillTypes - 1) * agents + agent;

/** The posterior mean (r + 1) / (r + s + 2) after r correct and s wrong results. */
export function expectedAccuracy(reputation: Reputation, skillType: number, agent: number): number {
  const index = countIndex(reputation, skillType, agent);
  return (reputation.correct[index] + 1) / (reputation.correct[index] + reputation.wrong[index] + 2);
}

/** A draw from the posterior, for Thompson sampling (Thompson 1933). */
export function sampleAccuracy(reputation: Reputation, host: Host, skillType: number, agent: number): number {
  const index = countIndex(reputation, skillType, agent);
  return host.moduleRandom.beta(1 + reputation.correct[index], 1 + reputation.wrong[index]);
}

/** The log-odds of being correct, which is the optimal vote weight (Nitzan & Paroush 1982). */
export function logOddsWeight(reputation: Reputation, skillType: number, agent: number): number {
  const p = expectedAccuracy(reputation, skillType, agent);
  return Math.max(MIN_VOTE_WEIGHT, log(p / (1 - p)));
}

export function recordResult(reputation: Reputation, skillType: number, agent: number, result: number): void {
  if (result === OPEN) return;
  const counts = result === RIGHT ? reputation.correct : reputation.wrong;
  counts[countIndex(reputation, skillType, agent)] += 1;
}
