/** What more agents do, in one sentence. */
import { maxIndex } from 'd3';
import { conjugate, roughen } from '../analysis/studies/scaling/findings.ts';
import {
  type DesignResult,
  type Finding,
  marked,
  named,
  say,
  type Wording,
} from '../content/examples/finding.ts';
import { gains, lastPoint, pointAt } from '../content/examples/lines.ts';
import { type Course, endsLevel, findShared, hasLittleAhead, readCourse, spanOf } from './course.ts';
import { NOW } from './document/shortNames.ts';
import { capitalize } from './format.ts';
import type { Topic } from './general.ts';
import {
  differSlightly,
  dropGlosses,
  isMeasurePlural,
  isPlural,
  lookAlike,
  type NamedRun,
  nameMeasure,
  wordRun,
} from './phrases.ts';

/** "more agents" or "higher fanout". */
function nameGrowth({ formatSize, parameter }: Topic): string {
  const counted = /^2 (.+)/.exec(formatSize(2))?.[1];
  if (counted || !parameter) return `more ${counted ?? 'agents'}`;
  return `${isPlural(parameter.name) ? 'more' : 'higher'} ${parameter.name}`;
}

/** "rises with more agents" or "peaks at 8 agents". Without a topic, it is just "rises". */
function wordCourse({ kind, verb, at }: Course, areSeveral: boolean, topic?: Topic): Wording {
  const [s, is] = areSeveral ? ['', 'are'] : ['s', 'is'];
  const growth = topic && ` with ${nameGrowth(topic)}`;
  const size = topic && at !== undefined && marked(at, topic.formatSize(at));
  const [turn, back] = verb === 'rise' ? [`peak${s}`, 'fall'] : [`bottom${s} out`, 'rise'];
  switch (kind) {
    case 'flat':
      // Without its cause, "changes little" would seem to deny a gap that was just quoted.
      return growth ? say`change${s} little${growth}` : say`${is} nearly flat`;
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
    case 'wavers':
      return size ? say`${is} ${verb === 'rise' ? 'highest' : 'lowest'} at ${size}` : say`${is} uneven`;
    case 'turns':
      return size ? say`${turn} at ${size}, then ${back}${s}` : say`seem${s} to ${verb}, then ${back}`;
  }
}

/** "More agents help up to about 16." For lines that gain plainly from more agents, or not at all. */
function wordGain(designs: readonly DesignResult[], { kind, at }: Course, topic: Topic): Wording | undefined {
  if (topic.parameter) return undefined;
  const more = capitalize(nameGrowth(topic));
  if (kind === 'flat') return say`${more} change little.`;
  if (kind === 'drifts' && designs.every(hasLittleAhead)) return say`${more} than that change little.`;
  if (topic.isNeutral || topic.isTraffic || !designs.every(gains)) return undefined;
  // A line that rises little in all has a bend too. For a percentage, a few points can be much.
  const isSlight = topic.unit !== '%' && designs.every((one) => lookAlike(one.now.mean, lastPoint(one).mean));
  if (kind === 'settles' && at && at > designs[0].now.at && isSlight)
    return say`${more} help only a little, up to about ${marked(at)}.`;
  if (kind === 'settles') return say`${more} help up to ${at ? say`about ${marked(at)}` : 'a point'}.`;
  if (kind !== 'moves') return undefined;
  if (designs.every(hasLittleAhead)) return say`${more} than that add little.`;
  if (designs.every(endsLevel)) return say`${more} help up to a point.`;
  return designs.some(hasLittleAhead) ? undefined : say`${more} help.`;
}

const readTheSame = (designs: readonly DesignResult[], topic: Topic): boolean =>
  designs.length > 1 && new Set(designs.map(({ now }) => roughen(topic).format(now.mean))).size === 1;

/** Where the line that is behind at the visitor's size clearly wins, if anywhere. */
export function wordReversal({ designs, leads, at }: Finding, topic: Topic): Wording | undefined {
  const sign = topic.better === 'more' ? 1 : -1;
  const others = leads.filter(({ design }) =>
    designs.some(({ now }) => sign * (now.mean - design.now.mean) > 0),
  );
  const size = others.find(({ from }) => from > at)?.from ?? others.at(-1)?.to;
  if (size === undefined) return undefined;
  // Equal figures have no order to reverse.
  const event = readTheSame(designs, topic) ? 'the runs differ' : 'the order is reversed';
  return say`At ${marked(size, topic.formatSize(size))}, ${event}.`;
}

/** The nearest size at which one of two lines clearly wins, if they are level at the visitor's. */
export function wordParting({ designs, leads, noLead, at }: Finding, topic: Topic): Wording | undefined {
  const size = leads.find(({ from }) => from > at)?.from ?? leads.at(-1)?.to;
  if (size === undefined || !noLead || noLead.kind === 'close') return undefined;
  const [here, there] = [at, size].map((one) => designs.map((design) => pointAt(design, one).mean));
  // A gap can be surer without being visibly wider.
  const isPlain = spanOf(there) > 2 * spanOf(here) && !differSlightly(there[0], there[1]);
  return isPlain ? say`The runs differ at ${marked(size, topic.formatSize(size))}.` : undefined;
}

/** Names the clear winner of two figures that read the same, as "nearly 0" does for many powers of ten. */
export function wordHiddenLead({ designs, winner }: Finding, topic: Topic): Wording | undefined {
  if (!winner || !readTheSame(designs, topic)) return undefined;
  return say`It is ${topic.better === 'more' ? 'higher' : 'lower'} ${wordRun(winner)}.`;
}

/** How the gap between two lines ends, if they meet. */
function wordGap({ designs, standings, winner, at }: Finding, topic: Topic): Wording | undefined {
  if (!winner) return undefined;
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
  const both = hasOtherLines ? 'Those two curves' : 'Both curves';
  return [
    wordGap(finding, topic),
    shared && !hasOtherLines ? wordGain(designs, shared, topic) : undefined,
    ...[topic, undefined].map(
      (detail) => say`${isOfBoth ? both : own} ${wordCourse(shared ?? courses[0], isOfBoth, detail)}.`,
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
