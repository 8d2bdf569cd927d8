/**
 * `npm run calibrate`: fits the model of LLM teams to a paper's results, and writes the tables that the page shows.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { errorText } from '../../../engine/contract/values.ts';
import { fitConstants, measureSurface } from '../../../extras/evidence/paper/fit.ts';
import paper from '../../../extras/evidence/paper/paper-2512.08296.json';
import type { Rates } from '../../../extras/evidence/paper/rates.ts';
import { createRegressionReport, predictTeamRates } from '../../../extras/evidence/paper/regressionReport.ts';
import { validate } from '../../../extras/evidence/paper/validate.ts';
import { runDesign } from '../../../extras/evidence/paper/runDesign.ts';
import { designScenario } from '../../../content/advisor/teamScenario.ts';
import { designIds, BENCHMARK_RUNS, type Score } from '../../../content/questions/architecture/comparison.ts';
import { type Benchmark, benchmarks } from '../../../content/questions/architecture/paper.ts';

const CONSTANTS_FILE = 'src/extras/evidence/paper/constants.json';
const RESULTS_FILE = 'src/content/questions/architecture/results.json';

const HELP = `Compares the team model with arXiv:2512.08296.
  --engine         run the 16 comparisons in the engine, fitted and with each benchmark left out (default)
  --fit            refit the three constants and write ${CONSTANTS_FILE}
  --write          recompute the results that the page shows
  --regression     print a regression on the paper's per-LLM success rates; it does not use the engine
  --predict FILE   use that regression to predict team success from single-agent rates of other LLMs
  --out FILE       where to write the prediction (default: standard output)
  --json FILE      write the regression report, with the engine's validation under "engine"`;

const options = {
  predict: { type: 'string' },
  out: { type: 'string' },
  json: { type: 'string' },
  engine: { type: 'boolean' },
  fit: { type: 'boolean' },
  write: { type: 'boolean' },
  regression: { type: 'boolean' },
  help: { type: 'boolean' },
} as const;

const regression = createRegressionReport(
  paper.successRates as unknown as Rates,
  paper.published.relativeChangePercent,
);

function readRates(file: string): Rates {
  if (!existsSync(file)) throw new Error(`--predict: there is no file ${file}`);
  const json: unknown = JSON.parse(readFileSync(file, 'utf8'));
  if (typeof json !== 'object' || json === null)
    throw new Error(`--predict: ${file} is not a JSON object; expected benchmark → success → single → model`);
  const rates = ('successRates' in json ? json.successRates : json) as Rates;
  for (const [benchmark, entry] of Object.entries(rates)) {
    const single = entry?.success?.single;
    if (typeof single !== 'object' || single === null)
      throw new Error(`--predict: ${benchmark}.success.single is missing; expected rates by model`);
    for (const [model, rate] of Object.entries(single))
      if (typeof rate !== 'number' || !(rate >= 0 && rate <= 1))
        throw new Error(
          `--predict: ${benchmark}.success.single.${model}: ${String(rate)}; expected a share from 0 to 1`,
        );
  }
  return rates;
}

/** A number in a column of fixed width. */
const formatCell = (value: number): string => value.toFixed(1).padStart(6);
const formatNames = (benchmark: string, team: string): string => `${benchmark.padEnd(17)} ${team.padEnd(14)}`;

function printRegression(): void {
  printCoefficients();
  printGoodnessOfFit();
  printResiduals();
}

function printCoefficients(): void {
  const { model } = regression;
  console.log(
    `Regression with ${regression.parameters} coefficients. It has an intercept per benchmark and says nothing about the engine:`,
  );
  for (const [benchmark, rate] of Object.entries(model.yields))
    console.log(`  intercept for     ${benchmark.padEnd(18)} ${rate.toFixed(3)}`);
  console.log(
    `  slope in single-step skill           ${model.transfer.toFixed(3)} (mean skill ${model.meanSkill.toFixed(3)})`,
  );
  console.log(`  penalty for independent agents       ${model.isolation.toFixed(3)}\n`);
}

