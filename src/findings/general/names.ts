/** How the general headline refers to designs and to places on the axis. */
import { describeRange } from '../../analysis/studies/scaling/findings.ts';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { type DesignResult, marked, named, say, type Wording } from '../../content/examples/finding.ts';
import { capitalize } from '../../document/format.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import { isMeasurePlural, nameMeasure, quote, wordRanWith } from '../phrases.ts';
import type { Design, Facts, Topic } from './facts.ts';

/** Up to this many scattered sizes are listed. */
const MAX_LISTED = 3;

const list = new Intl.ListFormat('en-GB');
const alternatives = new Intl.ListFormat('en-GB', { type: 'disjunction' });

type Named = Pick<DesignResult, 'label' | 'colourIndex' | 'standIn' | 'isNamedBySetting'> &
  Pick<Design, 'ranWith'>;

function nameWith(design: Named, noun: string): Wording {
  const { label, colourIndex, standIn, isNamedBySetting } = design;
  if (standIn === 'current') return say`the ${named(design, 'current')} ${noun}`;
  if (standIn === 'kept') return say`the ${named(design, 'earlier')} ${noun}`;
  if (isNamedBySetting) return say`the ${noun} with ${named(design, inSentence(label))}`;
  return [{ text: label, colourIndex, isLabel: true }];
}

/** A design as a singular noun: "Raft", "the earlier setup" or "the setup with no liars". */
export const nameDesign = (design: Named): Wording => say`${nameWith(design, 'setup')}${wordRanWith(design)}`;

/** The second design of a sentence: "the one with liars", if the first was called a setup. */
export const nameRival = (design: Named, first: Named): Wording =>
  say`${nameWith(design, nameDesign(first)[0].isLabel ? 'setup' : 'one')}${wordRanWith(design)}`;

/** Gives a sentence that begins with a design's name its capital. */
export function asSentence([first, ...rest]: Wording): Wording {
  return [first.isLabel ? first : { ...first, text: capitalize(first.text) }, ...rest];
}

/** "the fanout" or "the share of affected agents". */
export const nameParameter = ({ name, format }: NonNullable<Topic['parameter']>): string =>
  nameMeasure({ label: name, format });

/** A size without its noun, for a sentence that has named the axis already. */
export const formatBare = ({ parameter }: Topic, at: number, among?: readonly number[]): string =>
  parameter ? parameter.format(at, among) : formatNumber(at);

/** Opens a sentence: "At 8 agents" or "With fanout 3". Added faults follow: "At 8 agents and with “Crashes” added". */
export function wordPlace(topic: Topic, at: number, addedFaults: readonly string[] = []): string {
  const place = `${topic.parameter?.isNamedFirst ? 'With' : 'At'} ${topic.formatSize(at)}`;
  return addedFaults.length > 0 ? `${place} and with ${list.format(addedFaults.map(quote))} added` : place;
}

/**
 * "at every size", "from 8 agents on", "from 3 to 8 agents", "at 16 agents" or "when the fanout is between 2 and 4".
 * With `isBare`, "at 16". `among` holds all places that the sentence names.
 */
export function wordWhere(facts: Facts, places: readonly number[], isBare = false, among = places): Wording {
  const { topic, sizes } = facts;
  const [from, to] = [places[0], places[places.length - 1]];
  const isScattered = sizes.filter((at) => at >= from && at <= to).length > places.length;
  if (isScattered && places.length > MAX_LISTED)
    return say`at ${2 * places.length > sizes.length ? 'most' : 'some'} ${topic.parameter ? 'values' : 'sizes'}`;
  const bare = (at: number): string => formatBare(topic, at, among);
  const [isFirst, isLast] = [from === sizes[0], to === sizes.at(-1)];
  if (topic.parameter?.isNamedFirst && !isBare) {
    const verb = isMeasurePlural({ ...topic.parameter, label: topic.parameter.name }) ? 'are' : 'is';
    const when = `when ${nameParameter(topic.parameter)} ${verb}`;
    if (from === to || isScattered) return say`${when} ${alternatives.format(places.map(bare))}`;
    if (isLast && !isFirst) return say`${when} ${marked(from, bare(from))} or more`;
    return say`${when} between ${bare(from)} and ${bare(to)}`;
  }
  const format = (at: number): string => (isBare ? bare(at) : topic.formatSize(at, among));
  if (from === to) return say`at ${format(to)}`;
  if (isScattered) return say`at ${format(to).replace(bare(to), () => list.format(places.map(bare)))}`;
  // Along another axis, a range also says what is varied.
  if (isFirst && isLast && !topic.parameter) return say`at every size`;
  if (isLast && !isFirst) return say`from ${marked(from, format(from))} on`;
  return say`from ${isBare ? `${bare(from)} to ${bare(to)}` : describeRange(from, to, topic, among)}`;
}
