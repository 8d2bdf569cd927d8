/**
 * Turns a task's rank in difficulty into a model's probability of solving it. Over all tasks this probability
 * has a Beta distribution, whose quantiles are looked up in a table of its CDF over log-odds.
 */
import { exp, log1p } from '../../../../math/index.ts';
import { type AttemptModel, betaShape } from '../../../tasks/attemptCurves.ts';

/** The table covers log-odds up to this size. Beyond it, a task is always or never solved. */
const MAX_LOG_ODDS = 12;
const CELLS = 960;
const CELL_WIDTH = (2 * MAX_LOG_ODDS) / CELLS;

const logOddsOf = (cell: number): number => (cell + 0.5) * CELL_WIDTH - MAX_LOG_ODDS;
/** By cell: ln(1 + e^x) of its log-odds x, which is the same for every model. */
const softplus = Float64Array.from({ length: CELLS }, (_, cell) => log1p(exp(logOddsOf(cell))));

/** The CDF: for each cell of log-odds, the share of tasks in it or below it. */
export function tabulateDifficulty(model: AttemptModel): Float64Array {
  const [a, b] = betaShape(model);
  // The unnormalized density of the log-odds x of a Beta(a, b) variable is e^(ax) / (1 + e^x)^(a + b).
  const masses = softplus.map((logSum, cell) => CELL_WIDTH * exp(a * logOddsOf(cell) - (a + b) * logSum));
  // The first and last cells also hold the tails, which are close to exponential.
  masses[0] += exp(-a * MAX_LOG_ODDS) / a;
  masses[CELLS - 1] += exp(-b * MAX_LOG_ODDS) / b;
  for (let cell = 1; cell < CELLS; cell++) masses[cell] += masses[cell - 1];
  return masses.map((mass) => mass / masses[CELLS - 1]);
}

/** The success probability of the task that is easier than a share `rank` of all tasks, by binary search. */
export function successAt(model: AttemptModel, table: Float64Array, rank: number): number {
  if (model.correlation === 0) return model.accuracy;
  let [low, high] = [0, CELLS - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (table[middle] < rank) low = middle + 1;
    else high = middle;
  }
  return 1 / (1 + exp(-logOddsOf(low)));
}
