import { expect, it } from 'vitest';
import {
  type Relation,
  relate,
  relateEstimates,
  relateSeeds,
} from '../../../src/analysis/statistics/relation.ts';
import { createCurve, type ScalingCurve } from '../../../src/analysis/studies/scaling/curve.ts';
import { rankCurves } from '../../../src/analysis/studies/scaling/standings.ts';
import {
  compareDesigns,
  mayBeBinary,
  measureLead,
  type Result,
} from '../../../src/analysis/studies/sweep/comparison.ts';
import type { SweepMetric } from '../../../src/analysis/studies/sweep/sweep.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { readAnswers } from '../../../src/node/generate/answerFiles.ts';

it.each<[number, number, Relation]>([
  [5, 4, 'ahead'],
  [-5, 4, 'behind'],
  [5, 5, 'unknown'],
  [1.5, 0.5, 'tied'],
  [-1.5, 0.6, 'behind'],
  [0, 2.1, 'unknown'],
  [5, Infinity, 'unknown'],
  [NaN, 0, 'unknown'],
])('with a margin of 2, a lead of %d ± %d is %s', (mean, half, relation) => {
  expect(relate({ mean, half }, 2)).toBe(relation);
});

it('pairing by seed shows a lead that the separate intervals hide', () => {
  expect(relateSeeds([30, 70, 110], [10, 50, 90])).toBe('ahead');
  expect(relateEstimates({ mean: 70, half: 99 }, { mean: 50, half: 99 })).toBe('unknown');
});

function relateInScaling(metric: SweepMetric, pair: readonly Result[]): Relation {
  const curves = pair.map(({ design, at, values }) => ({
    ...createCurve(
      design.id,
      values.map((value) => [at, value]),
    ),
    tieMargin: metric.margin,
    mayBeBinary: mayBeBinary(metric),
  }));
  const standings = rankCurves(curves, metric.better);
  if (standings?.ranks.length !== 2) return standings?.endsTied ? 'tied' : 'unknown';
  return standings.ranks[0][0].label === curves[0].label ? 'ahead' : 'behind';
}

it('Questions and Scaling agree on every shipped comparison, given the same runs and margin', () => {
  const leads = questions.flatMap((question) =>
    Object.values(readAnswers(question).curves)
      .flatMap(({ samples }) => compareDesigns(question, samples).columns)
      .map(({ results }) => results.filter(({ unfinished }) => unfinished === 0))
      .flatMap((results) => results.flatMap((a, i) => results.slice(i + 1).map((b) => [a, b])))
      .map(([a, b]) => ({
        where: `${question.id}: ${a.design.id} and ${b.design.id} at ${a.at}`,
        inQuestions: measureLead(question.metric, a, b).relation,
        inScaling: relateInScaling(question.metric, [a, b]),
      })),
  );
  expect(new Set(leads.map(({ inQuestions }) => inQuestions)).size).toBe(4);
  expect(leads.filter(({ inQuestions, inScaling }) => inQuestions !== inScaling)).toEqual([]);
});

it('Scaling reports a weak lead at the run’s own value or at many values, but does not search for one', () => {
  const sizes = [1, 2, 3, 4, 5, 6];
  const curve = (label: string, valuesAt: (n: number) => number[]): ScalingCurve =>
    createCurve(
      label,
      sizes.flatMap((n) => valuesAt(n).map((value) => [n, value] as const)),
    );
  const [level, raised] = [
    [100, 100, 100, 100],
    [110, 130, 110, 130],
  ];
  const flat = curve('Flat', () => level);
  const once = curve('Once', (n) => (n === 3 ? raised : level));
  expect(rankCurves([flat, once], 'more')).toMatchObject({ ranks: { length: 1 }, endsTied: false });
  expect(rankCurves([flat, once], 'more', 3)).toMatchObject({ n: 3, ranks: { length: 2 } });
  expect(rankCurves([flat, curve('Always', () => raised)], 'more')?.ranks).toHaveLength(2);
});
