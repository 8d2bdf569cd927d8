import { expect, it } from 'vitest';
import { withCosts } from '../../../src/analysis/studies/scaling/costCurves.ts';
import { createCurve, describeViolations } from '../../../src/analysis/studies/scaling/curve.ts';
import { present, presentationsOf } from '../../../src/analysis/studies/scaling/presentation.ts';
import {
  betterOf,
  boundsOf,
  findMeasure,
  measureOfMetric,
  type ScalingPlan,
  scaleWork,
  scalingStudy,
} from '../../../src/analysis/studies/scaling/experiment.ts';
import { scaledValues } from '../../../src/analysis/studies/scaling/scaledParameter.ts';
import { plainScenario } from '../../../src/engine/contract/demo.ts';
import type { ScalingMeasure } from '../../../src/engine/contract/scaling.ts';

const metric = { id: 'world.sent', label: 'Sent', unit: '', better: 'less' } as const;
const measure: ScalingMeasure = {
  id: 'sent',
  label: '',
  help: '',
  unit: '',
  kind: 'rate',
  metric: 'world.sent',
};
const plan: ScalingPlan = {
  measures: [measure],
  breakdowns: [],
  metrics: [metric],
  sizes: [1, 8],
  refinements: { 'world.sent': { kind: 'time' } },
  thresholds: {},
};

it.each([
  ['1/s', 'more', 'rate'],
  ['s', 'less', 'time'],
  ['min', 'less', 'time'],
  ['', 'less', 'cost'],
  ['%', 'less', 'score'],
  ['', 'more', 'score'],
] as const)('takes a metric in "%s" of which %s is better for a %s', (unit, better, kind) => {
  const own = measureOfMetric({ ...metric, unit, better });
  expect([own.kind, betterOf(own), boundsOf(own)]).toEqual([
    kind,
    better,
    unit === '%' ? { min: 0, max: 100 } : undefined,
  ]);
  expect(betterOf({ ...measure, kind })).toBe(kind === 'time' || kind === 'cost' ? 'less' : 'more');
});

it('finds a declared measure or a metric by its id', () => {
  expect(['sent', 'world.sent', 'other'].map((id) => findMeasure(plan, id)?.kind)).toEqual([
    'rate',
    'time',
    undefined,
  ]);
});

it('scales work with the agents within its limits, unless it already counts that way', () => {
  const workAt = (isPerAgent: boolean, wanted?: boolean) => {
    const scaled = scaleWork(
      { ...plan, work: { label: '', path: 'work', value: 10, min: 3, max: 30, integer: true, isPerAgent } },
      4,
      wanted,
    );
    return [1, 3, 20].map((agents) => scaledValues({ scaled }, { agents }).work);
  };
  expect([workAt(false, true), workAt(true, false)]).toEqual([
    [3, 8, 30],
    [30, 13, 3],
  ]);
  expect(new Set([...workAt(true, true), ...workAt(true)])).toEqual(new Set([undefined]));
  expect(scaledValues({ bySize: { 2: { faulty: 1 } } }, { agents: 2 })).toEqual({ faulty: 1 });
});

const target = { metric: 'world.sent', label: '', direction: 'atLeast' } as const;
it.each<[Partial<ScalingMeasure>, object]>([
  [{}, { seconds: 50 }],
  [{ until: 7 }, { seconds: 7 }],
  [{ until: 'verdict' }, { finishedOnly: true, maxSeconds: 5000, maxEvents: 3e6 }],
  [
    { until: 'settled', quietSeconds: 2 },
    { finishedOnly: true, settle: { seconds: 2 }, maxSeconds: 50 },
  ],
  [{ until: target }, { finishedOnly: true, reach: { atLeast: 9, every: 0.5 }, maxSeconds: 250 }],
  [{ until: { ...target, value: 1 } }, { finishedOnly: true, reach: { atLeast: 9 }, maxSeconds: 1e5 }],
])('stops a run with %j by %j', (changes, rule) => {
  const experiment = {
    scenario: { ...plainScenario, agents: 2, environment: { id: 'workflow' } },
    values: {},
    vary: { agents: [2, 10_000] },
    seeds: 1,
    seconds: 50,
    target: 9,
  };
  const study = scalingStudy('', {
    ...experiment,
    measure: { ...measure, ...changes },
    details: ['a', 'world.sent', 'a'],
  });
  expect(study).toMatchObject({ ...rule, measure: ['world.sent', 'a'] });
});

it.each([
  ['rate', 20, [20, 2, 50, 2.5]],
  ['time', 5, [5, 2, 50]],
  ['cost', 20, [20, 2.5]],
  ['score', 20, [20]],
])('presents a %s only in ways that make sense', (kind, value, shown) => {
  const base = { n: 2, mean: 10, low: 10, high: 10 };
  expect(presentationsOf(kind).map((show) => present(show, kind, base)(8, value))).toEqual(shown);
});

it('orders sizes by cost without the free ones, and mentions only violations that happened', () => {
  const samples = [0, 9, 4].map((cost, at) => ({
    design: '',
    at,
    agents: at,
    outcomes: [1],
    means: { cost },
    violated: cost === 9 ? 1 : 0,
  }));
  const curve = createCurve(
    '',
    samples.map(({ at }) => [at, 1]),
  );
  expect(withCosts({ ...curve, samples }, { id: 'cost' }).map(({ n }) => n)).toEqual([2, 1]);
  const sentences = [samples, samples.slice(2)].map((own) =>
    describeViolations(own, (found) => found.map(({ at }) => at).join()),
  );
  expect(sentences).toEqual([expect.stringMatching(/^Runs with 1 stopped early/), '']);
});
