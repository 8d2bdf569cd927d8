/** How much of a line's shape its drawn means plainly show. Any size that it names is that of `findShape`. */
import { maxIndex } from 'd3';
import type { DesignResult } from '../content/examples/finding.ts';
import { firstPoint, lastPoint } from '../content/examples/lines.ts';
import { differSlightly, lookAlike } from './phrases.ts';

/** A stretch of a line looks level if it spans at most this share of the line's range. */
const LEVEL_SHARE = 0.1;
/** A line looks uneven if it goes back by more than this share of its range. */
const SETBACK_SHARE = 0.2;
/** With fewer points, a level stretch may be just one short step, unless it follows the line's bend. */
const MIN_LEVEL_POINTS = 3;
/** Fewer points often fall on one side of another line by chance. */
const MIN_STEADY_POINTS = 5;

/** A line as the eye reads it. */
export interface Course {
  /**
   * A line that "settles" is level from `at` on, and one that "starts" is level up to there. One that "wavers" has its
   * peak there, but turns elsewhere too.
   */
  kind: 'flat' | 'erratic' | 'moves' | 'drifts' | 'settles' | 'starts' | 'turns' | 'wavers';
  /** For a line that turns, this is its first direction. */
  verb?: 'rise' | 'fall';
  at?: number;
}

export const spanOf = (means: readonly number[]): number => Math.max(...means) - Math.min(...means);

/** The largest step back of values that should rise. */
const findSetback = (values: readonly number[]): number =>
  Math.max(...values.map((value, i) => value - Math.min(...values.slice(i))));

/** The two sides of a peak, each in the order that leads up to it. */
const listSlopes = (values: readonly number[], top: number): number[][] => [
  values.slice(0, top + 1),
  values.slice(top).toReversed(),
];

/** The course of a line that is clearly best at the size `peak`. */
function readPeak({ points }: DesignResult, peak: number): Course {
  const top = points.findIndex(({ at }) => at === peak);
  const sign = points[top].mean > points[0].mean ? 1 : -1;
  const values = points.map(({ mean }) => sign * mean);
  const isEven = listSlopes(values, top).every(
    (slope) => findSetback(slope) <= SETBACK_SHARE * spanOf(values),
  );
  return { kind: isEven ? 'turns' : 'wavers', verb: sign > 0 ? 'rise' : 'fall', at: peak };
}

/** The course of a line whose means rise and fall. It turns if it does each just once. */
function readTurn({ points }: DesignResult): Course {
  for (const sign of [1, -1]) {
    const values = points.map(({ mean }) => sign * mean);
    const top = maxIndex(values);
    const allowed = SETBACK_SHARE * spanOf(values);
    const isPlain = (slope: number[]): boolean =>
      findSetback(slope) <= allowed && values[top] - slope[0] > allowed && !lookAlike(values[top], slope[0]);
    if (listSlopes(values, top).every(isPlain)) return { kind: 'turns', verb: sign > 0 ? 'rise' : 'fall' };
  }
  return { kind: 'erratic' };
}

/** The course of a line that clearly has one direction, and may be level at one end. */
function readSlope({ points, shape, now }: DesignResult, verb: Course['verb']): Course {
  const means = points.map(({ mean }) => mean);
  // Small values that still multiply are not level, as a logarithmic axis shows.
  const isLevel = (stretch: readonly number[], minPoints = MIN_LEVEL_POINTS): boolean =>
    stretch.length >= minPoints &&
    spanOf(stretch) <= LEVEL_SHARE * spanOf(means) &&
    (stretch.includes(0) || lookAlike(Math.min(...stretch), Math.max(...stretch)));
  const from = points.find(
    ({ at }, i) =>
      shape.kind !== 'improves' &&
      at >= (shape.bend ?? at) &&
      isLevel(means.slice(i), at === shape.bend ? 2 : undefined),
  );
  const upTo = points.findLast((_, i) => isLevel(means.slice(0, i + 1)));
  // Of a line that is level at both ends, the change ahead of the visitor matters.
  if (from && !(upTo && now.at <= upTo.at))
    return { kind: 'settles', verb, at: from.at === shape.bend ? shape.bend : undefined };
  return upTo ? { kind: 'starts', verb, at: shape.holdsTo } : { kind: 'moves', verb };
}

