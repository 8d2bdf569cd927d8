import { Matrix, SingularValueDecomposition } from 'ml-matrix';
import type { TeamId } from '../../../content/questions/architecture/paper.ts';
import type { Cell } from './rates.ts';

/**
 * A linear regression on the paper's per-LLM success rates. It does not use the engine.
 *
 * rate = yields[benchmark] + transfer × (skill − meanSkill) − isolation × [design is Independent]
 *
 * Four benchmarks give six coefficients; the paper's own regression has twenty.
 */
export interface Regression {
  /** The intercept of each benchmark. */
  yields: Record<string, number>;
  /** The slope in the LLM's single-step skill. */
  transfer: number;
  /** The penalty for agents that never see each other's work. */
  isolation: number;
  meanSkill: number;
}

const communicates = (team: TeamId) => team !== 'independent';

/** Fits the regression by least squares. */
export function fitRegression(cells: readonly Cell[]): Regression {
  const benchmarks = [...new Set(cells.map(({ benchmark }) => benchmark))];
  const models = [...new Map(cells.map(({ model, skill }) => [model, skill]))];
  const meanSkill = models.reduce((sum, [, skill]) => sum + skill, 0) / models.length;
  const rows = cells.map(({ benchmark, team, skill }) => [
    ...benchmarks.map((name) => (name === benchmark ? 1 : 0)),
    skill - meanSkill,
    communicates(team) ? 0 : -1,
  ]);
  const solution = leastSquares(
    rows,
    cells.map(({ rate }) => rate),
  );
  return {
    yields: Object.fromEntries(benchmarks.map((name, i) => [name, solution[i]])),
    transfer: solution[benchmarks.length],
    isolation: solution[benchmarks.length + 1],
    meanSkill,
  };
}

/** The predicted success rate, clamped to 1% to 99%. NaN for a benchmark that was not in the fit. */
export function predict(
  model: Regression,
  { benchmark, team, skill }: Pick<Cell, 'benchmark' | 'team' | 'skill'>,
): number {
  const base = model.yields[benchmark] ?? Number.NaN;
  const rate = base + model.transfer * (skill - model.meanSkill) - (communicates(team) ? 0 : model.isolation);
  return Math.min(0.99, Math.max(0.01, rate));
}

/** The coefficients that minimize the squared error. Throws if the columns are linearly dependent. */
export function leastSquares(rows: number[][], values: number[]): number[] {
  const svd = new SingularValueDecomposition(rows, { autoTranspose: true });
  if (svd.rank < rows[0].length)
    throw new RangeError('leastSquares: the columns are linearly dependent; expected independent ones');
  return svd.solve(Matrix.columnVector(values)).to1DArray();
}
