/**
 * The headline of any scenario, in two short sentences: the result at the visitor's size, and what more agents do. It
 * quotes only figures that the chart writes beside its dots.
 */
import type { Relation } from '../analysis/statistics/relation.ts';
import { conjugate, roughen, type Subject } from '../analysis/studies/scaling/findings.ts';
import { inSentence } from '../analysis/studies/sweep/format.ts';
import { type Finding, named, plainText, say, type Wording } from '../content/examples/finding.ts';
import { formatNumber } from '../engine/contract/format.ts';
import { NOW } from './document/shortNames.ts';
import { capitalize } from './format.ts';
import type { Topic } from './general.ts';
import {
  dropGlosses,
  isNamedAfter,
  lookAlike,
  nameMeasure,
  wordDoubt,
  wordMeasure,
  wordRun,
  wordWithout,
} from './phrases.ts';
import { type Chart, listTrends } from './trend.ts';

/** About this many characters fit two lines. A trend that would take a headline beyond them is left out. */
export const MAX_HEADLINE_LENGTH = 125;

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

export interface Circumstances extends Chart {
  faults?: Faults;
  /** A sentence without which the result would mislead. It takes the place of the trend. */
  caveat?: Wording;
  /** The first line is named after a design that the kept run may share, so its name does not explain the gap. */
  isRevised?: boolean;
}

const isShort = (wording: Wording): boolean => plainText(wording).length <= MAX_HEADLINE_LENGTH;

/** The first sentence, and the first of some second ones that keeps the headline short. */
export const appendIfShort = (first: Wording, seconds: readonly (Wording | undefined)[]): Wording =>
  seconds.flatMap((second) => (second ? [say`${first} ${second}`] : [])).find(isShort) ?? first;

/** The size, to follow the name of a fault, which may itself be "Byzantine agents". */
export const wordGroup = ({ parameter, formatSize }: Subject, at: number): string =>
  parameter ? `at ${formatSize(at)}` : `in a group of ${formatNumber(at)}`;

/** Whether each line's figure is about the same without the faults. */
function areHarmless({ designs }: Finding, topic: Topic, { without }: Faults): boolean {
  const { format } = roughen(topic);
  return Boolean(
    without?.every(({ mean, relation }, i) => {
      const own = designs[i].now.mean;
      return format(own) === format(mean) || (relation === 'tied' && lookAlike(own, mean));
    }),
  );
}

/** Ways to give the result of one line, the fullest first. The chart has no figure without the faults, so “Why?” gives it. */
function listLoneResults(
  finding: Finding,
  topic: Topic,
  { faults, hasOtherLines }: Circumstances,
): Wording[] {
  const { current, at } = finding;
  const { mean } = current.now;
  const { format } = roughen(topic);
  const size = topic.formatSize(at);
  const isNamed = hasOtherLines && current.label !== NOW && current.label !== size;
  const wordValue = (value: number): Wording =>
    isNamed
      ? say`${format(value)} ${wordRun(dropGlosses([current])[0], faults && 'for')}`
      : named(current, format(value));
  if (!faults) return [say`At ${size}, ${wordMeasure(topic)} ${wordValue(mean)}.`];
  const { name } = faults;
  const plain = say`With ${name}, ${wordMeasure(topic)} ${wordValue(mean)} at ${size}.`;
  if (areHarmless(finding, topic, faults)) {
    // Thousands are written out in full, which does not go with "about".
    const rough = format(mean).includes(',') ? Number(mean.toPrecision(2)) : mean;
    return [say`With or without ${name}, ${wordMeasure(topic)} about ${wordValue(rough)} at ${size}.`, plain];
  }
  const relation = faults.without?.at(0)?.relation;
  if (relation !== 'ahead' && relation !== 'behind') return [plain];
  const verb = conjugate(name, relation === 'ahead' ? 'raise' : 'lower');
  return [say`${capitalize(name)} ${verb} ${nameMeasure(topic)} to ${wordValue(mean)} at ${size}.`, plain];
}

