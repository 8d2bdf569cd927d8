/**
 * Reads a job shop instance: a line "jobs machines", then one row per job of alternating machine numbers and
 * durations: "2 3", and then two rows such as "0 5 2 3 1 4", whose job starts with 5 units of time on machine 0.
 * Taillard's layout has the durations and the machines as two matrices instead.
 */

import { atOnce } from '../engine/contract/resumable.ts';
import { givenShops } from '../engine/modules/tasks/read/jobShop.ts';
import type { TextRow } from './delimited.ts';
import { type ImportReport, reportSkipped } from './report.ts';

const isNumbers = ({ cells }: TextRow): boolean => cells.every((cell) => /^-?[\d.]+$/.test(cell));

function splitRows(text: string): TextRow[] {
  return text
    .split('\n')
    .map((line, i) => ({ line: i + 1, cells: line.split('#', 1)[0].match(/[^\s,;"]+/g) ?? [] }))
    .filter(({ cells }) => cells.length > 0);
}

interface Instance {
  /** The position of the size line among the rows. */
  start: number;
  jobs: number;
  machines: number;
  isTaillard: boolean;
  /** The number of rows that the size line announces. */
  rowCount: number;
  /** At most that many rows of numbers after the size line, and those that follow them. */
  body: TextRow[];
  extra: TextRow[];
}

/** Finds the size line and the rows of the first instance. */
function findInstance(rows: readonly TextRow[]): Instance | null {
  const start = rows.findIndex((row) => row.cells.length > 1 && isNumbers(row));
  if (start < 0) return null;
  const [jobs, machines] = rows[start].cells.map(Number);
  const rest = rows.slice(start + 1).filter(({ cells }) => /^-?\d/.test(cells[0]));
  const isTaillard = rest[0]?.cells.length === machines;
  const rowCount = isTaillard ? 2 * jobs : jobs;
  return {
    start,
    jobs,
    machines,
    isTaillard,
    rowCount,
    body: rest.slice(0, rowCount),
    extra: rest.slice(rowCount),
  };
}

/** Whether the text has the headings or the exact shape of a job shop instance. */
export function looksLikeJobShop(text: string): boolean {
  if (/^[ #]*(?:instance \w+ *$|nb\sof\sjobs)/im.test(text)) return true;
  const rows = splitRows(text);
  const found = findInstance(rows);
  if (!found || found.extra.length > 0 || found.body.length !== found.rowCount) return false;
  const width = found.isTaillard ? found.machines : 2 * found.machines;
  return (
    width > 2 &&
    rows[found.start].cells.length === 2 &&
    found.body.every(({ cells }) => cells.length === width)
  );
}

/** Taillard's layout has a matrix of durations followed by a matrix of machines. */
function interleave(body: readonly TextRow[], jobs: number): TextRow[] {
  return body.slice(jobs).map(({ line, cells }, job) => ({
    line,
    cells: cells.flatMap((machine, i) => [machine, body[job].cells[i]]),
  }));
}

/** Throws a RangeError unless the rows fit the size line. */
function checkShape(rows: readonly TextRow[], instance: Instance): void {
  const { start, jobs, machines, isTaillard, rowCount, body, extra } = instance;
  const width = isTaillard ? machines : 2 * machines;
  for (const { line, cells } of body)
    if (cells.length !== width)
      throw new RangeError(
        `line ${line}: ${cells.length} numbers; expected ${width} for ${machines} machines`,
      );
  const next = rows[rows.indexOf(body[body.length - 1]) + 1];
  // Further rows may be another instance. One that follows directly and is as wide means that the size line is wrong.
  const hasSurplusRow = extra.length > 0 && next === extra[0] && next.cells.length === width;
  if (body.length !== rowCount || hasSurplusRow)
    throw new RangeError(
      `${body.length + extra.length} rows after line ${rows[start].line}; expected ${rowCount} for ${jobs} jobs`,
    );
}

/** Converts a job shop in standard, OR-Library or Taillard layout to the standard layout. */
export function normalizeJobShop(text: string, report: ImportReport): string {
  const rows = splitRows(text);
  const instance = findInstance(rows);
  if (!instance) throw new RangeError('no size line; expected the numbers of jobs and machines');
  checkShape(rows, instance);
  const { start, jobs, machines, isTaillard, body, extra } = instance;
  reportSkipped(report, extra, 'after the first instance');

  const jobRows = isTaillard ? interleave(body, jobs) : body;
  const used = new Set(jobRows.flatMap(({ cells }) => cells.filter((_, i) => i % 2 === 0).map(Number)));
  // Files number the machines from 0 or from 1, and the engine from 0.
  const firstMachine = !used.has(0) && (isTaillard || used.has(machines)) ? 1 : 0;
  // Rows stay on their original lines, so that the engine's errors point at the user's file.
  const lines: string[] = [];
  lines[rows[start].line - 1] = `${jobs} ${machines}`;
  for (const { line, cells } of jobRows)
    lines[line - 1] = cells
      .map((cell, i) => (i % 2 === 0 && /^\d+$/.test(cell) ? Number(cell) - firstMachine : cell))
      .join(' ');
  // The engine's reader runs only to report its errors here.
  atOnce(givenShops.read(lines.join('\n')));
  report.format = `Job shop (${isTaillard ? 'Taillard' : 'OR-Library'} layout)`;
  report.counts = { jobs, machines };
  return `${lines.filter(Boolean).join('\n')}\n`;
}
