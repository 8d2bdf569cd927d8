import { expect, test } from 'vitest';
import {
  type CostCurve,
  describeAtEqualCost,
  describeBestValue,
} from '../../../src/analysis/studies/scaling/costCurves.ts';
import type { Subject } from '../../../src/analysis/studies/scaling/findings.ts';

const subject: Subject = {
  label: 'Task success',
  better: 'more',
  format: (value) => `${Math.round(value)}%`,
  formatSize: (n) => `${n} agents`,
};
const cents = (cost: number): string => `${cost}¢`;

/** From pairs of cost and mean, each with an interval of one point. */
const curve = (label: string, ...pairs: [number, number][]): CostCurve => ({
  label,
  points: pairs.map(([cost, mean], i) => ({ n: i + 1, cost, mean, low: mean - 1, high: mean + 1 })),
});

const cheap = curve('Cheap', [1, 56], [4, 62], [16, 66]);
const compare = (...curves: CostCurve[]): string => describeAtEqualCost(curves, subject, cents);

test('one design is described by its ends', () => {
  expect(compare(cheap)).toBe('Task success moves from 56% at 1¢ to 66% at 16¢.');
});

test('designs are compared where they differ most, within the costs that they share', () => {
  expect(compare(cheap, curve('Strong', [10, 77], [16, 77], [160, 99]))).toBe(
    'At an equal cost of 10¢: 77% for “Strong”, 64% for “Cheap” (interpolated).',
  );
  expect(compare(cheap, curve('Strong', [20, 77], [40, 80]))).toBe(
    'The designs never cost the same: “Cheap” ends with 66% at 16¢, and “Strong” ends with 80% at 40¢.',
  );
  const strong = curve('Strong', [10, 77], [20, 80]);
  expect(compare(cheap, strong, curve('Tiny', [1, 50], [2, 55]))).toBe(compare(cheap, strong));
});

test('a lead within the noise is no lead, and a change of leader is named', () => {
  expect(compare(cheap, curve('Debate', [1, 56], [4, 63], [16, 66]))).toContain(
    'within 1 point of each other',
  );
  expect(compare(cheap, curve('Late', [1, 50], [16, 80]))).toContain('At 1¢, “Cheap” is ahead.');
});

test('the best value is the cheapest point near the best result', () => {
  const lead = curve('Lead', [1, 56], [3, 64.5], [5, 65]);
  expect(describeBestValue([cheap, lead], subject, cents)).toContain('66%, is “Lead” with 2 agents, at 3¢.');
});

test('a point is not called the cheapest if a cheaper one misses only within the noise', () => {
  const describe = (second: number): string =>
    describeBestValue([curve('Vote', [1, 56], [3, second], [5, 65], [9, 66])], subject, cents);
  expect(describe(62)).toMatch(/^The cheapest way .* 3 agents, at 5¢\.$/);
  expect(describe(63.5)).toMatch(/^One cheap way .* 3 agents, at 5¢\.$/);
});

test('two leaders within the noise are too close to call', () => {
  const [strong, cascade] = [curve('Strong', [10, 77], [16, 77]), curve('Cascade', [10, 78], [16, 78])];
  expect(compare(cheap, strong, cascade)).toContain('“Cascade” and “Strong” are too close to call.');
});
