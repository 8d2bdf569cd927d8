/** The headline of any scenario, in two short sentences: the result at the visitor's size, and what more agents do. */
import { maxIndex } from 'd3';
import type { Relation } from '../analysis/statistics/relation.ts';
import { conjugate, roughen } from '../analysis/studies/scaling/findings.ts';
import { inSentence } from '../analysis/studies/sweep/format.ts';
import {
  type DesignResult,
  type Finding,
  marked,
  named,
  plainText,
  say,
  type Wording,
} from '../content/examples/finding.ts';
import { firstPoint, gains, lastPoint, pointAt } from '../content/examples/lines.ts';
import { formatNumber } from '../engine/contract/format.ts';
import { KEPT, NOW } from './document/shortNames.ts';
import { type Topic, wordLine } from './general.ts';

/** A second sentence that would take a headline beyond this many characters is left out. */
export const MAX_HEADLINE_LENGTH = 150;

/** Two values look far apart if they differ by more than this share of the larger. */
const WIDE_GAP = 0.15;

export interface Faults {
  /** "crashes" or "these faults". */
  name: string;
  /** The second line lacks them. */
  areInFirstOnly?: boolean;
  /** It also differs in other settings, so the gap is not theirs alone. */
  hasOtherChanges?: boolean;
  /** For each line: the same seeds without them, and how the line compares with those. */
  without?: readonly { mean: number; relation: Relation }[];
}

export interface Circumstances {
  faults?: Faults;
  /** The chart has lines besides those of the finding, so even a single one needs its name. */
  hasOtherLines?: boolean;
  /** The end of the axis, which a line may not reach. */
  end?: number;
  /** A sentence without which the result would mislead. It takes the place of the trend. */
  caveat?: Wording;
  /** The size at which the second line's run was kept, and at which its picture and its dot still are. */
  keptAt?: number;
  /** The first line is named after a design that the kept run may share, so its name does not explain the gap. */
  isRevised?: boolean;
}

type Named = Pick<DesignResult, 'label' | 'colourIndex'>;

/** "now", "in the kept run" or "with Gossip". */
export function wordRun(run: Named, preposition = 'with'): Wording {
  if (run.label === NOW) return named(run, 'now');
  if (run.label === KEPT || run.label.startsWith(`${KEPT} `)) return say`in the ${named(run, 'kept')} run`;
  if (/^(With |Without |Alone$)/.test(run.label)) return named(run, inSentence(run.label));
  return say`${preposition} ${named(run, preposition === 'with' ? run.label.replace(/^No /, 'no ') : run.label)}`;
}

const isPlural = (noun: string): boolean => conjugate(noun, 'grow') === 'grow';

export const wordWithout = ({ name }: Faults): string => `without ${isPlural(name) ? 'them' : 'it'}`;

/** As "Crashes" and "No crashes" are after crashes. */
export const isNamedAfter = (label: string, fault: string): boolean =>
  label.toLowerCase().endsWith(fault.toLowerCase());

/** "throughput is" or "tasks solved average". */
export const wordMeasure = (topic: Topic): string =>
  `${inSentence(topic.label)} ${isPlural(topic.label) ? 'average' : 'is'}`;

/** The same in full: "the throughput is", "the share of tasks solved is" or "the share failed or late is". */
function wordMeasureInFull(topic: Topic): string {
  const name = inSentence(topic.label);
  const isShare = topic.format(1).endsWith('%');
  if (isPlural(name)) {
    if (isShare) return `the share of ${name} is`;
    return /^(messages|steps|rounds|updates|tasks) /.test(name)
      ? `the number of ${name} is`
      : wordMeasure(topic);
  }
  const isParticiple = /^(\w+ly )?(\w+ed|seen)($| (or|in|within) )/.test(name);
  return `the ${isShare && isParticiple ? 'share ' : ''}${name} is`;
}

