import type { Chance } from '../../../engine/contract/chance.ts';
import { bootstrap, type Interval } from '../../statistics/bootstrap.ts';
import type { ByPath } from '../study.ts';
import { type Ranges, valueWithin } from './settings.ts';

/**
 * A parameter's mean absolute elementary effect (Morris, Technometrics 33, 1991; Campolongo, Cariboni &
 * Saltelli, 2007). Each step moves one parameter by two thirds of its range.
 */
export interface Effect extends Interval {
  path: string;
  /** Standard deviation of the effects: 0 without interactions or nonlinearity. */
  spread: number;
}

/** Levels of a range: 0, 1/3, 2/3, 1. */
const LEVELS = 4;
const STEP = LEVELS / 2 / (LEVELS - 1);

/** Morris trajectories as study points. Each moves every parameter once, in random order. */
export function walksWithin(ranges: Ranges, walks: number, chance: Chance): ByPath[] {
  const paths = Object.keys(ranges);
  const points: ByPath[] = [];
  for (let walk = 0; walk < walks; walk++) {
    // Each parameter's position within its range, from 0 to 1.
    const positions = paths.map(() => chance.below(LEVELS) / (LEVELS - 1));
    const currentPoint = (): ByPath =>
      Object.fromEntries(paths.map((path, i) => [path, valueWithin(ranges[path], positions[i])]));
    points.push(currentPoint());
    for (const i of chance.permutation(paths.length)) {
      positions[i] += positions[i] < 0.5 ? STEP : -STEP;
      points.push(currentPoint());
    }
  }
  return points;
}

/**
 * The change in the outcome over each parameter's whole range, largest first. `points` come from
 * `walksWithin`.
 */
export function effectsOf(ranges: Ranges, points: readonly ByPath[], outcomes: readonly number[]): Effect[] {
  const paths = Object.keys(ranges);
  const effects = new Map<string, number[]>(paths.map((path) => [path, []]));
  for (let i = 1; i < points.length; i++) {
    const startsWalk = i % (paths.length + 1) === 0;
    if (startsWalk) continue;
    const moved = paths.find((path) => points[i][path] !== points[i - 1][path]);
    if (moved === undefined) continue;
    const { from, to } = ranges[moved];
    const stepSize = (Number(points[i][moved]) - Number(points[i - 1][moved])) / (to - from);
    effects.get(moved)?.push((outcomes[i] - outcomes[i - 1]) / stepSize);
  }
  return [...effects]
    .filter(([, values]) => values.length > 0)
    .map(([path, values]) => summarizeEffects(path, values))
    .sort((a, b) => b.mean - a.mean);
}

function summarizeEffects(path: string, effects: readonly number[]): Effect {
  const mean = effects.reduce((sum, effect) => sum + effect, 0) / effects.length;
  const squares = effects.reduce((sum, effect) => sum + (effect - mean) * (effect - mean), 0);
  const spread = Math.sqrt(squares / Math.max(1, effects.length - 1));
  return { path, ...bootstrap(effects.map(Math.abs)), spread };
}
