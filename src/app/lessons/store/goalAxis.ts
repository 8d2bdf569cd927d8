/** Chooses the axes of the plot on which a challenge's attempts are drawn against its goals. */
import type { Goal } from '../../../teaching/lessons/lesson.ts';
import type { CheckedAttempt } from './attempts.ts';
import { meetsGoal } from './challenge.ts';

/** Values that span more than this factor get a logarithmic axis, so that one wild attempt does not hide the rest. */
const MAX_LINEAR_RATIO = 5;
/** The room beyond the outermost value, as a share of the range. */
const MARGIN = 0.15;
/** The axis extends past a goal's bound, on both sides, by at least this share of the bound. */
const MIN_REACH = 0.15;
/** Slightly above 100%, so that a goal of 99% still has a visible region. */
const PERCENT_CEILING = 104;
const MAX_WHOLE_TICKS = 8;
/** What an axis covers while no bound or value gives it a scale. */
const DEFAULT_RANGE = [0, 5];

export interface GoalAxis {
  label: string;
  unit?: string;
  log: boolean;
  domain: [number, number];
  ticks?: number[];
  /** The part of the domain that meets the goal. A secret goal covers all of it. */
  target: [number, number];
}

/** The lowest and highest value to show: the measured ones, and some room on both sides of each bound. */
function extentToShow(bounds: readonly number[], measured: readonly number[]): readonly number[] {
  const aroundBounds = bounds.flatMap((bound) => [bound * (1 - MIN_REACH), bound * (1 + MIN_REACH)]);
  const values = [...aroundBounds, ...measured];
  return values.some((value) => value !== 0) ? [Math.min(...values), Math.max(...values)] : DEFAULT_RANGE;
}

/** A tick at every whole number, unless there would be too many. */
function wholeTicks(from: number, to: number): number[] | undefined {
  const first = Math.ceil(from);
  const count = Math.floor(to) - first + 1;
  return count <= MAX_WHOLE_TICKS ? Array.from({ length: count }, (_, i) => first + i) : undefined;
}

/** An axis that covers a goal's bounds and the measured values. */
export function fitGoalAxis(goal: Goal, measured: readonly number[]): GoalAxis {
  const { label, unit, kind } = goal;
  const { atLeast, atMost }: Partial<Goal> = goal.secret ? {} : goal;
  const bounds = [atLeast, atMost].filter((bound) => bound !== undefined);
  const [lowest, highest] = extentToShow(bounds, measured);
  const axisOver = (from: number, to: number): Omit<GoalAxis, 'log'> => ({
    label,
    unit,
    domain: [from, to],
    target: [atLeast ?? from, atMost ?? to],
  });

  const isWide = lowest > 0 && highest > MAX_LINEAR_RATIO * lowest;
  if (isWide && unit !== '%') return { ...axisOver(lowest / 2, highest * 2), log: true };

  const values = [...bounds, ...measured];
  const isCount = kind !== 'metric' && values.every(Number.isInteger);
  const isShare = unit === '%' && values.every((value) => value <= 100);
  const minMargin = isCount || highest === lowest ? 1 : 0;
  const margin = Math.max(MARGIN * (highest - lowest), minMargin);
  // A bound of "at most 0" needs room below zero for its region to be seen.
  const canBeNegative = lowest < 0 || atMost === 0;
  const from = canBeNegative ? lowest - margin : Math.max(0, lowest - margin);
  const to = isShare ? Math.min(PERCENT_CEILING, highest + margin) : highest + margin;
  return { ...axisOver(from, to), log: false, ticks: isCount ? wholeTicks(from, to) : undefined };
}

/** An axis, and the place of an attempt on it. */
type Placement = [axis: GoalAxis, placeOf: (attempt: CheckedAttempt) => number];

function placeByGoal(goals: readonly Goal[], index: number, attempts: readonly CheckedAttempt[]): Placement {
  const measured = attempts.flatMap(({ values }) => values[index] ?? []);
  return [fitGoalAxis(goals[index], measured), ({ values }) => values[index] ?? Number.NaN];
}

function placeByNumber(attempts: readonly CheckedAttempt[]): Placement {
  const numbers = attempts.map(({ number }) => number);
  // A made-up goal without bounds, whose axis reaches at least to the third attempt.
  const goal: Goal = { label: 'Attempt', kind: 'action', id: '' };
  return [fitGoalAxis(goal, [numbers[0] ?? 1, 3, ...new Set(numbers)]), ({ number }) => number];
}

/** An attempt that fails for a forbidden action counts as a miss too. */
function countMisses(goals: readonly Goal[], { values, isSolved }: CheckedAttempt): number {
  const missed = goals.filter((goal, index) => !meetsGoal(goal, values[index] ?? Number.NaN));
  return Math.max(missed.length, isSolved ? 0 : 1);
}

function placeByMisses(goals: readonly Goal[]): Placement {
  const axis: GoalAxis = {
    label: 'Goals missed',
    log: false,
    domain: [-0.5, goals.length + 0.5],
    ticks: wholeTicks(0, goals.length),
    target: [-0.5, 0.5],
  };
  return [axis, (attempt) => countMisses(goals, attempt)];
}

const isInTarget = ([{ target }, placeOf]: Placement, attempt: CheckedAttempt): boolean =>
  placeOf(attempt) >= target[0] && placeOf(attempt) <= target[1];

interface AttemptAxes {
  x: GoalAxis;
  y: GoalAxis;
  xOf: Placement[1];
  yOf: Placement[1];
}

/**
 * The first goal is y. The second is x, or with one goal the attempt's number. Where those two cannot show why an
 * attempt fails, as with a third goal or a secret bound, x counts the goals missed, so that no miss lies in the target.
 */
export function planAttemptPlot(goals: readonly Goal[], attempts: readonly CheckedAttempt[]): AttemptAxes {
  const up = placeByGoal(goals, 0, attempts);
  const across = goals.length > 1 ? placeByGoal(goals, 1, attempts) : placeByNumber(attempts);
  const isHiddenMiss = (attempt: CheckedAttempt): boolean =>
    countMisses(goals, attempt) > 0 && isInTarget(up, attempt) && isInTarget(across, attempt);
  const [x, xOf] = goals.length > 2 || attempts.some(isHiddenMiss) ? placeByMisses(goals) : across;
  const [y, yOf] = up;
  return { x, y, xOf, yOf };
}