function readWholeCourse(design: DesignResult): Course {
  const { kind, peak } = design.shape;
  const means = design.points.map(({ mean }) => mean);
  const [first, last] = [firstPoint(design).mean, lastPoint(design).mean];
  const verb = last > first ? 'rise' : 'fall';
  if (peak !== undefined) return readPeak(design, peak);
  const isSure = kind !== 'flat' && kind !== 'unclear';
  if (!isSure && lookAlike(Math.min(...means), Math.max(...means))) return { kind: 'flat' };
  const isEven = findSetback(last > first ? means : means.toReversed()) <= SETBACK_SHARE * spanOf(means);
  if (isEven && kind === 'worsens' && hasLittleAhead(design)) return { kind: 'settles', verb };
  if (isEven && isSure) return readSlope(design, verb);
  const turn = readTurn(design);
  return turn.kind === 'erratic' && (isEven || isSure) ? { kind: 'drifts', verb } : turn;
}

/** A noisy line that goes no further than it is at the visitor's size has settled, whatever it did before. */
export function readCourse(design: DesignResult): Course {
  const course = readWholeCourse(design);
  const { points, now } = design;
  const sign = course.verb === 'rise' ? 1 : -1;
  const ahead = points.filter(({ at }) => at > now.at);
  const hasStopped = ahead.length > 0 && ahead.every(({ mean }) => sign * (mean - now.mean) <= 0);
  return hasStopped && (course.kind === 'moves' || course.kind === 'drifts')
    ? { kind: 'settles', verb: course.verb }
    : course;
}

/** What is true of all these courses, if anything. */
export function findShared(courses: readonly Course[]): Course | undefined {
  const [{ kind, verb, at }] = courses;
  if (courses.some((one) => one.verb !== verb)) return undefined;
  if (courses.every((one) => one.kind === kind))
    return { kind, verb, at: courses.every((one) => one.at === at) ? at : undefined };
  const hasTurn = courses.some((one) => one.kind === 'turns' || one.kind === 'wavers');
  return !verb || hasTurn ? undefined : { kind: 'drifts', verb };
}

/** Whether one line is plainly on the same side of another at many sizes, and never on the other. */
export function isSteadyGap([a, b]: readonly DesignResult[]): boolean {
  const sides = a.points.flatMap(({ at, mean }) => {
    const other = b.points.find((point) => point.at === at)?.mean;
    if (other === undefined) return [];
    return differSlightly(mean, other) ? [] : Math.sign(mean - other);
  });
  return sides.length >= MIN_STEADY_POINTS && sides.every((side) => side === sides[0]);
}

/** Whether a line ends no further on than it was a few sizes before. */
export function endsLevel({ points }: DesignResult): boolean {
  const means = points.map(({ mean }) => mean);
  const [first, last] = [means[0], means[means.length - 1]];
  return means.slice(0, 1 - MIN_LEVEL_POINTS).some((mean) => (mean - last) * (last - first) >= 0);
}

/** Whether a line has done nearly all its moving by the visitor's size, although it goes on for as far again. */
export function hasLittleAhead(design: DesignResult): boolean {
  const { points, now } = design;
  const allowed = LEVEL_SHARE * spanOf(points.map(({ mean }) => mean));
  const isNear = (mean: number): boolean => Math.abs(mean - now.mean) <= allowed && lookAlike(mean, now.mean);
  return lastPoint(design).at >= 2 * now.at && points.every(({ at, mean }) => at <= now.at || isNear(mean));
}
