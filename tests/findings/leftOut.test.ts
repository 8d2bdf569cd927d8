/** A time or a cost says nothing about the work that was not served, so failing must never look good. */
import { describe, expect, it } from 'vitest';
import { describeLeftOut, noteLeftOut, readLeftOut } from '../../src/analysis/statistics/leftOut.ts';
import { comparedIn, measureOfMetric } from '../../src/analysis/studies/scaling/experiment.ts';
import { judgePoint, type Result } from '../../src/findings/judge.ts';
import { markWinner } from '../../src/findings/scores.ts';
import { headlineOf, lineOf, time } from './general/lines.ts';

const less = { better: 'less' } as const;
const failing = (percent: number) =>
  percent > 0 ? { leftOut: { percent, clause: 'of requests fail' } } : {};
const result = (mean: number, percent = 0): Result => ({ outcomes: [mean, mean], ...failing(percent) });

describe('a share', () => {
  it('is read from a metric of the work that is left out or served', () => {
    const declared = { metric: 'environment.share', clause: 'of it is lost' };
    expect(readLeftOut(declared, () => 30)?.percent).toBe(30);
    expect(readLeftOut({ ...declared, isServed: true }, () => 30)?.percent).toBe(70);
    expect([0, NaN].map((share) => readLeftOut(declared, () => share))).toEqual([undefined, undefined]);
  });

  it('stands beside a figure from 5% on', () => {
    expect([5, 5.6, 99.7].map((percent) => noteLeftOut(failing(percent)))).toEqual([
      undefined,
      '6% of requests fail',
      '99.7% of requests fail',
    ]);
  });

  it.each([
    [[0, 1.5], undefined],
    [[0.5, 3], '3% of requests fail for B and 0.5% for A'],
    [[20, 20], '20% of requests fail for A and 20% for B'],
    [[0, 79, 10, 20], '79% of requests fail for B and 0% for A'],
  ])('is named for designs that leave out %j', (percents, text) => {
    const designs = percents.map((percent, i) => ({ ...failing(percent), name: 'ABCD'[i] }));
    expect(describeLeftOut(designs)).toBe(text);
  });
});

describe('a lead', () => {
  it.each([
    [[result(1, 79), result(9, 0.5)], { kind: 'unequal', lines: [0, 1] }],
    [[result(1, 3), result(9)], { kind: 'unequal', lines: [0, 1] }],
    [[result(1, 30), result(1)], { kind: 'unequal', lines: [0, 1] }],
    [[result(1, 30), result(5, 30), result(9)], { kind: 'unequal', lines: [0, 2] }],
    [[result(1, 1.5), result(9)], { kind: 'winner', line: 0 }],
    [[result(1, 30), result(9, 30)], { kind: 'winner', line: 0 }],
    [[result(9, 79), result(1)], { kind: 'winner', line: 1 }],
  ])('needs about as much work served (%#)', (designs, verdict) => {
    expect(judgePoint(designs, less)).toEqual(verdict);
  });

  it.each([
    [{ unit: 's', better: 'less' }, 'Faster', 'Fastest'],
    [{ unit: 'ms', better: 'less', kind: 'time' }, 'Faster', 'Fastest'],
    [{ unit: 'tokens', better: 'less', kind: 'cost' }, 'Cheaper', 'Cheapest'],
    [{ unit: '', better: 'less' }, 'Better', 'Best'],
    [{ unit: 's', better: 'more' }, 'Better', 'Best'],
  ] as const)('in %j is marked %s or %s, whatever the label', (metric, ofTwo, ofThree) => {
    const compared = comparedIn(measureOfMetric({ id: 'a.b', label: 'Cost of the time', ...metric }));
    const marksOf = (...means: number[]) =>
      markWinner(
        means.map((mean) => result(mean)),
        metric,
        compared,
      ).filter(Boolean);
    expect([marksOf(1, 9), marksOf(1, 5, 9)]).toEqual([[ofTwo], [ofThree]]);
  });
});

describe('the headline', () => {
  const design = (label: string, means: number[], percent: number) =>
    lineOf(label, means, { samples: means.map((_, i) => ({ at: 2 ** i, means: {}, ...failing(percent) })) });

  it('begins with the failures, and names no winner that serves less', () => {
    expect(headlineOf(time, [design('A', [1, 1, 1], 79), design('B', [9, 9, 9], 0.5)])).toBe(
      'At 2 agents, 79% of requests fail for A and 0.5% for B. More agents make little difference to the time.',
    );
  });

  it('still names a winner that serves more', () => {
    expect(headlineOf(time, [design('A', [9, 9, 9], 79), design('B', [1, 1, 1], 0)])).toMatch(
      /^At 2 agents, 79% of requests fail for A and 0% for B\. B beats A at every size/,
    );
  });

  it('says what a lone design leaves out', () => {
    expect(headlineOf(time, [design('A', [8, 4, 2], 70)])).toBe(
      'At 2 agents, 70% of requests fail. Doubling the group roughly halves the time.',
    );
  });
});
