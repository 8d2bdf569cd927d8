import { expect, it } from 'vitest';
import { plainText } from '../../../src/content/examples/finding.ts';
import { defineProcess } from '../../../src/content/yourSystem/starts.ts';
import { compareMeasured, forecastRate } from '../../../src/extras/yourSystem/measured.ts';
import { wordComparison } from '../../../src/extras/yourSystem/measuredWording.ts';

/** Against steps in which each of up to ten agents finishes one task an hour. */
const compare = (measured: Record<number, number>, tasks = 0) =>
  compareMeasured(
    { rate: async (_, agents) => Math.min(agents, 10) },
    defineProcess({ tasks, steps: [{}] }),
    Object.entries(measured).map(([agents, value]) => ({ agents: Number(agents), value })),
  );

it.each([
  ['lets a task’s time grow on', 6, 8],
  ['never falls', 3, 3],
  ['never more than doubles', 10, 20],
])('the forecast %s', (_, value, expected) =>
  expect(forecastRate({ agents: 4, value: 4 }, { agents: 8, value }, 16)).toBeCloseTo(expected),
);

it('the steps cap the forecast, raised by as much as the measurements beat them', async () => {
  expect((await compare({ 4: 4, 8: 8 })).forecast?.value).toBe(10);
  expect((await compare({ 4: 6, 8: 12 })).forecast?.value).toBe(15);
});

it.each<[Record<number, number>, number, string]>([
  [
    { 1: 1, 4: 4.2, 7: 1, 8: 5.5 },
    0,
    'Your 8 agents finish 31% less than these steps allow.\nFrom your measurements, 16 would finish 5 to 8.5 an hour.',
  ],
  [
    { 6: 6, 8: 7 },
    0,
    'Your 8 agents finish about what these steps allow.\nMeasure 4 or 16 agents to see whether more help.',
  ],
  [
    { 1: 1.4 },
    0,
    'Your agent beats these steps by 40%, so check the times.\nMeasure 2 agents to see whether more help.',
  ],
  [
    { 2: 21_600, 4: 10_800 },
    6,
    'Your 4 agents take 100% longer than these steps need.\nFrom your measurements, 6 would take 92 min to 2.6 h.',
  ],
  [
    { 2: 7200, 4: 3600 },
    4,
    'Your 4 agents take about as long as these steps need.\nEvery task has its own agent, so more cannot help.',
  ],
])('words %j for a batch of %d', async (measured, tasks, text) =>
  expect(plainText(wordComparison(await compare(measured, tasks), { name: 'an hour', hours: 1 }))).toBe(text),
);
