/** What an example's Scaling headline can read, and the findings that several of them share. */
import type { Shape } from '../../analysis/statistics/scaling/shape.ts';
import type { ReadSetting } from './example.ts';

/** A measured point. `size` is `n` as text, and `text` is `mean` to two digits with its unit. */
export interface Spot {
  n: number;
  mean: number;
  size: string;
  text: string;
}

/** One run's final curve. All of an example's lines have a point at every value of the axis. */
export interface Line extends Pick<Shape, 'trend'> {
  label: string;
  setting: ReadSetting;
  points: Spot[];
  first: Spot;
  last: Spot;
  /** The points that tie with the best one, by the rule of Run's headline. */
  best: Spot[];
  /** Where the chart marks the line's peak, if it has a clear one. */
  peak?: number;
  /** The values of the axis at which this line is better than the other, beyond the noise. */
  leads(other: Line): number[];
}

export interface ScalingHeadline {
  /** What the words are about. The default axis is the number of agents. */
  measure: string;
  axis?: string;
  /** `state` reads its runs' settings, so it still holds when a slider renames one. */
  acceptsNewNames?: boolean;
  /** A lesson is false or undefined unless the lines bear it out. Without any sentence, the shared wording is used. */
  state(...lines: Line[]): (string | false | undefined)[];
}

/** Whether `a` is better than `b` at the end of the axis. */
export const beats = (a: Line, b: Line): boolean => a.leads(b).includes(a.last.n);

/** Whether `a` ends better than `b`, by at least twice the gap at the start. */
export const pullsAway = (a: Line, b: Line): boolean =>
  beats(a, b) && Math.abs(a.last.mean - b.last.mean) > 2 * Math.abs(a.first.mean - b.first.mean);

/** The point from which `a` stays better than `b`, unless it is so throughout. */
export function findTakeover(a: Line, b: Line): Spot | undefined {
  const leads = a.leads(b);
  const lastWithoutLead = a.points.findLastIndex(({ n }) => !leads.includes(n));
  return lastWithoutLead < 0 ? undefined : a.points.at(lastWithoutLead + 1);
}

/** The first point of a rising line that later ones hardly improve on. */
export const findEnough = ({ trend, best: [first], last }: Line): Spot | undefined =>
  trend === 'rises' && first.n < last.n ? first : undefined;

/** The exponent of the power law through a line's ends: 1 if it grows in step with the axis, and 2 with its square. */
export const powerOf = ({ first, last }: Line): number =>
  Math.log(last.mean / first.mean) / Math.log(last.n / first.n);
