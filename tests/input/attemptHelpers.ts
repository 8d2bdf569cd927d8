import { range } from 'd3';
import type { AttemptColumns } from '../../src/input/attempts/names.ts';
import { readAttempts } from '../../src/input/attempts/read.ts';
import { readAttemptTable } from '../../src/input/attempts/table.ts';

export const MARKS = { a: [true, false], b: [false, false], c: [true, true] };
export const EXPECTED = 'a+ a- b- b- c+ c+';
export const tasks = Object.entries(MARKS);
export const rows = tasks.flatMap(([task, marks]) => marks.map((ok, run) => ({ task, run, ok })));
export const jsonLines = (list: readonly unknown[]): string =>
  list.map((one) => JSON.stringify(one)).join('\n');
export const csv = (header: string, lines: readonly string[]): string => [header, ...lines].join('\n');

export function summarize({ attempts, warnings, doubts = [] }: ReturnType<typeof readAttempts>) {
  return {
    attempts,
    marks: attempts.map(({ task, correct }) => task + (correct ? '+' : '-')).join(' '),
    models: [...new Set(attempts.map(({ model }) => model))],
    said: [
      ...doubts.map(({ reason, role, alternatives }) => `${reason} ${role}: ${alternatives.join('|')}`),
      ...warnings,
    ].join('\n'),
  };
}

export const read = (text: string, columns?: AttemptColumns) =>
  summarize(readAttempts(readAttemptTable(text), columns));

export type Columns = Record<string, string>;

/** A table from its columns, whose cells are separated by spaces. A shorter column repeats. */
export function writeColumns(columns: Columns): string {
  const cells = Object.values(columns).map((column) => column.split(' '));
  const rows = range(Math.max(...cells.map(({ length }) => length))).map((row) =>
    cells.map((column) => column[row % column.length]),
  );
  return [Object.keys(columns), ...rows].map((row) => row.join('\t')).join('\n');
}

export function guess(columns: Columns, chosen?: AttemptColumns) {
  const set = readAttempts(readAttemptTable(writeColumns(columns)), chosen);
  const doubts = (set.doubts ?? []).map(({ role, alternatives }) => `${role}: ${alternatives.join('|')}`);
  return { ...set.columns, ...summarize(set), doubts };
}
