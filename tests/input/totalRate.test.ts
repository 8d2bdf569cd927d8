import { expect, it } from 'vitest';
import { createValueFormat } from '../../src/analysis/statistics/scaling/describe.ts';
import { readMeasurements } from '../../src/input/measurements/read.ts';
import { valuesOf } from '../../src/input/measurements/table.ts';

const table = (work: string, time: string): string =>
  `agents,${work},${time}\n1,10,20\n2,20,21\n4,40,23\n8,80,27`;

function firstValue(text: string): [kind: string, value: number | null] {
  const { table: read, reading } = readMeasurements(text);
  return [reading.kind, valuesOf(read, reading.y)[0]];
}

it.each(['duration_min', 'time_min', 'Time in min', 'Time (min)', 'minutes'])(
  'reads %j in minutes',
  (time) => {
    expect(firstValue(table('tasks', time))).toEqual(['rate', 10 / 1200]);
  },
);

it('states no unit that the file does not give', () => {
  expect(readMeasurements(table('tasks', 'time')).reading.y).toBe('tasks per unit of time');
  expect(firstValue(table('tasks', 'time'))).toEqual(['rate', 0.5]);
  expect(readMeasurements(table('tasks', 'time_s')).reading.y).toBe('tasks per second');
});

it.each(['tests', 'samples', 'PRs merged', 'widgets done'])('takes %j for the work', (work) => {
  expect(firstValue(table(work, 'time_s'))).toEqual(['rate', 0.5]);
});

it('takes requests for the work, unless each user sends equally many', () => {
  expect(firstValue('users,requests,wall_s\n1,10,10\n2,10,11\n4,20,13')).toEqual(['rate', 1]);
});

it('asks about an unknown count that would turn a rising time into a gain', () => {
  expect(() => readMeasurements(table('widgets', 'time_s'))).toThrow('Is it the work that was done?');
  expect(readMeasurements(table('widgets', 'time_s'), { y: 'time_s' }).reading.kind).toBe('time');
  expect(firstValue(table('retries', 'time_s'))).toEqual(['time', 20]);
});

it.each(['submissions', 'blocks', 'crates', 'presentations', 'passengers'])(
  'asks about %j, and fits either answer',
  (work) => {
    const text = table(work, 'time_s').replace('8,80', '8,79');
    expect(() => readMeasurements(text)).toThrow(`--y '${work} per second'`);
    const { table: read, reading } = readMeasurements(text, { y: `${work} per second` });
    expect([reading.kind, valuesOf(read, reading.y)]).toEqual(['rate', [10 / 20, 20 / 21, 40 / 23, 79 / 27]]);
    expect(readMeasurements(text, { y: 'time_s' }).reading).toMatchObject({ y: 'time_s', kind: 'time' });
  },
);

it('writes all values of a column in one unit', () => {
  const write = (name: string, values: number[], unit?: string) =>
    values.map(createValueFormat(name, values, unit));
  expect(write('tasks per second', [10 / 1200, 0.5])).toEqual(['30 an hour', '1,800 an hour']);
  expect(write('tasks per second', [0.845, 1.03])).toEqual(['0.845', '1.03']);
  expect(write('time', [0.85, 2.2], 's')).toEqual(['0.85 s', '2.2 s']);
  expect(write('time', [0.02, 1.051], 's')).toEqual(['20 ms', '1,051 ms']);
});
