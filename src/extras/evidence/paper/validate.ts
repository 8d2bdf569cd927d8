/**
 * Measures how well the engine reproduces the paper's changes in success. A cell is one team architecture on
 * one benchmark. The engine has three fitted constants, so it is also scored with each benchmark left out of
 * the fit.
 */
import { type DesignRuns, runDesign } from './runDesign.ts';
import { estimateMean } from './estimate.ts';
import { architectureScenario, type TeamConstants } from '../../../content/advisor/teamScenario.ts';
import {
  BENCHMARK_RUNS,
  type Estimate,
  type Score,
  type Validation,
} from '../../../content/questions/architecture/comparison.ts';
import {
  type ArchitectureId,
  type Benchmark,
  benchmarks,
  type TeamId,
  teamIds,
} from '../../../content/questions/architecture/paper.ts';
import constants from './constants.json';
import { leastSquares } from './regression.ts';

/** Measured changes above this, in %, count as large. */
export const LARGE_CHANGE = 10;

const leftOutConstants: Record<string, TeamConstants> = constants.leftOut;
const cache = new Map<string, DesignRuns>();

/** An architecture on a benchmark, with the engine's defaults unless constants are given. Evidence rows share these runs. */
export function runBenchmark(
  benchmark: Benchmark,
  id: ArchitectureId,
  seed: number,
  teamConstants?: TeamConstants,
): DesignRuns {
  const key = JSON.stringify([benchmark.id, id, seed, teamConstants]);
  const runs =
    cache.get(key) ?? runDesign(architectureScenario(benchmark, id, teamConstants), BENCHMARK_RUNS, seed);
  cache.set(key, runs);
  return runs;
}

/** Change in success relative to a single agent, in %, with the interval of a paired ratio estimator. */
export function simulateChange(
  benchmark: Benchmark,
  team: TeamId,
  seed: number,
  teamConstants?: TeamConstants,
): Estimate {
  const single = runBenchmark(benchmark, 'single', seed, teamConstants);
  const { result, successBySeed } = runBenchmark(benchmark, team, seed, teamConstants);
  const ratio = result.success.mean / single.result.success.mean;
  const { margin } = estimateMean(
    successBySeed.map((success, i) => success - ratio * single.successBySeed[i]),
  );
  return { mean: 100 * (ratio - 1), margin: (100 * margin) / single.result.success.mean };
}

const listCells = (among: readonly Benchmark[]) =>
  among.flatMap((benchmark) =>
    teamIds.map((team) => ({ benchmark, team, measured: benchmark.changes[team] })),
  );

/** Predicts a cell's change in success, in %, from the results of the `training` benchmarks. */
type Predict = (benchmark: Benchmark, team: TeamId, training: readonly Benchmark[]) => number;

function score(predict: Predict, mode: 'fitted' | 'leftOut'): Score {
  const cells = listCells(benchmarks).map(({ benchmark, team, measured }) => {
    const training = mode === 'fitted' ? benchmarks : benchmarks.filter((other) => other !== benchmark);
    return { benchmark, measured, predicted: predict(benchmark, team, training) };
  });
  const sameSign = cells.filter(({ measured, predicted }) => measured * predicted > 0);
  return {
    error: estimateMean(cells.map(({ measured, predicted }) => Math.abs(predicted - measured))).mean,
    errorPoints: estimateMean(
      cells.map(
        ({ benchmark, measured, predicted }) => benchmark.singleSuccess * Math.abs(predicted - measured),
      ),
    ).mean,
    signs: sameSign.length,
    largeSigns: sameSign.filter(({ measured }) => Math.abs(measured) > LARGE_CHANGE).length,
  };
}

const architectureMean: Predict = (_benchmark, team, training) =>
  estimateMean(training.map(({ changes }) => changes[team])).mean;

/** A regression on the share of parallel work, with an intercept and an offset for independent agents. */
const straightLine: Predict = (benchmark, team, training) => {
  const features = ({ parallelShare }: Benchmark, id: TeamId): number[] => [
    1,
    parallelShare,
    Number(id === 'independent'),
  ];
  const cells = listCells(training);
  const weights = leastSquares(
    cells.map((cell) => features(cell.benchmark, cell.team)),
    cells.map(({ measured }) => measured),
  );
  return features(benchmark, team).reduce((sum, value, i) => sum + value * weights[i], 0);
};

/** Runs the engine on the paper's 16 cells, fitted and with each benchmark left out, and scores it beside trivial predictors. */
export function validate(seed = 1): Validation {
  const engine: Predict = (benchmark, team, training) => {
    const teamConstants = training.includes(benchmark) ? undefined : leftOutConstants[benchmark.id];
    return simulateChange(benchmark, team, seed, teamConstants).mean;
  };
  const predictors: { label: string; constantCount: number; predict: Predict }[] = [
    { label: 'This simulation', constantCount: 3, predict: engine },
    { label: 'No change', constantCount: 0, predict: () => 0 },
    { label: 'Mean of each architecture', constantCount: 4, predict: architectureMean },
    { label: 'Straight line in decomposability', constantCount: 3, predict: straightLine },
  ];
  return {
    points: listCells(benchmarks).map(({ benchmark, team, measured }) => ({
      benchmark: benchmark.id,
      team,
      measured,
      fitted: simulateChange(benchmark, team, seed),
      leftOut: engine(benchmark, team, []),
    })),
    predictors: predictors.map(({ label, constantCount, predict }) => ({
      label,
      constants: constantCount,
      fitted: score(predict, 'fitted'),
      leftOut: score(predict, 'leftOut'),
    })),
  };
}
