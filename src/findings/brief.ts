/**
 * The headline of any scenario, in two short sentences: the result at the visitor's size, and what more agents do. The
 * result is the figure that the chart writes beside its dot.
 */
import { cross, least } from 'd3';
import { isLead, type Relation } from '../analysis/statistics/relation.ts';
import { conjugate, roughen, type Subject } from '../analysis/studies/scaling/findings.ts';
import { inSentence } from '../analysis/studies/sweep/format.ts';
import { type Finding, named, plainText, say, type Wording } from '../content/examples/finding.ts';
import { formatNumber } from '../engine/contract/format.ts';
import { NOW } from './document/shortNames.ts';
import { capitalize } from './format.ts';
import type { Topic } from './general.ts';
import {
  differSlightly,
  dropGlosses,
  isNamedAfter,
  lookAlike,
  nameMeasure,
  wordDoubt,
  wordLittleEffect,
  wordMeasure,
  wordRun,
  wordWithout,
} from './phrases.ts';
import { type Chart, listTrends, wordReversal } from './trend.ts';

/** About this many characters fit two lines. A trend that would take a headline beyond them is left out. */
const SHORT_LENGTH = 125;
/** A remark without which the result would mislead may take a third line. */
export const MAX_HEADLINE_LENGTH = 150;

