/** What more agents do, in one sentence. Of a line's shape, it says only as much as the drawn means plainly show. */
import { maxIndex } from 'd3';
import { conjugate } from '../analysis/studies/scaling/findings.ts';
import {
  type DesignResult,
  type Finding,
  marked,
  named,
  say,
  type Wording,
} from '../content/examples/finding.ts';
import { firstPoint, gains, lastPoint, pointAt } from '../content/examples/lines.ts';
import { NOW } from './document/shortNames.ts';
import { capitalize } from './format.ts';
import type { Topic } from './general.ts';
import {
  dropGlosses,
  isMeasurePlural,
  isPlural,
  lookAlike,
  type NamedRun,
  nameMeasure,
  wordRun,
} from './phrases.ts';

/** A stretch of a line looks level if it spans at most this share of the line's range. */
const LEVEL_SHARE = 0.1;
/** A line looks uneven if it goes back by more than this share of its range. */
const SETBACK_SHARE = 0.2;
/** With fewer points, a level stretch may be just one short step, unless it follows the line's bend. */
const MIN_LEVEL_POINTS = 3;

/** A line as the eye reads it. */
interface Course {
  /** A line that "settles" is level from `at` on, and one that "starts" is level up to there. */
  kind: 'flat' | 'erratic' | 'moves' | 'drifts' | 'settles' | 'starts' | 'turns';
  /** For a line that turns, this is its first direction. */
  verb?: 'rise' | 'fall';
  at?: number;
}

const spanOf = (means: readonly number[]): number => Math.max(...means) - Math.min(...means);

/** The largest step back of values that should rise. */
const findSetback = (values: readonly number[]): number =>
  Math.max(...values.map((value, i) => value - Math.min(...values.slice(i))));

