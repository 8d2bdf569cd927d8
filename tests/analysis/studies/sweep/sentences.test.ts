import { expect, it } from 'vitest';
import { compareDesigns } from '../../../../src/analysis/studies/sweep/comparison.ts';
import { formatPair, quoteSpread } from '../../../../src/analysis/studies/sweep/figures.ts';
import { gradeValue } from '../../../../src/analysis/studies/sweep/guess.ts';
import { answerGuess } from '../../../../src/analysis/studies/sweep/guessHeadline.ts';
import { type HeadlineKind, writeHeadline } from '../../../../src/analysis/studies/sweep/headline.ts';
import type { Subject } from '../../../../src/analysis/studies/sweep/headlineParts.ts';
import {
  describeColumn,
  describeMap,
  describeSeeds,
} from '../../../../src/analysis/studies/sweep/summary.ts';
import type { SweepMetric } from '../../../../src/analysis/studies/sweep/sweep.ts';

const metric: SweepMetric = {
  id: 'score',
  label: 'Score',
  unit: '%',
  better: 'more',
  margin: 2,
  averaged: true,
};
const subject: Subject = { design: 'A', reference: 'B', at: 2, replies: { ahead: 'Yes', behind: 'No' } };

/** Each design's results with 2, 4, 8, … agents: one value for all six seeds, or one for each. "Solo" is a baseline. */
type Table = Record<string, (number | null | (number | null)[])[]>;

const noisy = (mean: number) => [-20, 20, 0, -20, 20, 0].map((noise) => mean + noise);

function compare(table: Table) {
  const values = table.A.map((_, index) => 2 ** (index + 1));
  const all = Object.keys(table).map((id) => ({ id, label: id }));
  const samples = Object.entries(table).flatMap(([design, row]) =>
    row.map((cell, index) => ({
      design,
      at: values[index],
      means: {},
      outcomes: Array.isArray(cell) ? cell : Array.from({ length: 6 }, () => cell),
    })),
  );
  const axis = { path: 'agents', label: 'Agents', phrase: '# agents', values };
  return compareDesigns(
    {
      axis,
      metric,
      designs: all.filter(({ id }) => id !== 'Solo'),
      baselines: all.filter(({ id }) => id === 'Solo'),
    },
    samples,
  );
}

