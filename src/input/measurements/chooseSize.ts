/** Chooses the column of a table of measurements that holds the sizes. */
import { quote } from '../report.ts';
import {
  AGENT_COUNT_NAME_SCORE,
  countsWork,
  endsInAgentsName,
  isAuxiliaryName,
  isCountName,
  isSecondaryName,
  isSeedName,
  kindOf,
  sizeNameScore,
} from './names.ts';
import { type Ambiguity, detailOf, type MeasurementTable, numbersOf, pairsOf } from './table.ts';

/** Sizes differ by more than this share, unlike the numbers of consecutive jobs. */
const MIN_SIZE_CHANGE = 0.1;
/** A guess must not leave every curve with fewer sizes than a law needs. */
export const MIN_GROUP_SIZES = 3;

interface Ranked {
  name: string;
  score: number;
}

/** Best first. A tie keeps the order of the file. */
export const rank = (names: readonly string[], score: (name: string) => number): Ranked[] =>
  names.map((name) => ({ name, score: score(name) })).sort((a, b) => b.score - a.score);

/**
 * How likely a column is to be the size. A column that is named like one scores `named`, plus its `sizeNameScore` if
 * it has at least three distinct values. That makes it at least `clearlyNamed`.
 */
const SIZE_SCORE = {
  impossible: -2,
  auxiliary: -1,
  measured: 0,
  tooFewSizes: 0.5,
  fractional: 1,
  whole: 2,
  named: 3,
  clearlyNamed: 4,
};

/** A setting that was swept is a likelier size than any result, whatever their names. */
function scoreSettingAsSize(name: string, isWhole: boolean, numbers: readonly number[]): number {
  if (isSeedName(name)) return SIZE_SCORE.auxiliary;
  const sizes = new Set(numbers.filter((value) => value > 0));
  if (sizes.size < MIN_GROUP_SIZES) return SIZE_SCORE.tooFewSizes;
  if (!isWhole) return SIZE_SCORE.fractional;
  const nameScore =
    sizeNameScore(name) === AGENT_COUNT_NAME_SCORE ? AGENT_COUNT_NAME_SCORE : Number(isCountName(name));
  return nameScore > 0 ? SIZE_SCORE.named + nameScore : SIZE_SCORE.whole;
}

function scoreAsSize(table: MeasurementTable, name: string): number {
  const numbers = numbersOf(table, name);
  const distinct = new Set(numbers).size;
  const { unit = '', kind, role } = detailOf(table, name);
  if (distinct < 2 || kind) return SIZE_SCORE.impossible;
  const isWhole = numbers.every((value) => Number.isInteger(value) && value >= 0);
  if (role === 'setting') return scoreSettingAsSize(name, isWhole, numbers);
  if (role) return role === 'result' ? SIZE_SCORE.measured : SIZE_SCORE.auxiliary;
  const isRunningNumber =
    isWhole && numbers.every((value) => Math.abs(value / numbers[0] - 1) < MIN_SIZE_CHANGE);
  if (isRunningNumber) return SIZE_SCORE.auxiliary;
  const isPercentOrTime = /^(?:%|[mun]?s)$/.test(unit);
  const nameScore = isPercentOrTime ? 0 : Math.max(sizeNameScore(name), sizeNameScore(unit));
  // "user" and "cpu" are times unless they are whole numbers, but an average concurrency need not be whole.
  if (nameScore > 0 && (isWhole || !isSecondaryName(name)))
    return distinct < 3 ? SIZE_SCORE.named : SIZE_SCORE.named + nameScore;
  if (isAuxiliaryName(name)) return SIZE_SCORE.auxiliary;
  if (kindOf(table, name)) return SIZE_SCORE.measured;
  const hasTooFewValues = distinct < Math.min(MIN_GROUP_SIZES, numbers.length);
  return isWhole && !hasTooFewValues ? SIZE_SCORE.whole : SIZE_SCORE.fractional;
}

/** Whether a column is named like a size, and has values that could be sizes. */
export const looksLikeSize = (table: MeasurementTable, name: string): boolean =>
  scoreAsSize(table, name) >= SIZE_SCORE.named;

/** Whether several values of `fine` share a value of `coarse`, but never the reverse, as ranks share a node. */
function subdivides(table: MeasurementTable, fine: string, coarse: string): boolean {
  const pairs = pairsOf(table, fine, coarse);
  const coarseOf = new Map(pairs);
  const isNested = pairs.every(([size, outer]) => coarseOf.get(size) === outer);
  return isNested && coarseOf.size > new Set(coarseOf.values()).size;
}

