/**
 * Finds the columns of a table of measurements that separate systems or settings, whose rows must not be pooled as
 * repeats. `x` names the column of sizes, and `y` that of the measured value.
 */
import { isLabelName, isSpreadName, kindFromName, sizeNameScore } from './names.ts';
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

/** Whether the values of a column each occur at several sizes, as a setting's do and a measurement's do not. */
export function isFactor(table: MeasurementTable, name: string, x: string): boolean {
  const [cells, sizes] = [valuesOf(table, name), valuesOf(table, x)];
  const levels = countDistinct(cells);
  const sizeCount = countDistinct(sizes);
  // Distinct pairs of a value and a size: `pairs / levels` is the mean number of sizes at which a value occurs.
  const pairs = countDistinct(cells, sizes);
  const { categories, kind } = detailOf(table, name);
  // A column has a `kind` only if the tool's format says that it is the measurement.
  if (levels < 2 || kind || isLabelName(name) || isSpreadName(name)) return false;
  // Text that only changes with the size may just describe it, so each value must then span more sizes.
  const minSizesPerCategory = pairs > sizeCount ? 2 : 3;
  if (categories) return pairs >= minSizesPerCategory * levels;
  // With one value per size, the column is a function of the size.
  if (pairs === sizeCount) return false;
  if (sizeNameScore(name) > 0) return pairs >= 2 * levels;
  // A block is a run of consecutive rows with one value, as when each setting was measured in turn.
  const blocks = cells.filter((cell, row) => row === 0 || cell !== cells[row - 1]).length;
  const isInBlocks = blocks === levels && pairs >= 3 * levels;
  const coversNearlyAllSizes = pairs >= 0.8 * levels * sizeCount;
  return !isOutcome(table, name) && sizeCount >= 3 && (isInBlocks || coversNearlyAllSizes);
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
    if (!isFactor(table, name, x)) continue;
    const cells = valuesOf(table, name);
    const finerKeys = keys.map((key, row) => `${key},${cells[row]}`);
    const curves = countDistinct(finerKeys);
    // Repeats on several hosts or days would otherwise end as curves of one point each.
    const hasTwoPointsPerCurve = countDistinct(finerKeys, sizes) >= 2 * curves;
    if (curves <= countDistinct(keys) || !hasTwoPointsPerCurve) continue;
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
    const mayBeSetting = detailOf(table, name).categories || !(isOutcome(table, name) || isSpreadName(name));
    return (
      mayBeSetting && 2 * countDistinct(values) <= values.length && countDistinct(...keys, values) > poolCount
    );
  });
}
