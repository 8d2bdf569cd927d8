import type { Sample } from '../../../src/analysis/studies/sweep/sweep.ts';
import { percentMetric, sizeAxis } from '../../../src/content/questions/common.ts';
import { howMany } from '../../../src/content/questions/howMany.ts';
import type { Question } from '../../../src/content/questions/question.ts';
import { compareDesigns } from '../../../src/findings/sweep/comparison.ts';

/**
 * Each design's results with 2, 4, 8, … agents: one value for all twelve seeds, or a pattern that the seeds repeat.
 * "Solo" is a baseline.
 */
export type Table = Record<string, (number | null | (number | null)[])[]>;

export const noisy = (mean: number) => [mean - 30, mean + 30];

export function compare(table: Table, changes: Partial<Question> = {}) {
  const values = table.A.map((_, index) => 2 ** (index + 1));
  const all = Object.keys(table).map((id) => ({ id, label: id, patch: {} }));
  const samples = Object.entries(table).flatMap(([design, row]) =>
    row.map((cell, index): Sample => {
      const pattern = [cell].flat();
      const outcomes = Array.from({ length: 12 }, (_, seed) => pattern[seed % pattern.length]);
      return { design, at: values[index], means: {}, outcomes };
    }),
  );
  const question: Question = {
    ...howMany,
    id: 'made-up',
    axis:
      'Solo' in table ? { ...sizeAxis('Agents', [1, ...values]), baselineAt: 1 } : sizeAxis('Agents', values),
    metric: percentMetric('score', 'Score', 3),
    designs: all.filter(({ id }) => id !== 'Solo'),
    baselines: all.filter(({ id }) => id === 'Solo'),
    ...changes,
  };
  return { question, samples, comparison: compareDesigns(question, samples) };
}
