import { range } from 'd3';
import { expect, it } from 'vitest';
import { forecastAttempts } from '../../../src/analysis/attempts/forecast.ts';
import { sampled } from '../../helpers/sample.ts';
import { evaluate, generators } from './generators.ts';

const EVALUATIONS = 10;

const kinds = sampled(Object.entries(generators), ([name]) => name, 4);

// With this many tasks, the model's own error is as large as the noise or larger.
it.each(kinds)('the interval of a vote holds for %s', (_, generate) => {
  const held = range(EVALUATIONS).filter((seed) => {
    const { tallies, vote } = evaluate(generate, { tasks: 1000, pilot: 5, n: 32, seed });
    const [forecast] = forecastAttempts(tallies, true, [32]);
    return Number(forecast.vote?.low) <= vote && vote <= Number(forecast.vote?.high);
  });
  // An interval that holds 90% of the time has fewer hits than this in 1.3% of cases.
  expect(held.length).toBeGreaterThanOrEqual(7);
});

it('the interval of a vote stays wide enough on 100,000 attempts with four options', () => {
  const generate = generators['four options with equally likely wrong ones'];
  const { tallies, vote } = evaluate(generate, { tasks: 20_000, pilot: 5, n: 64, seed: 1 });
  const [one, many] = forecastAttempts(tallies, true, [1, 64]);
  expect(vote - Number(many.vote?.value)).toBeGreaterThan(2);
  expect(many.vote?.high).toBeGreaterThan(vote);
  expect(Number(one.vote?.high) - Number(one.vote?.low)).toBeLessThan(2);
});

it.each([30, 200, 1000])('the interval of pass@64 holds if a fifth of %i tasks are impossible', (tasks) => {
  const held = range(EVALUATIONS).filter((seed) => {
    const generate = generators['a fifth of the tasks impossible'];
    const { tallies, pass } = evaluate(generate, { tasks, pilot: 5, n: 64, seed });
    const [forecast] = forecastAttempts(tallies, false, [64]);
    return forecast.pass.low <= pass && pass <= forecast.pass.high;
  });
  expect(held.length).toBeGreaterThanOrEqual(7);
});

it('gives the middle of the range as the value of pass@n and of a checker', () => {
  const generate = generators['a fifth of the tasks impossible'];
  const { tallies } = evaluate(generate, { tasks: 200, pilot: 5, n: 64, seed: 1 });
  const [{ pass, checked }] = forecastAttempts(tallies, false, [64], { catches: 0.9, alarms: 0.1 });
  for (const { value, low, high } of [pass, checked!]) expect(value).toBe((low + high) / 2);
});

it('the low end of pass@64 comes near the truth once there are enough tasks to show that some are impossible', () => {
  const generate = generators['a fifth of the tasks impossible'];
  const { tallies, pass } = evaluate(generate, { tasks: 20_000, pilot: 5, n: 64, seed: 1 });
  const [forecast] = forecastAttempts(tallies, false, [64]);
  expect(Math.abs(forecast.pass.low - pass)).toBeLessThan(2);
});
