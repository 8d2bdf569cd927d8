import { lab } from 'd3';
import { describe, expect, it } from 'vitest';
import { compareDesigns } from '../../../../src/analysis/studies/sweep/comparison.ts';
import { gradeAgainstRange, gradeValue } from '../../../../src/analysis/studies/sweep/guess.ts';
import { type HeadlineKind, writeHeadline } from '../../../../src/analysis/studies/sweep/headline.ts';
import type { Headline } from '../../../../src/analysis/studies/sweep/headlineParts.ts';
import { describeColumn, describeMap } from '../../../../src/analysis/studies/sweep/summary.ts';
import type { Sample, Sweep } from '../../../../src/analysis/studies/sweep/sweep.ts';
import { winnerCells } from '../../../../src/app/views/sweep/draw/cells.ts';
import { curveSeries } from '../../../../src/app/views/sweep/draw/curve.ts';
import { palette } from '../../../app/views/helpers.ts';

const sweep: Sweep = {
  axis: { path: 'agents', label: 'Nodes', values: [2, 4, 8, 16], phrase: '# nodes' },
  designs: [
    { id: 'a', label: 'Alpha' },
    { id: 'b', label: 'Beta' },
  ],
  metric: { id: 'score', label: 'Score', unit: '%', better: 'more', margin: 3 },
};

const sample = (design: string, at: number, pattern: (number | null)[]): Sample => ({
  design,
  at,
  means: {},
  outcomes: Array.from({ length: 12 }, (_, seed) => pattern[seed % pattern.length]),
});
const line = (design: string, means: number[]) =>
  means.map((mean, i) => sample(design, sweep.axis.values[i], [mean]));
const column = (a: (number | null)[], b: (number | null)[]) =>
  compareDesigns(sweep, [sample('a', 2, a), sample('b', 2, b)]).columns[0];

describe('verdict', () => {
  it('is a tie only if the whole interval is within the margin', () => {
    expect(column([50, 51], [50]).verdict?.kind).toBe('tie');
    expect(column([11, 90], [50]).verdict?.kind).toBe('inconclusive');
  });

  it('reports the lead on seeds that did not select the winner', () => {
    expect(describeColumn(sweep, column([60, 60, 99], [50]))).toBe(
      'Score with 2 nodes: 60% for Alpha, 50% for Beta. Alpha led the next best by 10.0 points.',
    );
  });

  it('names no winner if the reported seeds contradict the selection', () => {
    expect(column([40, 40, 99], [50]).verdict?.kind).toBe('inconclusive');
  });

  it('pairs seeds, so that shared noise cancels', () => {
    expect(column([15, 95], [10, 90]).verdict).toMatchObject({ kind: 'winner', lead: { mean: 5, half: 0 } });
  });

  it('does not average over only the runs that finished', () => {
    expect(describeColumn(sweep, column([99, null], [50]))).toContain(
      'no result in 4 of 8 runs for Alpha, 50% for Beta. Only Beta',
    );
    expect(column([null], [null]).verdict?.kind).toBe('inconclusive');
  });
});

describe('guess', () => {
  it('is right within the tie margin or the confidence interval', () => {
    const [precise, noisy] = column([60], [10, 90]).results;
    expect([56, 62, 64].map((guess) => gradeValue(sweep.metric, guess, precise))).toEqual([
      'too low',
      'right',
      'too high',
    ]);
    expect(gradeValue(sweep.metric, 64, noisy)).toBe('right');
  });

  it('of an optimum is right for every value that the best does not clearly beat', () => {
    const comparison = compareDesigns(sweep, [...line('a', [20, 70, 69, 30]), ...line('b', [5, 5, 5, 5])]);
    const { range = [0, 0] } = writeHeadline(comparison, 'optimum', { design: 'a' }) ?? {};
    expect(sweep.axis.values.map((at) => gradeAgainstRange(at, range))).toEqual([
      'too low',
      'right',
      'right',
      'too high',
    ]);
  });
});

it('shades a larger lead more deeply on a Map', () => {
  const comparison = compareDesigns(sweep, [...line('a', [55, 55, 70, 95]), ...line('b', [50, 50, 50, 50])]);
  const scheme = winnerCells(sweep, palette, [comparison]);
  const [first, ...others] = comparison.columns.map((one) => lab(scheme.content(one).fill).l);
  expect(others[0]).toBe(first);
  expect(others[1]).toBeLessThan(first);
  expect(others[2]).toBeLessThan(others[1]);
  expect(scheme.legend.at(-1)?.label).toBe('Lead: 5.0 points to 45.0 points');
});

