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
