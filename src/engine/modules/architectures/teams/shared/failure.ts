/**
 * Explains why a task failed, for its replay. `traceFailure` searches the trail, which is the record of all attempts and
 * reviews (trail.ts), for where the error was made, who passed it on and which checks missed it. The attempt that first
 * made the error is its origin, and `originIndex` is its place in `trail.attempts`.
 */
import type { Cause, CauseKind } from '../../../../contract/causes.ts';
import { NO_AGENT } from '../../../../contract/host.ts';
import type { ReplayAttempt, ReplayEvent } from '../../../../contract/replay.ts';
import { CONTAMINATED, OVERLOOKED } from '../../../../contract/results.ts';
import { OPEN, RIGHT } from '../../../../contract/work.ts';
import type { Team } from './state.ts';
import type { Trail } from './trail.ts';

/**
 * OPEN (no result), RIGHT, or a number that identifies an error. Equal numbers mean the same error, also in different
 * steps, which is how an error is followed from one attempt to the next.
 */
type Result = number;

/** How a result is recorded: OPEN, RIGHT or the kind of failure, such as OVERLOOKED (contract/results.ts). */
type ResultCode = number;

/** `attemptsBefore` is the number of attempts in the trail when the review ended. */
type Review = Trail['reviews'][number];

/** `from` and `to` are the start and end time. `source` is the other agent involved, such as a reviewed author. */
const createCause = (
  kind: CauseKind,
  step: number,
  { agent, from, to }: ReplayEvent,
  source = NO_AGENT,
): Cause => ({
  kind,
  agent,
  source,
  step,
  from,
  to,
});

function firstPerAgent<T extends ReplayEvent>(events: readonly T[]): T[] {
  const firstEvents = new Map<number, T>();
  for (const event of events) if (!firstEvents.has(event.agent)) firstEvents.set(event.agent, event);
  return [...firstEvents.values()];
}

/** Whether the attempt got its result from a wrong input or from a peer, instead of making an error of its own. */
const isInherited = ({ cause }: ReplayAttempt): boolean => cause === 'passedOn' || cause === 'copied';

/**
 * The index of the attempt that first made a submitted error, or -1. An attempt that was rejected is chosen
 * only if all candidates were.
 */
function findOrigin({ attempts, reviews }: Trail, error: Result): number {
  const candidates = [...attempts.keys()].filter(
    (i) => attempts[i].result === error && !isInherited(attempts[i]),
  );
  const isRejected = (i: number): boolean =>
    attempts[i].hasPassedTests === false ||
    reviews.some(
      (review) => review.isRejected && review.step === attempts[i].step && review.attemptsBefore > i,
    );
  // Lost state stays lost, however often the step is redone, so a rejection does not move the origin.
  if (attempts[candidates[0]]?.cause === 'stateLost') return candidates[0];
  return candidates.find((i) => !isRejected(i)) ?? candidates.at(-1) ?? -1;
}

/** The latest author of a wrong input to an attempt, preferring the attempt's own agent. */
function findInputAuthor(
  { run }: Team,
  earlier: readonly ReplayAttempt[],
  { agent, step }: ReplayAttempt,
): number {
  const inputs = earlier.filter((attempt) => run.task.steps[step].needs.includes(attempt.step));
  return inputs.some((input) => input.agent === agent) ? agent : (inputs.at(-1)?.agent ?? NO_AGENT);
}

/** The agent that last produced the result which a review examined, or NO_AGENT. */
function findReviewedAuthor({ attempts }: Trail, { step, result, attemptsBefore }: Review): number {
  const earlier = attempts.slice(0, attemptsBefore);
  return earlier.findLast((attempt) => attempt.step === step && attempt.result === result)?.agent ?? NO_AGENT;
}

/** The review, if any, that rejected a correct result and so led to the attempt that made the error. */
function traceFalseAlarm(trail: Trail, originIndex: number): Cause[] {
  const { step } = trail.attempts[originIndex];
  const previous = trail.reviews.findLast(
    (review) => review.step === step && review.attemptsBefore <= originIndex,
  );
  if (!previous?.isRejected || previous.result !== RIGHT) return [];
  return [createCause('falseAlarm', step, toReviewEvent(previous), findReviewedAuthor(trail, previous))];
}

/** The verdict of the tests, if any, on the attempt that made the error. */
function traceOwnTests({ agent, step, to, hasPassedTests }: ReplayAttempt): Cause[] {
  if (hasPassedTests === null) return [];
  const kind = hasPassedTests ? 'testsMissed' : 'testsRejected';
  return [createCause(kind, step, { agent: NO_AGENT, from: to, to }, agent)];
}

/** The verdicts of the reviews that saw the error after it was made. */
function traceLaterReviews(trail: Trail, originIndex: number): Cause[] {
  const error = trail.attempts[originIndex].result;
  return trail.reviews
    .filter((review) => review.result === error && review.attemptsBefore > originIndex)
    .map((review) => {
      const author = findReviewedAuthor(trail, review);
      return createCause(classifyVerdict(review), review.step, toReviewEvent(review), author);
    });
}

