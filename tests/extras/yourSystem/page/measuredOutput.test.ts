import { expect, it } from 'vitest';
import { parseMeasured } from '../../../../src/extras/yourSystem/page/store/measuredEntries.ts';
import { readMeasuredOutput } from '../../../../src/extras/yourSystem/page/store/steps/measuredOutput.ts';
import type { Work } from '../../../../src/extras/yourSystem/page/store/steps/table.ts';
import { readMeasurements } from '../../../../src/input/measurements/read.ts';

const type = (text: string, work: Work = 'endless') =>
  readMeasuredOutput(parseMeasured(text, work, 3600), work);

function drop(column: string, work: Work = 'endless') {
  const { table, reading } = readMeasurements(`agents,${column}\n2,3\n4,5\n8,6\n`);
  return readMeasuredOutput({ name: 'runs.csv', ...table, ...reading }, work);
}

it.each([
  '4 agents: 4.2 an hour; 8: 5.5',
  '4: 4,2, 8: 5,5/h',
  '4 agents 4.2 PRs per hour, 8 agents 132 a day',
  '4.2 an hour with 4 agents; 5.5 with 8',
  '4\t4.2 8\t5.5',
  '4: 4.2 batches/hour; 8: 5.5 batches',
])('"%s" is read', (text) => expect(type(text)?.text).toBe('4 agents: 4.2 an hour; 8: 5.5'));

it('averages repeated sizes, and keeps the period', () => {
  expect(type('8: 24 a day; 4: 12; 8: 72')).toMatchObject({
    periodSeconds: 86_400,
    points: [
      { agents: 4, value: 0.5 },
      { agents: 8, value: 2 },
    ],
  });
  expect(type('2: 30 in 5 h')?.points[0].value).toBe(6);
});

it.each([
  ['5: 5 in 1.7 seconds; 138: 138 in 40 seconds', 1, '5 agents: 2.94118 a second; 138: 3.45'],
  ['8: 10 in 40 s; 16: 18', 60, '8 agents: 15 a min; 16: 27'],
  ['8: 30 in 2 h', 3600, '8 agents: 15 an hour'],
  ['8: 30 a month', 2_592_000, '8 agents: 30 a month'],
])('"%s" has the nearest ordinary period', (typed, periodSeconds, text) => {
  expect(type(typed)).toMatchObject({ periodSeconds, text });
});

it('shows measurements only for their kind of work', () => {
  const times = parseMeasured('4: 12 min; 8: 9', 'batch', 3600);
  expect(readMeasuredOutput(times, 'batch')?.points.map(({ value }) => value)).toEqual([720, 540]);
  expect(readMeasuredOutput(times, 'endless')).toBeUndefined();
  expect(readMeasuredOutput(times, 'arrivals')).toBeUndefined();
});

it.each<[string, Work, string]>([
  ['5.5', 'endless', 'expected entries such as'],
  ['4: 12 min', 'endless', 'set Work to a batch'],
  ['4: 2 an hour each', 'endless', 'was not understood'],
  ['4: 90 tokens/s', 'endless', 'a rate of tasks'],
  ['2000: 5', 'endless', 'from 1 to 1,000'],
  ['4: 12 min each', 'batch', 'the whole batch'],
  ['8 workers: ~83 in 687 s', 'batch', 'Measured: “~83 in 687 s”; expected the time of the whole batch'],
  ['8: soon', 'batch', 'Measured: “soon”'],
  ['4: 1:30', 'batch', 'with its unit'],
])('"%s" is refused for %s work', (text, work, message) => expect(() => type(text, work)).toThrow(message));

it('takes a file’s unit from its heading, and says where it assumes one', () => {
  expect(
    ['tasks_per_hour', 'Requests/sec', 'Throughput (jobs/min)', 'rps'].map(
      (name) => drop(name)?.periodSeconds,
    ),
  ).toEqual([3600, 1, 60, 1]);
  expect(drop('Time (min)', 'batch')?.points[0].value).toBe(180);
  expect(drop('throughput')?.assumedUnit).toBe('tasks an hour');
  expect(['tokens/s', 'speedup', 'accuracy'].filter((name) => drop(name))).toEqual([]);
});

it('reads a time before its size', () => {
  expect(type('1587s at 8 workers', 'batch')?.points).toEqual([{ agents: 8, value: 1587 }]);
});

it.each([
  ...['runners', 'machines', 'shards', 'GPUs', 'nodes', 'processes', 'replicas', 'sessions', 'jobs'],
  ...['people', 'test shards', 'H100 GPUs', 'Claude Code sessions', 'sub-agents', 'in parallel'],
])('the agents may be called %s', (noun) => {
  const forms = [
    `4 ${noun}: 20 an hour; 8: 30`,
    `4 ${noun}: 20 an hour 8 ${noun}: 30`,
    `20 an hour on 4 ${noun} and 30 on 8`,
    `with four ${noun}: 20/h, with 8: 30`,
  ];
  expect(forms.map((form) => type(form)?.text)).toEqual(forms.map(() => '4 agents: 20 an hour; 8: 30'));
});

it.each([
  ['200 tasks: 12 min', 'tasks'],
  ['4 min: 12 min', 'min'],
  ['2 dozen runners: 12 min', 'dozen'],
])('"%s" names the word that is no name for agents', (text, word) =>
  expect(() => type(text, 'batch')).toThrow(`“${word}” was not understood; expected a number of agents`),
);

it.each([
  '50 min on 4 workers and 34 on 8',
  '4 nodes -> 50 min, 8 -> 34',
  '4 runners took 50 min and 8 took 34',
  '49 min and 60 s with 4, and 34 min with 8',
])('the batch "%s" is read', (text) => expect(type(text, 'batch')?.text).toBe('4 agents: 50 min; 8: 34 min'));

it('a time that is refused gets an example of a measurement', () => {
  expect(() => type('4: ages', 'batch')).toThrow('expected times such as “4 agents: 12 min; 8: 9 min”');
});

it.each<[string, Work, string[]]>([
  ['4 workers: 1h40; 8: 55', 'batch', ['4: 1h40; 8: 55 min', '4: 1h40; 8: 55 h']],
  ['4: 90 s; 8: 1', 'batch', ['4: 90 s; 8: 1 min', '4: 90 s; 8: 1 s']],
  ['4: 900 a day; 8: 1.500', 'endless', ['4: 900 a day; 8: 1500', '4: 900 a day; 8: 1.5']],
])('"%s" gets a question, whose answers are accepted', (text, work, readings) => {
  expect(() => type(text, work)).toThrow(expect.objectContaining({ readings }));
  for (const reading of readings) expect(type(reading, work)?.points).toHaveLength(2);
});

it.each([
  ['4: 25 min; 6: 70', 4200],
  ['1: 60 min; 64: 1', 60],
  ['4: 1h40; 8: 1', 3600],
])('"%s" is likely enough in the unit before it', (text, seconds) =>
  expect(type(text, 'batch')?.points[1].value).toBe(seconds),
);

it.each(['a day', 'a week', 'a month'])('a whole count %s is saved as it was typed', (period) => {
  for (let count = 1; count < 1000; count += 3)
    expect(parseMeasured(`4: ${count} ${period}`, 'endless', 3600)?.rows).toEqual([[4, count]]);
});
