/**
 * Finds the columns of a table of measurements that separate systems or settings, whose rows must not be pooled as
 * repeats. `x` names the column of sizes, and `y` that of the measured value.
 */
import { groups, mean, pairs, rollups, sum } from 'd3';
import { isCircumstanceName, isRepeatName, isSettingName } from '../attempts/columnKinds.ts';
import { isLabelName, isRemarkName, isSeedName, isSpreadName, kindFromName, sizeNameScore } from './names.ts';
import { detailOf, type MeasurementTable, valuesOf } from './table.ts';

type Cells = readonly (number | string | null)[];

/** The number of distinct combinations of values in these columns. */
const countDistinct = (...columns: Cells[]): number =>
  new Set(columns[0].map((_, row) => columns.map((cells) => cells[row]).join())).size;

/** An outcome such as "success" or "errors" takes the same few values at every size, as a setting does. */
const isOutcome = (table: MeasurementTable, name: string): boolean =>
  kindFromName(name, detailOf(table, name).unit) === 'score' ||
  /error|fail|correct/i.test(name) ||
  valuesOf(table, name).includes(0);

/** A setting's values occur at this many sizes on average. Without another sign of a setting, it takes more. */
const MIN_SIZES = 2;
const MIN_SIZES_WITHOUT_HINT = 3;
/** A column is a setting in any row order if this share of all combinations of a value and a size occur. */
const MIN_COVERAGE = 0.8;

/** The labels that occur at several sizes, each with the number of those. */
const listSwept = (labels: Cells, sizes: Cells): [Cells[number], number][] =>
  rollups(
    labels.keys(),
    (rows) => new Set(rows.map((row) => sizes[row])).size,
    (row) => labels[row],
  ).filter(([, count]) => count > 1);

/** Whether some labels were swept over the sizes, and each of the others is a baseline that was run at one size. */
function isSweepWithBaselines(labels: Cells, sizes: Cells): boolean {
  const swept = listSwept(labels, sizes);
  return (
    swept.length > 0 && swept.every(([label, count]) => label !== null && count >= MIN_SIZES_WITHOUT_HINT)
  );
}

/** Whether a column is a setting: each of its values occurs at several sizes, which a measurement's do not. */
export function isSetting(table: MeasurementTable, name: string, x: string): boolean {
  const [cells, sizes] = [valuesOf(table, name), valuesOf(table, x)];
  const valueCount = countDistinct(cells);
  const { categories, kind, role } = detailOf(table, name);
  if (role) return role === 'setting' && valueCount > 1 && !isSeedName(name);
  const isDeclaredMeasurement = kind !== undefined;
  if (valueCount < 2 || isDeclaredMeasurement || isLabelName(name) || isSpreadName(name)) return false;
  // A remark on a single run, such as "rerun", names no system.
  if (isRemarkName(name) && listSwept(cells, sizes).every(([label]) => label === null)) return false;

  const sizeCount = countDistinct(sizes);
  const combinations = countDistinct(cells, sizes);
  const sizesPerValue = combinations / valueCount;
  const isFunctionOfSize = combinations === sizeCount;
  // Text that only changes with the size may just describe it.
  if (isFunctionOfSize) return categories !== undefined && sizesPerValue >= MIN_SIZES_WITHOUT_HINT;
  if (categories) return sizesPerValue >= MIN_SIZES || isSweepWithBaselines(cells, sizes);
  const isNamedLikeSize = sizeNameScore(name) > 0;
  if (isNamedLikeSize) return sizesPerValue >= MIN_SIZES;

  if (isOutcome(table, name) || sizeCount < MIN_SIZES_WITHOUT_HINT) return false;
  // A block is a run of consecutive rows with one value, as when each setting was measured in turn.
  const blocks = cells.filter((cell, row) => row === 0 || cell !== cells[row - 1]).length;
  const isInBlocks = blocks === valueCount && sizesPerValue >= MIN_SIZES_WITHOUT_HINT;
  return isInBlocks || combinations >= MIN_COVERAGE * valueCount * sizeCount;
}

/**
 * The columns among `names` that are settings, text ones first. Each must split the rows further than those before
 * it.
 */