function classifyVerdict({ isByTests, isRejected }: Review): CauseKind {
  if (isByTests) return isRejected ? 'testsRejected' : 'testsMissed';
  return isRejected ? 'reviewRejected' : 'reviewMissed';
}

/** A review by tests is not attributed to the agent that ran them. */
const toReviewEvent = ({ agent, from, to, isByTests }: Review): ReplayEvent => ({
  agent: isByTests ? NO_AGENT : agent,
  from,
  to,
});

/** The later attempts that ended in the same error, once for each agent and step. */
function traceSpread(team: Team, { attempts }: Trail, originIndex: number): Cause[] {
  const origin = attempts[originIndex];
  const causes: Cause[] = [];
  const wrongAttempts = [origin];
  const seen = new Set([`${origin.agent} ${origin.step}`]);
  for (const attempt of attempts.slice(originIndex + 1)) {
    const { agent, step, result, cause } = attempt;
    const key = `${agent} ${step}`;
    if (result !== origin.result || seen.has(key)) continue;
    seen.add(key);
    if (cause === 'passedOn')
      causes.push(createCause(cause, step, attempt, findInputAuthor(team, wrongAttempts, attempt)));
    else if (cause === 'copied') causes.push(createCause(cause, step, attempt, attempt.source));
    else causes.push(createCause('sameError', step, attempt));
    wrongAttempts.push(attempt);
  }
  return causes;
}

/** Each agent's first correct attempt at a step that was nevertheless submitted wrong. */
function findUnusedAttempts(
  { attempts, reviews }: Trail,
  step: number,
  originIndex: number,
): ReplayAttempt[] {
  // A review that rejects a step discards its earlier results, so they were not outvoted.
  const rejection = reviews.findLast(
    (review) => review.step === step && review.isRejected && review.attemptsBefore <= originIndex,
  );
  const correct = attempts
    .slice(rejection?.attemptsBefore ?? 0)
    .filter((attempt) => attempt.step === step && attempt.result === RIGHT && attempt.cause !== 'copied');
  return firstPerAgent(correct);
}

/**
 * Where a submitted error was made, how it spread, which checks saw it, and which correct results lost to it.
 */
function traceError(team: Team, trail: Trail, step: number, error: Result, code: ResultCode): Cause[] {
  const originIndex = findOrigin(trail, error);
  if (originIndex < 0) return [];
  const origin = trail.attempts[originIndex];
  // CONTAMINATED means that a correct result was concatenated with a wrong one, instead of losing a vote to it.
  const unusedKind = code === CONTAMINATED ? 'spoiled' : 'outvoted';
  return [
    createCause(origin.cause, origin.step, origin, origin.source),
    ...traceSpread(team, trail, originIndex),
    ...traceFalseAlarm(trail, originIndex),
    ...traceOwnTests(origin),
    ...traceLaterReviews(trail, originIndex),
    ...findUnusedAttempts(trail, step, originIndex).map((attempt) => createCause(unusedKind, step, attempt)),
  ];
}

/** The crash that most likely left a step without a result: the orchestrator's, one during an attempt, or any reader's. */
function findCrash({ host, run }: Team, trail: Trail, step: number): ReplayEvent {
  const now = { from: host.now, to: host.now };
  if (run.orchestrator >= 0 && !host.alive[run.orchestrator]) return { agent: run.orchestrator, ...now };
  const aborted = trail.aborted.findLast((attempt) => attempt.step === step) ?? trail.aborted.at(-1);
  if (aborted) return aborted;
  const crashedReader = trail.readings.findLast(({ agent }) => !host.alive[agent]);
  return { agent: crashedReader?.agent ?? NO_AGENT, ...now };
}

/** The plan lacked this step, so the cause lies with each planner's reading of the task. */
function traceOmission({ run }: Team, trail: Trail, step: number): Cause[] {
  const planners = new Set(trail.planners);
  const readings = firstPerAgent(trail.readings).filter(({ agent }) => planners.has(agent));
  if (readings.length === 0) readings.push({ agent: NO_AGENT, from: run.startedAt, to: run.startedAt });
  return readings.map((reading) => createCause('overlooked', step, reading));
}

interface Failure {
  /** The first step that is not correct, or -1 if the answer is only late. */
  step: number;
  /** That step's submitted result, and the code under which it is recorded. */
  result: Result;
  code: ResultCode;
  /** What stopped the work, if the step has no result. */
  limit: 'deadline' | 'budget' | 'crash';
}

/** The chain of causes of a failure. The first is its root. */
export function traceFailure(team: Team, trail: Trail, { step, result, code, limit }: Failure): Cause[] {
  const { host, run } = team;
  if (step < 0) return [createCause('late', 0, { agent: NO_AGENT, from: run.task.deadline, to: host.now })];
  if (code === OVERLOOKED) return traceOmission(team, trail, step);
  if (result !== OPEN) return traceError(team, trail, step, result, code);
  if (limit === 'crash') return [createCause('crash', step, findCrash(team, trail, step))];
  return [createCause(limit, step, { agent: NO_AGENT, from: host.now, to: host.now })];
}