/** How well the regression reproduces the paper's changes in success, and its best team for each benchmark. */
function printGoodnessOfFit(): void {
  const { leftOut, changes, signs, error, picks } = regression;
  console.log(
    'change against the single agent, percent (published: nine models; observed and calibrated: six)',
  );
  for (const { benchmark, team, published, observed, calibrated } of changes)
    console.log(
      `  ${formatNames(benchmark, team)} published ${formatCell(published)}  observed ${formatCell(observed)}  calibrated ${formatCell(calibrated)}`,
    );
  console.log(`\nsigns of published changes above 2 points: ${signs.agree} of ${signs.of}`);
  console.log(`mean absolute error against the 16 observed changes: ${error.toFixed(1)} points`);
  console.log(
    `R² fitted ${regression.fit.toFixed(3)}; leave one model out ${leftOut.ours.toFixed(3)}; cell means ${leftOut.cellMeans.toFixed(3)}; cell means with one slope ${leftOut.cellMeansWithSlope.toFixed(3)} (${leftOut.cellMeansWithSlopeOfAll.toFixed(3)} with the slope of all six)`,
  );
  for (const one of picks)
    console.log(
      `best on ${one.benchmark.padEnd(17)} calibrated ${one.calibrated.padEnd(14)} observed ${one.observed}`,
    );
}

function printResiduals(): void {
  console.log('\nnot explained (largest residuals, success rates):');
  for (const { cell, expected } of regression.unexplained)
    console.log(
      `  ${formatNames(cell.benchmark, cell.team)} ${cell.model.padEnd(18)} ${cell.rate.toFixed(2)} against ${expected.toFixed(2)}`,
    );
  console.log(
    '\nThe sample is only six models. The benchmark that measures skill was chosen with all six in view, so the figure for',
  );
  console.log(
    'models left out is optimistic. Within finance-agent the calibration misses which models gain and which do not.',
  );
}

function printValidation(): void {
  const { points, predictors } = validate();
  console.log('Change in success against a single agent (%), simulated by the engine:');
  for (const { benchmark, team, measured, fitted, leftOut } of points)
    console.log(
      `  ${benchmark.padEnd(16)} ${team.padEnd(14)} measured ${formatCell(measured)}  fitted ${formatCell(fitted.mean)} ± ${fitted.margin.toFixed(1)}  left out ${formatCell(leftOut)}`,
    );
  console.log(
    '\nMean absolute error (% of one agent’s success), and correct signs among the 10 changes above 10%:',
  );
  const format = ({ error, largeSigns }: Score): string =>
    `${formatCell(error)}, ${String(largeSigns).padStart(2)}`;
  for (const { label, fitted, leftOut } of predictors)
    console.log(`  ${label.padEnd(33)} fitted ${format(fitted)}  left out ${format(leftOut)}`);
}

function refit(): void {
  const surfaces = benchmarks.map(measureSurface);
  const all = fitConstants(surfaces);
  const leftOut = Object.fromEntries(
    surfaces.map((surface) => [
      surface.benchmark.id,
      fitConstants(surfaces.filter((other) => other !== surface)),
    ]),
  );
  writeFileSync(CONSTANTS_FILE, `${JSON.stringify({ all, leftOut }, null, 2)}\n`);
  console.log(`Wrote ${CONSTANTS_FILE}. The parameter defaults must be ${JSON.stringify(all)}.`);
}

function writeResults(): void {
  const meansOf = (benchmark: Benchmark) =>
    Object.fromEntries(
      designIds.map((id) => [id, runDesign(designScenario(benchmark, id), BENCHMARK_RUNS).result.metrics]),
    );
  const results = {
    validation: validate(),
    benchmarks: Object.fromEntries(benchmarks.map((benchmark) => [benchmark.id, meansOf(benchmark)])),
  };
  const round = (_key: string, value: unknown): unknown =>
    typeof value === 'number' ? Number(value.toFixed(3)) : value;
  writeFileSync(RESULTS_FILE, `${JSON.stringify(results, round)}\n`);
  printValidation();
}

try {
  const { values } = parseArgs({ options });
  if (values.help) console.log(HELP);
  else if (values.fit) refit();
  else if (values.write) writeResults();
  else if (values.regression) printRegression();
  else if (values.predict !== undefined) {
    const text = `${JSON.stringify(predictTeamRates(regression.model, readRates(values.predict)), null, 1)}\n`;
    if (values.out) writeFileSync(values.out, text);
    else process.stdout.write(text);
  } else printValidation();
  if (values.json)
    writeFileSync(values.json, `${JSON.stringify({ ...regression, engine: validate() }, null, 1)}\n`);
} catch (thrown) {
  console.error(`calibrate: ${errorText(thrown)}`);
  process.exitCode = 2;
}
