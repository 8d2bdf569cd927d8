/**
 * Sorts a task’s messages and reviews by the attempt that they belong to. A `Draft` holds the script, the list of
 * timed marks, while it is being built (see ../script.ts).
 */
import { group } from 'd3';
import type { ReplayAttempt, ReplayMessage, ReplayReview } from '../../../../../engine/contract/replay.ts';
import type { Draft } from '../script.ts';
import { INSTANT } from '../timing.ts';

/**
 * The hops of a relayed message, in order, each of which starts where the last one ended. They are followed from
 * `first` forwards (1) or backwards (-1) among the `candidates`, and removed from `unused`.
 */
function takeHops(
  unused: Set<ReplayMessage>,
  candidates: readonly ReplayMessage[],
  first: ReplayMessage | undefined,
  direction: 1 | -1,
): ReplayMessage[] {
  if (!first) return [];
  unused.delete(first);
  const follows = (a: ReplayMessage, b: ReplayMessage): boolean =>
    a.kind === b.kind && a.recipients[0] === b.sender && Math.abs(a.to - b.from) < INSTANT;
  const next = candidates.find(
    (one) => unused.has(one) && (direction > 0 ? follows(first, one) : follows(one, first)),
  );
  const rest = takeHops(unused, candidates, next, direction);
  return direction > 0 ? [first, ...rest] : [...rest, first];
}

/** One attempt with the messages and the review that belong to it. */
export interface Job {
  attempt: ReplayAttempt;
  assignment: ReplayMessage[];
  /** As far as the reviewer, if there is one. */
  report: ReplayMessage[];
  review?: ReplayReview;
}

/** By step. Messages that carry no tile stay in `unused`. */
export function listJobs({ replay }: Draft, unused: Set<ReplayMessage>): Map<number, Job[]> {
  const messages = group(replay.messages, ({ steps }) => steps[0]);
  const reviews = group(replay.reviews, ({ step }) => step);
  const jobs = replay.attempts.map((attempt, index): Job => {
    const { agent, step, to } = attempt;
    const own = messages.get(step) ?? [];
    const open = own.filter((one) => unused.has(one));
    const assigned = open.findLast(
      (one) => one.kind === 'assignment' && one.recipients[0] === agent && one.from < to,
    );
    const sent = open.find((one) => one.kind === 'report' && one.sender === agent && one.from > to - INSTANT);
    const review = reviews.get(step)?.find(({ attemptsBefore }) => attemptsBefore > index);
    const hops = takeHops(unused, own, sent, 1);
    const toReviewer = hops.findIndex(({ recipients }) => recipients[0] === review?.agent);
    const reportLength = toReviewer < 0 ? hops.length : toReviewer + 1;
    for (const hop of hops.slice(reportLength)) unused.add(hop);
    return {
      attempt,
      review,
      assignment: takeHops(unused, own, assigned, -1),
      report: hops.slice(0, reportLength),
    };
  });
  return group(jobs, ({ attempt }) => attempt.step);
}
