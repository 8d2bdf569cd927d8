import { describe, expect, it } from 'vitest';
import { pasteRows } from '../../../../src/extras/yourSystem/page/store/pastedRows.ts';
import {
  formatAllowance,
  formatEnds,
  joinTable,
  moveStep,
  readLimit,
  splitTable,
  type Table,
  withWork,
} from '../../../../src/extras/yourSystem/page/store/steps/table.ts';
import { rangesIn } from '../../../../src/extras/yourSystem/page/store/steps/typing.ts';
import { readView } from '../../../../src/document/links/readDocument.ts';
import { defineProcess, starts, toEnvironment } from '../../../../src/content/yourSystem/starts.ts';
import { type Process, readProcess } from '../../../../src/engine/contract/processSteps.ts';
import { catalog } from '../../../helpers/demos.ts';

const rangeOf = rangesIn(catalog);
const process = defineProcess({
  handOffAfter: 2,
  steps: [{ name: 'Plan' }, { name: 'Write' }, { name: 'Test', back: 0.2, backTo: 2 }, { name: 'Ship' }],
});

function describeLinks({ steps, handOffAfter }: Process) {
  const test = steps.find(({ name }) => name === 'Test');
  return { backTo: test && steps[test.backTo - 1].name, handOffAfter: steps[handOffAfter - 1]?.name };
}

it('work goes back to the same step, and is handed off after the same one, when another moves or goes', () => {
  expect(describeLinks(moveStep(process, 0, null))).toEqual({ backTo: 'Write', handOffAfter: 'Write' });
  expect(describeLinks(moveStep(process, 0, 1))).toEqual({ backTo: 'Write', handOffAfter: 'Write' });
});

it('the neighbours of a removed step take over its links', () => {
  expect(describeLinks(moveStep(process, 1, null))).toEqual({ backTo: 'Test', handOffAfter: 'Plan' });
});

/** The table as it comes back from a link. */
function stored(table: Table): Table {
  const split = splitTable(table);
  const view = readView(JSON.parse(JSON.stringify({ table: split.notes })), []);
  return joinTable(readProcess(toEnvironment(split.process)), view.table);
}

it('work never goes back to a later step, and moving a step back restores every link', () => {
  expect(describeLinks(moveStep(process, 1, 3)).backTo).toBe('Test');
  for (const from of process.steps.keys())
    for (const to of process.steps.keys())
      expect(stored(moveStep(stored(moveStep(process, from, to)), to, from))).toEqual(process);
});

it('arrivals and a batch return with their kind of work', () => {
  const daily = { ...process, arrivalsPerHour: 37 / 24, periodSeconds: 86_400 };
  const endless = stored(withWork({ ...withWork(daily, 'batch', 4), tasks: 433 }, 'endless', 4));
  expect(endless).toMatchObject({ arrivalsPerHour: 0, tasks: 0 });
  expect(withWork(endless, 'arrivals', 4)).toMatchObject(daily);
  expect(withWork(endless, 'batch', 4)).toMatchObject({ arrivalsPerHour: 0, tasks: 433 });
});

it('the spread that a batch assumes goes with it, and a typed range of the same width stays', () => {
  const batch = stored(
    withWork(defineProcess({ steps: [{ seconds: 31 }, { seconds: 1200, spread: 0.5 }] }), 'batch', 6),
  );
  expect(batch.steps.map((step) => formatEnds(step, 2).join(' to '))).toEqual(['16 to 47 s', '10 to 30 min']);
  expect(withWork(batch, 'endless', 6).steps.map(({ spread }) => spread)).toEqual([0, 0.5]);
});

it('only a newly typed period of over an hour resets', () => {
  const [step] = process.steps;
  expect(readLimit('225 in 5 h', step, rangeOf).resets).toBe(true);
  expect(readLimit('225 an hour', step, rangeOf).resets).toBe(false);
  expect(readLimit('300 in 5 h', { ...step, rate: 225, rateSeconds: 18_000 }, rangeOf).resets).toBe(false);
});

describe('pasted cells', () => {
  const paste = (text: string) => pasteRows(process, text, { index: 0, column: 'name' }, rangeOf);
  const pasted = defineProcess({
    steps: [
      { name: 'Draft', seconds: 1200, spread: 0.5 },
      { name: 'CI', seconds: 240, limit: 2 },
    ],
  });

  it.each([
    'Draft\t10-30 min\t\r\nCI\t4 min\t2\r\n',
    'Step\tLimit\tTime (min)\nDraft\tnone\t10-30\nCI\t2\t4',
  ])('%j replace the table', (text) => expect(stored(paste(text))).toEqual(pasted));

  it('of one column leave the rest alone', () => {
    const { steps } = pasteRows(process, '1 min\n2 min', { index: 1, column: 'time' }, rangeOf);
    expect(steps).toMatchObject([
      { seconds: 300 },
      { seconds: 60 },
      { seconds: 120, back: 0.2 },
      { name: 'Ship' },
    ]);
  });

  it.each([
    ['A\t4 min\nB\t20', 'row 2. The time “20” has no unit'],
    ['A\t4 min\nB', 'row 2. It has no time'],
    ['A\t1:30', 'Write 1 min 30 s or 1 h 30 min'],
    ['A\t4 min\t1\t25%', '“25%” is in none of the columns'],
    ['A\t1 s\n'.repeat(7), '7 steps; expected at most 6'],
  ])('%j are refused', (text, message) => expect(() => paste(text)).toThrow(message));
});

it.each(starts)('$label survives in a scenario that leaves out the defaults', (start) => {
  const environment = toEnvironment(start.process);
  expect(readProcess(environment)).toEqual(start.process);
  expect(Object.keys(environment).length).toBeLessThan(20);
});

it('a limit remembers what it counts, until another thing is typed', () => {
  const [step] = process.steps;
  const typed = { ...step, ...readLimit('1000 tok/min', step, rangeOf) };
  const [row] = stored({ ...process, steps: process.steps.with(0, typed) }).steps;
  expect(formatAllowance(row)).toBe('1,000 tokens a min');
  expect(
    ['2,000 a min', '$5/day', '50 RPM', '6/min', 'none'].map((text) => readLimit(text, row, rangeOf).budget),
  ).toEqual(['tokens', 'dollars', undefined, undefined, undefined]);
});
