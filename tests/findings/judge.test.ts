import { randomLcg, randomNormal, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { compareOutcomes } from '../../src/analysis/statistics/outcomes.ts';
import { judgePoint, type Rules } from '../../src/findings/judge.ts';

const more: Rules = { better: 'more' };
const percent: Rules = { better: 'more', isPercent: true };
const exact = (value: number): number[] => [value, value];
/** Five seeds with this mean and a standard error of 1, so that a gap equals its t statistic. */
const noisy = (mean: number): number[] => [-3, -1, 0, 1, 3].map((noise) => mean + noise);

const relate = (a: number[], b: number[], rules: Rules) =>
  compareOutcomes({ outcomes: a }, { outcomes: b }, rules);

const judge = (designs: number[][], rules: Rules) =>
  judgePoint(
    designs.map((outcomes) => ({ outcomes })),
    rules,
  );

describe('a lead', () => {
  it('goes to the higher or the lower result, as the measure demands', () => {
    const designs = [exact(100), exact(200), exact(150)];
    expect(judge(designs, more)).toEqual({ kind: 'winner', line: 1 });
    expect(judge(designs, { better: 'less' })).toEqual({ kind: 'winner', line: 0 });
  });

  it('needs more than a tenth, or two points of a percentage', () => {
    expect([109, 111].map((value) => relate(exact(value), exact(100), more))).toEqual(['tied', 'ahead']);
    expect([52, 53].map((value) => relate(exact(50), exact(value), percent))).toEqual(['tied', 'behind']);
  });

  // With four degrees of freedom, the two-sided critical t is 2.776 at 5%, and 5.068 at 5% ÷ 7.
  it('allows for seven comparisons', () => {
    const zero = Array<number>(5).fill(0);
    expect([5, 5.1].map((gap) => relate(noisy(gap), zero, more))).toEqual(['unknown', 'ahead']);
  });

  it('is not hidden by one very slow run', () => {
    const slow = [0.6, 0.9, 0.7, 1.1, 0.8, 0.7, 1, 15];
    expect(judge([slow.map(() => 0.05), slow], { better: 'less' })).toEqual({ kind: 'winner', line: 0 });
  });

  it('never contradicts the means', () => {
    const mostlyLower = [...Array<number>(47).fill(1), 1000];
    expect(relate(mostlyLower, Array<number>(48).fill(10), more)).toBe('unknown');
  });

  it('needs several designs, several seeds, and a result of each', () => {
    expect(judge([exact(1)], more)).toBeUndefined();
    expect(judge([exact(1), []], more)).toBeUndefined();
    expect(judge([[1], [9]], more)?.kind).toBe('close');
  });
});

describe('no lead', () => {
  it.each<[string, number[][], Rules]>([
    ['succeed', [exact(97), exact(98)], percent],
    ['succeed', [exact(3), exact(4)], { ...percent, better: 'less' }],
    ['fail', [exact(3), exact(4)], percent],
    ['tie', [exact(50), exact(51)], percent],
    ['tie', [exact(97), exact(98)], { ...percent, isNeutral: true }],
    [
      'tie',
      [
        [0, 100, 100, 0],
        [0, 100, 100, 0],
      ],
      percent,
    ],
    [
      'close',
      [
        [20, 80, 50],
        [70, 30, 40],
      ],
      percent,
    ],
  ])('is “%s” for %j', (kind, designs, rules) => {
    expect(judge(designs, rules)).toEqual({ kind, lines: [0, 1] });
  });

  it('says if two equal designs beat a third', () => {
    const designs = [7, 3, 3].map((cost) => [cost, cost, cost]);
    expect(judge(designs, { better: 'less' })).toEqual({
      kind: 'tie',
      lines: [1, 2],
      beatsOthers: true,
    });
  });

  it('is a tie between two equal designs, even if a third is too noisy to place', () => {
    const designs = [
      [190, 190, 190],
      [120, 300, 200],
      [190, 190, 190],
    ];
    expect(judge(designs, { better: 'less' })).toEqual({ kind: 'tie', lines: [0, 2] });
  });
});

it.each<[string, Rules, (noise: number) => number]>([
  ['percentages', percent, (noise) => 50 + 10 * noise],
  ['skewed times', { better: 'less' }, (noise) => Math.exp(noise)],
  ['runs that succeed or fail', percent, (noise) => (noise > 0 ? 100 : 0)],
])('identical designs have a false winner at under 1.5%% of settings, for %s', (_, rules, outcomeOf) => {
  const draw = randomNormal.source(randomLcg(0.5))();
  const design = (): number[] => range(8).map(() => outcomeOf(draw()));
  // The rule allows 5% ÷ 7, which is 14 of 2,000 with a standard deviation of 4.
  const winners = range(2000).filter(() => judge([design(), design()], rules)?.kind === 'winner');
  expect(winners.length).toBeLessThan(30);
});
