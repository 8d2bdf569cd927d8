import { OpenQuestion } from '../../src/input/measurements/question.ts';
import { readMeasurements } from '../../src/input/measurements/read.ts';
import { groupsOf } from '../../src/input/measurements/table.ts';

export function read(...source: Parameters<typeof readMeasurements>) {
  const { table, reading, ambiguities, warnings } = readMeasurements(...source);
  return {
    ...reading,
    columns: table.columns,
    curves: groupsOf(table, reading).map(({ name, pairs }) => `${name}: ${pairs.join(' ')}`),
    doubts: ambiguities.map(({ option, alternatives }) => `${option}: ${alternatives.join('|')}`),
    reasons: ambiguities.map(({ reason }) => reason).join(' '),
    warnings,
  };
}

export const toCsv = (header: string, rows: readonly (readonly unknown[])[]): string =>
  [header, ...rows].join('\n');

export function questionOf(text: string): OpenQuestion {
  try {
    read(text);
  } catch (error) {
    if (error instanceof OpenQuestion) return error;
    throw error;
  }
  throw new Error('The table was read without a question.');
}
