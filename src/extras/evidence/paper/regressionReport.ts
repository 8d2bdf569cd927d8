/**
 * Evaluates the regression of regression.ts against the results of the agent scaling paper
 * (arXiv:2512.08296). `npm run calibrate` prints the report. A cell is the success rate of one LLM in one
 * architecture on one benchmark.
 */
import { type TeamId, teamIds } from '../../../content/questions/architecture/paper.ts';
import { meanOf } from '../summary.ts';
import { crossValidate, type LeftOutScores, rSquared } from './crossValidation.ts';
import { type Regression, fitRegression, predict } from './regression.ts';
import { type Cell, listCells, type Rates, singleStepSkill } from './rates.ts';

/** Mean turns by architecture, used to break ties in favour of the cheaper one. */
const PUBLISHED_TURNS = {
  single: 7.2,
  independent: 11.4,
  decentralized: 26.1,
  centralized: 27.7,
  hybrid: 44.3,
};

/** Changes that differ by at most this many percentage points are tied. */
const TIE_POINTS = 0.1;
/** The sign of a published change of at most this many percentage points is not compared. */
const NEGLIGIBLE_POINTS = 2;
const RESIDUALS_LISTED = 8;

/** How much one architecture changes success on one benchmark, in % of a single agent's success. */
export interface Change {
  benchmark: string;
  team: TeamId;
  /** As the paper reports it for nine LLMs. NaN if it does not. */
  published: number;
  /** For the LLMs in the table of rates. */
  observed: number;
  /** As the regression predicts it for the same LLMs. */
  calibrated: number;
}

export interface Report {
  model: Regression;
  /** The number of its coefficients. */
  parameters: number;
  /** R² over the cells that it was fitted to. */
  fit: number;
  leftOut: LeftOutScores;
  changes: Change[];
  /** How many of the published changes that are not negligible have the predicted sign. */
  signs: { agree: number; of: number };
  /** The mean absolute difference between predicted and observed changes, in percentage points. */
  error: number;
  /** The best architecture on each benchmark, as predicted and as observed. */
  picks: { benchmark: string; calibrated: string; observed: string }[];
  /** The cells with the largest residuals. */
  unexplained: { cell: Cell; expected: number }[];
}

/** Published changes in %, by benchmark and then by architecture. */
type PublishedChanges = Record<string, Record<string, number>>;

/** Fits the regression to a table of success rates and evaluates it. */
export function createRegressionReport(rates: Rates, published: PublishedChanges): Report {
  const cells = listCells(rates);
  const model = fitRegression(cells);
  const changes = listChanges(rates, cells, model, published);
  return {
    model,
    // One intercept (`yields`) per benchmark, the slope in skill, and the penalty for isolation.
    parameters: Object.keys(model.yields).length + 2,
    fit: rSquared(cells, (cell) => predict(model, cell)),
    leftOut: crossValidate(cells),
    changes,
    signs: compareSigns(changes),
    error: meanOf(changes.map(({ calibrated, observed }) => Math.abs(calibrated - observed))).value,
    picks: Object.keys(rates).map((benchmark) => ({
      benchmark,
      calibrated: bestArchitecture(changes, benchmark, 'calibrated'),
      observed: bestArchitecture(changes, benchmark, 'observed'),
    })),
    unexplained: listLargestResiduals(cells, model),
  };
}

function listChanges(
  rates: Rates,
  cells: readonly Cell[],
  model: Regression,
  published: PublishedChanges,
): Change[] {
  const changes: Change[] = [];
  for (const [benchmark, { success }] of Object.entries(rates)) {
    const singleRate = meanOf(Object.values(success.single)).value;
    const percentChange = (teamRates: number[]): number => 100 * (meanOf(teamRates).value / singleRate - 1);
    for (const team of teamIds) {
      const teamCells = cells.filter((cell) => cell.benchmark === benchmark && cell.team === team);
      changes.push({
        benchmark,
        team,
        published: published[benchmark]?.[team] ?? Number.NaN,
        observed: percentChange(teamCells.map(({ rate }) => rate)),
        calibrated: percentChange(teamCells.map((cell) => predict(model, cell))),
      });
    }
  }
  return changes;
}

function compareSigns(changes: readonly Change[]): Report['signs'] {
  // An unpublished change is NaN, and so is left out too.
  const compared = changes.filter(({ published }) => Math.abs(published) > NEGLIGIBLE_POINTS);
  const agreeing = compared.filter(
    ({ published, calibrated }) => Math.sign(published) === Math.sign(calibrated),
  );
  return { agree: agreeing.length, of: compared.length };
}

/** The architecture with the greatest change. Of tied ones, that with the fewest turns wins. */
function bestArchitecture(
  changes: readonly Change[],
  benchmark: string,
  by: 'calibrated' | 'observed',
): string {
  let best: { name: keyof typeof PUBLISHED_TURNS; change: number } = { name: 'single', change: 0 };
  for (const row of changes.filter((change) => change.benchmark === benchmark)) {
    const isBetter = row[by] > best.change + TIE_POINTS;
    const isTied = Math.abs(row[by] - best.change) <= TIE_POINTS;
    const isCheaper = PUBLISHED_TURNS[row.team] < PUBLISHED_TURNS[best.name];
    if (isBetter || (isTied && isCheaper)) best = { name: row.team, change: row[by] };
  }
  return best.name;
}

function listLargestResiduals(cells: readonly Cell[], model: Regression): Report['unexplained'] {
  const residual = (cell: Cell): number => Math.abs(cell.rate - predict(model, cell));
  return cells
    .toSorted((a, b) => residual(b) - residual(a))
    .slice(0, RESIDUALS_LISTED)
    .map((cell) => ({ cell, expected: predict(model, cell) }));
}

/** Fills in the team success rates for LLMs of which only single-agent rates are given. */
export function predictTeamRates(model: Regression, given: Rates): Rates {
  const predicted: Rates = {};
  for (const [benchmark, { success }] of Object.entries(given)) {
    if (model.yields[benchmark] === undefined)
      throw new RangeError(
        `${benchmark}: not a benchmark in the fit; expected one of ${Object.keys(model.yields).join(', ')}`,
      );
    const llms = Object.keys(success.single ?? {});
    const byArchitecture: Rates[string]['success'] = { single: success.single };
    for (const team of teamIds) {
      const predictRate = (llm: string): number =>
        predict(model, { benchmark, team, skill: singleStepSkill(given, llm) });
      byArchitecture[team] = Object.fromEntries(llms.map((llm) => [llm, predictRate(llm)]));
    }
    predicted[benchmark] = { success: byArchitecture };
  }
  return predicted;
}
