/** Leaves out the runs that a table marks as failed or cut off, and with them the points that would flatter a system. */
import { groups, sort } from 'd3';
import { listSome } from '../report.ts';
import { type Column, saysCutOff } from './columns.ts';
import {
  isEndingName,
  isFailureFlagName,
  isRequestCountName,
  isRequestRateName,
  kindFromName,
} from './names.ts';
import { detailOf, type MeasurementTable, type Reading, valuesOf } from './table.ts';

/** Up to this share of a point's runs or requests may fail, and the rest still stand for it. */
export const MAX_FAILED_SHARE = 0.05;

/** Not an exit code of 0, and not an HTTP status below 400. */
const isFailureCode = (code: number): boolean => code !== 0 && (code < 200 || code >= 400 || code === 255);

/** Whether a value of this column says that its run failed. Undefined if the column says nothing of the kind. */
function chooseFailureTest(table: MeasurementTable, name: string): ((value: number) => boolean) | undefined {
  const { categories, role } = detailOf(table, name);
  const values = valuesOf(table, name);
  if (role) return undefined;
  if (isFailureFlagName(name)) {
    if (categories) return (value) => /^(?:true|yes)$/i.test(categories[value]);
    // Larger numbers count requests within a run, and so does a "failed" of 1 in a load test.
    const isLoadTest = table.columns.some((other) => isRequestCountName(other) || isRequestRateName(other));
    const isCount = (isLoadTest && /^failed$/i.test(name)) || values.some((value) => value && value !== 1);
    return isCount ? undefined : Boolean;
  }
  if (!isEndingName(name)) return undefined;
  if (categories) return (value) => saysCutOff(categories[value]);
  // A plain status of 1 may as well mean success.
  const hasCodes = /exit|code/i.test(name) || values.includes(200);
  return hasCodes ? isFailureCode : undefined;
}

/** The rows that a column such as "status" or "timed_out" marks as failed. */
export function listMarkedRows(table: MeasurementTable, name: string): number[] {
  const isFailure = chooseFailureTest(table, name);
  return valuesOf(table, name).flatMap((value, row) => (value !== null && isFailure?.(value) ? row : []));
}

/** A "fail" beside "pass" may be a wrong answer from a run that finished, so the user is asked about it. */
export const holdsVerdicts = (table: MeasurementTable, name: string): boolean =>
  detailOf(table, name).categories?.every((word) => /^(?:pass|fail)(?:ed)?$/i.test(word)) ?? false;

export interface LostRows {
  rows: ReadonlySet<number>;
  /** The sizes of the points that are lost whole, as text. Empty if there are none. */
  places: string;
}

/**
 * The rows with a value of `y` that go with these failed ones. Where more than a few of a point's runs failed, all
 * go, because the others are only the lucky ones.
 */
export function findLostRows(
  table: MeasurementTable,
  { x, y, group = [] }: Omit<Reading, 'kind'>,
  failedRows: readonly number[],
): LostRows {
  const [values, ...keys] = [y, x, ...group].map((name) => valuesOf(table, name));
  const failed = new Set(failedRows.filter((row) => keys[0][row] !== null));
  const inLostPoints = groups(table.rows.keys(), (row) => keys.map((key) => key[row]).join())
    .filter(([, own]) => own.filter((row) => failed.has(row)).length > MAX_FAILED_SHARE * own.length)
    .flatMap(([, own]) => own.filter((row) => values[row] !== null));
  return {
    rows: new Set([...[...failed].filter((row) => values[row] !== null), ...inLostPoints]),
    places: listSome(sort(new Set(inLostPoints.flatMap((row) => keys[0][row] ?? [])))),
  };
}

/**
 * Empties the measurements where the table says that a run failed, in their own cell or in another column. A score
 * stays beside such a column, since failures are what lowers it. `table` has the values of `columns`.
 */
export function withoutFailedRuns(
  columns: readonly Column[],
  table: MeasurementTable,
  reading: Reading,
): Column[] {
  const { x, y, group = [] } = reading;
  const marks = new Map(columns.map(({ name }) => [name, listMarkedRows(table, name)]));
  // A user who groups by such a column wants to see the failed runs.
  const marked = [...marks].flatMap(([name, rows]) =>
    group.includes(name) || holdsVerdicts(table, name) ? [] : rows,
  );
  return columns.map((column) => {
    const { name, unit, values, categories, cutOff = [] } = column;
    const kind = name === y ? reading.kind : kindFromName(name, unit);
    if (categories || !kind || [x, ...group].includes(name) || marks.get(name)?.length) return column;
    const failed = kind === 'score' ? cutOff : [...cutOff, ...marked];
    if (failed.length === 0) return column;
    const { rows, places } = findLostRows(table, { x, y: name, group }, failed);
    if (rows.size === 0) return column;
    const warning = places
      ? `At ${x} = ${places}, some runs failed or were cut off. They were left out with their repeats, since those that finished are the lucky ones.`
      : `Left out the runs that failed or were cut off: ${rows.size} of ${values.length}.`;
    return {
      ...column,
      values: values.map((value, row) => (rows.has(row) ? null : value)),
      warnings: [...column.warnings, warning],
    };
  });
}
