/** The general wording of a finding, for any scenario. It gives no cause. */
import { conjugate, describeRange, roughen, type Subject } from '../analysis/studies/scaling/findings.ts';
import { inSentence } from '../analysis/studies/sweep/format.ts';
import {
  type DesignResult,
  type Finding,
  type Lead,
  marked,
  named,
  type NoLead,
  plainText,
  say,
  type Wording,
} from '../content/examples/finding.ts';
import { firstPoint, lastPoint, pointAt, wholeFactor } from '../content/examples/lines.ts';
import { formatNumber } from '../engine/contract/format.ts';

export interface Topic extends Subject {
  /** The measure is a time, so its winner is faster. */
  isTime?: boolean;
  /** For a single line that follows a law: "steadily", "ever faster" or "ever more slowly". */
  pace?: string;
  /** For a single line that needs its design's name. */
  name?: string;
  /** The contest is between two of the lines that are drawn, so it must name both. */
  namesLoser?: boolean;
  /** The names of the lines whose shapes matter, if these differ. Default: all of a few, or else the winner's. */
  featured?: readonly string[];
}

/** The shapes of more lines than this are not listed. */
const MAX_LISTED = 3;
/** Factors of growth count as one if they differ by less than this ratio. */
const SIMILAR_FACTORS = 1.15;

const quoted = (design: DesignResult): Wording => say`“${named(design)}”`;

const sized = ({ formatSize }: Topic, at: number): Wording => marked(at, formatSize(at));

/** "A and B", or with `last` ", and ", "A, B, and C". */
const join = (items: readonly Wording[], last = ' and '): Wording =>
  items.flatMap((item, i) => say`${i > 0 && (i === items.length - 1 ? last : ', ')}${item}`);

type Stretch = Pick<Lead, 'from' | 'to'>;

const wholeAxis = ({ standings }: Finding): Stretch => ({
  from: standings[0].at,
  to: standings[standings.length - 1].at,
});

/** "at every size", "from 8 agents on", "up to 8 agents" or "with 8 to 16 agents". */
function wordStretch(finding: Finding, topic: Topic, { from, to }: Stretch): Wording {
  const { standings, designs } = finding;
  if (from === to) return say`with ${sized(topic, to)}`;
  // A line that ends early leaves open what happens after it.
  const isComplete = designs.every(({ points }) => points.length === standings.length);
  const [isFirst, isLast] = [from === standings[0].at, to === standings[standings.length - 1].at];
  if (isComplete && isFirst && isLast) return say`${topic.parameter ? 'throughout' : 'at every size'}`;
  if (isComplete && isLast) return say`from ${sized(topic, from)} on`;
  if (isComplete && isFirst) return say`up to ${sized(topic, to)}`;
  return say`with ${describeRange(from, to, topic)}`;
}

/** The four reasons why neither of two designs leads, each as a sentence without its end. */
export function wordNoLeadBetween(kind: NoLead, first: Wording, second: Wording): Wording {
  switch (kind) {
    case 'succeed':
      return say`${first} and ${second} both succeed`;
    case 'fail':
      return say`${first} and ${second} both fail`;
    case 'tie':
      return say`${first} and ${second} are about equal`;
    case 'close':
      return say`The runs vary too much to tell ${first} from ${second}`;
  }
}

function wordNoLead(finding: Finding, topic: Topic): Wording {
  const { standings } = finding;
  const { at, noLead } = finding.noLead ? finding : standings[standings.length - 1];
  if (!noLead) return [];
  const isSame = standings.every(
    (other) =>
      other.noLead?.kind === noLead.kind && other.noLead.between.every((one) => noLead.between.includes(one)),
  );
  const whole = wholeAxis(finding);
  const here = { from: at, to: at };
  const where = wordStretch(finding, topic, isSame ? whole : here);
  const [first, second] = noLead.between.map(quoted);
  const others = finding.designs.filter((design) => !noLead.between.includes(design));
  const leadOthers = (size: number): boolean =>
    others.every((other) => noLead.between.every((design) => design.beats(other, size)));
  // Two designs that are alike may still be the answer, if both beat the rest.
  if (others.length > 0 && leadOthers(at) && !topic.isNeutral) {
    const lead = standings.every((one) => leadOthers(one.at)) ? whole : here;
    return say`${first} and ${second} beat the rest ${wordStretch(finding, topic, lead)}.`;
  }
  return say`${wordNoLeadBetween(noLead.kind, first, second)} ${where}.`;
}

