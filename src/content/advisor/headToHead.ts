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

function leaderOf({ team, single }: Pair): keyof Pair | undefined {
  if (team.success > single.success) return isTied(single, team) ? undefined : 'team';
  return isTied(team, single) ? undefined : 'single';
}

const LEADS = {
  team: {
    lead: 'The team’s lead',
    assumption: 'that one agent overlooks parallel subtasks',
    advice: 'Expect a team to solve more only if your agent skips parts of its tasks.',
  },
  single: {
    lead: 'The single agent’s lead',
    assumption: 'that a team loses information at handoffs',
    advice: 'Expect one agent to solve more only if your team’s handoffs lose information.',
  },
};

/** What to do about the comparison, and whether that rests on the fitted losses. */
export function adviseOnPair(fitted: Pair, lossless: Pair): string {
  if (fails(fitted.team) && fails(fitted.single)) return 'Neither solves this task.';
  const [team, single] = [lossless.team, lossless.single].map(({ success }) => Math.round(success));
  const scores = `the team solves ${team}% and one agent ${single}%`;
  const leader = leaderOf(fitted);
  if (!leader)
    return `Their success is tied, so choose by time and cost. Without the model’s fitted losses, ${scores}.`;
  const { lead, assumption, advice } = LEADS[leader];
  return leaderOf(lossless) === leader
    ? `${lead} also holds without the model’s fitted losses: then ${scores}.`
    : `${lead} rests on a fitted assumption: ${assumption}. Without such losses, ${scores}. ${advice}`;
}
