/** Why independent agents can solve much less at one team size than at its neighbours. */
import { type Candidate, isBehind } from './recommend.ts';

/** The ids of Independent and Independent with voting, in which each agent has its own equal share of the token budget. */
const WITH_SHARES = ['apart', 'vote'];
/** The budget counts as a team's limit if it stops at least this share of tasks, in %. */
const MIN_STOPPED = 50;
/** The fraction of a smaller team's tokens below which a team has left its shares unspent. */
const MAX_SPENT = 0.9;

/** Set if the budget stopped a team at clearly fewer tokens than a smaller one of its design, which solves clearly more. */
export function explainUnspentShares(team: Candidate, all: readonly Candidate[]): string | undefined {
  if (!WITH_SHARES.includes(team.design) || team.stoppedByBudget < MIN_STOPPED) return undefined;
  const smaller = all
    .filter(({ design, agents }) => design === team.design && agents < team.agents)
    .toSorted((a, b) => b.agents - a.agents)
    .find((other) => isBehind(team, other) && team.tokens < MAX_SPENT * other.tokens);
  if (!smaller) return undefined;
  const unspent = Math.round(100 * (1 - team.tokens / smaller.tokens));
  return `“${team.label}” solves ${Math.round(team.success)}% of tasks, where ${smaller.agents} agents solve ${Math.round(smaller.success)}%. Each agent gets an equal share of the token budget, and cannot spend a remainder that is too small for another attempt. The ${team.agents} agents therefore use ${unspent}% fewer tokens than the ${smaller.agents}. Which sizes this affects depends on the budget.`;
}