function nameWinning({ designs }: Finding, { isNeutral, isTime, better }: Topic): string {
  const ending = designs.length > 2 ? 'est' : 'er';
  if (isNeutral) return `is ${better === 'more' ? 'high' : 'low'}${ending}`;
  return isTime && better === 'less' ? `is fast${ending}` : 'wins';
}

/** Whether a design that does not win everywhere has the best mean everywhere, and only noise keeps it from winning. */
function isAheadWithinNoise(
  { standings, designs }: Finding,
  design: DesignResult,
  { better }: Topic,
): boolean {
  const sign = better === 'more' ? 1 : -1;
  const hasBestMean = (at: number): boolean =>
    designs.every(
      (other) => other === design || sign * (pointAt(design, at).mean - pointAt(other, at).mean) > 0,
    );
  const others = standings.filter(({ winner }) => winner !== design);
  return others.length > 0 && others.every(({ at, noLead }) => noLead?.kind === 'close' && hasBestMean(at));
}

/** Who leads where: the lead at the visitor's size or else the longest, and that of another design. */
export function wordContest(finding: Finding, topic: Topic): Wording {
  const { standings, leads, at } = finding;
  if (standings.length === 0) return [];
  const lengthOf = ({ from, to }: Lead): number =>
    standings.filter((one) => one.at >= from && one.at <= to).length;
  const byLength = leads.toSorted((a, b) => lengthOf(b) - lengthOf(a));
  const main = leads.find(({ from, to }) => from <= at && at <= to) ?? byLength.at(0);
  if (!main) return wordNoLead(finding, topic);
  const rival = byLength.find(({ design }) => design !== main.design);
  const [where, elsewhere] = [main, rival].map((lead) => lead && wordStretch(finding, topic, lead));
  const loser = topic.namesLoser && finding.designs.find((design) => design !== main.design);
  if (loser)
    return say`${quoted(main.design)} beats ${quoted(loser)} ${where}${rival && say`, but loses ${elsewhere}`}.`;
  // "Wins up to 8 agents" would suggest that the lines meet there.
  if (isAheadWithinNoise(finding, main.design, topic)) {
    const isAhead = topic.isNeutral ? nameWinning(finding, topic) : 'is ahead';
    const everywhere = wordStretch(finding, topic, wholeAxis(finding));
    return say`${quoted(main.design)} ${isAhead} ${everywhere}, and clearly so ${where}.`;
  }
  const crossing = rival && say`, and ${quoted(rival.design)} ${elsewhere}`;
  return say`${quoted(main.design)} ${nameWinning(finding, topic)} ${where}${crossing}.`;
}

const rises = (design: DesignResult): boolean => lastPoint(design).mean > firstPoint(design).mean;

/** What a line does, without its figures. With `isPlural`, the verb is for several lines. */
function wordCourse(design: DesignResult, topic: Topic, isPlural: boolean): Wording {
  const { kind, bend, peak, holdsTo } = design.shape;
  const s = isPlural ? '' : 's';
  if (bend !== undefined) return say`level${s} off from ${sized(topic, bend)} on`;
  if (peak !== undefined)
    return say`${topic.better === 'more' ? `peak${s}` : `bottom${s} out`} at ${sized(topic, peak)}`;
  if (kind === 'flat') return say`change${s} little`;
  if (kind === 'unclear') return say`show${s} no clear trend`;
  if (topic.isNeutral) return say`${rises(design) ? 'rise' : 'fall'}${s}`;
  if (holdsTo !== undefined) return say`get${s} worse beyond ${sized(topic, holdsTo)}`;
  if (topic.isTime && topic.better === 'less') return say`get${s} ${rises(design) ? 'slower' : 'faster'}`;
  return say`${kind === 'improves' ? `improve${s}` : `get${s} worse`}`;
}

/** "From 8 to 128 agents, time grows about 1.5-fold for both." Only for costs that grow along the same sizes. */
function wordFactors(
  { designs, standings }: Finding,
  topic: Topic,
  all: string,
  listed: readonly DesignResult[],
): Wording | undefined {
  const isGrowingCost = (design: DesignResult): boolean =>
    design.shape.kind === 'worsens' &&
    firstPoint(design).mean > 0 &&
    design.points.length === standings.length;
  if (topic.parameter || topic.better !== 'less' || !designs.every(isGrowingCost)) return undefined;
  const factors = designs.map(wholeFactor);
  const fold = (factor: number): string => `${formatNumber(Number(factor.toPrecision(2)))}-fold`;
  const [least, most] = [Math.min(...factors), Math.max(...factors)];
  const growth =
    most / least < SIMILAR_FACTORS
      ? say`about ${fold(Math.sqrt(least * most))} for ${all}`
      : join(listed.map((design) => say`${fold(wholeFactor(design))} for ${quoted(design)}`));
  const [from, to] = [standings[0].at, standings[standings.length - 1].at];
  return say`From ${describeRange(from, to, topic)}, ${inSentence(topic.label)} ${conjugate(topic.label, 'grow')} ${growth}.`;
}

