/** When a formula, a prediction or a lead is stated and when none is, on both sides of each limit. */
import { describe, expect, it } from 'vitest';
import { compareSpeedups } from '../../../src/analysis/statistics/scaling/compareGroups.ts';
import { guessShareOptions } from '../../../src/analysis/statistics/scaling/fit.ts';
import { createCurve } from '../../../src/analysis/studies/scaling/curve.ts';
import { describePrediction } from '../../../src/analysis/studies/scaling/findings.ts';
import { describeAgreement, matchFormula } from '../../../src/analysis/studies/scaling/formula.ts';
import { predictByFormula, predictLevel } from '../../../src/analysis/studies/scaling/prediction.ts';
import { around, curveOf, subject } from './scalingHelpers.ts';

describe('a formula', () => {
  const line = { label: '', x: [1, 2, 8], y: [10, 100, 400] };

  it.each<[number[], number, string, string | undefined]>([
    [[10, 100], 0, '', 'exactly'],
    [[10, 105], 0, '', 'within 5%'],
    [[10, 105.1], 0, '', undefined],
    [[11, 100], 0, '%', 'within 1 point'],
    [[11.1, 100], 0, '', undefined],
    [[10, 102.25], 0, '%', 'within 2.3 points'],
    [[10, 114.2], 10, '', 'within 15%'],
    [[10, 115.1], 10, '', undefined],
    [[10], 0, '', undefined],
    [[10, 100, 150], 0, '', undefined],
  ])('matches %j ± %d%s: %s', (means, half, unit, agreement) => {
    const matched = matchFormula(line, curveOf(means, {}, half).points, unit);
    expect(matched && describeAgreement(matched)).toBe(agreement && `Matches the simulation ${agreement}`);
  });

  it('scales its miss and the noise to a prediction, and makes none that is too wide', () => {
    const predict = (half: number, far = 400) =>
      predictByFormula(
        { ...line, y: [100, 100, far], miss: 0, isInPoints: false },
        curveOf([100, 102], {}, half).points,
        8,
        { max: 410 },
      );
    expect(predict(1)).toEqual({ n: 8, value: 400, low: 388, high: 410 });
    expect(predict(1, 25)).toEqual({ n: 8, ...around(25, 1.5) });
    expect([predict(48)?.low, predict(49), predict(0, 0)]).toEqual([200, undefined, undefined]);
  });
});

it('predicts a level only if it predicted its last point', () => {
  const predict = (last: number, half: number) =>
    predictLevel(curveOf([1, 100, 100, last], { levelFrom: 2 }, half), 8, {});
  expect([predict(103, 1), predict(106, 1), predict(106, 6)]).toEqual([
    { n: 8, ...around(101, 4) },
    undefined,
    { n: 8, ...around(102, 12) },
  ]);
  expect([0, 1].map((half) => describePrediction({ n: 8, ...around(5, half) }, subject))).toEqual([
    'Predicted for 8 agents: 5.',
    'Predicted for 8 agents: 5 (4 to 6).',
  ]);
});

it('gives a point an interval that crosses 0 only if its values do, and none from one run', () => {
  const { points } = createCurve('', [
    [1, 0],
    [1, 2],
    [2, -1],
    [2, 1],
    [3, 5],
  ]);
  expect(points.map(({ low }) => low)).toEqual([0, expect.closeTo(-12.7, 1), Number.NaN]);
});

it.each<[string, number[], number | undefined]>([
  ['Accuracy', [0, 1], 1],
  ['hits %', [0.5, 100], 100],
  ['success', [101], undefined],
  ['success', [-1], undefined],
  ['reward', [0.5], undefined],
])('bounds %s of %j at %s', (name, values, max) => {
  expect(
    guessShareOptions(
      name,
      values.map((value) => [1, value]),
    ).bounds,
  ).toEqual(max && { min: 0, max });
});

describe('two systems', () => {
  const compare = (kind: string, ...groups: [number, number][][]) =>
    compareSpeedups(
      groups.map((pairs, i) => ({ name: 'abc'[i], pairs })),
      kind,
      'n',
    );
  const base: [number, number][] = [
    [1, 10],
    [4, 20],
  ];

  it.each<[string, [number, number][], string]>([
    [
      'rate',
      [
        [1, 10],
        [4, 21.9],
        [8, 99],
      ],
      '"b" and "a" scale about equally: from n = 1 to 4, their speedups are 2.2 and 2.',
    ],
    [
      'rate',
      [
        [1, 10],
        [4, 23],
      ],
      '"b" scales better than "a": from n = 1 to 4, their speedups are 2.3 and 2. Without repeats, the noise is unknown.',
    ],
    [
      'rate',
      [
        [1, 10],
        [4, 26],
        [4, 34],
      ],
      '"b" scales better than "a": from n = 1 to 4, their speedups are 3 and 2.',
    ],
    [
      'rate',
      [
        [1, 10],
        [4, 24],
        [4, 36],
      ],
      '"b" and "a" are too close to call: from n = 1 to 4, their speedups are 3 and 2.',
    ],
    [
      'rate',
      [
        [1, 1],
        [1, 27],
        [4, 400],
        [4, 460],
      ],
      '"b" and "a" are too close to call: from n = 1 to 4, their speedups are 31 and 2.',
    ],
    [
      'time',
      [
        [1, 90],
        [4, 30],
      ],
      '"b" scales better than "a": from n = 1 to 4, their speedups are 3 and 0.5. At 4, "a" is still the faster. Without repeats, the noise is unknown.',
    ],
    [
      'cost',
      [
        [1, 10],
        [4, 90],
      ],
      '',
    ],
    [
      'rate',
      [
        [1, 10],
        [8, 90],
      ],
      '',
    ],
    [
      'rate',
      [
        [1, 0],
        [4, 90],
      ],
      '',
    ],
  ])('are ranked by a %s of %j only beyond the noise', (kind, pairs, sentence) => {
    expect([compare(kind, base, pairs), compare(kind, pairs)]).toEqual([sentence, '']);
  });

  it('are compared up to a size at which a third has no throughput', () => {
    const line = (...values: number[]) => values.map((value, i): [number, number] => [2 ** i, value]);
    expect(compare('rate', line(10, 20, 8), line(10, 20, 40), line(10, 5, 0))).toMatch(
      /^"b" scales better than "a": from n = 1 to 4, their speedups are 4 and 0.8\./,
    );
  });
});
