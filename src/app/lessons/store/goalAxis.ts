import type { Goal } from '../../../content/lessons/lesson.ts';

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

/** An axis that covers a goal's bounds and the measured values. */
export function fitGoalAxis(goal: Goal, measured: readonly number[]): GoalAxis {
  const { label, unit, kind } = goal;
  const { atLeast, atMost }: Partial<Goal> = goal.secret ? {} : goal;
  const bounds = [atLeast, atMost].filter((bound) => bound !== undefined);
  const values = [
    ...bounds.flatMap((bound) => [bound * (1 - MIN_REACH), bound * (1 + MIN_REACH)]),
    ...measured,
  ];
  const [lowest, highest] = values.some((value) => value !== 0)
    ? [Math.min(...values), Math.max(...values)]
    : DEFAULT_RANGE;
  const log = unit !== '%' && lowest > 0 && highest > MAX_LINEAR_RATIO * lowest;
  const isCount = kind !== 'metric' && [...bounds, ...measured].every(Number.isInteger);
  const margin = Math.max(MARGIN * (highest - lowest), isCount || highest === lowest ? 1 : 0);
  // A bound of "at most 0" needs room below zero for its region to be seen.
  const floor = lowest < 0 || atMost === 0 ? -Infinity : 0;
  const ceiling =
    unit === '%' && [...bounds, ...measured].every((value) => value <= 100) ? PERCENT_CEILING : Infinity;
  const [from, to] = log
    ? [lowest / 2, highest * 2]
    : [Math.max(floor, lowest - margin), Math.min(ceiling, highest + margin)];
  const tickCount = Math.floor(to) - Math.ceil(from) + 1;
  const ticks =
    isCount && !log && tickCount <= MAX_WHOLE_TICKS
      ? Array.from({ length: tickCount }, (_, i) => Math.ceil(from) + i)
      : undefined;
  return { label, unit, log, domain: [from, to], ticks, target: [atLeast ?? from, atMost ?? to] };
}
