import { expect, it } from 'vitest';
import type { Goal } from '../../../src/teaching/lessons/lesson.ts';
import { type CheckedAttempt, readAttempts, withAttempt } from '../../../src/app/lessons/store/attempts.ts';
import { fitGoalAxis, planAttemptPlot } from '../../../src/app/lessons/store/goalAxis.ts';

const goal: Goal = { label: 'Messages', kind: 'metric', id: 'world.sent', atMost: 2000 };
const result = (value: number) => ({ goals: [{ value, isMet: false }], isSolved: false });

it('numbers attempts, skips repeats and keeps the latest 20', () => {
  let attempts: readonly CheckedAttempt[] = [];
  for (let value = 1; value <= 25; value++)
    for (const _repeat of [0, 1]) attempts = withAttempt(attempts, 'No changes', result(value));
  expect(attempts.map(({ number }) => number)).toEqual(Array.from({ length: 20 }, (_, i) => i + 6));
});

it('reads back stored attempts, without those that do not fit the goals', () => {
  const challenge = { seconds: 1, goals: [goal] };
  const [attempt] = withAttempt([], 'No changes', result(Number.NaN));
  const stored = JSON.parse(JSON.stringify([attempt, { ...attempt, values: [1, 2] }, null, 'text']));
  expect(readAttempts(stored, challenge)).toEqual([{ ...attempt, values: [null] }]);
  expect(readAttempts(undefined, challenge)).toEqual([]);
});

it.each([[[]], [[2000]], [[10, 3000]], [[0, 5e6]]])('covers a goal and the values %j', (values) => {
  const { domain, target } = fitGoalAxis(goal, values);
  expect(domain[0]).toBeLessThanOrEqual(Math.min(1900, ...values));
  expect(domain[1]).toBeGreaterThan(Math.max(2000, ...values));
  expect(target).toEqual([domain[0], 2000]);
});

it('does not give a secret bound away', () => {
  const axis = fitGoalAxis({ ...goal, secret: true }, [5]);
  expect(axis).toEqual(fitGoalAxis({ ...goal, secret: true, atMost: 7 }, [5]));
  expect(axis.target).toEqual(axis.domain);
});

it('has room for several attempts while nothing gives it a scale', () => {
  const { domain } = fitGoalAxis({ ...goal, atMost: 0 }, []);
  expect(domain[0]).toBeGreaterThan(-1);
  expect(domain[1]).toBeGreaterThanOrEqual(5);
});

const output: Goal = { ...goal, label: 'Solved', atMost: undefined, atLeast: 11 };
const failed: Goal = { ...goal, label: 'Failed', unit: '%', atMost: 15 };
const cost: Goal = { ...goal, label: 'Cost', unit: '¢', atMost: 70 };

it.each([
  ['a third goal', [output, failed, cost], [12, 10, 88], [12, 10, 60], 'Goals missed'],
  ['a secret bound', [output, { ...failed, secret: true }], [12, 20], [12, 10], 'Goals missed'],
  ['a forbidden action', [output], [12], [13], 'Goals missed'],
  ['a second goal', [output, failed], [12, 20], [12, 10], 'Failed'],
  ['the only goal', [output], [9], [13], 'Attempt'],
])('draws an attempt that fails on %s outside the goal', (_name, goals, missed, met, label) => {
  const attempts = [missed, met].map((values, at) => ({
    number: at + 1,
    settings: '',
    values,
    isSolved: at > 0,
  }));
  const { x, y, xOf, yOf } = planAttemptPlot(goals, attempts);
  const isWithin = ([from, to]: number[], value: number) => value >= from && value <= to;
  expect(attempts.map((one) => isWithin(x.target, xOf(one)) && isWithin(y.target, yOf(one)))).toEqual([
    false,
    true,
  ]);
  expect(x.label).toBe(label);
});