describe('headline', () => {
  const join = (headline: Headline | null) =>
    [headline?.answer, headline?.details].filter(Boolean).join(' | ');
  const subject = { design: 'a', reference: 'b', at: 16, replies: { ahead: 'Yes', behind: 'No' } } as const;

  it.each<[HeadlineKind, number[], string]>([
    [
      'winner',
      [70, 60, 40, 30],
      'With 2 to 4 nodes, Alpha did best. | Score came to 60% with 4 nodes, against 50% for Beta. With 8 to 16 nodes, Beta did best.',
    ],
    ['winner', [50, 51, 49, 50], 'Alpha and Beta tied throughout. | Score came to 50% with 16 nodes.'],
    ['contrast', [60, 60, 60, 70], 'Yes. Alpha beat Beta. | Score came to 70% with 16 nodes, against 50%.'],
    [
      'contrast',
      [60, 50, 40, 30],
      'No. Alpha did worse than Beta. | Score came to 30% with 16 nodes, against 50%. With 2 nodes, Alpha was ahead instead.',
    ],
    ['contrast', [50, 50, 50, 51], 'Alpha tied with Beta. | Score came to about 51% with 16 nodes.'],
    [
      'zero',
      [0, 0, 5, 9],
      'Score stayed at 0% up to 4 nodes for Alpha. | Score ranged from 9% to 50% with 16 nodes.',
    ],
    [
      'threshold',
      [99, 98, 5, 4],
      'Alpha did sharply worse with 8 nodes. | Score went from 98% to 5% between 4 and 8 nodes. With 8 nodes, Beta beat Alpha.',
    ],
    ['optimum', [20, 70, 69, 30], 'For Alpha, score peaked at 70% with 4 to 8 nodes.'],
    [
      'growth',
      [1, 4, 16, 64],
      'For Alpha, score grew quadratically, not exponentially: 4× per doubling from 8 to 16 nodes.',
    ],
    ['growth', [0.2, 0.4, 1.6, 25.6], 'For Alpha, score grew 16× per doubling from 8 to 16 nodes.'],
  ])('%s template for %j', (kind, means, text) => {
    const comparison = compareDesigns(sweep, [...line('a', means), ...line('b', [50, 50, 50, 50])]);
    expect(join(writeHeadline(comparison, kind, subject))).toBe(text);
  });

  it('does not call a significant lead within the tie margin a win', () => {
    const samples = sweep.axis.values.flatMap((at) => [sample('a', at, [51, 54.5]), sample('b', at, [50])]);
    const answer = (kind: HeadlineKind) =>
      writeHeadline(compareDesigns(sweep, samples), kind, subject)?.answer;
    expect(answer('contrast')).toBe('Alpha came only slightly ahead of Beta.');
    expect(answer('winner')).toBe('Alpha came only slightly ahead throughout.');
  });

  it('compares the smallest good team with the stronger baseline', () => {
    const teams = {
      ...sweep,
      designs: [sweep.designs[0]],
      baselines: [
        { id: 'w', label: 'Weak' },
        { id: 's', label: 'Strong' },
      ],
    };
    const against = (strong: number) =>
      join(
        writeHeadline(
          compareDesigns(teams, [
            ...line('a', [40, 80, 81, 70]),
            sample('w', 1, [30]),
            sample('s', 1, [strong]),
          ]),
          'baseline',
          subject,
        ),
      );
    expect(against(60)).toBe(
      'Yes. Alpha with 4 nodes beat Strong. | Score came to 80%, against 60%. With 16 nodes, Alpha got worse.',
    );
    expect(against(81)).toBe(
      'The best team tied with Strong. | Score came to 81% with 8 nodes, against 81%. It beat Weak.',
    );
  });

  it('fills the gaps of a curve with provisional points, which have no interval', () => {
    const provisional = line('a', [1, 2, 3]).map((one) => ({ ...one, outcomes: one.outcomes.slice(0, 1) }));
    const [{ y, low }] = curveSeries(compareDesigns(sweep, line('a', [70])), provisional);
    expect(y).toEqual([70, 2, 3, Number.NaN]);
    expect(low).toEqual([70, Number.NaN, Number.NaN, Number.NaN]);
  });

  it('waits for every point, while the curve leaves a gap', () => {
    const partial = compareDesigns(sweep, [
      ...line('a', [70, 60, 40, 30]).toSpliced(1, 1),
      ...line('b', [50, 50, 50, 50]),
    ]);
    expect(writeHeadline(partial, 'winner', subject)).toBeNull();
    expect(curveSeries(partial)[0].y).toEqual([70, Number.NaN, 40, 30]);
    expect(describeMap([partial])).toBe('Of 3 settings, Beta did best in 2 and Alpha did best in 1.');
  });
});
