/** What a general headline must say besides its comparison: runs that are unsafe or have no result, and hidden prices. */
import { groups } from 'd3';
import { describeRange, roughen } from '../../analysis/studies/scaling/findings.ts';
import { asClause, inSentence } from '../../analysis/studies/sweep/format.ts';
import { plainText, say, type Wording } from '../../content/examples/finding.ts';
import { capitalize, formatPlotted, formatReading } from '../../document/format.ts';
import { meanAt, resultAt } from '../curves/reading.ts';
import { isMeasurePlural, lookAlike, nameMeasure, wordMeasure } from '../phrases.ts';
import { type Design, type Facts, type Lack, lackAt } from './facts.ts';
import { asSentence, nameDesign, nameRival, wordPlace, wordWhere } from './names.ts';
import { isLowerBound, listLeftOut, markBound, wordBound } from '../../analysis/statistics/leftOut.ts';

/** A team that solves a smaller percentage of its tasks is not to be judged by its time or tokens alone. */
const FEW_SOLVED = 25;
/** Nor are two teams whose percentages differ by more points than this. */
const UNEQUAL_SUCCESS = 15;

/** " for Hub and Ring". What befalls all designs needs no name. */
function wordAffected({ designs }: Facts, affected: readonly Design[]): Wording {
  if (affected.length === designs.length) return [];
  const joinerOf = (i: number): string => (i === affected.length - 1 ? ' and ' : ', ');
  return affected.flatMap((design, i) => say`${i === 0 ? ' for ' : joinerOf(i)}${nameDesign(design)}`);
}

/** At the visitor's size if it happens there, or else at the smallest. */
export function wordViolation(facts: Facts): Wording | undefined {
  const { designs, topic, isLearning } = facts;
  const sizes = designs.flatMap(({ violations }) => violations?.sizes ?? []);
  if (sizes.length === 0) return undefined;
  const at = sizes.includes(facts.at) ? facts.at : Math.min(...sizes);
  const affected = designs.filter(({ violations }) => violations?.sizes.includes(at));
  const isEverywhere = affected.every(({ violations }) => violations?.sizes.length === facts.sizes.length);
  const isAtEverySize = isEverywhere && facts.sizes.length > 1 && !topic.parameter;
  const where = wordPlace(
    isAtEverySize ? { ...topic, formatSize: () => 'every size' } : topic,
    at,
    facts.addedFaults,
  );
  const isPartial = at === facts.at && affected.some(({ violations }) => violations?.isPartial);
  const event = isLearning ? 'learning diverges' : 'safety is violated';
  return say`${where}, ${event}${wordAffected(facts, affected)}${isPartial && ' in some runs'}.`;
}

/** The sizes at which a declared limit makes runs fail. Of several limits, one that is exceeded now comes first. */
export function wordSizeLimit(facts: Facts, among = facts.designs): Wording | undefined {
  const limits = among.flatMap(({ sizeLimit }) => sizeLimit ?? []);
  const limit = limits.find((one) => one.isExceededAt(facts.at)) ?? limits.at(0);
  if (!limit) return undefined;
  const affected = facts.designs.filter(({ sizeLimit }) => sizeLimit?.text === limit.text);
  return say`${limit.text}${wordAffected(facts, affected)}.`;
}

/** The designs that are out of the contest, because the liars cannot act on them. */
export function wordIgnoredLies(facts: Facts): Wording | undefined {
  const exempt = facts.designs.filter(({ ignoresLies }) => ignoresLies);
  if (exempt.length === 0) return undefined;
  return say`Lies are not modelled${wordAffected(facts, exempt)}, so ${exempt.length > 1 ? 'they are' : 'it is'} not ranked.`;
}

/** "Single agent is not ranked: a lone agent never lies." */
export function wordUnranked({ designs, ticked, selected }: Facts): Wording | undefined {
  const design = [selected, ticked, ...designs].find((one) => one?.unranked);
  if (!design?.unranked) return undefined;
  return asSentence(say`${nameDesign(design)} is not ranked: ${asClause(design.unranked)}.`);
}