function wordSeveralLines(finding: Finding, topic: Topic): Wording {
  const { designs, current, winner = current } = finding;
  const { parameter } = topic;
  const all = designs.length > 2 ? 'all' : 'both';
  const featured = designs.filter(({ label }) => topic.featured?.includes(label));
  const usual = designs.length <= MAX_LISTED ? designs : [winner];
  const chosen = featured.length > 0 ? featured : usual;
  const factors = designs.length <= MAX_LISTED && wordFactors(finding, topic, all, chosen);
  if (factors) return factors;
  const textOf = (design: DesignResult): string => plainText(wordCourse(design, topic, false));
  const isShared = designs.every((design) => textOf(design) === textOf(current));
  const listed = isShared ? designs : chosen;
  const clauses = [...new Set(listed.map(textOf))].map((text) => {
    const alike = listed.filter((design) => textOf(design) === text);
    return say`${isShared ? all : join(alike.map(quoted))} ${wordCourse(alike[0], topic, alike.length > 1)}`;
  });
  const nameTheirPlaces = listed.every(
    ({ shape }) => (shape.bend ?? shape.peak ?? shape.holdsTo) !== undefined,
  );
  // "As checkpoint interval rises, both peak at a checkpoint every 10 turns" would name the axis twice.
  if (parameter && nameTheirPlaces) return say`${isShared && 'They '}${join(clauses, ', and ')}.`;
  const opening = parameter
    ? `As ${parameter.name} ${conjugate(parameter.name, 'rise')}`
    : 'As the group grows';
  return say`${opening}, ${join(clauses, ', and ')}.`;
}

/** A single line's shape, with its figures. */
export function wordLine(design: DesignResult, exact: Topic): Wording {
  const { points, shape } = design;
  if (points.length < 2) return say`Too few points for a curve.`;
  const [first, last] = [firstPoint(design), lastPoint(design)];
  const { kind, bend, peak, holdsTo } = shape;
  const { label, parameter, formatSize } = exact;
  const { format } = roughen(exact, peak === undefined ? first.mean : pointAt(design, peak).mean, last.mean);
  const subject = exact.name ? `For “${exact.name}”, ${inSentence(label)}` : label;
  const verb = (stem: string): string => conjugate(label, stem);
  const moves = verb(rises(design) ? 'grow' : 'fall');
  const course = wordCourse(design, exact, verb('grow') === 'grow');
  const end = `${format(last.mean)} with ${formatSize(last.at)}`;
  const axis = parameter
    ? `as ${parameter.name} ${conjugate(parameter.name, 'rise')} from ${parameter.format(first.at)} to ${parameter.format(last.at)}`
    : `between ${formatNumber(first.at)} and ${formatSize(last.at)}`;
  if (bend !== undefined)
    return say`${subject} ${moves} from ${format(first.mean)} to ${format(last.mean)}, and ${course}.`;
  if (peak !== undefined) {
    const turn = format(pointAt(design, peak).mean);
    const back = verb(exact.better === 'more' ? 'fall' : 'rise');
    return say`${subject} ${course}, with ${turn}, and ${back} to ${end}.`;
  }
  if (holdsTo !== undefined)
    return say`${subject} ${verb('stay')} near ${format(first.mean)} up to ${sized(exact, holdsTo)}, then ${moves} to ${end}.`;
  if (kind === 'improves' || kind === 'worsens') {
    const pace = exact.pace && rises(design) && ` ${exact.pace},`;
    return say`${subject} ${moves}${pace} from ${format(first.mean)} to ${format(last.mean)} ${axis}.`;
  }
  const means = points.map(({ mean }) => mean);
  const [low, high] = [format(Math.min(...means)), format(Math.max(...means))];
  if (low === high) return say`${subject} ${verb('stay')} at ${low} ${axis}.`;
  return say`${subject} ${course} ${axis}, with means from ${low} to ${high}.`;
}

/** What each line does. */
export const wordShapes = (finding: Finding, topic: Topic): Wording =>
  finding.designs.length === 1 ? wordLine(finding.current, topic) : wordSeveralLines(finding, topic);

/** Leaves out the empty ones. */
export const joinSentences = (sentences: readonly Wording[]): Wording =>
  sentences.filter(({ length }) => length > 0).flatMap((one, i) => say`${i > 0 && ' '}${one}`);
