/** Chooses the column of a table of measurements that holds the values to fit. */
import { rollups } from 'd3';
import { quote } from '../report.ts';
import { looksLikeSize, MIN_GROUP_SIZES, rank } from './chooseSize.ts';
import { findDerivedColumns } from './derived.ts';
import { isSetting } from './settings.ts';
import { isAuxiliaryName, isComputerTimeName, isFailureName, isSecondaryName, kindOf } from './names.ts';
import { type Ambiguity, detailOf, type MeasurementTable, numbersOf, pairsOf, valuesOf } from './table.ts';

/** A warning explains at most this many derived columns. */
const MAX_ASSUMPTIONS = 2;

/** How likely a column is to be the measured value. */
const VALUE_SCORE = {
  auxiliary: -1,
  setting: 0,
  unlikely: 1,
  /** A simulator's result that varies, but is named like a spread or an extreme. */
  doubtful: 1.5,
  /** A result that follows from other columns, or in a simulator from the size or the seed alone. */
  derived: 1.75,
  plausible: 2,
  unnamed: 3,
  named: 4,
  rate: 5,
  /** The tool's format says that it is the measurement. Only such a column has a `kind` among its details. */
  declared: 6,
};

export function isProportional(pairs: readonly [number, number][]): boolean {
  const ratios = pairs.map(([size, value]) => value / size);
  return ratios.length > 2 && ratios.every((ratio) => Math.abs(ratio / ratios[0] - 1) < 1e-9);
}

/** Whether the values lie exactly on a rising line, as a count of the agents and a few other things does. */
function repeatsSize(pairs: readonly [number, number][]): boolean {
  if (new Map(pairs).size < MIN_GROUP_SIZES) return false;
  const [firstSize, firstValue] = pairs[0];
  const steps = pairs.map(([size, value]): [number, number] => [size - firstSize, value - firstValue]);
  const slope = steps.reduce((found, [size, value]) => (size === 0 ? found : value / size), 0);
  return slope >= 1 && Number.isInteger(slope) && steps.every(([size, value]) => value === slope * size);
}

/** Whether every size has the same values in the same order, as it has for a list of seeds. */
function ignoresSize(pairs: readonly [number, number][]): boolean {
  const lists = rollups(
    pairs,
    (own) => own.map(([, value]) => value).join(),
    ([size]) => size,
  );
  return lists.length >= MIN_GROUP_SIZES && lists.every(([, list]) => list === lists[0][1]);
}

function scoreAsValue(table: MeasurementTable, name: string, x: string): number {
  if (detailOf(table, name).kind) return VALUE_SCORE.declared;
  const { role } = detailOf(table, name);
  const isConstant = new Set(numbersOf(table, name)).size < 2;
  if (role === 'setting') return VALUE_SCORE.setting;
  if (role === 'clock') return isConstant ? VALUE_SCORE.auxiliary : VALUE_SCORE.plausible;
  if (isAuxiliaryName(name))
    return role === 'result' && !isConstant ? VALUE_SCORE.doubtful : VALUE_SCORE.auxiliary;
  if (looksLikeSize(table, name) || isSetting(table, name, x)) return VALUE_SCORE.setting;
  if (isConstant) return VALUE_SCORE.unlikely;
  if (isSecondaryName(name, detailOf(table, name).unit))
    return role === 'result' ? VALUE_SCORE.doubtful : VALUE_SCORE.unlikely;
  const [kind, pairs] = [kindOf(table, name), pairsOf(table, x, name)];
  // An exact multiple of the size was probably computed from it.
  if (isProportional(pairs)) return kind ? VALUE_SCORE.plausible : VALUE_SCORE.unlikely;
  if (role === 'result' && !kind && (repeatsSize(pairs) || ignoresSize(pairs))) return VALUE_SCORE.derived;
  if (role === 'result' && isComputerTimeName(name)) return VALUE_SCORE.plausible;
  if (isFailureName(name)) return VALUE_SCORE.plausible;
  if (kind === 'rate') return VALUE_SCORE.rate;
  return kind ? VALUE_SCORE.named : VALUE_SCORE.unnamed;
}

/** A simulator's results and a reference line may be related in any way, so they are left out. */
function findDerived(table: MeasurementTable, names: readonly string[], x: string): Map<string, string> {
  const withGaps = (name: string): number[] => valuesOf(table, name).map((value) => value ?? Number.NaN);
  const columns = names
    .filter((name) => !isAuxiliaryName(name) && !detailOf(table, name).role)
    .map((name) => ({
      name,
      unit: detailOf(table, name).unit,
      kind: kindOf(table, name),
      values: withGaps(name),
    }));
  return findDerivedColumns(columns, withGaps(x));
}

export function chooseValue(
  table: MeasurementTable,
  candidates: readonly string[],
  x: string,
  ambiguities: Ambiguity[],
): string {
  const derived = findDerived(table, candidates, x);
  const ranked = rank(candidates, (name) => {
    const score = scoreAsValue(table, name, x);
    return derived.has(name) && score < VALUE_SCORE.declared ? Math.min(score, VALUE_SCORE.derived) : score;
  });
  const [first] = ranked;
  // Among columns whose names say nothing, the last is the result by convention. Of known results, the first is the main one.
  const best =
    first.score === VALUE_SCORE.unnamed && !detailOf(table, first.name).role
      ? (ranked.findLast(({ score }) => score === VALUE_SCORE.unnamed) ?? first)
      : first;
  // Where the format defines the measurement, only a throughput can rival it.
  const floor =
    best.score === VALUE_SCORE.declared ? VALUE_SCORE.rate : Math.min(VALUE_SCORE.plausible, best.score);
  // A derived result is offered too, since the sweep's author asked for it.
  const alternatives = ranked
    .filter((other) => other !== best && (other.score >= floor || other.score === VALUE_SCORE.derived))
    .map(({ name }) => name);
  const assumptions = [...derived]
    .slice(0, MAX_ASSUMPTIONS)
    .map(([name, meaning]) => ` ${quote(name)} was taken as ${meaning}.`);
  if (alternatives.length > 0)
    ambiguities.push({
      option: 'y',
      reason: `${quote(best.name)} was fitted, but the table has other measurements.${assumptions.join('')}`,
      alternatives,
    });
  return best.name;
}