/** "no read finishes in some runs for Hub, and there is too much to simulate for Ring". */
function listLacks(facts: Facts, lacks: readonly (readonly [Design, Lack])[]): Wording {
  return groups(lacks, ([, { reason }]) => reason).flatMap(([reason, alike], i) => {
    const partial = alike.filter(([, { isPartial }]) => isPartial).length;
    const runs = partial > 0 && ` in some ${partial < alike.length ? 'or all ' : ''}runs`;
    const affected = alike.map(([design]) => design);
    return say`${i > 0 && ', and '}${reason}${runs}${wordAffected(facts, affected)}`;
  });
}

/** The designs without a result at the visitor's size, unless a violation explains that. */
export function wordLack(facts: Facts): Wording | undefined {
  const { designs, topic, at, addedFaults } = facts;
  const lacks = designs.flatMap((design) => {
    const lack = lackAt(design, at);
    return lack && !lack.isFailing && !design.violations?.sizes.includes(at) ? [[design, lack] as const] : [];
  });
  return lacks.length > 0
    ? say`${wordPlace(topic, at, addedFaults)}, ${listLacks(facts, lacks)}.`
    : undefined;
}

/** "At 8 agents, 79% of requests fail for Monolith and 0.5% for Microservices." Undefined if nothing needs saying. */
export function wordFailures(facts: Facts, designs: readonly Design[]): Wording | undefined {
  const { topic, at, addedFaults } = facts;
  const measured = designs.filter(
    (design) => meanAt(design, at) !== undefined || lackAt(design, at)?.isFailing,
  );
  const listed = listLeftOut(measured.map((design) => ({ ...resultAt(design, at), design })));
  if (listed.length === 0) return undefined;
  const place = wordPlace(topic, at, addedFaults);
  const [first] = listed;
  if (facts.designs.length === 1) return say`${place}, ${first.figure}.`;
  const nameOf = (design: Design, i: number): Wording =>
    i === 0 ? nameDesign(design) : nameRival(design, first.result.design);
  const joinerOf = (i: number): string => (i === listed.length - 1 ? ' and ' : ', ');
  const figures = listed.flatMap(
    ({ result, figure }, i) => say`${i > 0 && joinerOf(i)}${figure} for ${nameOf(result.design, i)}`,
  );
  return say`${place}, ${figures}.`;
}

/** "The cost per task for Debate is only a lower bound, because a reply’s price is not known." */
export function wordLowerBound(facts: Facts, designs: readonly Design[]): Wording | undefined {
  const bounded = designs.filter(({ samples }) => samples.some(isLowerBound));
  const bound = wordBound(...bounded.flatMap(({ samples }) => samples));
  if (!bound) return undefined;
  const verb = isMeasurePlural(facts.topic) ? 'are' : 'is';
  return asSentence(say`${nameMeasure(facts.topic)}${wordAffected(facts, bounded)} ${verb} ${bound}.`);
}

/** Where there are results, if no design has one at the visitor's size. */
export function wordOtherSizes(facts: Facts): Wording | undefined {
  const { designs, topic, sizes, at } = facts;
  if (sizes.length < 2) return undefined;
  const noun = topic.parameter ? 'value' : 'size';
  const finished = designs.flatMap(({ points }) => points.map(({ n }) => n));
  if (finished.length === 0) return say`No other ${noun} gives a result either.`;
  // A lone point makes no curve, and may be luck.
  if (designs.every(({ points }) => points.length < 2)) return undefined;
  const [first, last] = [Math.min(...finished), Math.max(...finished)];
  if (last < at) return say`It still works ${wordWhere(facts, [last])}.`;
  return first > at
    ? say`The curve begins ${wordWhere(facts, [first])}.`
    : say`Some other ${noun}s give a result.`;
}

