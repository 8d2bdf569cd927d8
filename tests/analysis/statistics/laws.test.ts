import { expect, it } from 'vitest';
import { fitExponent } from '../../../src/analysis/statistics/scaling/exponent.ts';
import { allLaws } from '../../../src/analysis/statistics/scaling/laws.ts';
import {
  groupByValue,
  type Measurement,
  noiseScales,
  poolSizes,
  relativeErrors,
  varianceOfMean,
} from '../../../src/analysis/statistics/scaling/sizes.ts';
import { expectClose } from '../../helpers/layers.ts';
import { findShape } from '../../helpers/shape.ts';

const sizes = [4, 6, 9, 16, 25, 40];
const measure = (means: number[], spreads = [0]): Measurement[] =>
  means.flatMap((mean, i) => spreads.map((spread): Measurement => [2 ** i, mean + spread]));

// The last column has parameters with which the law would only imitate a simpler one over these sizes.
it.each<[formula: string, (n: number) => number, parameters: number[], imitations: number[][]]>([
  ['a·n + b', (n) => 2 * n - 6, [2, -6], [[2, -7]]],
  [
    'a·n·ln n + b·n',
    (n) => n * (2 * Math.log(n) - 2),
    [2, -2],
    [
      [2, 8],
      [2, -2.3],
    ],
  ],
  ['a·(n − b)²', (n) => 2 * (n - 3) ** 2, [2, 3], [[2, 3.1]]],
  ['a·n² + b', (n) => 2 * n * n + 3200, [2, 3200], [[2, 3201]]],
  ['a·n² + b·n', (n) => 3 * n * n + 20 * n, [3, 20], [[3, 21]]],
  ['a·n^b', (n) => 3 * Math.sqrt(n), [3, 0.5], []],
  ['a·e^(b·n)', (n) => 3 * Math.exp(0.08 * n), [3, 0.08], [[3, 0.07]]],
  ['limit + a·e^(−n/scale)', (n) => 9 - 4 * Math.exp(-n / 25), [9, -4, 25], [[9, -4, 31]]],
  ['limit + a·n^(−b)', (n) => 9 - 4 * n ** -0.6, [9, -4, 0.6], [[9, -4, 0.5]]],
  [
    'a/n + b',
    (n) => 1 / n + 0.5,
    [1, 0.5],
    [
      [1, 0],
      [0, 1],
    ],
  ],
  [
    'a/n + b + c·n',
    (n) => 10 / n + 3 + n / 2,
    [10, 3, 0.5],
    [
      [8, 3, 0.5],
      [800, 3, 0.5],
    ],
  ],
  [
    'γn / (1 + α(n − 1))',
    (n) => (30 * n) / (n + 9),
    [0.1, 3],
    [
      [1, 3],
      [0.002, 3],
    ],
  ],
  ['γn / (1 + α(n − 1) + βn(n − 1))', (n) => (300 * n) / (n * n + 9 * n + 90), [0.1, 0.01, 3], [[0.1, 0, 3]]],
  ['limit / (1 + (knee/n)^sharpness)^(1/sharpness)', (n) => (8 * n) / Math.hypot(n, 10), [8, 10, 2], []],
  ['limit·min(1, n/knee)', (n) => Math.min(6, n / 2), [6, 12], []],
])(
  '%s recovers its parameters, ignoring an outlier of no weight',
  (formula, truth, parameters, imitations) => {
    const law = allLaws.find((one) => one.formula === formula) ?? expect.unreachable();
    const data = sizes.map((x) =>
      x === 9 ? { x, y: 2 * truth(x), weight: 1e-9 } : { x, y: truth(x), weight: 1 },
    );
    expect(law.fit(data, {})).toEqual(parameters.map((value) => expect.closeTo(value, 2)));
    expect(law.model(parameters, 100)).toBeCloseTo(truth(100), 6);
    expect([parameters, ...imitations].filter((one) => law.isGenuine?.(one, 40, 4) ?? true)).toEqual([
      parameters,
    ]);
  },
);

it('shrinks each size’s variance towards the pooled one, which counts as five runs', () => {
  const groups = groupByValue([
    [1, 9],
    [1, 11],
    [2, 16],
    [2, 20],
    [2, 24],
    [3, NaN],
  ]);
  const pooled = (0.02 + 0.08) / 3;
  expectClose(groups.map(varianceOfMean), [1, 16 / 3]);
  expectClose(
    relativeErrors(groups, noiseScales(groups)),
    [(0.02 + 5 * pooled) / 6 / 2, (0.08 + 5 * pooled) / 7 / 3].map(Math.sqrt),
  );
  expect(noiseScales(groups, { max: 100 })).toEqual([20, 20]);
});

it.each([
  ['logarithmic', (i: number) => 5 * 1.01 ** i],
  ['linear', (i: number) => i - 7],
])('pools 601 sizes in threes on a %s scale', (_scale, sizeAt) => {
  const pooled = poolSizes(Array.from({ length: 601 }, (_, i): Measurement => [sizeAt(i), i]));
  expect(pooled).toHaveLength(201);
  expect(pooled[100].values).toEqual([299, 300, 301]);
});

// A single run has an assumed noise of 1.5%, with two degrees of freedom for each size: t(4) = 2.78, t(6) = 2.45.
// Two runs at ±1 have a standard error of about 1, and t(2) = 4.30.
it.each([
  { means: [100, 106], trend: 'flat' },
  { means: [100, 106.2], trend: 'rises' },
  { means: [100, 105.3, 100], trend: 'flat' },
  { means: [100, 105.5, 100], trend: 'peaks' },
  { means: [100, 94], spreads: [-1, 1], trend: 'flat' },
  { means: [100, 93.8], spreads: [-1, 1], trend: 'falls' },
  { means: [100, 102], spreads: [-3.2, 3.2], trend: 'unclear' },
  { means: [100, 103], spreads: [0, 0], trend: 'flat' },
  { means: [100, 95, 100], spreads: [0, 0], trend: 'dips' },
  { means: [100, 96, 100], spreads: [0, 0], trend: 'flat' },
  { means: [100, 110, 90, 100], spreads: [0, 0], trend: 'unclear' },
  { means: [50, 100, 103], spreads: [0, 0], trend: 'rises', levelFrom: 2 },
  { means: [50, 100, 104], spreads: [0, 0], trend: 'rises' },
  { means: [92, 100, 103], spreads: [0, 0], trend: 'rises' },
])('a shape needs a change beyond its noise: %j', ({ means, spreads, ...expected }) => {
  const { trend, levelFrom } = findShape(measure(means, spreads));
  expect({ trend, levelFrom }).toEqual(expected);
});

it.each([
  { spreads: [0], drift: 1 },
  { spreads: [-0.2, 0.2], drift: 1 },
  { spreads: [-0.25, 0.25], drift: 0 },
])(
  'an exponent’s interval includes its drift from 1 to 2 if that exceeds the noise: %j',
  ({ spreads, drift }) => {
    const half = 12.706 / Math.sqrt(12) + drift;
    expect(fitExponent(groupByValue(measure([1, 2, 8], spreads)))).toEqual({
      value: expect.closeTo(1.5),
      low: expect.closeTo(1.5 - half),
      high: expect.closeTo(1.5 + half),
    });
  },
);
