/**
 * Sorts a task’s messages and reviews by the attempt that they belong to. A message between the orchestrator
 * and a worker takes several hops if managers relay it. `from` and `to` are times, never agents.
 */
import { group } from 'd3';
import type {
  ReplayAttempt,
  ReplayMessage,
  ReplayReview,
  TaskReplay,
} from '../../../../../engine/contract/replay.ts';
import { INSTANT } from '../timing.ts';

/** Whether `next` passes `hop` on: it starts where and when `hop` ended. */
const relays = (hop: ReplayMessage, next: ReplayMessage): boolean =>
  hop.kind === next.kind && hop.recipients[0] === next.sender && Math.abs(hop.to - next.from) < INSTANT;

/**
 * Follows a relayed message from `hop` among the `candidates`. Returns its hops in order, and removes them
 * from `unused`.
 */
function takeHops(
  unused: Set<ReplayMessage>,
  candidates: readonly ReplayMessage[],
  hop: ReplayMessage | undefined,
  direction: 'forwards' | 'backwards',
): ReplayMessage[] {
  if (!hop) return [];
  unused.delete(hop);
  const isForwards = direction === 'forwards';
  const adjacent = candidates.find(
    (other) => unused.has(other) && (isForwards ? relays(hop, other) : relays(other, hop)),
  );
  const rest = takeHops(unused, candidates, adjacent, direction);
  return isForwards ? [hop, ...rest] : [...rest, hop];
}

/** One attempt with the messages and the review that belong to it. */
export interface Job {
  attempt: ReplayAttempt;
  /** The hops that brought the step to the worker. */
  assignment: ReplayMessage[];
  /** The hops of the result, as far as the reviewer if there is one. */
  report: ReplayMessage[];
  review?: ReplayReview;
}

/** The jobs by step. It removes their messages from `unused`, which starts with all those of the task. */
export function listJobs(replay: TaskReplay, unused: Set<ReplayMessage>): Map<number, Job[]> {
  const messages = group(replay.messages, ({ steps }) => steps[0]);
  const reviews = group(replay.reviews, ({ step }) => step);
  const jobs = replay.attempts.map((attempt, index): Job => {
    const { agent, step, to: finishedAt } = attempt;
    const ofStep = messages.get(step) ?? [];
    const open = ofStep.filter((one) => unused.has(one));
    const lastAssignmentHop = open.findLast(
      (one) => one.kind === 'assignment' && one.recipients[0] === agent && one.from < finishedAt,
    );
    const firstReportHop = open.find(
      (one) => one.kind === 'report' && one.sender === agent && one.from > finishedAt - INSTANT,
    );
    // The first review of the step after this attempt.
    const review = reviews.get(step)?.find(({ attemptsBefore }) => attemptsBefore > index);
    const hops = takeHops(unused, ofStep, firstReportHop, 'forwards');
    const toReviewer = hops.findIndex(({ recipients }) => recipients[0] === review?.agent);
    const reportLength = toReviewer < 0 ? hops.length : toReviewer + 1;
    for (const hop of hops.slice(reportLength)) unused.add(hop);
    return {
      attempt,
      review,
      assignment: takeHops(unused, ofStep, lastAssignmentHop, 'backwards'),
      report: hops.slice(0, reportLength),
    };
  });
  return group(jobs, ({ attempt }) => attempt.step);
}