export function findGroupColumns(table: MeasurementTable, names: readonly string[], x: string): string[] {
  const isText = (name: string): number => Number(detailOf(table, name).categories !== undefined);
  /** For each row, its values in the columns chosen so far. */
  let keys: Cells = table.rows.map(() => '');
  const sizes = valuesOf(table, x);
  const chosen: string[] = [];
  for (const name of names.toSorted((a, b) => isText(b) - isText(a))) {
    if (!isSetting(table, name, x)) continue;
    const cells = valuesOf(table, name);
    const finerKeys = keys.map((key, row) => `${key},${cells[row]}`);
    const curves = countDistinct(finerKeys);
    // Repeats on several hosts or days would otherwise end as curves of one point each.
    const leavesCurves =
      countDistinct(finerKeys, sizes) >= 2 * curves || isSweepWithBaselines(finerKeys, sizes);
    if (curves <= countDistinct(keys) || !leavesCurves) continue;
    keys = finerKeys;
    chosen.push(name);
  }
  return chosen;
}

/** Columns with few values that differ between rows which a reading pools as repeats. */
export function findPooledColumns(table: MeasurementTable, used: readonly string[], y: string): string[] {
  const keys = used.map((name) => valuesOf(table, name));
  const poolCount = countDistinct(...keys);
  return table.columns.filter((name) => {
    if (name === y || used.includes(name) || isLabelName(name)) return false;
    const values = valuesOf(table, name);
    const { role } = detailOf(table, name);
    if (role) return role === 'setting' && !isSeedName(name) && countDistinct(...keys, values) > poolCount;
    const mayBeSetting = detailOf(table, name).categories || !(isOutcome(table, name) || isSpreadName(name));
    // Values that seldom recur are ids of runs or measurements, unless they are the names of systems.
    const holdsNames =
      detailOf(table, name).categories && isSettingName(name) && !/experiment|id$/i.test(name);
    const recurs = 2 * countDistinct(values) <= values.length || holdsNames;
    return mayBeSetting && recurs && countDistinct(...keys, values) > poolCount;
  });
}

/** Whether a column that differs between rows of one size names what was measured, however irregular its values. */
export function mayNameSystems(table: MeasurementTable, name: string): boolean {
  const { categories, role } = detailOf(table, name);
  if (role) return role === 'setting';
  return categories ? !isRemarkName(name) && !isCircumstanceName(name) : isSettingName(name);
}

/** Whether a column was varied by plan among the rows that agree in `used`, and explains most of their spread in `y`. */
export function changesValue(table: MeasurementTable, name: string, used: string[], y: string): boolean {
  const isMeasured = kindFromName(name, '') !== undefined && !isSettingName(name);
  const isAuxiliary = [isSpreadName, isSeedName, isRepeatName, isRemarkName].some((test) => test(name));
  if (name === y || detailOf(table, name).role || isMeasured || isAuxiliary) return false;
  const [cells, values, ...keys] = [name, y, ...used].map((column) => valuesOf(table, column));
  if (listSwept(cells, keys[0]).every(([, sizes]) => sizes < MIN_SIZES_WITHOUT_HINT)) return false;
  const split = (rows: Iterable<number>): [number | null, number[]][] => groups(rows, (row) => cells[row]);
  const pools = groups(cells.keys(), (row) => keys.map((key) => key[row]).join()).map(([, rows]) => rows);
  // Another measurement may explain `y` too, but its values come neither equally often nor in one order.
  const tallies = new Set(pools.flatMap(split).map(([cell, rows]) => `${cell},${rows.length}`));
  const orders = new Set(pools.flatMap((rows) => pairs(split(rows), ([a], [b]) => Number(a) < Number(b))));
  if (tallies.size > countDistinct(cells) || orders.size > 1) return false;
  const shifts = new Map<number, number>();
  for (const rows of pools.filter((pool) => split(pool).length > 1)) {
    const usual = mean(rows, (row) => values[row]) ?? NaN;
    for (const row of rows) shifts.set(row, (values[row] ?? NaN) / usual - 1);
  }
  const parts = split(shifts.keys()).map(([, rows]) => rows.map((row) => shifts.get(row)));
  return 2 * sum(parts, (part) => sum(part) ** 2 / part.length) > sum(shifts, ([, shift]) => shift ** 2);
}
