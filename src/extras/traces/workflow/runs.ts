/** Recorded runs of a workflow, each a list of steps in which some nodes were visited. */
import { CLOCK_TOLERANCE } from '../build/sequence.ts';
import type { Interval } from '../intervals.ts';
import type { GraphTask, Span } from '../model.ts';

/** Fewer runs than this give no useful distribution. */
export const MIN_RUNS = 5;
/** A width with fewer runs than this does not show the effect of the width. */
export const MIN_RUNS_PER_WIDTH = 3;
/** A span may close late by this share of its length, because its callback had to wait. */
const LATE_CLOSE = 0.02;

/** One try of a task. Tokens are summed over the model calls in it. */
export interface Attempt extends Interval {
  hasFailed: boolean;
  /** It was cancelled, because the run had failed or no longer needed it. */
  isAborted: boolean;
  input: number;
  output: number;
  modelCalls: Span[];
  hasTools: boolean;
}

/** One execution of a workflow's node. It has several copies if the node fans out over items. */
export interface Visit extends Interval {
  node: string;
  /** The attempts of each copy, in order. */
  copies: Attempt[][];
  /** What a graph framework recorded about it. */
  graphTask?: GraphTask;
  /** The latest visits that had ended when it began, without those of nodes that can run beside it. */
  after: Visit[];
  /** Seconds between the end of those and its start. */
  delay: number;
  /** Its one copy stands for as many as the width, which ran one after another. */
  isSeries?: boolean;
}

export interface RecordedRun extends Interval {
  steps: Visit[][];
  width: number;
  hasFailed: boolean;
  file: string;
}

export const visitsOf = ({ steps }: RecordedRun): Visit[] => steps.flat();

export const attemptsOf = (visits: readonly Visit[]): Attempt[] =>
  visits.flatMap(({ copies }) => copies.flat());

export const lastAttempt = (copy: readonly Attempt[]): Attempt => copy[copy.length - 1];

export const callsOf = (visits: readonly Visit[]): Span[] =>
  attemptsOf(visits).flatMap(({ modelCalls }) => modelCalls);

export const lengthOf = ({ start, end }: Interval): number => end - start;

const toleranceOf = (a: Interval, b: Interval): number =>
  Math.max(CLOCK_TOLERANCE, LATE_CLOSE * Math.min(lengthOf(a), lengthOf(b)));

export const endsBefore = (a: Interval, b: Interval): boolean => a.end <= b.start + toleranceOf(a, b);

export const overlap = (a: Interval, b: Interval): boolean => !endsBefore(a, b) && !endsBefore(b, a);

/** The most that were in progress at once. */
export function countConcurrent(intervals: readonly Interval[]): number {
  let running: Interval[] = [];
  let peak = 0;
  for (const next of intervals.toSorted((a, b) => a.start - b.start)) {
    running = [...running.filter((other) => !endsBefore(other, next)), next];
    peak = Math.max(peak, running.length);
  }
  return peak;
}

/** One attempt that does the work of several, from the first start to the last end. */
export const combineAttempts = (attempts: readonly Attempt[]): Attempt =>
  attempts.reduce((a, b) => ({
    ...b,
    start: Math.min(a.start, b.start),
    end: Math.max(a.end, b.end),
    input: a.input + b.input,
    output: a.output + b.output,
    modelCalls: [...a.modelCalls, ...b.modelCalls],
    hasTools: a.hasTools || b.hasTools,
  }));
