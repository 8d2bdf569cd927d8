/** The general wording of a finding, for any scenario. It gives no cause. */
import { conjugate, describeRange, roughen, type Subject } from '../analysis/studies/scaling/findings.ts';
import {
  type DesignResult,
  type Finding,
  type Lead,
  marked,
  named,
  type NoLead,
  say,
  type Wording,
} from '../content/examples/finding.ts';
import { firstPoint, lastPoint, pointAt } from '../content/examples/lines.ts';
import { formatNumber } from '../engine/contract/format.ts';

export interface Topic extends Subject {
  /** The measure is a time, so its winner is faster. */
  isTime?: boolean;
  /** Names higher values of the axis, if not "more" and its label: "Larger spikes". */
  growth?: string;
  /** As in `ScalingMeasure`. */
  scope?: string;
  /** For a single line that follows a law: "steadily", "ever faster" or "ever more slowly". */
  pace?: string;
}

const quoted = (design: DesignResult): Wording => say`“${named(design)}”`;

const sized = ({ formatSize }: Topic, at: number): Wording => marked(at, formatSize(at));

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

/** What a line does that turns or has no direction, without its figures. */
function wordCourse(design: DesignResult, topic: Topic, isPlural: boolean): Wording {
  const { kind, bend, peak } = design.shape;
  const s = isPlural ? '' : 's';
  if (bend !== undefined) return say`level${s} off from ${sized(topic, bend)} on`;
  if (peak !== undefined)
    return say`${topic.better === 'more' ? `peak${s}` : `bottom${s} out`} at ${sized(topic, peak)}`;
  return kind === 'flat' ? say`change${s} little` : say`show${s} no clear trend`;
}

/** A single line's shape, with its figures. */
export function wordLine(design: DesignResult, exact: Topic): Wording {
  const { points, shape } = design;
  if (points.length < 2) return say`Too few points for a curve.`;
  const [first, last] = [firstPoint(design), lastPoint(design)];
  const { kind, bend, peak, holdsTo } = shape;
  const { label, parameter, formatSize } = exact;
  const { format } = roughen(exact, peak === undefined ? first.mean : pointAt(design, peak).mean, last.mean);
  const verb = (stem: string): string => conjugate(label, stem);
  const moves = verb(rises(design) ? 'grow' : 'fall');
  const course = wordCourse(design, exact, verb('grow') === 'grow');
  const end = `${format(last.mean)} with ${formatSize(last.at)}`;
  const axis = parameter
    ? `as ${parameter.name} ${conjugate(parameter.name, 'rise')} from ${parameter.format(first.at)} to ${parameter.format(last.at)}`
    : `between ${formatNumber(first.at)} and ${formatSize(last.at)}`;
  if (bend !== undefined)
    return say`${label} ${moves} from ${format(first.mean)} to ${format(last.mean)}, and ${course}.`;
  if (peak !== undefined) {
    const turn = format(pointAt(design, peak).mean);
    const back = verb(exact.better === 'more' ? 'fall' : 'rise');
    return say`${label} ${course}, with ${turn}, and ${back} to ${end}.`;
  }
  if (holdsTo !== undefined)
    return say`${label} ${verb('stay')} near ${format(first.mean)} up to ${sized(exact, holdsTo)}, then ${moves} to ${end}.`;
  if (kind === 'improves' || kind === 'worsens') {
    const pace = exact.pace && rises(design) && ` ${exact.pace},`;
    return say`${label} ${moves}${pace} from ${format(first.mean)} to ${format(last.mean)} ${axis}.`;
  }
  const means = points.map(({ mean }) => mean);
  const [low, high] = [format(Math.min(...means)), format(Math.max(...means))];
  if (low === high) return say`${label} ${verb('stay')} at ${low} ${axis}.`;
  return say`${label} ${course} ${axis}, with means from ${low} to ${high}.`;
}
