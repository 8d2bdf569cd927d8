/** The general headline's sentence on which of two designs wins where, and by how much. */
import { PERCENT_MARGIN } from '../../analysis/statistics/relation.ts';
import { say, type Wording } from '../../content/examples/finding.ts';
import { formatCount, formatRoughly } from '../../document/format.ts';
import { isMeasurePlural, nameMeasure } from '../phrases.ts';
import type { ClearLead, Contest, Crossing, Draw, Gaps } from './contest.ts';
import type { Design, Facts } from './facts.ts';
import { asSentence, formatBare, nameDesign, nameRival, wordWhere } from './names.ts';

/** A gap that changes by this factor from end to end is given at both ends. */
const CHANGING_GAP = 1.5;
/** Unless a gap in between exceeds both by this factor. */
const WIDER_GAP = 1.1;

const GAP_FORMATS: Record<Gaps['unit'], (gap: number) => string> = {
  points: (gap) => formatCount(Number(gap.toPrecision(2)), 'point'),
  ratio: (gap) => `${formatRoughly(gap)}×`,
  percent: (gap) => formatRoughly(gap, '%'),
};

/** "by up to 15×", or the gaps at both ends of a lead that spans the axis and is widest at one of them. */
function wordGaps({ topic }: Facts, { unit, at, values }: Gaps, spansAxis: boolean): Wording {
  const format = GAP_FORMATS[unit];
  const [first, last] = [values[0], values[values.length - 1]];
  const endsTellAll =
    Math.max(first / last, last / first) >= CHANGING_GAP &&
    Math.max(...values) <= WIDER_GAP * Math.max(first, last);
  if (spansAxis && endsTellAll) {
    const start = topic.parameter ? formatBare(topic, at[0], at) : topic.formatSize(at[0]);
    return say`by ${format(first)} at ${start} and ${format(last)} at ${formatBare(topic, at[at.length - 1], at)}`;
  }
  const [least, most] = [Math.min(...values), Math.max(...values)].map((gap) => format(gap));
  return say`by ${least !== most && 'up to '}${most}`;
}

function wordDraw(facts: Facts, { kind, pair: [a, b], shared }: Draw, namesPlace: boolean): Wording {
  const { rules, topic, sizes } = facts;
  const [first, second] = [nameDesign(a), nameRival(b, a)];
  const where = namesPlace && say` ${wordWhere(facts, shared)}`;
  if (kind === 'tie') return say`${first} and ${second} tie${where}.`;
  const limit = (shared.length < sizes.length || shared.length === 1) && where;
  if (kind === 'unclear') return say`Neither ${first} nor ${second} is clearly ahead${limit}.`;
  const declaredMargin = rules.margin === undefined ? 'a tenth' : topic.format(rules.margin);
  const margin = rules.isPercent ? formatCount(rules.margin ?? PERCENT_MARGIN, 'point') : declaredMargin;
  return say`${first} and ${second} stay within ${margin} of each other${limit}.`;
}

/**
 * Without a better direction, a design is only above or below another. A chosen measure is only higher or lower, since
 * the design that is ahead in it may well be the worse one.
 */
function chooseVerbs({ topic, rules }: Facts): { opening?: string; beats: string; loses: string } {
  if (topic.isChosen) {
    const [ahead, loses] = rules.better === 'more' ? ['higher', 'lower'] : ['lower', 'higher'];
    const opening = `${nameMeasure(topic)} ${isMeasurePlural(topic) ? 'are' : 'is'} ${ahead} for `;
    return { opening, beats: 'than for', loses };
  }
  if (!rules.isNeutral) return { beats: 'beats', loses: 'loses' };
  return rules.better === 'more'
    ? { beats: 'is above', loses: 'below it' }
    : { beats: 'is below', loses: 'above it' };
}

function wordWin(facts: Facts, winner: Design, loser: Design): Wording {
  const { opening, beats } = chooseVerbs(facts);
  return say`${opening}${nameDesign(winner)} ${beats} ${nameRival(loser, winner)}`;
}

function wordCrossing(facts: Facts, { pair: [a, b], wins, losses }: Crossing): Wording {
  const { loses } = chooseVerbs(facts);
  const places = [...wins, ...losses];
  return say`${wordWin(facts, a, b)} ${wordWhere(facts, wins, false, places)}, but ${loses} ${wordWhere(facts, losses, true, places)}.`;
}

function wordLead(
  facts: Facts,
  { winner, loser, wins, isBlurred, gaps }: ClearLead,
  namesPlace: boolean,
): Wording {
  const win = wordWin(facts, winner, loser);
  const gap = gaps && wordGaps(facts, gaps, wins.length === facts.sizes.length);
  if (isBlurred || !namesPlace) return say`${win}${gap && say` ${gap}`}.`;
  return say`${win} ${wordWhere(facts, wins)}${gap && say`, ${gap}`}.`;
}

function wordOutcome(facts: Facts, contest: Contest, namesPlace: boolean): Wording {
  if (contest.kind === 'lead') return wordLead(facts, contest, namesPlace);
  return contest.kind === 'crossing' ? wordCrossing(facts, contest) : wordDraw(facts, contest, namesPlace);
}

/** After the sentence on an idle axis, no place on that axis is worth naming. Nor is one beside a design's own size. */
export const wordContest = (facts: Facts, contest: Contest, isAxisIdle = false): Wording =>
  asSentence(wordOutcome(facts, contest, !isAxisIdle && facts.designs.every(({ ranWith }) => !ranWith)));