/** The first sentence, and the first of some second ones that keeps the headline short. */
export const appendIfShort = (first: Wording, seconds: readonly (Wording | undefined)[]): Wording =>
  seconds
    .flatMap((second) => (second ? [say`${first} ${second}`] : []))
    .find((both) => plainText(both).length <= MAX_HEADLINE_LENGTH) ?? first;

const lookAlike = (a: number, b: number): boolean =>
  Math.abs(a - b) <= WIDE_GAP * Math.max(Math.abs(a), Math.abs(b));

/** Ends a comparison of two means whose difference may be chance. */
export const wordDoubt = (a: number, b: number): string =>
  lookAlike(a, b) ? ': too close to call' : ', but runs vary widely';

/** Whether the first line's figure is about the same without the faults. */
function changesLittle({ designs }: Finding, topic: Topic, faults: Faults): boolean {
  const { mean } = designs[0].now;
  const { format } = roughen(topic);
  const looksSame = (other: number): boolean => format(mean) === format(other);
  if (designs.length > 1)
    return Boolean(faults.areInFirstOnly) && !faults.hasOtherChanges && looksSame(designs[1].now.mean);
  const without = faults.without?.at(0);
  if (!without) return false;
  return looksSame(without.mean) || (without.relation === 'tied' && lookAlike(mean, without.mean));
}

function wordValue({ current }: Finding, topic: Topic, { faults, hasOtherLines }: Circumstances): Wording {
  const without = faults?.without?.at(0);
  const { mean } = current.now;
  const { format } = roughen(topic);
  const value = say`${format(mean)}${hasOtherLines && say` ${wordRun(current, faults && 'for')}`}`;
  if (!faults || !without) return value;
  return say`${value}, against ${format(without.mean)} ${wordWithout(faults)}${without.relation === 'unknown' && wordDoubt(mean, without.mean)}`;
}

/** "SARSA" for "SARSA: allows for exploring", if such beginnings tell two runs apart. */
function dropGlosses(runs: readonly Named[]): readonly Named[] {
  const short = runs.map((run) => ({ ...run, label: run.label.split(': ')[0] }));
  return runs.every(({ label }) => label.includes(': ')) && short[0].label !== short[1].label ? short : runs;
}

function wordValues(
  { designs, noLead, at }: Finding,
  topic: Topic,
  { faults, isRevised, hasOtherLines, keptAt = at }: Circumstances,
): Wording {
  const [mean, other] = designs.map(({ now }) => now.mean);
  const { format } = noLead ? roughen(topic) : roughen(topic, mean, other);
  const [own, rival] = dropGlosses(designs);
  // After "With crashes", two more of that word would be hard to follow. The state of a switch needs it, though.
  const preposition = faults && !designs.some(({ label }) => /^No | (on|off)$/.test(label)) ? 'for' : 'with';
  const first = wordRun(own, isRevised ? 'for' : preposition);
  const isSpared =
    faults?.areInFirstOnly && !faults.hasOtherChanges && !isNamedAfter(rival.label, faults.name);
  const second = say`${wordRun(rival, preposition)}${isSpared && ` ${wordWithout(faults)}`}`;
  if (format(mean) === format(other) && !hasOtherLines && keptAt === at && !faults?.areInFirstOnly)
    return say`${format(mean)} in both runs`;
  if (format(mean) === format(other)) return say`${format(mean)} ${first}, and the same ${second}`;
  const tie = noLead?.kind === 'tie' && lookAlike(mean, other) && ': a tie';
  const verdict = noLead?.kind === 'close' ? wordDoubt(mean, other) : tie;
  return say`${format(mean)} ${first}, against ${format(other)} ${second}${verdict}`;
}

/** The figure that the kept run's dot shows, if that is at another size and differs from the one quoted. */
function wordKeptSize({ designs }: Finding, topic: Topic, { keptAt }: Circumstances): Wording | undefined {
  if (keptAt === undefined) return undefined;
  const { format } = roughen(topic);
  const { mean } = pointAt(designs[1], keptAt);
  if (Number.isNaN(mean) || format(mean) === format(designs[1].now.mean)) return undefined;
  return say`At ${topic.formatSize(keptAt)}, the ${named(designs[1], 'kept')} run has ${format(mean)}.`;
}

