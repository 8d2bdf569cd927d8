import { expect, it, vi } from 'vitest';
import { pageAnswerOf } from '../../../../src/extras/yourSystem/page/store/pageAnswer.ts';
import { plainText } from '../../../../src/content/examples/finding.ts';
import type { System } from '../../../../src/content/yourSystem/starts.ts';
import { yourSystem } from '../../../../src/content/yourSystem/yourSystem.ts';
import { chooseAxisEnd, measureLine } from '../../../../src/extras/yourSystem/curve.ts';
import { compareMeasured, type MeasuredPoint } from '../../../../src/extras/yourSystem/measured.ts';
import { answer, system } from '../answer.ts';

vi.mock('../../../../src/app/results/workers.ts', () => ({}));

const batch = (agents: number, tasks: number, seconds: number): System =>
  system(agents, { tasks, steps: [{ seconds, spread: 0.5 }] });

const curveAt = (given: System, own: number) =>
  pageAnswerOf({ system: given, own, stale: [] }, yourSystem).curve;

async function showMeasured(given: System, measured: MeasuredPoint[]) {
  const { gauge, finding } = await answer(given);
  const comparison = await compareMeasured(gauge, given.process, measured);
  const { headline, curve } = pageAnswerOf(
    { system: given, finding, measured, comparison, stale: [] },
    yourSystem,
  );
  return { text: plainText(headline.wording), layers: curve?.layers };
}

it('a batch’s line is true between its points, on an axis that suits the visitor’s size', async () => {
  const { gauge, finding, headline } = await answer(batch(11, 433, 2100));
  const { sizes, values } = await measureLine(gauge, finding, 1000, finding.size);
  for (const size of [3, 6, 24, 45, 90]) {
    const { mean } = await gauge.output(finding.process, size);
    expect(values[sizes.indexOf(size)] / mean).toBeCloseTo(1, 1);
  }
  expect(chooseAxisEnd(finding, [11])).toBe(64);
  expect(headline).toContain('More save time until every task has its own agent.');
});

it('a batch with an agent for each task is not told to drop one', async () => {
  const { headline, listGains } = await answer(batch(138, 138, 1.7));
  expect(headline).toContain('Every task has its own agent');
  expect(Object.keys(await listGains()).join()).not.toContain('Only');
});

it('a batch’s axis has the unit of its label', () => {
  expect(curveAt(batch(8, 940, 0.5), 570)).toMatchObject({
    y: { label: 'Time to finish (min)' },
    dots: [{ y: 9.5, readout: '9.5 min' }],
  });
});

it('a large output has three digits', () => {
  expect(curveAt(system(8, { steps: [{ seconds: 1 }] }), 28_397)).toMatchObject({
    dots: [{ readout: '28,400' }],
  });
});

it('steps that agree with a measurement still answer for the size that is set', async () => {
  const { text, layers } = await showMeasured(batch(12, 1000, 12.7), [{ agents: 8, value: 1587 }]);
  expect(text).toContain('By the steps alone, 12 would take about 18 min.');
  expect(layers).toMatchObject([{ label: 'Measured with 8' }]);
});

it('an impossible measurement is questioned, and gives no forecast', async () => {
  const measured = [
    { agents: 5, value: 1.7 },
    { agents: 50, value: 40 },
  ];
  const { text, layers } = await showMeasured(batch(138, 138, 1.7), measured);
  expect(text).toMatch(/^Your 50 agents take [0-9.]+ times as long/);
  expect(text).toContain('Did 5 agents really finish the whole batch in 1.7 s?');
  expect(layers).toHaveLength(1);
});
