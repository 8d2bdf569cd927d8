/**
 * Who reports to whom in a design with an orchestrator, and how many results a step needs before its review.
 */
import type { Allocation } from './allocation.ts';
import { turnsToSeconds } from './context.ts';
import type { TeamValues } from './params.ts';
import type { RULES } from './rules.ts';
import type { Team } from './state.ts';

export type OrchestratorValues = TeamValues & {
  /** The probabilities that a review rejects a wrong result and a correct one. */
  catches: number;
  falseAlarms: number;
  /** How a worker is chosen for a step. */
  giving: Allocation;
  /** The probability that the orchestrator mistakes the skill that a step needs. */
  misrouting: number;
  /** Whether sequential steps are divided into stages with different workers. */
  dividesChains: boolean;
  peerChecks?: number;
};

/** What distinguishes the orchestrated designs from each other. */
export interface Organization<V extends OrchestratorValues> {
  /** The agent that reviews a worker's result when there are no tests. Reviewers attempt no steps. */
  chooseReviewer(team: Team<V>, author: number): number;
  /** The managers between a worker and the orchestrator, nearest first. Managers attempt no steps. */
  managersOf?(team: Team<V>, worker: number): readonly number[];
  /** Rules that only this organization has. */
  rules?: readonly (keyof typeof RULES)[];
}

/** The agents that a report passes through, from the worker to the orchestrator. */
export function pathToOrchestrator<V extends OrchestratorValues>(
  organization: Organization<V>,
  team: Team<V>,
  worker: number,
): number[] {
  const { orchestrator } = team.run;
  if (!organization.managersOf) return [worker, orchestrator];
  return [worker, ...organization.managersOf(team, worker), orchestrator];
}

/** The time for a report to reach the orchestrator. Bidding adds the time of one more message. */
export function reportSeconds<V extends OrchestratorValues>(
  organization: Organization<V>,
  team: Team<V>,
  worker: number,
): number {
  const managerCount = organization.managersOf?.(team, worker).length ?? 0;
  const hops = managerCount + (team.designValues.giving === 'bids' ? 2 : 1);
  return turnsToSeconds(team, worker, hops * team.values.messageTurns);
}

/** Without tests, the number of results that are put to a vote before the step is reviewed. */
export function votesPerStep({ values, designValues }: Team<OrchestratorValues>): number {
  if (values.hasTests) return 1;
  return values.spendsBudget ? Infinity : 1 + (designValues.peerChecks ?? 0);
}
