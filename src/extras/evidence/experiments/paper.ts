// Compares the team model with arXiv:2512.08296, which measured four team architectures on four benchmarks. A change
// is a team's success rate relative to a single agent's, in %. A `margin` is half a 95% confidence interval.

import { criticalValue, estimateMean } from '../paper/estimate.ts';
import { withTasks } from '../paper/runTasks.ts';
import { BENCHMARK_RUNS, TASKS_PER_RUN } from '../../../content/questions/architecture/comparison.ts';
import {
  architectureIds,
  architectureLabels,
  type Benchmark,
  benchmarks,
  paper,
  type TeamId,
  teamIds,
} from '../../../content/questions/architecture/paper.ts';
import { LARGE_CHANGE, runBenchmark, simulateChange, validate } from '../paper/validate.ts';
import type { Experiment } from '../types.ts';

/** A measured change up to this, in %, has no meaningful sign. */
const NEGLIGIBLE = 2;

const shared = {
  family: 'paper',
  kind: 'fitted',
  how: 'engine',
  source: `${paper.citation}, means over nine LLMs`,
  note: 'Three constants shared by all benchmarks were fitted to these results, so agreement is not a prediction.',
} as const;

function changeCase(benchmark: Benchmark, team: TeamId): Experiment {
  const expected = benchmark.changes[team];
  const hasSign = Math.abs(expected) > NEGLIGIBLE;
  return {
    ...shared,
    id: `PAPER-${benchmark.id}-${team}`,
    scenario: { benchmark: benchmark.id, architecture: team },
    metric: `${architectureLabels[team]} on ${benchmark.label}: change in success against a single agent (%)`,
    expected,
    tol: hasSign ? { type: 'order' } : { type: 'abs', value: LARGE_CHANGE },
    run({ seed }) {
      const { mean, margin } = simulateChange(benchmark, team, seed);
      return {
        value: mean,
        reps: BENCHMARK_RUNS,
        se: margin / criticalValue(BENCHMARK_RUNS),
        inOrder: Math.sign(expected) * mean > margin,
        scenario: withTasks(runBenchmark(benchmark, team, seed).result.scenario, TASKS_PER_RUN, seed),
        reading: hasSign
          ? 'Only the sign is compared: the whole 95% confidence interval must be on the measured side of 0.'
          : `The measured change is negligible, so the simulated one must be within ${LARGE_CHANGE} points of it.`,
      };
    },
  };
}

function bestCase(benchmark: Benchmark): Experiment {
  const [bestTeam] = teamIds.toSorted((a, b) => benchmark.changes[b] - benchmark.changes[a]);
  const expected = benchmark.changes[bestTeam] > 0 ? bestTeam : 'single';
  return {
    ...shared,
    id: `PAPER-${benchmark.id}-best`,
    scenario: { benchmark: benchmark.id },
    metric: `Best architecture on ${benchmark.label}`,
    expected,
    tol: { type: 'order' },
    run({ seed }) {
      const ranked = architectureIds
        .map((id) => ({ id, ...runBenchmark(benchmark, id, seed) }))
        .toSorted((a, b) => b.result.success.mean - a.result.success.mean);
      const [first, second] = ranked;
      const lead = estimateMean(first.successBySeed.map((success, i) => success - second.successBySeed[i]));
      const rates = ranked.map(
        ({ id, result }) => `${architectureLabels[id]} ${result.success.mean.toFixed(1)}%`,
      );
      return {
        value: first.id,
        reps: BENCHMARK_RUNS,
        inOrder: first.id === expected && lead.mean > lead.margin,
        scenario: withTasks(first.result.scenario, TASKS_PER_RUN, seed),
        reading: `Simulated success: ${rates.join(', ')}. The lead is ${lead.mean.toFixed(1)} ± ${lead.margin.toFixed(1)} points; a match needs the measured winner with a significant lead.`,
      };
    },
  };
}

function errorCase(id: string, mode: 'fitted' | 'leftOut', description: string, limit: number): Experiment {
  return {
    ...shared,
    id,
    scenario: { constants: description },
    metric: `Mean absolute error of the 16 changes, ${description} (% of one agent’s success, at most)`,
    expected: limit,
    tol: { type: 'le' },
    note: 'The limit is this project’s target, not a published figure. The mechanisms were chosen with all four benchmarks in view.',
    run({ seed }) {
      const [engine, ...baselines] = validate(seed).predictors;
      const others = baselines.map(
        (baseline) => `${baseline.label.toLowerCase()} ${baseline[mode].error.toFixed(1)}`,
      );
      return {
        value: engine[mode].error,
        reps: BENCHMARK_RUNS,
        reading: `Trivial baselines: ${others.join(', ')}.`,
      };
    },
  };
}

/** The engine against the scaling paper: 16 changes, the best architecture per benchmark, and the overall error. */
export const paperCases: readonly Experiment[] = [
  ...benchmarks.flatMap((benchmark) => [
    ...teamIds.map((team) => changeCase(benchmark, team)),
    bestCase(benchmark),
  ]),
  errorCase('FIT-error', 'fitted', 'fitted to all benchmarks', 12),
  errorCase('FIT-error-left-out', 'leftOut', 'with each benchmark left out of the fit', 20),
];