/** "agents" or "steps". Undefined if the axis counts nothing. */
function findCounted({ formatSize, parameter }: Topic): string | undefined {
  const noun = /^2 (.+)/.exec(formatSize(2))?.[1];
  return noun ?? (parameter && isPlural(parameter.name) ? parameter.name : undefined);
}

/** The direction of a line whose means plainly have one, although its runs vary too much to be sure of it. */
function findDrift(design: DesignResult): 'raise' | 'lower' | undefined {
  const means = design.points.map(({ mean }) => mean);
  const [first, last] = [firstPoint(design).mean, lastPoint(design).mean];
  const endsAreExtremes = lookAlike(Math.abs(last - first), Math.max(...means) - Math.min(...means));
  if (lookAlike(first, last) || !endsAreExtremes) return undefined;
  return last > first ? 'raise' : 'lower';
}

/** The size up to which a line stays at its first value, if it does so for three points or more. */
function findOnset({ points }: DesignResult, { format }: Pick<Topic, 'format'>): number | undefined {
  const moved = points.findIndex(({ mean }) => format(mean) !== format(points[0].mean));
  return moved >= 3 ? points[moved - 1].at : undefined;
}

/**
 * What moving along the axis does to a line: "help up to about 16". Without `isExact`, no bend is named. `measure`
 * names what is affected, for a sentence that follows no mention of it.
 */
function wordEffect(design: DesignResult, topic: Topic, isExact: boolean, measure?: string): Wording {
  const { kind, bend, peak, holdsTo } = design.shape;
  const s = findCounted(topic) ? '' : 's';
  const place = (words: string, at?: number): Wording | false =>
    isExact && at !== undefined && say` ${words} ${marked(at, topic.parameter?.format(at))}`;
  if (kind === 'flat') return measure ? say`hardly change${s} ${measure}` : say`change${s} little`;
  const object = measure ?? (isPlural(topic.label) ? 'that' : 'it');
  if (kind === 'unclear') {
    const drift = findDrift(design);
    return drift
      ? say`seem${s} to ${drift} ${object}`
      : say`show${s} no clear trend${measure && ` in ${measure}`}`;
  }
  const isRaised = (kind === 'worsens') === (topic.better === 'less');
  const moves = `${isRaised ? 'raise' : 'lower'}${s} ${object}`;
  // A total such as regret grows with the length of a run, which makes nothing worse.
  const isJudged = !measure && !topic.isNeutral && !topic.parameter;
  const [helps, harms] = isJudged ? ['help', 'make it worse'] : [moves, moves];
  if (kind === 'peaks') return say`${helps} only${place('up to', peak) || ' at first'}`;
  const onset = gains(design) ? findOnset(design, roughen(topic)) : undefined;
  if (onset !== undefined) return say`${helps} only beyond ${marked(onset, topic.parameter?.format(onset))}`;
  if (gains(design))
    return say`${helps}${place('up to about', bend) || (bend !== undefined && ' up to a point')}`;
  return say`${harms}${place('beyond', holdsTo)}`;
}

/** What is true of all these lines, without naming a size. One that has yet to level off counts as gaining. */
function wordSharedEffect(
  designs: readonly DesignResult[],
  topic: Topic,
  measure?: string,
): Wording | undefined {
  const effects = designs.map((design) => wordEffect(design, topic, false, measure));
  if (new Set(effects.map(plainText)).size === 1) return effects[0];
  return designs.every(
    (one) =>
      gains(one) && findOnset(one, roughen(topic)) === undefined && one.now.at < (one.shape.bend ?? Infinity),
  )
    ? effects[designs.findIndex(({ shape }) => shape.kind === 'improves')]
    : undefined;
}

