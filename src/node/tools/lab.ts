/**
 * `npm run lab`: a development script that runs a scenario over the values of one parameter (`--sweep`, the rows)
 * and optionally a second (`--against`, the columns), and prints tables of means.
 */
import { readFileSync } from 'node:fs';
import { Command } from 'commander';
import { formatColumns } from '../cli/text/columns.ts';
import { invalidField } from '../../document/links/fields.ts';
import { loadText } from '../../document/links/load.ts';
import { parseValue } from '../../document/links/valueText.ts';
import { decodeText } from '../../input/decode.ts';
import { describeVerdict } from '../../analysis/statistics/scaling/describe.ts';
import { fitIfPossible } from '../../analysis/statistics/scaling/fit.ts';
import { estimate } from '../../analysis/statistics/interval.ts';
import { loadSource } from '../package/source.ts';
import { runScript } from './legacy/script.ts';
import { type Axis, type RunResult, runSweep, type SweepColumn } from './legacy/sweep.ts';

const COSTS = ['seconds', 'messages', 'bytes'] as const;

function parseAxis(flag: string, text: string): Axis {
  const [path, list] = text.split('=');
  if (!list) throw invalidField(flag, text, 'a path and values, such as agents=8,16');
  const values = list
    .split(',')
    .map((item) => (item === '' || Number.isNaN(Number(item)) ? parseValue(item) : Number(item)));
  return { path, values };
}

function parseCount(flag: string, text: string | undefined): number {
  const count = Number(text);
  if (!Number.isInteger(count) || count < 1) throw invalidField(flag, text, 'a whole number, 1 or more');
  return count;
}

/** The mean and the half-width of its 95% confidence interval. */
function formatMean(values: number[]): string {
  const measured = values.filter(Number.isFinite);
  if (measured.length === 0) return '–';
  const { mean, half } = estimate(measured);
  return mean.toPrecision(5) + (measured.length > 1 ? ` ± ${half.toPrecision(2)}` : '');
}

function formatVerdicts(runs: RunResult[]): string {
  const states = runs.map(({ verdict }) => verdict.state);
  return [...new Set(states)]
    .map((state) => `${state} ${states.filter((other) => other === state).length}`)
    .join(', ');
}

function printCosts(path: string, { points }: SweepColumn): void {
  const rows = points.map(({ value, runs }) => [
    String(value),
    ...COSTS.map((cost) => formatMean(runs.map((run) => run[cost]))),
    formatVerdicts(runs),
  ]);
  console.log(formatColumns([[path, ...COSTS, 'ended'], ...rows]));
  if (path !== 'agents') return;
  for (const cost of ['messages', 'seconds'] as const) {
    const fit = fitIfPossible(
      points.flatMap(({ value, runs }) => runs.map((run) => [Number(value), run[cost]] as const)),
      'cost',
    );
    if (!fit?.exponent) continue;
    const { value, low, high } = fit.exponent;
    console.log(
      `${cost} grow like ${describeVerdict(fit)}; exponent ${value.toFixed(3)}, 95% CI ${low.toFixed(3)} to ${high.toFixed(3)}`,
    );
  }
}

function printMetric(metric: string, sweep: Axis, against: Axis, columns: SweepColumn[]): void {
  const header = [
    sweep.path,
    ...against.values.map((value) =>
      against.path === sweep.path ? 'mean' : `${against.path}=${String(value)}`,
    ),
  ];
  const rows = sweep.values.map((value, row) => [
    String(value),
    ...columns.map(({ points }) => formatMean(points[row].runs.map((run) => run.metrics[metric]))),
  ]);
  console.log(`${metric}:\n${formatColumns([header, ...rows])}\n`);
}

const program = new Command('lab')
  .description('Runs a scenario over the values of one or two parameters. See also: murmuration study.')
  .option('--scenario <file>', 'a scenario as JSON ("-" reads standard input)')
  .option('--sweep <path=a,b>', 'values of one parameter, such as agents=8,16,32')
  .option('--against <path=a,b>', 'values of a second parameter, one column each')
  .option('--metrics <a,b>', 'metrics to tabulate (default with --against: success)')
  .option('--replicates <count>', 'runs per value, with consecutive seeds', '20')
  .option('--seconds <seconds>', 'limit on the simulated time of a run', '1000')
  .option('--jobs <count>', 'threads', '2');

await runScript(program, async () => {
  const flags = program.opts<Record<string, string | undefined>>();
  if (flags.scenario === undefined) throw invalidField('--scenario', undefined, 'a file');
  const seconds = Number(flags.seconds);
  if (!(seconds > 0)) throw invalidField('--seconds', flags.seconds, 'a number above 0');
  const loaded =
    flags.scenario === '-'
      ? loadText(decodeText(readFileSync(0)), 'standard input', { allowIncomplete: true })
      : loadSource(flags.scenario);
  const { scenario, commands } = loaded.document;
  const sweep = parseAxis('--sweep', flags.sweep ?? `agents=${scenario.agents}`);
  // An axis that is not given holds only the scenario's own number of agents.
  const against = parseAxis('--against', flags.against ?? `agents=${scenario.agents}`);
  const metrics = flags.metrics?.split(',') ?? (flags.against ? ['success'] : []);

  const { columns, notices } = await runSweep(
    { scenario: { ...scenario, seed: scenario.seed ?? 1 }, commands },
    {
      sweep,
      against,
      metrics,
      seconds,
      replicates: parseCount('--replicates', flags.replicates),
      jobs: parseCount('--jobs', flags.jobs),
    },
  );
  for (const notice of new Set([...loaded.notices, ...notices])) console.error(`Notice: ${notice}`);
  if (columns.some(({ points }) => points.some(({ runs }) => runs.some((run) => !run.complete)))) {
    console.error('Warning: some runs were cut short by the event limit.');
  }
  if (metrics.length === 0) printCosts(sweep.path, columns[0]);
  for (const metric of metrics) printMetric(metric, sweep, against, columns);
  return metrics.length === 0 ? columns[0].points : columns;
});
