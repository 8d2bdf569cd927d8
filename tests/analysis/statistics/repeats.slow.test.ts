import { range } from 'd3';
import { expect, it } from 'vitest';
import { describeVerdict } from '../../../src/analysis/statistics/scaling/describe.ts';
import { fitScaling, type ValueKind } from '../../../src/analysis/statistics/scaling/fit.ts';
import type { Measurement } from '../../../src/analysis/statistics/scaling/sizes.ts';
import { Chance } from '../../../src/engine/math/chance.ts';
import { findShape } from '../../helpers/shape.ts';

type Curve = (n: number) => number;

const amdahl: Curve = (n) => (50 * n) / (1 + 0.02 * (n - 1));

/** Three to eight sizes, of which none, some or all are repeated, with up to 40% noise. */
function measure(curve: Curve, seed: number): Measurement[] {
  const chance = new Chance(seed, 'repeats');
  const sizes = 3 + chance.below(6);
  const repeatedShare = chance.uniform() ** 2;
  const noise = 0.4 * chance.uniform();
  return range(sizes).flatMap((i) => {
    const n = Math.round(64 ** (i / (sizes - 1)));
    const runs = chance.flip(repeatedShare) ? 2 + chance.below(3) : 1;
    return range(runs).map((): Measurement => [n, curve(n) * chance.logNormal(0, noise)]);
  });
}

/** Exact values, but for two runs at one agent that miss by `spread` either way. */
const repeatFirst = (curve: Curve, spread: number): Measurement[] => [
  [1, curve(1) * (1 - spread)],
  [1, curve(1) * (1 + spread)],
  ...[2, 4, 8, 16, 32, 64].map((n): Measurement => [n, curve(n)]),
];

it.each([0.02, 0.2, 0.4])('sees a 28-fold rise although the only repeats miss by %d', (spread) => {
  const { fits, shape } = fitScaling(repeatFirst(amdahl, spread));
  expect(shape.trend).toBe('rises');
  expect(fits[0].predict(64) / fits[0].predict(1)).toBeGreaterThan(15);
});

it('ranks an exact law above a line that two noisy runs would excuse', () => {
  const { fits } = fitScaling(repeatFirst((n) => n / (1 + 0.06 * (n - 1)), 0.16));
  expect(fits[0]).toMatchObject({ law: 'amdahl', parameters: { alpha: { value: expect.closeTo(0.06, 3) } } });
});

it.each<[string, ValueKind, Curve]>([
  ['a speed-up', 'rate', amdahl],
  ['a rise to a plateau', 'rate', (n) => Math.min(n, 8)],
  ['a falling time', 'time', (n) => 1 / amdahl(n)],
  ['a quadratic cost', 'cost', (n) => n * n],
])('never calls %s constant, whatever the pattern of repeats', (_, kind, curve) => {
  const constant = range(100).filter(
    (seed) => describeVerdict(fitScaling(measure(curve, seed), { kind })) === 'Constant',
  );
  expect(constant).toEqual([]);
});

it('seldom finds a trend in constant values with a single repeat', () => {
  const trends = range(400).map((seed) => {
    const chance = new Chance(seed, 'constant');
    return findShape([1, 1, 2, 4, 8, 16, 32].map((n) => [n, chance.logNormal(0, 0.2)])).trend;
  });
  // The two tests have levels of 5% and 1%.
  expect(trends.filter((trend) => trend === 'rises' || trend === 'falls').length).toBeLessThan(0.08 * 400);
});