/** Whether `fine` counts agents of which each of `coarse` has a whole number, as a node has of processes. */
const countsWithin = (table: MeasurementTable, fine: string, coarse: string): boolean =>
  endsInAgentsName(fine) && pairsOf(table, fine, coarse).every(([inner, outer]) => inner % outer === 0);

/** Whether most values of `name` occur with both values of `other`, as those of a setting do. */
function isTriedAtBoth(table: MeasurementTable, name: string, other: string): boolean {
  const pairs = pairsOf(table, name, other);
  return new Set(pairs.map(String)).size > 1.5 * new Map(pairs).size;
}

/** The column that the rows show to be the size, although the first of the `ranked` ones has a likelier name. */
function findSizeByStructure(table: MeasurementTable, ranked: readonly Ranked[]): Ranked | undefined {
  const [first, ...others] = ranked;
  const whole = others.filter(({ score }) => score >= SIZE_SCORE.whole);
  // A size with two values gives no curve, but it may separate the curves of another setting.
  if (first.score === SIZE_SCORE.named)
    return whole.find(
      ({ name, score }) =>
        score === SIZE_SCORE.whole && others.length > 1 && isTriedAtBoth(table, name, first.name),
    );
  if (first.score < SIZE_SCORE.clearlyNamed) return undefined;
  return whole.find(
    ({ name, score }) =>
      (score === first.score || (others.length > 1 && countsWithin(table, name, first.name))) &&
      subdivides(table, name, first.name),
  );
}

/** A problem has at least this many times as many nodes as there are agents, and a cluster rarely has. */
const MIN_VERTICES_PER_AGENT = 50;

/** Whether `name` is named like a count of agents, but measures the problem on which those in `agents` work. */
function measuresProblem(table: MeasurementTable, name: string, agents: string): boolean {
  const outnumbers = (factor: number): boolean =>
    pairsOf(table, name, agents).every(([count, agentCount]) => count >= factor * agentCount);
  return countsWork(name, agents) ? outnumbers(1) : /node/i.test(name) && outnumbers(MIN_VERTICES_PER_AGENT);
}

/** Best first. Tasks and a graph's nodes rank below the agents that work on them. */
function rankSizes(table: MeasurementTable, candidates: readonly string[]): Ranked[] {
  const agentScore = SIZE_SCORE.named + AGENT_COUNT_NAME_SCORE;
  const counts = candidates.filter((name) => scoreAsSize(table, name) === agentScore);
  const problems = counts.filter((name) => counts.some((agents) => measuresProblem(table, name, agents)));
  return rank(candidates, (name) =>
    problems.includes(name) ? SIZE_SCORE.clearlyNamed : scoreAsSize(table, name),
  );
}

export function chooseSize(
  table: MeasurementTable,
  candidates: readonly string[],
  ambiguities: Ambiguity[],
): string {
  const ranked = rankSizes(table, candidates);
  const [first] = ranked;
  const best = findSizeByStructure(table, ranked) ?? first;
  const others = ranked.filter((other) => other !== best);
  const doubt = (reason: string, rivals: readonly { name: string }[]): void => {
    ambiguities.push({
      option: 'x',
      reason: `${quote(best.name)} was taken as the size. ${reason}`,
      alternatives: rivals.map(({ name }) => name),
    });
  };
  if (best !== first && first.score === SIZE_SCORE.named) {
    doubt(`${quote(first.name)} has only two values.`, [first]);
    return best.name;
  }
  if (first.score >= SIZE_SCORE.clearlyNamed) {
    const rivals = others.filter(({ score }) => score >= SIZE_SCORE.clearlyNamed);
    if (rivals.length > 0) doubt('Other columns are named like sizes too.', rivals);
    return best.name;
  }
  const { role } = detailOf(table, best.name);
  if (role) {
    const settings = others.filter(({ score }) => score > SIZE_SCORE.measured);
    const varying = others.filter(({ score }) => score > SIZE_SCORE.impossible);
    const rivals = varying.length > 0 ? varying : others;
    if (best.score <= SIZE_SCORE.measured)
      doubt('No numeric setting differs between the runs, so this may be no sweep of sizes.', rivals);
    else if (settings.length > 0) doubt('Other settings were varied too.', settings);
    else doubt('It is the only numeric setting that was varied.', rivals);
    return best.name;
  }
  // Of two unnamed columns, the first is the size by convention.
  const isConventional =
    candidates.length === 2 && best.name === candidates[0] && best.score >= SIZE_SCORE.fractional;
  if (!isConventional && others.length > 0) {
    const rivals = others.filter(({ score }) => score >= Math.min(SIZE_SCORE.whole, best.score));
    doubt('No column is clearly named as one.', rivals.length > 0 ? rivals : others);
  }
  return best.name;
}
