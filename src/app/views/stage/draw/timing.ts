/** Slows a task down for watching. All rows share one scale, so the faster design finishes first. */
import { group, median, sort } from 'd3';
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import { clamp } from '../../drawing/draw/surface.ts';

/** The least seconds on stage for each kind of event, before the whole task is fitted to TASK_SECONDS. */
const MIN_SECONDS = { message: 0.5, attempt: 0.9, afterAssignment: 0.7, review: 0.35, debate: 1.2 };
/** A stalled agent does not hold the stage for longer. */
const MAX_GAP_SECONDS = 1.5;
const TASK_SECONDS = 4;
/** Limits of the factor that fits a task to TASK_SECONDS. The lower one keeps a message in flight for 300 ms or more. */
const [MIN_STRETCH, MAX_STRETCH] = [0.65, 0.9];
/** A task of very many steps is compressed to this. */
const MAX_TASK_SECONDS = 16;
/** Simulated times closer than this are one instant. */
export const INSTANT = 1e-6;

/** Converts a simulated time in one of the replays to seconds on stage. */
export type Timing = (replay: TaskReplay, time: number) => number;

/** An event between two instants (see `instantOf`), and the least time that it gets on stage. */
interface Interval {
  from: number;
  to: number;
  minSeconds: number;
}

/** The time since the task began, in whole multiples of INSTANT, so that it can be a key. */
const instantOf = ({ startedAt }: TaskReplay, time: number): number =>
  Math.round((time - startedAt) / INSTANT);

function listIntervals(replay: TaskReplay): Interval[] {
  const { readings, attempts, aborted, reviews, debates, messages, crashes, startedAt, endedAt } = replay;
  const lasting = (events: readonly { from: number; to: number }[], minSeconds: number): Interval[] =>
    events.map(({ from, to }) => ({ from: instantOf(replay, from), to: instantOf(replay, to), minSeconds }));
  const byAgent = group(attempts, ({ agent }) => agent);
  // From the arrival of each assignment to the end of the attempt that it asks for.
  const assigned = messages.flatMap(({ kind, recipients: [agent], steps: [step], from, to }) => {
    const own = kind === 'assignment' ? byAgent.get(agent) : undefined;
    const attempt = own?.find((one) => one.step === step && one.to > from);
    return attempt ? { from: to, to: attempt.to } : [];
  });
  const crashMoments = crashes.map(({ at }) => ({ from: at, to: at }));
  const worked = attempts.filter(({ cause }) => cause !== 'copied');
  return [
    ...lasting([{ from: startedAt, to: endedAt }, ...readings, ...aborted, ...crashMoments], 0),
    ...lasting(messages, MIN_SECONDS.message),
    ...lasting(worked, MIN_SECONDS.attempt),
    ...lasting(assigned, MIN_SECONDS.afterAssignment),
    ...lasting(reviews, MIN_SECONDS.review),
    ...lasting(debates, MIN_SECONDS.debate),
  ];
}

/** Keeps the order of all events, and gives each at least its minimum time. */
export function createTiming(replays: readonly TaskReplay[]): Timing {
  const intervals = replays.flatMap(listIntervals);
  const instants = sort(new Set(intervals.flatMap(({ from, to }) => [from, to])));
  const endingAt = group(intervals, ({ to }) => to);
  const usualAttempt = median(
    replays.flatMap(({ attempts }) => attempts.map(({ from, to }) => to - from).filter(Boolean)),
  );
  // At this rate, the median attempt takes its minimum time.
  const secondsPerInstant = (MIN_SECONDS.attempt * INSTANT) / (usualAttempt ?? 1);
  // Walks through the instants in order, and gives each its time on stage.
  const positions = new Map<number, number>();
  let position = 0;
  for (const [i, instant] of instants.entries()) {
    position += Math.min(MAX_GAP_SECONDS, secondsPerInstant * (instant - (instants[i - 1] ?? 0)));
    for (const { from, minSeconds } of endingAt.get(instant) ?? [])
      if (from < instant) position = Math.max(position, (positions.get(from) ?? 0) + minSeconds);
    positions.set(instant, position);
  }
  const stretch = Math.min(
    clamp(TASK_SECONDS / position, MIN_STRETCH, MAX_STRETCH),
    MAX_TASK_SECONDS / position,
  );
  return (replay, time) => {
    const instant = instantOf(replay, time);
    // A time between two events takes the position of the earlier one.
    const known = positions.get(instant) ?? positions.get(instants.findLast((one) => one < instant) ?? 0);
    return stretch * (known ?? 0);
  };
}