/** "More agents" or "Higher fanout". Nothing is claimed beyond the end of the shortest line. */
function wordCause(designs: readonly DesignResult[], topic: Topic, end = -Infinity): string {
  const counted = findCounted(topic);
  const degree = designs.every(({ shape }) => shape.kind === 'flat') ? 'Varying the' : 'Higher';
  const cause = counted ? `More ${counted}` : `${degree} ${topic.parameter?.name}`;
  const reach = Math.min(...designs.map((design) => lastPoint(design).at));
  return reach < end ? `As far as ${topic.formatSize(reach)}, ${inSentence(cause)}` : cause;
}

/** Where the design leads that does not lead here, if the lines cross. */
function wordCrossing({ leads, winner, at }: Finding, topic: Topic): Wording | undefined {
  const others = leads.filter(({ design }) => winner && design !== winner);
  const lead = others.find(({ from }) => from > at) ?? others.at(-1);
  if (!lead) return undefined;
  const size = lead.from > at ? lead.from : lead.to;
  return say`At ${marked(size, topic.formatSize(size))}, the order is reversed.`;
}

/** Where two lines part that are level here. */
function wordParting({ leads, winner, at }: Finding, topic: Topic): Wording | undefined {
  const lead = winner ? undefined : leads.find(({ from }) => from > at);
  return lead && say`A gap opens at ${marked(lead.from, topic.formatSize(lead.from))}.`;
}

/** Whether the present lead is gone at the largest size, and not merely hidden by noise. */
function closesGap({ designs: [a, b], winner, standings }: Finding): boolean {
  const end = standings[standings.length - 1];
  const gap = Math.abs(pointAt(a, end.at).mean - pointAt(b, end.at).mean);
  return winner !== undefined && !end.winner && gap < Math.abs(a.now.mean - b.now.mean) / 4;
}

/** Whether the present gap has at least doubled at the largest size. */
function widensGap({ designs: [a, b], standings }: Finding): boolean {
  const { at, winner } = standings[standings.length - 1];
  return winner !== undefined && (pointAt(a, at).mean - pointAt(b, at).mean) / (a.now.mean - b.now.mean) >= 2;
}

/** Ways to say what more agents do, the fullest first. */
function listTrends(finding: Finding, topic: Topic, { end }: Circumstances): (Wording | undefined)[] {
  const { designs, current } = finding;
  if (designs.some((design) => firstPoint(design) === lastPoint(design))) return [];
  const cause = wordCause(designs, topic, end);
  if (designs.length === 1) {
    const { kind, bend } = current.shape;
    const staysLevel = bend === undefined || lookAlike(pointAt(current, bend).mean, lastPoint(current).mean);
    const hasCourse = kind !== 'flat' && kind !== 'unclear' && staysLevel;
    const label = isPlural(topic.label) ? 'That figure' : 'It';
    return [
      hasCourse ? wordLine(current, { ...topic, label }) : undefined,
      say`${cause} ${wordEffect(current, topic, true)}.`,
    ];
  }
  const [exact, rough] = [true, false].map((isExact) =>
    designs.map((one) => wordEffect(one, topic, isExact)),
  );
  const shared = [exact, rough].filter(([a, b]) => plainText(a) === plainText(b));
  const s = findCounted(topic) ? '' : 's';
  const [first, second] = dropGlosses(designs).map((run) =>
    run.label === NOW ? say`in the ${named(run, 'present')} run` : wordRun(run),
  );
  return [
    wordCrossing(finding, topic),
    closesGap(finding) ? say`${cause} close${s} the gap.` : undefined,
    ...shared.map(([effect]) => say`${cause} ${effect}.`),
    ...[exact, rough].map(([a, b]) => say`${cause} ${a} ${first}, and ${b} ${second}.`),
    wordParting(finding, topic),
    say`${cause} ${wordSharedEffect(designs, topic) ?? say`${rough[0]} ${first}`}.`,
    widensGap(finding) ? say`${cause} widen${s} the gap.` : undefined,
  ];
}

