/** Whether a column of a table of measurements may be a setting, judged by its name and layout but not by the values. */
import { extent } from 'd3';
import { isCircumstanceName, isRepeatName, isSettingName } from '../attempts/columnKinds.ts';
import { listMarkedRows } from './failedRuns.ts';
import {
  isDateName,
  isFailureName,
  isLabelName,
  isOverheadName,
  isSeedName,
  isSpreadName,
  kindOf,
  sizeNameScore,
} from './names.ts';
import { cross, partition, type Partition } from './scatter.ts';
import { detailOf, type MeasurementTable, numbersOf, valuesOf } from './table.ts';

/** A setting's values occur at `MIN_SIZES` on average. Without another sign of a setting, it takes `SWEPT_SIZES`. */
export const MIN_SIZES = 2;
export const SWEPT_SIZES = 3;
/** A column is a setting in any row order if this share of all combinations of a value and a size occur. */
const MIN_COVERAGE = 0.8;

/** An outcome such as "success" or "errors" takes the same few values at every size, as a setting does. */
const isOutcome = (table: MeasurementTable, name: string): boolean =>
  kindOf(table, name) === 'score' || isFailureName(name) || /correct/i.test(name);

/** Values that seldom recur are ids of runs, or measurements. */
export const hasFewValues = ({ of, count }: Partition): boolean => 2 * count <= of.length;

/** For each value of a column, the number of sizes at which it occurs. */
function countSizes(column: Partition, sizes: Partition): number[] {
  const found = Array.from({ length: column.count }, () => new Set<number>());
  for (const [row, part] of column.of.entries()) found[part].add(sizes.of[row]);
  return found.map(({ size }) => size);
}

/** Whether a column is laid out like a setting: each of its values occurs at several sizes, unlike a measurement's. */
export function isSetting(table: MeasurementTable, name: string, x: string): boolean {
  const { categories, kind, role } = detailOf(table, name);
  const cells = valuesOf(table, name);
  const [column, sizes] = [partition(cells), partition(valuesOf(table, x))];
  if (role) return role === 'setting' && column.count > 1 && !isSeedName(name);
  if (column.count < 2 || kind || isLabelName(name) || isSpreadName(name)) return false;
  const combinations = cross(column, sizes).count;
  const sizesPerValue = combinations / column.count;
  // Text that only changes with the size may just describe it.
  if (combinations === sizes.count) return categories !== undefined && sizesPerValue >= SWEPT_SIZES;
  if (categories) {
    const counts = countSizes(column, sizes);
    const swept = counts.filter((count) => count > 1);
    // A value at a single size is a baseline beside a sweep, but a remark such as "rerun" beside blanks.
    const isBlankSwept = cells.includes(null) && counts[column.of[cells.indexOf(null)]] > 1;
    if (isBlankSwept) return swept.length > 1 && sizesPerValue >= MIN_SIZES;
    return sizesPerValue >= MIN_SIZES || (swept.length > 0 && swept.every((count) => count >= SWEPT_SIZES));
  }
  if (sizeNameScore(name) > 0) return sizesPerValue >= MIN_SIZES;
  if (isOutcome(table, name) || cells.includes(0) || sizes.count < SWEPT_SIZES) return false;
  // A block is a run of consecutive rows with one value, as when each setting was measured in turn.
  const blocks = cells.filter((cell, row) => row === 0 || cell !== cells[row - 1]).length;
  const isInBlocks = blocks === column.count && sizesPerValue >= SWEPT_SIZES;
  return isInBlocks || sizesPerValue >= MIN_COVERAGE * sizes.count;
}

/** Whether the values are 0, 1, 2… or 1, 2, 3…, as the numbers of repeats are. */
function mayCountRepeats(numbers: readonly number[]): boolean {
  const [first = 0, last = 0] = extent(numbers);
  return (first === 0 || first === 1) && last - first + 1 === new Set(numbers).size;
}

/**
 * What it takes for a column to separate curves. A `system` always does. A `planned` column must explain most of the
 * scatter, and a `possible` one must do so beyond chance too.
 */
export type Standing = 'system' | 'planned' | 'possible';

/** Undefined for a column that never separates curves, such as a seed, a run's status or another measurement. */
export function standingOf(table: MeasurementTable, name: string, x: string): Standing | undefined {
  const { categories, kind, role } = detailOf(table, name);
  if (role) return role === 'setting' && !isSeedName(name) ? 'system' : undefined;
  if (listMarkedRows(table, name).length > 0) return undefined;
  const isRepeat = categories ? isLabelName(name) : isSeedName(name) || isRepeatName(name);
  if (kind || isSpreadName(name) || (isRepeat && !isDateName(name))) return undefined;

  const [column, sizes] = [partition(valuesOf(table, name)), partition(valuesOf(table, x))];
  const counts = countSizes(column, sizes);
  const isLaidOut = isSetting(table, name, x);
  const isSystemText = categories !== undefined && !isCircumstanceName(name) && !isDateName(name);
  const namesSystems = isSettingName(name) && !/experiment|id$/i.test(name);
  if (isSystemText && (isLaidOut || namesSystems)) return 'system';
  if ((isSystemText || isSettingName(name)) && hasFewValues(column)) return 'system';
  const hasBaseline = categories !== undefined && counts.includes(1);
  if (isLaidOut && (hasBaseline || sizeNameScore(name) > 0)) return 'system';

  const isAtEverySize = column.count > 1 && counts.every((count) => count > MIN_COVERAGE * sizes.count);
  if (isLaidOut || (isAtEverySize && !isOutcome(table, name)))
    return !categories && mayCountRepeats(numbersOf(table, name)) ? 'possible' : 'planned';
  const isMeasured = !categories && (isOutcome(table, name) || kindOf(table, name) || isOverheadName(name));
  const recurs = hasFewValues(column) || counts.some((count) => count >= SWEPT_SIZES);
  return recurs && (isDateName(name) || !isMeasured) ? 'possible' : undefined;
}
