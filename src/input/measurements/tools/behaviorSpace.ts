/**
 * Reads the table, spreadsheet and statistics output of NetLogo's BehaviorSpace. Below a few lines about the model, a
 * table has the columns "[run number]", the settings, "[step]" and the reporters.
 */
import { max, min } from 'd3';
import { countFilled, detectDelimiter, readRows, type TextRow } from '../../delimited.ts';
import { type CellTable, checkWidth, groupRows, withoutColumns } from '../../tables/cells.ts';
import { isGiven, keepLastSteps, needsAllRows } from '../steps.ts';
import type { ColumnRole } from '../table.ts';
import { dropInterrupted } from '../unfinished.ts';
import type { Tool } from './tool.ts';

const RUN = '[run number]';
const STEP = '[step]';
const MAX_LINES_ABOVE = 30;
const HEADER = /(?:^|[,;\t]) *"?\[(?:run number|step)\]"? *(?:[,;\t]|$)/;

type Cells = Pick<CellTable, 'names' | 'rows'>;
type Runs = ReturnType<typeof dropInterrupted>;

/** A spreadsheet has a row for each setting and a block of columns for each run, with one column per reporter. */
function transposeSpreadsheet([header, ...below]: readonly TextRow[]): Cells {
  const findRow = (label: RegExp): number => below.findIndex(({ cells }) => label.test(cells[0]));
  const steps = findRow(/^\[(?:total )?steps\]$/);
  if (steps < 0)
    throw new RangeError(
      `line ${header.line}: no "${STEP}"; expected BehaviorSpace’s table or spreadsheet output`,
    );
  const settings = below.slice(0, findRow(/^\[/));
  // The final values are in the row below the reporters' names.
  const named = findRow(/^\[(?:reporter|final value|initial & final values)\]$/);
  const [reporters = [], finals = []] =
    named < 0 ? [] : below.slice(named, named + 2).map(({ cells }) => cells);
  const starts = header.cells.flatMap((run, i) => (i > 0 && run && run !== header.cells[i - 1] ? [i] : []));
  const offsets = reporters.slice(1, starts.at(1)).flatMap((name, i) => (name && name !== STEP ? [i] : []));
  const readBlock = (cells: readonly string[], start: number): string[] =>
    offsets.map((offset) => cells[start + offset] ?? '');
  return {
    names: [RUN, ...settings.map(({ cells }) => cells[0]), STEP, ...readBlock(reporters, 1)],
    rows: starts.map((start) => ({
      line: (below.at(named + 1) ?? header).line,
      cells: [
        ...[header, ...settings, below[steps]].map(({ cells }) => cells[start] ?? ''),
        ...readBlock(finals, start),
      ],
    })),
  };
}

function readTable([{ line, cells: names }, ...below]: readonly TextRow[]): Cells {
  if (names.includes('[reporter]'))
    throw new RangeError(
      `line ${line}: BehaviorSpace’s lists output; expected its table or spreadsheet output`,
    );
  // Where files were joined, the lines about the model recur. One of them holds the world's bounds, as numbers.
  const isData = (row: TextRow, i: number): boolean =>
    countFilled(row) > 1 &&
    /^\d/.test(row.cells[names.indexOf(STEP)] ?? '') &&
    below[i - 1]?.cells[0] !== 'min-pxcor';
  const other = below.find(({ cells }) => cells.includes(STEP) && cells.join() !== names.join());
  if (other)
    throw new RangeError(`line ${other.line}: an experiment with other columns; expected one per file`);
  return { names, rows: below.filter(isData) };
}

/**
 * The statistics output has a row for each setting and step. If the runs were measured at every step, all settings
 * start at the same one. Otherwise each row holds the runs that ended at its step.
 */
function findRunsInStatistics(bySetting: TextRow[][], clock: number): Runs {
  const listSteps = (pick: typeof min): Set<number | undefined> =>
    new Set(bySetting.map((rows) => pick(rows, ({ cells }) => Number(cells[clock]))));
  const firstSteps = listSteps(min);
  if (firstSteps.size > 1 && !firstSteps.has(0))
    return { runs: bySetting.flat().map((row) => [row]), warnings: [] };
  if (listSteps(max).size > 1)
    throw new RangeError(
      'at the last step of a setting, the statistics output has only its slowest runs; expected the table output',
    );
  return { runs: bySetting, warnings: [] };
}

/** The runs that count. `groups` are the rows of each run, or of each setting in the statistics output. */
function findRuns({ names, rows }: Cells, groups: TextRow[][], clock: number, isSpreadsheet: boolean): Runs {
  if (!names.includes(RUN)) return findRunsInStatistics(groups, clock);
  // A table of final values has no row for a run that was interrupted.
  const hasOnlyFinalValues = !isSpreadsheet && groups.length === rows.length;
  return hasOnlyFinalValues ? { runs: groups, warnings: [] } : dropInterrupted(groups, clock);
}

export const behaviorSpace: Tool = {
  readText(lines, given = {}) {
    const top = lines.slice(0, MAX_LINES_ABOVE).findIndex((line) => HEADER.test(line));
    if (top < 0) return null;
    const isNetLogo = lines[top].includes(RUN) || lines[0].includes('BehaviorSpace');
    if (!isNetLogo) return null;
    const delimiter = detectDelimiter([lines[top]]);
    // Blank lines keep the line numbers. A name may start with "%" or "#", so no line is a comment.
    const all = readRows('\n'.repeat(top) + lines.slice(top).join('\n'), delimiter, () => false);
    const isSpreadsheet = /^\d+$/.test(all[0].cells[1] ?? '');
    if (!isSpreadsheet && !all[0].cells.includes(STEP)) return null;
    const { names, rows } = isSpreadsheet ? transposeSpreadsheet(all) : readTable(all);
    checkWidth(names.length);
    const clock = names.indexOf(STEP);
    // Columns that were rearranged no longer tell settings from reporters.
    const isInOrder = names.indexOf(RUN) < clock - 1;
    const roles = new Map<string, ColumnRole>();
    for (const [column, name] of names.entries())
      if (isInOrder && !roles.has(name)) roles.set(name, column < clock ? 'setting' : 'result');
    // Parallel runs write their rows in turns. The statistics output has no run numbers, only settings.
    const keys = isInOrder
      ? [...names.keys()].slice(Math.max(0, names.indexOf(RUN)), clock)
      : [names.indexOf(RUN)];
    const table = { names, rows, roles, delimiter, warnings: [] };
    const groups = groupRows(rows, keys);
    const keepResults = (): CellTable => {
      const { runs, warnings } = findRuns(table, groups, clock, isSpreadsheet);
      return keepLastSteps({ ...table, warnings }, runs, clock, given);
    };
    const kept = needsAllRows(table, groups, given, [clock]) ? table : keepResults();
    return withoutColumns(kept, (name) => name === RUN && !isGiven(name, given));
  },
};
