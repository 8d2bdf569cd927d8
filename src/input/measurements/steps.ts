/** A simulator may write a row for each step of a run. Those rows are no repeats, so each run counts once, at its end. */
import { columnKey, isIndexName, type TextRow } from '../delimited.ts';
import { countOf, quote } from '../report.ts';
import { type CellTable, groupRows, withoutColumns } from '../tables/cells.ts';
import { isLabelName, isStepName, sizeNameScore } from './names.ts';
import type { Reading } from './table.ts';

/** The rows of one run. */
type Run = readonly TextRow[];

/** `clock` is the position of the step counter. A step has several rows if each agent has one. */
export function selectLastStep(run: Run, clock: number): TextRow[] {
  const stepOf = ({ cells }: TextRow): number => Number(cells[clock]) || 0;
  const last = run.reduce((max, row) => Math.max(max, stepOf(row)), -Infinity);
  return run.filter((row) => stepOf(row) === last);
}

export const isConstant = (rows: Run, column: number): boolean =>
  rows.every(({ cells }) => cells[column] === rows[0].cells[column]);

/** Whether the user chose this column as the size, the value or a group. */
export const isGiven = (name: string, { x, y, group = [] }: Partial<Reading>): boolean =>
  [x, y, ...group].some((given) => given !== undefined && columnKey(given) === columnKey(name));

/**
 * Whether the user's size or groups differ within a run. Its rows are then separate measurements, and all count.
 * Where a format declares its runs, a reporter has a value at each run's end, so only the other `columns` are tested.
 */
export function needsAllRows(
  { names }: CellTable,
  runs: readonly Run[],
  { x, group }: Partial<Reading>,
  columns: readonly number[] = [...names.keys()],
): boolean {
  return columns.some(
    (column) => isGiven(names[column], { x, group }) && runs.some((run) => !isConstant(run, column)),
  );
}

/** Leaves one row for each run, and says so. The step counter, and any copy of it, then holds the run's length. */
export function keepLastSteps(
  table: CellTable,
  runs: readonly Run[],
  clock: number,
  given: Partial<Reading>,
): CellTable {
  const rows = runs.flatMap((run) => selectLastStep(run, clock).slice(-1));
  const roles = new Map(table.roles);
  for (const [column, name] of table.names.entries())
    if (roles.get(name) !== 'setting' && table.rows.every(({ cells }) => cells[column] === cells[clock]))
      roles.set(name, 'clock');
  const name = quote(table.names[clock]);
  const warnings = [...table.warnings];
  if (runs.some((run) => !isConstant(run, clock)))
    warnings.push(
      `The rows follow ${countOf(runs.length, 'runs')} over time, so each run was read at its last ${name}. To fit an earlier step, remove the later rows.`,
    );
  if (!isConstant(rows, clock))
    warnings.push(`The runs ended at different steps. ${name} holds how long each took.`);
  return withoutColumns(
    { ...table, rows, roles, warnings },
    (column) => isIndexName(column) && !isGiven(column, given),
  );
}

/** A run ends where its step counter stops rising. */
function splitAtRestarts(rows: readonly TextRow[], clock: number): Run[] {
  const runs: TextRow[][] = [];
  for (const [i, row] of rows.entries()) {
    const continues = i > 0 && Number(row.cells[clock]) > Number(rows[i - 1].cells[clock]);
    if (continues) runs[runs.length - 1].push(row);
    else runs.push([row]);
  }
  return runs;
}

const accumulates = (run: Run, column: number): boolean =>
  !isConstant(run, column) &&
  run.slice(1).every(({ cells }, i) => Number(cells[column]) >= Number(run[i].cells[column]));

/**
 * Does the same for a table of no known format, if its step counter starts anew for each run and each run has one
 * size. The steps of a load test change the size, so they are kept. So are timings of single steps, which are repeats:
 * there, no column identifies a run or adds up.
 */
export function collapseTimeSeries(table: CellTable, given: Partial<Reading>): CellTable {
  const findColumns = (test: (name: string) => boolean): number[] =>
    table.names.flatMap((name, column) => (test(name) ? [column] : []));
  const clock = findColumns(isStepName).at(0);
  if (clock === undefined) return table;
  const labels = findColumns(isLabelName);
  const runs = groupRows(table.rows, labels).flatMap((rows) => splitAtRestarts(rows, clock));
  if (needsAllRows(table, runs, given)) return table;
  const starts = runs.map(([first]) => first);
  if (runs.some((run) => run.length < 2) || !isConstant(starts, clock)) return table;
  const hasOneSizePerRun = findColumns((name) => sizeNameScore(name) > 0).some(
    (size) => !isConstant(starts, size) && runs.every((run) => isConstant(run, size)),
  );
  const hasTotal = findColumns((name) => !isIndexName(name)).some(
    (column) => column !== clock && runs.every((run) => accumulates(run, column)),
  );
  // "steps" from 100 upwards is more likely a setting, such as the length of a job.
  const countsFromStart = Number(starts.at(0)?.cells[clock]) <= 1;
  return hasOneSizePerRun && countsFromStart && (labels.length > 0 || hasTotal)
    ? keepLastSteps(table, runs, clock, given)
    : table;
}