function wordValues(
  { designs }: Finding,
  topic: Topic,
  { faults, isRevised, hasOtherLines }: Circumstances,
): Wording {
  const [value, other] = designs.map(({ now }) => roughen(topic).format(now.mean));
  const [own, rival] = dropGlosses(designs);
  // After "With crashes", two more of that word would be hard to follow. The state of a switch needs it, though.
  const preposition = faults && !designs.some(({ label }) => /^No | (on|off)$/.test(label)) ? 'for' : 'with';
  const first = wordRun(own, isRevised ? 'for' : preposition);
  const isSpared =
    faults?.areInFirstOnly && !faults.hasOtherChanges && !isNamedAfter(rival.label, faults.name);
  const second = isSpared ? named(rival, wordWithout(faults.name)) : wordRun(rival, preposition);
  if (value !== other) return say`${value} ${first}, against ${other} ${second}`;
  return hasOtherLines || faults?.areInFirstOnly
    ? say`${value} ${first}, and the same ${second}`
    : say`${value} in both runs`;
}

/** "liars lower the match from 26% to 0%", for two runs that differ only in having something, and clearly so. */
function wordPresence(
  { designs, winner }: Finding,
  topic: Topic,
  { faults }: Circumstances,
): Wording | undefined {
  const [own, rival] = designs;
  const thing = faults?.areInFirstOnly ? faults.name : inSentence(own.label);
  const [to, from] = designs.map(({ now }) => roughen(topic).format(now.mean));
  if (rival.label !== `No ${thing}` || !winner || from === to) return undefined;
  const verb = conjugate(thing, own.now.mean > rival.now.mean ? 'raise' : 'lower');
  return say`${named(own, thing)} ${verb} ${nameMeasure(topic)} to ${named(own, to)}, from ${named(rival, from)}`;
}

/** Says that two different figures are no lead, if that is so. */
function wordVerdict({ designs, noLead }: Finding, topic: Topic): string {
  const [mean, other] = designs.map(({ now }) => now.mean);
  const { format } = roughen(topic);
  if (format(mean) === format(other)) return '';
  if (noLead?.kind === 'close') return wordDoubt(mean, other);
  return noLead?.kind === 'tie' && lookAlike(mean, other) ? ': a tie' : '';
}

/** Ways to give the result of two lines, the fullest first. The figures name no winner, so they can do without the verdict. */
function listPairResults(finding: Finding, topic: Topic, circumstances: Circumstances): Wording[] {
  const { faults } = circumstances;
  const presence = wordPresence(finding, topic, circumstances);
  const result = presence ?? say`${wordMeasure(topic)} ${wordValues(finding, topic, circumstances)}`;
  const size = topic.formatSize(finding.at);
  let openings = [`At ${size}`];
  if (faults?.hasOtherChanges) {
    const changes = `With ${faults.name} and other changes`;
    // Leading with the faults would credit them with a gain that the other changes made.
    if (finding.winner !== finding.current) openings = [`${changes} at ${size}`, changes, ...openings];
  } else if (faults && !(presence && faults.areInFirstOnly))
    openings = [`With ${faults.name} ${wordGroup(topic, finding.at)}`, `With ${faults.name}`];
  return [wordVerdict(finding, topic), ''].flatMap((verdict) =>
    openings.map((opening) => say`${opening}, ${result}${verdict}.`),
  );
}

/** The result of one or two lines at the finding's size, where each must have a point, and what more agents do. */
export function wordBriefly(finding: Finding, topic: Topic, circumstances: Circumstances = {}): Wording {
  const { faults, caveat } = circumstances;
  const isPair = finding.designs.length > 1;
  const results = (isPair ? listPairResults : listLoneResults)(finding, topic, circumstances);
  const ways = caveat ? results.map((result) => say`${result} ${caveat}`) : results;
  const chosen = ways.find(isShort) ?? ways[ways.length - 1];
  if (caveat) return chosen;
  return appendIfShort(chosen, [
    isPair && faults && areHarmless(finding, topic, faults)
      ? say`${capitalize(faults.name)} hardly ${conjugate(faults.name, 'matter')}.`
      : undefined,
    ...listTrends(finding, topic, circumstances),
  ]);
}