it.each<[HeadlineKind, Table, string, string?]>([
  [
    'winner',
    { A: [80, 90], B: [50, 50], C: [60, 60] },
    'A did best throughout.',
    'Score came to 80% with 2 agents, against 60% for C.',
  ],
  [
    'winner',
    { A: [40, 70, 80], B: [50, 50, 50] },
    'With 4 to 8 agents, A did best.',
    'Score came to 80% with 8 agents, against 50% for B. With 2 agents, B did best.',
  ],
  [
    'winner',
    { A: [50, 50, 80], B: [50, 50, 50] },
    'With 8 agents, A did best.',
    'Score came to 80%, against 50% for B. With 2 to 4 agents, A and B tied.',
  ],
  ['winner', { A: [50], B: [50], C: [50] }, 'All designs tied throughout.', 'Score came to 50%.'],
  [
    'winner',
    { A: [50], B: [50], C: [null] },
    'A and B tied for best throughout.',
    'Score came to 50%, while C had no result in any run.',
  ],
  [
    'winner',
    { A: [50], B: [noisy(45)], C: [10] },
    'With 2 agents, C fell behind, and the others were too close to call.',
    'Score ranged from 10% to 50% with 2 agents.',
  ],
  [
    'winner',
    { A: [50], B: [noisy(50)] },
    'Not enough data to name a best design.',
    'Score came to 50% with 2 agents.',
  ],
  [
    'contrast',
    { A: [80, 40], B: [50, 50] },
    'Yes. A beat B.',
    'Score came to 80% with 2 agents, against 50%. With 4 agents, A was behind instead.',
  ],
  [
    'contrast',
    { A: [40], B: [60], C: [90], D: [10] },
    'No. A did worse than B.',
    'Score came to 40% with 2 agents, against 60%. C did better than both. D did worse than both.',
  ],
  [
    'contrast',
    { A: [60], B: [40], C: [50], D: [40] },
    'Yes. A beat B.',
    'Score came to 60% with 2 agents, against 40%. C came in between. D tied with B.',
  ],
  [
    'contrast',
    { A: [50], B: [50], C: [50], D: [noisy(50)] },
    'A tied with B.',
    'Score came to 50% with 2 agents. C tied with both.',
  ],
  [
    'contrast',
    { A: [[null, 1, 1, 1, 1, 1]], B: [50] },
    'No. A did worse than B.',
    'Score had no result in some runs of A with 2 agents.',
  ],
  [
    'baseline',
    { A: [60, 80, 81], Solo: [50] },
    'Yes. A with 4 agents beat Solo.',
    'Score came to 80%, against 50%. Larger teams added little.',
  ],
  [
    'baseline',
    { A: [80, 60], B: [80, 60], Solo: [50] },
    'Yes. Every team design with 2 agents beat Solo.',
    'Score came to 80%, against 50%. With 4 agents, they got worse.',
  ],
  [
    'baseline',
    { A: [80, 60], B: [80, 80], C: [10, 10], Solo: [50] },
    'Yes. A and B with 2 agents beat Solo.',
    'Score came to 80%, against 50%. With 4 agents, A got worse.',
  ],
  [
    'baseline',
    { A: [80], B: [noisy(60)], Solo: [50] },
    'Yes. The best teams of 2 agents beat Solo.',
    'Score came to 80%, against 50%.',
  ],
  [
    'baseline',
    { A: [30, 40], Solo: [50] },
    'No. The best team did worse than Solo.',
    'Score came to 40% with 4 agents, against 50%.',
  ],
  [
    'threshold',
    { A: [95, 90, 60, 55], B: [80, 80, 80, 80] },
    'A did sharply worse with 8 agents.',
    'Score went from 90% to 60% between 4 and 8 agents. With 8 agents, B beat A.',
  ],
  [
    'threshold',
    { A: [95, 90, 61, 55] },
    'A had no sharp threshold.',
    'Score went from 95% to 55% between 2 and 16 agents.',
  ],
  [
    'trend',
    { A: [40, 10, 60], B: [5, 5, 5] },
    'Yes. A did better with 8 agents than with 2 agents.',
    'Score went from 40% to 60% over that range. With 8 agents, B did worse than A.',
  ],
  [
    'trend',
    { A: [40, 40] },
    'A did no better with 4 agents than with 2 agents.',
    'Score stayed at 40% over that range.',
  ],
  [
    'trend',
    { A: [40, null] },
    'No. A did worse with 4 agents than with 2 agents.',
    'Score had no result in any run.',
  ],
  [
    'zero',
    { A: [0, 0, 0], B: [0, 5, 0], C: [5, 0, 0] },
    'Score stayed at 0% up to 8 agents for A, and up to 2 agents for B.',
    'Score ranged from 0% to 5% with 2 agents.',
  ],
  ['optimum', { A: [40, 80, 80, 40] }, 'For A, score peaked at 80% with 4 to 8 agents.'],
  ['optimum', { A: [40, 40] }, 'For A, score showed no clear optimum with 2 to 4 agents.'],
  [
    'growth',
    { A: [1, 4, 16, 64] },
    'For A, score grew quadratically, not exponentially: 4× per doubling from 8 to 16 agents.',
  ],
  ['growth', { A: [1, 2, 6, 54] }, 'For A, score grew 9× per doubling from 8 to 16 agents.'],
])('the %s headline of %j', (kind, table, answer, details?) => {
  const headline = writeHeadline(compare(table), kind, { ...subject, others: ['C', 'D'] });
  expect([headline?.answer, headline?.details]).toEqual([answer, details]);
});

