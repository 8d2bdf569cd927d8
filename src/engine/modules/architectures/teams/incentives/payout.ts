import { OPEN, RIGHT } from '../../../../contract/work.ts';
import { resultIndex, type Team } from '../shared/state.ts';
import { effortAt, recordFullCost, recordTaskEffort, updateUtility } from './effort.ts';
import { computeRewards, type Contributions } from './rewards.ts';

/**
 * Rewards the agents for a submitted task, so that selfish ones can learn from it. An agent's utility is
 * w × (reward − cost of effort) + (1 − w) × G, where w is its selfishness and G the number of correct steps.
 * `submitted` holds the result code of each step in the team's answer.
 */
export function payRewards({ host, values, run, effort }: Team, submitted: readonly number[]): void {
  const { selfishness } = host.traits;
  const { incentive = 'wage', effortCost = 0 } = values;
  const members: number[] = [];
  let isAnySelfish = false;
  for (let agent = run.firstAgent; agent < run.firstAgent + run.agentCount; agent++) {
    if (run.turnsWorked[agent] === 0) continue;
    members.push(agent);
    isAnySelfish ||= selfishness[agent] > 0;
  }
  if (!isAnySelfish) return;
  const contributions: Contributions = {
    steps: run.task.steps,
    members,
    hasResult: (agent, step) => run.results[resultIndex(run, agent, step)] !== OPEN,
    hasCorrectResult: (agent, step) => run.results[resultIndex(run, agent, step)] === RIGHT,
    isCorrectInAnswer: (step) => submitted[step] === RIGHT,
  };
  const correctSteps = submitted.filter((result) => result === RIGHT).length;
  let totalTurns = 0;
  let totalEffort = 0;
  const rewards = computeRewards(contributions, incentive, host.n, host.moduleRandom);
  for (let i = 0; i < rewards.length; i++) {
    const agent = members[i];
    const ownEffort = effortAt(run.effortLevel[agent]) * run.turnsWorked[agent];
    const weight = selfishness[agent];
    const utility = weight * (rewards[i] - effortCost * ownEffort) + (1 - weight) * correctSteps;
    if (weight > 0) updateUtility(effort, host, agent, run.effortLevel[agent], utility);
    recordFullCost(effort, agent, weight * effortCost * run.turnsWorked[agent]);
    totalEffort += ownEffort;
    totalTurns += run.turnsWorked[agent];
  }
  recordTaskEffort(effort, totalEffort / totalTurns);
}