/** "62% of tasks are solved", or "62% of tasks are solved for Hub, and 80% for Ring". */
function listFigures(designs: readonly Design[], figures: readonly string[], clause = ''): Wording {
  const [first, second] = designs;
  const opening = `${figures[0]}${clause && ` ${clause}`}`;
  return new Set(figures).size === 1
    ? say`${opening}`
    : say`${opening} for ${nameDesign(first)} and ${figures[1]} for ${nameRival(second, first)}`;
}

/** Unsolved tasks or a higher cost behind the results of the compared designs. */
export function wordHiddenPrice(facts: Facts, designs: readonly Design[]): Wording | undefined {
  const { topic, at, cost, taskLimit = 0 } = facts;
  const place = `${wordPlace(topic, at)},`;
  const asShares = (values: number[]): string[] => values.map((value) => formatReading(value, '%'));
  const solved = designs.map((design) => design.solved ?? NaN);
  const [fewest, most] = [Math.min(...solved), Math.max(...solved)];
  // A team that learns does worse on its first tasks than over a whole run.
  const tasks = topic.isChosen && taskLimit > 1 ? `the first ${taskLimit} tasks` : 'tasks';
  if (most === 0) return say`${place} no task is solved.`;
  if (fewest < FEW_SOLVED || most - fewest > UNEQUAL_SUCCESS)
    return say`${place} ${most < FEW_SOLVED && 'only '}${listFigures(designs, asShares(solved), `of ${tasks} are solved`)}.`;
  const costs = designs.flatMap((design) => design.cost || []);
  if (!cost || costs.length < 2 || lookAlike(costs[0], costs[1])) return undefined;
  const prices = designs.map(({ leftOutOfCost: leftOut }, i) =>
    markBound(formatPlotted(costs[i], cost.unit, costs), { leftOut }),
  );
  return say`${place} the ${inSentence(cost.label)} is ${listFigures(designs, prices)}.`;
}

/** The results at the visitor's size, with any faults that the visitor has added. */
export function wordFigures(facts: Facts, designs: readonly Design[]): Wording {
  const { topic, at, addedFaults } = facts;
  const means = designs.map((design) => meanAt(design, at) ?? NaN);
  const figures = means.map((mean) => roughen(topic).format(mean, means));
  const isShared = designs.length > 1 && figures[0] === figures[1];
  return say`${wordPlace(topic, at, addedFaults)}, ${wordMeasure(topic)} ${listFigures(designs, figures)}${isShared && ' for both'}.`;
}

/** That the smallest groups only seem to withstand a fault. */
export function wordSpared({ topic, sparedSizes = [] }: Facts): Wording | undefined {
  if (sparedSizes.length === 0) return undefined;
  const sizes = describeRange(sparedSizes[0], sparedSizes[sparedSizes.length - 1], topic);
  return say`With ${sizes}, the fault’s share is too small to hit anyone.`;
}

/** That a line stops short of the end of the axis, and why. A kept run that is a single point has no line to stop. */
export function wordEnd(facts: Facts, designs: readonly Design[]): Wording | undefined {
  const { sizes } = facts;
  const lines = designs.filter(
    ({ points, lacks }) => points.length > 1 || lacks?.length || designs.length === 1,
  );
  const endOf = ({ points }: Design): number => points[points.length - 1].n;
  const end = Math.min(...lines.map(endOf));
  if (end >= sizes[sizes.length - 1]) return undefined;
  const ending = lines.filter((design) => endOf(design) === end);
  // Designs that are not compared count too, or they would seem to be spared.
  const stopped = facts.designs.filter(({ points }) => points.every(({ n }) => n <= end));
  const lacks = stopped.flatMap((design) => {
    const lack = design.lacks?.find(({ at }) => at > end);
    return lack ? [[design, lack] as const] : [];
  });
  // Nothing is known of the values between the line's end and the next that was run.
  const later = sizes.filter((at) => at > end);
  const where = capitalize(plainText(wordWhere(facts, later)));
  const event =
    lacks.length > 0 ? listLacks(facts, lacks) : say`there is no result${wordAffected(facts, ending)}`;
  return say`${where}, ${event}.`;
}