export interface Faults {
  /** "crashes" or "these faults". */
  name: string;
  /** The second line lacks them. */
  areInFirstOnly?: boolean;
  /** "crashes and stragglers". */
  list?: string;
  /** The one of several that accounts for most of their effect on the first line. */
  main?: string;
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

const lengthOf = (wording: Wording): number => plainText(wording).length;
const fits = (wording: Wording): boolean => lengthOf(wording) <= MAX_HEADLINE_LENGTH;

/** The first that fits, or else the shortest. */
const chooseFitting = (ways: readonly Wording[]): Wording => ways.find(fits) ?? least(ways, lengthOf) ?? [];

/** The first sentence, and the first of some second ones that keeps the headline short. */
export const appendIfShort = (
  first: Wording,
  seconds: readonly (Wording | undefined)[],
  limit = SHORT_LENGTH,
): Wording =>
  seconds
    .flatMap((second) => (second ? [say`${first} ${second}`] : []))
    .find((both) => lengthOf(both) <= limit) ?? first;

/** The size, to follow the name of a fault, which may itself be "Byzantine agents". */
export const wordGroup = ({ parameter, formatSize }: Subject, at: number): string =>
  parameter ? `at ${formatSize(at)}` : `in a group of ${formatNumber(at)}`;

/** The fullest way to put a remark with which some way to give the result fits. */
export const appendRemark = (results: readonly Wording[], remarks: readonly Wording[]): Wording =>
  chooseFitting(remarks.flatMap((remark) => results.map((result) => say`${result} ${remark}`)));

/** Ways to say that each line's figure is about the same without the faults. None if that is not known to be so. */
function listIdleFaults({ designs }: Finding, topic: Topic, faults?: Faults): Wording[] {
  const { format } = roughen(topic);
  const areIdle = faults?.without?.every(({ mean, relation }, i) => {
    const own = designs[i].now.mean;
    return format(own) === format(mean) || (!isLead(relation) && differSlightly(own, mean));
  });
  if (!faults || !areIdle) return [];
  const { name, list = name } = faults;
  // Only the visitor's size is run without them, and one liar does more harm among four than among forty.
  const reach = { scope: topic.scope, object: topic.parameter ? undefined : 'it at this size' };
  return list === name
    ? [wordLittleEffect(name, reach), wordLittleEffect('the fault', reach)]
    : [wordLittleEffect(list, { ...reach, areSeveral: true }), wordLittleEffect('the faults', reach)];
}

/** Ways to give a single line's figure without the faults, if their effect is too uncertain to be put in a word. */
function listUnsureFaults({ designs }: Finding, topic: Topic, faults?: Faults): Wording[] {
  const without = designs.length === 1 ? faults?.without?.at(0) : undefined;
  if (!faults || !without || isLead(without.relation)) return [];
  const figure = `${roughen(topic).format(without.mean)} ${wordWithout(faults.name)}`;
  return [
    say`It is ${figure}, but the gap may be chance.`,
    say`It is ${figure}, but runs vary.`,
    say`It is about ${figure}.`,
  ];
}

/** Whether the first line is clearly worse than without the faults. */
const isHarmed = ({ better }: Topic, faults?: Faults): boolean =>
  faults?.without?.at(0)?.relation === (better === 'more' ? 'behind' : 'ahead');

/** Ways to give the result of one line, the fullest first. */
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
  const value = isNamed
    ? say`${format(mean)} ${wordRun(dropGlosses([current])[0], faults && 'for')}`
    : named(current, format(mean));
  if (!faults) return [say`At ${size}, ${wordMeasure(topic)} ${value}.`];
  const { name, list = name } = faults;
  const plain = say`With ${name}, ${wordMeasure(topic)} ${value} at ${size}.`;
  const without = faults.without?.at(0);
  // Crashed agents send fewer messages, which is no gain to credit them with.
  if (!without || !isHarmed(topic, faults)) return [plain];
  const verb = conjugate(name, without.relation === 'ahead' ? 'raise' : 'lower');
  // Without the earlier figure, a reader would take it from the pale line, which may show another change.
  const change = say`from ${format(without.mean)} to ${value}`;
  // "These faults" would be taken for the one that was added last.
  const subjects = list === name ? [name] : [`together, ${list}`, name];
  return subjects.map((one) => say`${capitalize(one)} ${verb} ${nameMeasure(topic)} ${change} at ${size}.`);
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
  const isSpared = faults?.areInFirstOnly && !isNamedAfter(rival.label, faults.name);
  const second = isSpared ? named(rival, wordWithout(faults.name)) : wordRun(rival, preposition);
  if (value !== other) return say`${value} ${first}, against ${other} ${second}`;
  return faults?.areInFirstOnly || (isAgainstKept ? faults : hasOtherLines)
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
function wordVerdict({ designs, noLead, leads }: Finding, topic: Topic): string {
  const [mean, other] = designs.map(({ now }) => now.mean);
  const { format } = roughen(topic);
  if (format(mean) === format(other)) return '';
  const ahead = designs[mean > other === (topic.better === 'more') ? 0 : 1];
  // Clear leads at other sizes, all of them the same way, leave little room for chance.
  const isBorneOut = leads.length > 0 && leads.every(({ design }) => design === ahead);
  if (noLead?.kind === 'close') return isBorneOut ? '' : wordDoubt(mean, other);
  return noLead?.kind === 'tie' && lookAlike(mean, other) ? ': a tie' : '';
}

/** Ways to begin the result of two lines, the fullest first. */
function listOpenings(finding: Finding, topic: Topic, { faults, isAgainstKept }: Circumstances): string[] {
  const size = topic.formatSize(finding.at);
  const plain = `At ${size}`;
  if (!faults) return [plain];
  const { name, areInFirstOnly } = faults;
  if (isAgainstKept && !areInFirstOnly) return [`With ${name} in both runs at ${size}`, plain];
  return [name, 'faults'].map((one) => `With ${one} ${wordGroup(topic, finding.at)}`);
}

/** Ways to give the result of two lines, the fullest first. A doubt is shortened before it goes. */
function listPairResults(finding: Finding, topic: Topic, circumstances: Circumstances): Wording[] {
  const presence = wordPresence(finding, topic, circumstances);
  const values = wordValues(finding, topic, circumstances);
  const result = presence ?? say`${wordMeasure(topic)} ${values}`;
  const namesFaults = presence && circumstances.faults?.areInFirstOnly;
  const openings = listOpenings(finding, topic, namesFaults ? {} : circumstances);
  const verdict = circumstances.caveats?.length ? '' : wordVerdict(finding, topic);
  const doubts = verdict && finding.noLead?.kind === 'close' ? [', perhaps by chance'] : [];
  return [[verdict, ...doubts], ['']].flatMap((endings) =>
    cross(openings, endings, (opening, ending) => say`${opening}, ${result}${ending}.`),
  );
}

/** If neither of two designs clearly leads, what the faults do says more than their gap. */
function wordSharedHarm(finding: Finding, topic: Topic, circumstances: Circumstances): Wording | undefined {
  const { faults, isAgainstKept } = circumstances;
  const rival = dropGlosses(finding.designs).at(1);
  if (!rival || isAgainstKept || finding.noLead?.kind !== 'close' || !isHarmed(topic, faults))
    return undefined;
  const result = chooseFitting(listLoneResults(finding, topic, { faults, hasOtherLines: true }));
  const remarks = [say`It is not clearly different ${wordRun(rival, 'for')}.`, say`No design clearly leads.`];
  return appendIfShort(result, remarks, MAX_HEADLINE_LENGTH);
}

/** The result of one or two lines at the finding's size, where each must have a point, and what more agents do. */
export function wordBriefly(finding: Finding, topic: Topic, circumstances: Circumstances = {}): Wording {
  const { faults, caveats = [] } = circumstances;
  const idle = listIdleFaults(finding, topic, faults);
  const listResults = finding.designs.length > 1 ? listPairResults : listLoneResults;
  // Whatever opens the headline is read as the cause of its figures.
  const results = listResults(finding, topic, {
    ...circumstances,
    faults: idle.length > 0 ? undefined : faults,
  });
  if (caveats.length > 0) return appendRemark(results, caveats);
  if (finding.designs.length === 1 && faults?.main && idle.length === 0 && isHarmed(topic, faults))
    return appendRemark(results.slice(-1), [say`The main cause is ${faults.main}.`]);
  const harm = wordSharedHarm(finding, topic, circumstances);
  if (harm) return harm;
  const effects = idle.length > 0 ? idle : listUnsureFaults(finding, topic, faults);
  const result = chooseFitting(results);
  // Figures at one size would mislead without it, if the other run wins elsewhere.
  const reversal = wordReversal(finding, topic);
  if (reversal && fits(say`${result} ${reversal}`)) return say`${result} ${reversal}`;
  return appendIfShort(result, [...effects, ...listTrends(finding, topic, circumstances)]);
}