/** What more agents do to all lines, or else to the one that changes most. It names the measure, so it can stand alone. */
export function wordLoneTrend({ designs }: Finding, topic: Topic, end: number): Wording | undefined {
  if (designs.some(({ points }) => points.length < 2)) return undefined;
  const measure = `the ${inSentence(topic.label)}`;
  const shared = wordSharedEffect(designs, topic, measure);
  if (shared) return say`${wordCause(designs, topic, end)} ${shared}.`;
  const most = maxIndex(designs, (design) => Math.abs(lastPoint(design).mean - firstPoint(design).mean));
  const cause = wordCause([designs[most]], topic, end);
  return say`${cause} ${wordEffect(designs[most], topic, false, measure)} ${wordRun(dropGlosses(designs)[most])}.`;
}

/** "liars lower the match from 26% to 0%", for two runs of one size that differ only in having something. */
function wordPresence(
  { designs, noLead, at }: Finding,
  topic: Topic,
  { faults, keptAt = at }: Circumstances,
): Wording | undefined {
  const [own, rival] = designs;
  const thing = faults?.areInFirstOnly ? faults.name : inSentence(own.label);
  if (designs.at(1)?.label !== `No ${thing}` || keptAt !== at) return undefined;
  const [from, to] = [rival.now.mean, own.now.mean];
  const { format } = roughen(topic);
  const act = (verb: string): Wording =>
    say`${named(own, thing)} ${conjugate(thing, verb)} the ${inSentence(topic.label)}`;
  if (format(from) === format(to)) return say`${act('leave')} unchanged at ${format(to)}`;
  const doubt = noLead?.kind === 'close' && wordDoubt(from, to);
  return say`${act(to > from ? 'raise' : 'lower')} from ${named(rival, format(from))} to ${named(own, format(to))}${doubt}`;
}

/** The result of one or two lines at the finding's size, where each must have a point. */
export function wordResult(finding: Finding, topic: Topic, circumstances: Circumstances): Wording {
  const { faults } = circumstances;
  const size = topic.formatSize(finding.at);
  if (faults && changesLittle(finding, topic, faults)) {
    const value = wordValue(finding, topic, { ...circumstances, faults: { name: faults.name } });
    return say`With or without ${faults.name}, ${wordMeasureInFull(topic)} about ${value} at ${size}.`;
  }
  const values = (finding.designs.length === 1 ? wordValue : wordValues)(finding, topic, circumstances);
  const among = topic.parameter ? `at ${size}` : `in a group of ${formatNumber(finding.at)}`;
  const changes = faults?.hasOtherChanges ? `and other changes at ${size}` : among;
  const presence = wordPresence(finding, topic, circumstances);
  const opening =
    faults && !(presence && faults.areInFirstOnly) ? `With ${faults.name} ${changes}` : `At ${size}`;
  const [full, terse] = [wordMeasureInFull, wordMeasure].map(
    (word) => say`${opening}, ${presence ?? say`${word(topic)} ${values}`}.`,
  );
  const result = plainText(full).length > MAX_HEADLINE_LENGTH ? terse : full;
  // The figures name no winner, so they can do without the verdict.
  return finding.noLead && plainText(result).length > MAX_HEADLINE_LENGTH
    ? wordResult({ ...finding, noLead: undefined }, topic, circumstances)
    : result;
}

/** That result, and what more agents do. */
export function wordBriefly(finding: Finding, topic: Topic, circumstances: Circumstances = {}): Wording {
  const { name, without = [] } = circumstances.faults ?? {};
  const areHarmless =
    without.length > 1 &&
    without.every(
      ({ relation, mean }, i) => relation === 'tied' && lookAlike(mean, finding.designs[i].now.mean),
    );
  const result = wordResult(finding, topic, circumstances);
  if (circumstances.caveat) return appendIfShort(result, [circumstances.caveat]);
  return appendIfShort(result, [
    wordKeptSize(finding, topic, circumstances),
    areHarmless ? say`It is much the same without ${name}.` : undefined,
    ...listTrends(finding, topic, circumstances),
  ]);
}
