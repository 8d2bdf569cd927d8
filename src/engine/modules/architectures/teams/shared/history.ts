/** Recent votes and assignments, kept in recorded runs only, for the scenes. */
import type { StepModels } from '../../../../contract/task.ts';
import { OPEN, RIGHT } from '../../../../contract/work.ts';
import { mostCommon, topCounts } from '../../../remedies/shared/vote.ts';
import { combineVotes } from './aggregation.ts';
import { oddsOf } from './modelAttempts.ts';
import { resultIndex, type Team } from './state.ts';

/** The scenes have a row for this many agents at most. */
export const MAX_SCENE_AGENTS = 16;
const MAX_BALLOTS = 200;
const MAX_ASSIGNMENTS = 60;

/** The vote on one step. A result is OPEN, RIGHT or the number of an error. */
export interface Ballot {
  name: string;
  byAgent: readonly number[];
  winner: number;
  isTie: boolean;
  /** False if tests or a stronger model can overrule the most common answer. */
  isPlurality: boolean;
  isCascade: boolean;
  /** For a benchmark's task, by agent: whether it has the strong model, and whether that is usually wrong here. */
  models?: readonly { isStrong: boolean; isHard: boolean }[];
}

export interface Assignment {
  skillType: number;
  isCorrect: boolean;
}

export interface History {
  ballots: Ballot[];
  /** By agent. */
  assignments: Assignment[][];
  /** Of the latest task, or -1. */
  orchestrator: number;
}

export const createHistory = (agents: number): History => ({
  ballots: [],
  orchestrator: -1,
  assignments: Array.from({ length: Math.min(agents, MAX_SCENE_AGENTS) }, () => []),
});

function append<T>(list: T[], item: T, limit: number): void {
  // Frozen items are shared by snapshots.
  list.push(Object.freeze(item));
  if (list.length > limit) list.shift();
}

function describeModel(
  team: Team,
  models: StepModels,
  agent: number,
): { isStrong: boolean; isHard: boolean } {
  const odds = oddsOf(team, models, agent);
  return { isStrong: odds === models.strong, isHard: odds.success < 0.5 };
}

/** Adds a task that is being submitted. */
export function addToHistory(history: History, team: Team): void {
  const { ballots, assignments } = history;
  const { host, values, run } = team;
  const { steps, serial } = run.task;
  if (run.trail === null) return;
  history.orchestrator = run.orchestrator;
  // On a benchmark, one agent's answers are shown too, for comparison with a vote.
  const hasVoters = !run.isSolo || steps[0].models !== undefined;
  if (values.aggregation !== undefined && values.aggregation !== 'concatenate' && hasVoters) {
    const votes = combineVotes(team);
    const isCascade = run.strongAgent > 0;
    const isPlurality = !values.hasTests && run.strongAgent < 0;
    for (let step = 0; step < steps.length; step++) {
      const byAgent = assignments.map((_, agent) => run.results[resultIndex(run, agent, step)]);
      const name = steps.length === 1 ? `Task ${serial + 1}` : `Task ${serial + 1}, step ${step + 1}`;
      const odds = steps[step].models;
      const models = odds && byAgent.map((_, agent) => describeModel(team, odds, agent));
      const winner = mostCommon(votes, step);
      const [most, second] = topCounts(votes, step);
      const isTie = most > 0 && most === second;
      append(ballots, { name, byAgent, winner, isTie, isPlurality, isCascade, models }, MAX_BALLOTS);
    }
  }
  if (host.traits.skills === 1) return;
  for (const { agent, step, result, cause } of run.trail.attempts) {
    // A result that was copied, or built on a wrong input, says nothing about the agent's skill.
    const isInherited = cause === 'copied' || (result !== RIGHT && cause === 'passedOn');
    if (agent >= assignments.length || result === OPEN || isInherited) continue;
    append(
      assignments[agent],
      { skillType: steps[step].skill, isCorrect: result === RIGHT },
      MAX_ASSIGNMENTS,
    );
  }
}
