/**
 * Finds the runs of a simulator's sweep that were cut off, by a limit on their steps or by the user. The files do not
 * record why a run ended, so both are inferred from the steps at which the runs ended.
 */
import { max, rollup } from 'd3';
import { formatNumber } from '../../engine/contract/format.ts';
import type { TextRow } from '../delimited.ts';
import { countOf } from '../report.ts';
import { type CellTable, groupRows } from '../tables/cells.ts';
import type { Column } from './columns.ts';
import { isSeedName, isStepName, sizeNameScore } from './names.ts';

/** Runs that are shorter than this often end at the same step by themselves. */
const MIN_STEP_LIMIT = 20;
/** At least this many runs must have ended at one step for each that was interrupted. */
const COMPLETE_PER_INTERRUPTED = 3;

/** Whether so many of the `ends` are at the latest one, `limit`, that chance does not explain it. */
function pilesUp(ends: readonly number[], limit: number): boolean {
  const counts = rollup(
    ends,
    ({ length }) => length,
    (end) => end,
  );
  const atLimit = counts.get(limit) ?? 0;
  const commonestOther = max(counts, ([end, count]) => (end < limit ? count : undefined)) ?? Infinity;
  const isRound = limit % 10 === 0;
  return limit >= MIN_STEP_LIMIT && atLimit >= 2 * commonestOther && (atLimit > 2 || isRound);
}

const describePile = (count: number, limit: number): string =>
  `${countOf(count, 'runs')} ended at exactly step ${formatNumber(limit)}`;

const doubtLimit = (count: number, limit: number): string =>
  `${describePile(count, limit)}, and were read as finished. If that is the experiment’s time limit, remove them.`;

/**
 * Empties the lengths of the settings at which a run reached the experiment's limit, while other runs ended by
 * themselves. Their other results stay. The table has a row per run.
 */
export function withoutCappedLengths(table: CellTable): CellTable {
  const { names, rows, roles } = table;
  const findColumns = (test: (name: string) => boolean): number[] =>
    names.flatMap((name, column) => (test(name) ? [column] : []));
  const clocks = findColumns((name) => roles?.get(name) === 'clock');
  if (clocks.length === 0) return table;
  const endOf = ({ cells }: TextRow): number => Number(cells[clocks[0]]);
  const limit = max(rows, endOf) ?? 0;
  if (!pilesUp(rows.map(endOf), limit)) return table;

  const isCapped = (row: TextRow): boolean => endOf(row) === limit;
  const settings = findColumns((name) =>
    roles?.has(name) ? roles.get(name) === 'setting' && !isSeedName(name) : sizeNameScore(name) > 0,
  );
  const affected = groupRows(rows, settings).filter((repeats) => repeats.some(isCapped));
  const isPartial = affected.some((repeats) => !repeats.every(isCapped));
  const count = rows.filter(isCapped).length;
  // One setting may always take equally long, as a single agent does that works through a list.
  if (affected.length === 1 && !isPartial)
    return { ...table, warnings: [...table.warnings, doubtLimit(count, limit)] };
  const bias = isPartial ? ' So were those of their repeats that finished, which are the shorter ones.' : '';
  const unknown = new Set(affected.flat());
  const warning = `${describePile(count, limit)}, which was assumed to be the experiment’s time limit. Their lengths were left out.${bias}`;
  const withoutLength = ({ line, cells }: TextRow): TextRow => ({
    line,
    cells: cells.map((cell, column) => (clocks.includes(column) ? '' : cell)),
  });
  return {
    ...table,
    rows: rows.map((row) => (unknown.has(row) ? withoutLength(row) : row)),
    warnings: [...table.warnings, warning],
  };
}

/** In a table of no known format, only its name suggests that a column holds the runs' lengths, so they all stay. */
export function doubtCappedLengths({ name, values }: Column): string[] {
  if (!isStepName(name)) return [];
  const ends = values.filter((value) => value !== null);
  const limit = max(ends) ?? 0;
  if (!pilesUp(ends, limit)) return [];
  return [doubtLimit(ends.filter((end) => end === limit).length, limit)];
}

/**
 * Leaves out the last few runs if they fall short of the step at which all earlier ones ended. Each run is a list of
 * rows, and they are in the order in which they started. `clock` is the position of the step counter.
 */
export function dropInterrupted(runs: TextRow[][], clock: number): { runs: TextRow[][]; warnings: string[] } {
  const ends = runs.map((run) => max(run, ({ cells }) => Number(cells[clock])) ?? 0);
  const usualEnd = max(ends) ?? 0;
  const complete = runs.filter((_, i) => ends[i] === usualEnd);
  const count = runs.length - complete.length;
  // Of the runs that were under way side by side, a later one may have finished before an earlier one.
  const areLast = ends.slice(0, -2 * count).every((end) => end === usualEnd);
  if (count === 0 || !areLast || complete.length < COMPLETE_PER_INTERRUPTED * count)
    return { runs, warnings: [] };
  const warning = `The experiment was assumed to be interrupted, because only its last runs ended before step ${formatNumber(usualEnd)}. Left out ${countOf(count, 'unfinished runs')}.`;
  return { runs: complete, warnings: [warning] };
}
