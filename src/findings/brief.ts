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
  /** Other settings differ too, from that line or else from the example, so the result is not theirs alone. */
  hasOtherChanges?: boolean;
  /** For each line: the same seeds without them, and how the line compares with those. */
  without?: readonly { mean: number; relation: Relation }[];
}

export interface Circumstances extends Chart {
  faults?: Faults;
  /** Ways to say something without which the result would mislead, the fullest first. It takes the place of the trend. */
  caveats?: readonly Wording[];
  /** The rival is a run that the visitor has kept. */
  isAgainstKept?: boolean;
  /** The first line is named after a design that the kept run may share, so its name would not explain the gap. */
  isRevised?: boolean;
}

const isShort = (wording: Wording): boolean => plainText(wording).length <= MAX_HEADLINE_LENGTH;

/** The first that is short, or else the last. */
const chooseShort = (ways: readonly Wording[]): Wording => ways.find(isShort) ?? ways[ways.length - 1];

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

const wordChanges = ({ name, hasOtherChanges }: Faults): string =>
  `With ${name}${hasOtherChanges ? ' and other changes' : ''}`;

/** Ways to give the result of one line, the fullest first. The chart has no figure without the faults, so “Why?” gives it. */
function listLoneResults(
  finding: Finding,
  topic: Topic,
  { faults, hasOtherLines, isRevised }: Circumstances,
): Wording[] {
  const { current, at } = finding;
  const { mean } = current.now;
  const { format } = roughen(topic);
  const size = topic.formatSize(at);
  const isNamed = hasOtherLines && !isRevised && current.label !== NOW && current.label !== size;
  const wordValue = (value: number): Wording =>
    isNamed
      ? say`${format(value)} ${wordRun(dropGlosses([current])[0], faults && 'for')}`
      : named(current, format(value));
  if (!faults) return [say`At ${size}, ${wordMeasure(topic)} ${wordValue(mean)}.`];
  const { name } = faults;
  const plain = [wordMeasure(topic), 'the result is'].flatMap((measure) =>
    [wordChanges(faults), `With ${name}`].map(
      (opening) => say`${opening}, ${measure} ${wordValue(mean)} at ${size}.`,
    ),
  );
  if (areHarmless(finding, topic, faults)) {
    // Thousands are written out in full, which does not go with "about".
    const rough = format(mean).includes(',') ? Number(mean.toPrecision(2)) : mean;
    return [
      say`With or without ${name}, ${wordMeasure(topic)} about ${wordValue(rough)} at ${size}.`,
      ...plain,
    ];
  }
  const relation = faults.without?.at(0)?.relation;
  // Crashed agents send fewer messages, which is no gain to credit them with.
  if (relation !== (topic.better === 'more' ? 'behind' : 'ahead')) return plain;
  const verb = conjugate(name, relation === 'ahead' ? 'raise' : 'lower');
  return [say`${capitalize(name)} ${verb} ${nameMeasure(topic)} to ${wordValue(mean)} at ${size}.`, ...plain];
}

function wordValues(
  { designs }: Finding,
  topic: Topic,
  { faults, isRevised, hasOtherLines, isAgainstKept }: Circumstances,
): Wording {
  const [value, other] = designs.map(({ now }) => roughen(topic).format(now.mean));
  const [own, rival] = dropGlosses(designs);
  // After "With crashes", two more of that word would be hard to follow. The state of a switch needs it, though.
  const preposition = faults && !designs.some(({ label }) => /^No | (on|off)$/.test(label)) ? 'for' : 'with';
  const first = wordRun(isRevised ? { ...own, label: NOW } : own, preposition);
  const isSpared =
    faults?.areInFirstOnly && !faults.hasOtherChanges && !isNamedAfter(rival.label, faults.name);
  const second = isSpared ? named(rival, wordWithout(faults.name)) : wordRun(rival, preposition);
  if (value !== other) return say`${value} ${first}, against ${other} ${second}`;
  return hasOtherLines || faults?.areInFirstOnly || (faults && isAgainstKept)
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

/** Ways to begin the result of two lines, the fullest first. None puts down to the faults what other settings have done. */
function listOpenings(finding: Finding, topic: Topic, { faults, isAgainstKept }: Circumstances): string[] {
  const size = topic.formatSize(finding.at);
  const plain = `At ${size}`;
  if (!faults) return [plain];
  const { name, areInFirstOnly, hasOtherChanges } = faults;
  const group = wordGroup(topic, finding.at);
  if (areHarmless(finding, topic, faults))
    return [`With or without ${name} ${group}`, `With or without ${name}`, plain];
  if (isAgainstKept && !areInFirstOnly)
    return [`With ${name} in both runs at ${size}`, `With ${name} in both runs`, plain];
  const changes = wordChanges(faults);
  if (!hasOtherChanges) return [`${changes} ${group}`, changes];
  if (areInFirstOnly && finding.winner === finding.current) return [plain];
  return [`${changes} at ${size}`, changes, 'With your changes'];
}

/** Ways to give the result of two lines, the fullest first. The figures name no winner, so they can do without the verdict. */
function listPairResults(finding: Finding, topic: Topic, circumstances: Circumstances): Wording[] {
  const presence = wordPresence(finding, topic, circumstances);
  const result = presence ?? say`${wordMeasure(topic)} ${wordValues(finding, topic, circumstances)}`;
  const namesFaults = presence && circumstances.faults?.areInFirstOnly;
  const openings = listOpenings(finding, topic, namesFaults ? {} : circumstances);
  const withEnding = (ending: string): Wording[] =>
    openings.map((opening) => say`${opening}, ${result}${ending}.`);
  // The verdict is worth more than the size, but less than the name of a fault, which the first two openings have.
  return [...withEnding(wordVerdict(finding, topic)).slice(0, 2), ...withEnding('')];
}

/** The result of one or two lines at the finding's size, where each must have a point, and what more agents do. */
export function wordBriefly(finding: Finding, topic: Topic, circumstances: Circumstances = {}): Wording {
  const { caveats = [] } = circumstances;
  const listResults = finding.designs.length > 1 ? listPairResults : listLoneResults;
  const results = listResults(finding, topic, circumstances);
  return caveats.length > 0
    ? chooseShort(results.flatMap((result) => caveats.map((caveat) => say`${result} ${caveat}`)))
    : appendIfShort(chooseShort(results), listTrends(finding, topic, circumstances));
}