it.each<[Parameters<typeof answerGuess>[1], HeadlineKind, Table, string]>([
  ['value', 'contrast', { A: [80], B: [50] }, 'Yes: with 2 agents, A scored 80%, against 50% for B.'],
  ['value', 'contrast', { A: [50], B: [50] }, 'With 2 agents, A scored 50%, a tie with 50% for B.'],
  [
    'value',
    'contrast',
    { A: [80], B: [null] },
    'Yes: with 2 agents, A scored 80%, while B had no result in any run.',
  ],
  ['value', 'contrast', { A: [null], B: [50] }, 'No: with 2 agents, A had no result in any run.'],
  ['value', 'winner', { A: [80] }, 'With 2 agents, A scored 80%.'],
  ['value', 'trend', { A: [80, 50] }, 'No: with 4 agents, A scored 50%, against 80% with 2 agents.'],
  [
    'design',
    'baseline',
    { A: [40], Solo: [50] },
    'Beside teams of 2 agents, Solo scored 50%, against 40% for A.',
  ],
  [
    'design',
    'winner',
    { A: [80], B: [50], C: [60] },
    'With 2 agents, A did best and scored 80%, against 50% for B.',
  ],
  ['design', 'winner', { A: [80], B: [50], C: [80] }, 'With 2 agents, A and C tied for best, ahead of B.'],
  ['design', 'winner', { A: [80], B: [80], C: [50] }, 'With 2 agents, A and B tied for best and scored 80%.'],
  ['design', 'winner', { A: [80], B: [80], C: [80] }, 'With 2 agents, all 3 designs tied and scored 80%.'],
  [
    'design',
    'winner',
    { A: [50], B: [noisy(45)] },
    'With 2 agents, A and B were too close to call at 50% and 45%.',
  ],
  ['design', 'winner', { A: [80], B: [81] }, 'With 2 agents, A and B tied and scored 80% to 81%.'],
  ['design', 'winner', { A: [null], B: [null] }, 'With 2 agents, no design had a result in every run.'],
  [
    'axis',
    'baseline',
    { A: [80, 80], Solo: [50] },
    'Teams gained little beyond 2 agents, where the best scored 80%, against 50% for Solo.',
  ],
  [
    'axis',
    'baseline',
    { A: [60, 80], Solo: [50] },
    'The best team had 4 agents and scored 80%, against 50% for Solo.',
  ],
  [
    'axis',
    'baseline',
    { A: [30, 40], Solo: [50] },
    'No team size clearly helped: the best team scored 40%, against 50% for Solo.',
  ],
  ['axis', 'threshold', { A: [90, 80, 10] }, 'With 8 agents, A scored 10%, against 80% with 4 agents.'],
  ['axis', 'threshold', { A: [90, 80] }, 'A had no sharp threshold.'],
])('answers a guess of the %s in a %s question: %j', (kind, template, table, answer) => {
  const comparison = compare(table);
  const curve = writeHeadline(comparison, template, subject) ?? expect.unreachable();
  expect(
    answerGuess(comparison, kind, { design: 'A', at: 2 ** table.A.length, subject, curve, template }).answer,
  ).toBe(answer);
});

it('summarizes each column, the map and the seeds', () => {
  const comparison = compare({
    A: [30, 50, null, noisy(45), [10, 10, 90, 10, 10, 90], 70],
    B: [50, 50, 50, 50, 50, 50],
  });
  expect(comparison.columns.slice(0, 5).map((column) => describeColumn(comparison.sweep, column))).toEqual([
    'Score with 2 agents: 30% for A, 50% for B. B led the next best by 20.0 points.',
    'Score with 4 agents: 50% for A, 50% for B. A and B tied (tie margin: 2.0 points).',
    'Score with 8 agents: no result in 4 of 4 runs for A, 50% for B. Only B had a result in every run.',
    'Score with 16 agents: 45% for A, 50% for B. Not enough data to separate B from A.',
    'Score with 32 agents: 10% for A, 50% for B. Not enough data: A trailed B here, but led on the selection seeds.',
  ]);
  expect(describeMap([comparison])).toBe(
    'Of 6 settings, B did best in 2, A did best in 1, the best designs tied in 1 and there was not enough data in 2.',
  );
  expect(describeSeeds(comparison)).toContain('of 4 seeds; best chosen on 2 others');
  expect(quoteSpread(comparison)).toBe('Score ranged from 50% to 70% with 64 agents.');
  expect(
    [27, 28, 32, 33].map((guess) => gradeValue(metric, guess, comparison.columns[0].results[0])),
  ).toEqual(['too low', 'right', 'right', 'too high']);
});

it.each([
  ['%', 61.4, 52.6, '61% 53%'],
  ['%', 61.4, 61.1, '61.4% 61.1%'],
  ['%', 99.6, 98.4, '99.6% 98%'],
  ['', 12.3, 11.1, '12.3 11.1'],
  ['', 12.3, 21.1, '12 21'],
  ['', 123, 21.1, '123 21'],
])('quotes two digits, unless a third tells the figures apart: %s %d %d', (unit, first, second, text) => {
  expect(formatPair({ ...metric, unit }, first, second).join(' ')).toBe(text);
});
