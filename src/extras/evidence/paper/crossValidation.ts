/**
 * Tests whether the regression predicts an LLM that it was not fitted to, and compares it with simpler
 * predictors. A cell is the success rate of one LLM in one architecture on one benchmark.
 */
import { group as groupBy } from 'd3';
import type { Cell } from './rates.ts';
import { fitRegression, leastSquares, predict } from './regression.ts';

/** The R² of each predictor when every LLM in turn is left out of the fit. */
export interface LeftOutScores {
  /** The regression. */
  ours: number;
  /** The mean rate of the other LLMs in the same architecture and benchmark. */
  cellMeans: number;
  /** That mean, adjusted by one slope on the LLM's single-agent success. */
  cellMeansWithSlope: number;
  /** The same, but more lenient: the slope is fitted on all LLMs, including the one left out. */
  cellMeansWithSlopeOfAll: number;
}

/** Predicts a cell's success rate. */
type Predictor = (cell: Cell) => number;

export function crossValidate(cells: readonly Cell[]): LeftOutScores {
  return {
    ours: leaveOneOut(cells, (train) => {
      const regression = fitRegression(train);
      return (cell) => predict(regression, cell);
    }),
    cellMeans: leaveOneOut(cells, (train) => groupMeanPredictor(train, 0)),
    cellMeansWithSlope: leaveOneOut(cells, (train) => groupMeanPredictor(train, fitSlope(train))),
    cellMeansWithSlopeOfAll: leaveOneOut(cells, (train) => groupMeanPredictor(train, fitSlope(cells))),
  };
}

/** R² when each LLM's cells are predicted from those of the other LLMs. */
function leaveOneOut(cells: readonly Cell[], fit: (train: Cell[]) => Predictor): number {
  const predictorWithout: Record<string, Predictor> = {};
  for (const llm of new Set(cells.map(({ model }) => model)))
    predictorWithout[llm] = fit(cells.filter(({ model }) => model !== llm));
  return rSquared(cells, (cell) => predictorWithout[cell.model](cell));
}

/** The share of the variance in the cells' success rates that a predictor explains. */
export function rSquared(cells: readonly Cell[], predictRate: Predictor): number {
  const average = meanRate(cells);
  let residualSquares = 0;
  let totalSquares = 0;
  for (const cell of cells) {
    residualSquares += (cell.rate - predictRate(cell)) ** 2;
    totalSquares += (cell.rate - average) ** 2;
  }
  return 1 - residualSquares / totalSquares;
}

/** Predicts the mean rate of a cell's group, plus `slope` × its LLM's single-agent lead over the group. */
function groupMeanPredictor(train: readonly Cell[], slope: number): Predictor {
  const groups = groupBy(train, groupKey);
  return (cell) => {
    const group = groups.get(groupKey(cell)) ?? [];
    return meanRate(group) + slope * (cell.single - meanSingleRate(group));
  };
}

/** The slope of team success on single-agent success, both measured from the mean of the cell's group. */
function fitSlope(cells: readonly Cell[]): number {
  const singleLeads: number[][] = [];
  const teamLeads: number[] = [];
  for (const group of groupBy(cells, groupKey).values())
    for (const cell of group) {
      singleLeads.push([cell.single - meanSingleRate(group)]);
      teamLeads.push(cell.rate - meanRate(group));
    }
  return leastSquares(singleLeads, teamLeads)[0];
}

/** A group is the cells of all LLMs in one architecture on one benchmark. */
const groupKey = ({ benchmark, team }: Cell): string => `${benchmark} ${team}`;

const meanRate = (cells: readonly Cell[]): number =>
  cells.reduce((sum, { rate }) => sum + rate, 0) / cells.length;

const meanSingleRate = (cells: readonly Cell[]): number =>
  cells.reduce((sum, { single }) => sum + single, 0) / cells.length;
