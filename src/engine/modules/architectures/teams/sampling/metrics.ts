/** How often a vote fails on a shared mistake, and how often a checker, a debate or a cascade overrules it. */
import { RIGHT } from '../../../../contract/work.ts';
import { percent } from '../../../../math/ratio.ts';
import { mostVoted, topCounts, type Votes } from '../../../remedies/shared/vote.ts';
import type { Design } from '../shared/design.ts';
import type { Team } from '../shared/state.ts';

/** `voted` is the result that a plain vote picks for a step, and `chosen` the one that the strategy picks. */
export function countOverruled({ run }: Team, voted: number, chosen: number): void {
  if ((voted === RIGHT) === (chosen === RIGHT)) return;
  run.usage[chosen === RIGHT ? 'votesCorrected' : 'votesSpoiled'] += 1 / run.task.steps.length;
}

export function countSharedMistake({ run }: Team, votes: Votes, step: number): void {
  const [mostVotes] = topCounts(votes, step);
  if (mostVotes > 1 && mostVoted(votes, step) !== RIGHT)
    run.usage.sharedMistakes += 1 / run.task.steps.length;
}

export const metrics: Design['metrics'] = [
  {
    id: 'sharedMistakes',
    label: 'Shared mistakes',
    unit: '%',
    help: 'Share of steps whose most common final answer is wrong and comes from several agents.',
    better: 'less',
    count: ({ totals }) => totals.submittedTasks,
    read: ({ totals }) => percent(totals.sharedMistakes, totals.submittedTasks),
  },
  {
    id: 'votesCorrected',
    label: 'Votes corrected',
    unit: '%',
    help: 'Share of steps that a vote on the first answers gets wrong, and the checker, debate or strong model right.',
    better: 'more',
    count: ({ totals }) => totals.submittedTasks,
    read: ({ totals }) => percent(totals.votesCorrected, totals.submittedTasks),
  },
  {
    id: 'votesSpoiled',
    label: 'Votes spoiled',
    unit: '%',
    help: 'Share of steps that a vote on the first answers gets right, and the checker, debate or strong model wrong.',
    better: 'less',
    count: ({ totals }) => totals.submittedTasks,
    read: ({ totals }) => percent(totals.votesSpoiled, totals.submittedTasks),
  },
];