/** The course of a line whose means rise and fall. It turns if it does each just once. */
function readTurn({ points }: DesignResult): Course {
  for (const sign of [1, -1]) {
    const values = points.map(({ mean }) => sign * mean);
    const top = maxIndex(values);
    const slopes = [values.slice(0, top + 1), values.slice(top).toReversed()];
    const allowed = SETBACK_SHARE * spanOf(values);
    const isPlain = (slope: number[]): boolean =>
      findSetback(slope) <= allowed && values[top] - slope[0] > allowed && !lookAlike(values[top], slope[0]);
    if (slopes.every(isPlain)) return { kind: 'turns', verb: sign > 0 ? 'rise' : 'fall', at: points[top].at };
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
  if (from && !(upTo && now.at <= upTo.at)) return { kind: 'settles', verb, at: from.at };
  return upTo ? { kind: 'starts', verb, at: upTo.at } : { kind: 'moves', verb };
}

function readCourse(design: DesignResult): Course {
  const { kind, peak } = design.shape;
  const means = design.points.map(({ mean }) => mean);
  const [first, last] = [firstPoint(design).mean, lastPoint(design).mean];
  const verbTo = (mean: number): Course['verb'] => (mean > first ? 'rise' : 'fall');
  if (peak !== undefined) return { kind: 'turns', verb: verbTo(pointAt(design, peak).mean), at: peak };
  const isSure = kind !== 'flat' && kind !== 'unclear';
  if (!isSure && lookAlike(Math.min(...means), Math.max(...means))) return { kind: 'flat' };
  const isEven = findSetback(last > first ? means : means.toReversed()) <= SETBACK_SHARE * spanOf(means);
  if (isEven && isSure) return readSlope(design, verbTo(last));
  const turn = readTurn(design);
  return turn.kind === 'erratic' && (isEven || isSure) ? { kind: 'drifts', verb: verbTo(last) } : turn;
}

/** What is true of all these courses, if anything. */
function findShared(courses: readonly Course[]): Course | undefined {
  const [{ kind, verb, at }] = courses;
  if (courses.some((one) => one.verb !== verb)) return undefined;
  if (courses.every((one) => one.kind === kind))
    return { kind, verb, at: courses.every((one) => one.at === at) ? at : undefined };
  return !verb || courses.some((one) => one.kind === 'turns') ? undefined : { kind: 'drifts', verb };
}

/** "more agents" or "higher fanout". */
function nameGrowth({ formatSize, parameter }: Topic): string {
  const counted = /^2 (.+)/.exec(formatSize(2))?.[1];
  if (counted || !parameter) return `more ${counted ?? 'agents'}`;
  return `${isPlural(parameter.name) ? 'more' : 'higher'} ${parameter.name}`;
}

/** "rises with more agents" or "peaks at 8 agents". Without a topic, it is just "rises". */
function wordCourse({ kind, verb, at }: Course, areSeveral: boolean, topic?: Topic): Wording {
  const s = areSeveral ? '' : 's';
  const growth = topic && ` with ${nameGrowth(topic)}`;
  const size = topic && at !== undefined && marked(at, topic.formatSize(at));
  const [turn, back] = verb === 'rise' ? [`peak${s}`, `fall${s}`] : [`bottom${s} out`, `rise${s}`];
  switch (kind) {
    case 'flat':
      return say`change${s} little${growth}`;
    case 'erratic':
      return say`show${s} no clear trend`;
    case 'moves':
      return say`${verb}${s}${growth}`;
    case 'drifts':
      return say`tend${s} to ${verb}${growth}`;
    case 'settles':
      return say`${verb}${s}, then level${s} off${size && say` at ${size}`}`;
    case 'starts':
      return size ? say`${verb}${s} mainly beyond ${size}` : say`${verb}${s} after a level start`;
    case 'turns':
      return size ? say`${turn} at ${size}, then ${back}` : say`${verb}${s}, then ${back}`;
  }
}

/** Whether a line has done nearly all its moving by the visitor's size, although it goes on to twice that or more. */
function hasLittleAhead(design: DesignResult): boolean {
  const { points, now } = design;
  const end = lastPoint(design);
  const allowed = LEVEL_SHARE * spanOf(points.map(({ mean }) => mean));
  return end.at >= 2 * now.at && Math.abs(end.mean - now.mean) <= allowed && lookAlike(end.mean, now.mean);
}

/** "More agents help up to about 16." For lines that gain plainly from more agents, or not at all. */
function wordGain(designs: readonly DesignResult[], { kind, at }: Course, topic: Topic): Wording | undefined {
  if (topic.parameter) return undefined;
  const more = capitalize(nameGrowth(topic));
  if (kind === 'flat') return say`${more} change little.`;
  if (topic.isNeutral || !designs.every(gains)) return undefined;
  if (kind === 'settles') return say`${more} help up to ${at ? say`about ${marked(at)}` : 'a point'}.`;
  if (kind !== 'moves') return undefined;
  if (designs.every(hasLittleAhead)) return say`${more} than that add little.`;
  return designs.some(hasLittleAhead) ? undefined : say`${more} help.`;
}

/** How the gap between two lines changes, if they cross or meet. */
function wordGap({ designs, leads, standings, winner, at }: Finding, topic: Topic): Wording | undefined {
  if (!winner) return undefined;
  const others = leads.filter(({ design }) => design !== winner);
  const reversal = others.find(({ from }) => from > at)?.from ?? others.at(-1)?.to;
  if (reversal !== undefined)
    return say`At ${marked(reversal, topic.formatSize(reversal))}, the order is reversed.`;
  const end = standings[standings.length - 1];
  if (end.noLead?.kind === 'fail') return say`At ${marked(end.at, topic.formatSize(end.at))}, both fail.`;
  const [here, there] = [at, end.at].map((size) => designs.map((one) => pointAt(one, size).mean));
  const meet = !end.winner && spanOf(there) < spanOf(here) / 4 && lookAlike(there[0], there[1]);
  const growth = capitalize(nameGrowth(topic));
  return meet ? say`${growth} ${conjugate(growth, 'close')} the gap.` : undefined;
}

const wordOwner = (run: NamedRun): Wording =>
  run.label === NOW ? say`in the ${named(run, 'present')} run` : wordRun(run, 'for');

export interface Chart {
  /** It has lines besides those of the finding, so even a single one needs its name. */
  hasOtherLines?: boolean;
  /** The end of the axis, which a line may not reach. */
  end?: number;
}

/** Ways to say what more agents do to one or two lines whose result has been given, the fullest first. */
export function listTrends(
  finding: Finding,
  topic: Topic,
  { hasOtherLines, end = -Infinity }: Chart,
): (Wording | undefined)[] {
  const { designs } = finding;
  const reaches = designs.map((design) => lastPoint(design).at);
  const [reach] = reaches;
  const [first] = dropGlosses(designs);
  const lone = say`${hasOtherLines ? named(first, 'That curve') : 'The curve'}`;
  const ofTwo =
    first.label === NOW ? say`The ${named(first, 'present')} curve` : say`The curve ${wordOwner(first)}`;
  const own = designs.length === 1 ? lone : ofTwo;
  // That larger groups fail matters more than what smaller ones do.
  if (reach < end) {
    const size = marked(reach, topic.formatSize(reach));
    if (reaches.some((other) => other !== reach)) return [say`${own} ends at ${size}.`];
    return [say`Beyond ${size}, ${hasOtherLines && 'such '}runs fail or do not finish.`];
  }
  if (designs.some(({ points }) => points.length < 2)) return [];
  const courses = designs.map(readCourse);
  const shared = Math.min(...reaches) >= end ? findShared(courses) : undefined;
  const isOfBoth = designs.length > 1 && shared !== undefined;
  return [
    wordGap(finding, topic),
    shared && !hasOtherLines ? wordGain(designs, shared, topic) : undefined,
    ...[topic, undefined].map(
      (detail) =>
        say`${isOfBoth ? 'Both curves' : own} ${wordCourse(shared ?? courses[0], isOfBoth, detail)}.`,
    ),
  ];
}

/** What more agents do to all lines, or else to the one that changes most. It names the measure, so it can stand alone. */
export function wordLoneTrend({ designs }: Finding, topic: Topic, end: number): Wording | undefined {
  if (designs.some((design) => design.points.length < 2 || lastPoint(design).at < end)) return undefined;
  const courses = designs.map(readCourse);
  const shared = findShared(courses);
  const most = maxIndex(designs, ({ points }) => spanOf(points.map(({ mean }) => mean)));
  const owner = !shared && say` ${wordOwner(dropGlosses(designs)[most])}`;
  const course = wordCourse(shared ?? courses[most], isMeasurePlural(topic), topic);
  return say`${capitalize(nameMeasure(topic))}${owner} ${course}.`;
}
