/** One team against the best single agent, with and without the losses that the team model was fitted to. */
import type { Patch } from '../questions/question.ts';
import { type Candidate, fails, isTied } from './recommend.ts';

/** Turns off the fitted parameters that the advisor's designs use. */
export const WITHOUT_FITTED_LOSSES: Patch = { 'architecture.overlook': 0, 'architecture.stateLoss': 0 };

export interface Pair {
  team: Candidate;
  single: Candidate;
}

/** From the candidates of one team and the single agents, the most successful first. Undefined if a side gets nothing done. */
export function findPair(candidates: readonly Candidate[]): Pair | undefined {
  const team = candidates.find(({ agents }) => agents > 1);
  const single = candidates.find(({ agents }) => agents === 1);
  return team && single && { team, single };
}

/** 1 if the team clearly solves more, −1 if the single agent does, and 0 for a tie. */
function teamLead({ team, single }: Pair): number {
  if (team.success > single.success) return isTied(single, team) ? 0 : 1;
  return isTied(team, single) ? 0 : -1;
}

/** What the answer depends on, and what to measure before acting on it. */
export function adviseOnPair(fitted: Pair, lossless: Pair): string {
  if (fails(fitted.team) && fails(fitted.single)) return 'In the model, neither solves this task.';
  const [lead, losslessLead] = [fitted, lossless].map(teamLead);
  if (lead > losslessLead)
    return 'In the model, it depends on whether your agent skips subtasks. Count how often it does before you pay for a team.';
  if (lead < losslessLead)
    return 'In the model, it depends on whether handoffs lose track of the task. Check that on a few tasks before you pay for a team.';
  if (lead === 0) return 'In the model their success is tied, so choose by time and cost.';
  return `In the model, ${lead > 0 ? 'the team' : 'one agent'} solves more. Compare both on your own tasks before you pay for a team.`;
}

/** The success of both, with and without the fitted losses. */
export function describeScores(fitted: Pair, lossless: Pair): string {
  const score = ({ success }: Candidate): string => `${Math.round(success)}%`;
  return `If one agent skips subtasks and handoffs lose track of the task, as the model assumes, the team solves ${score(fitted.team)} of tasks and one agent ${score(fitted.single)}. If not, they solve ${score(lossless.team)} and ${score(lossless.single)}.`;
}
