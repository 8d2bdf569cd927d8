import { type Command, Option } from 'commander';
import { formatFixed } from '../../../engine/contract/format.ts';
import { type CurveFit, type FitOptions, type Fitted, fitWithValues } from '../../package/fit.ts';
import {
  createValueFormat,
  describeParameters,
  describeVerdict,
  formatBounded,
  RANKING_NOTE,
} from '../../../analysis/statistics/scaling/describe.ts';
import { valueKinds } from '../../../analysis/statistics/scaling/fit.ts';
import { lawIds } from '../../../analysis/statistics/scaling/laws.ts';
import { formatColumns } from '../text/columns.ts';
import { printWarning } from '../text/messages.ts';

const HELP = `
Examples:
  murmuration fit load-test.csv --x users --y throughput --law usl
  murmuration fit runs.csv --y world.sent --json
  murmuration trace runs/ --group-by agents --json > runs.json && murmuration fit runs.json --y cost`;

function formatCurve(fitted: CurveFit, { x, y, kind }: Fitted, format: (value: number) => string): string {
  const { points, fits, prediction } = fitted;
  const rows = fits.map(({ law, formula, error, parameters }) => [
    law,
    formula,
    `${formatFixed(100 * error, 1)}%`,
    Object.entries(parameters)
      .map(([name, value]) => `${name} ${formatBounded(value)}`)
      .join(', '),
  ]);
  return [
    `${[describeVerdict(fitted), ...describeParameters(fitted, format)].join('; ')}.`,
    `${y} (read as a ${kind}) against ${x}, ${points} points.`,
    ...(prediction ? [`Predicted at ${x} = ${prediction.n}: ${formatBounded(prediction, format)}.`] : []),
    '',
    formatColumns([['law, best first', 'formula', 'error', 'parameters (95% confidence interval)'], ...rows]),
  ].join('\n');
}

function formatFits(fitted: Fitted, values: readonly number[]): string {
  const format = createValueFormat(fitted.y, values);
  const curves = fitted.groups?.map((group) => `${group.name}\n${formatCurve(group, fitted, format)}`) ?? [
    formatCurve(fitted, fitted, format),
  ];
  return [...(fitted.comparison ? [fitted.comparison] : []), ...curves, RANKING_NOTE].join('\n\n');
}

export function addFit(program: Command): void {
  program
    .command('fit')
    .description('fit scaling laws to measurements or to the results of a study')
    .argument(
      '<file>',
      'a table of sizes and values, a benchmark tool’s output, a folder of either, a results table, or the output of trace --json',
    )
    .option('--x <column>', 'the column with the sizes (default: guessed from the names)')
    .option('--y <column>', 'the column with the values (default: guessed from the names)')
    .addOption(
      new Option('--kind <kind>', 'what the values are (default: guessed from the name)').choices(valueKinds),
    )
    .addOption(new Option('--law <law>', 'fit only this law').choices(lawIds))
    .option('--group <columns>', 'the columns that separate curves, or none (default: guessed)')
    .option('--design <name>', 'the design or group to fit, if there are several')
    .option('--json', 'print JSON')
    .addHelpText('after', HELP)
    .action((file: string, { json, ...options }: FitOptions & { json?: boolean }) => {
      const { fitted, values } = fitWithValues(file, options);
      for (const warning of fitted.warnings) printWarning(warning);
      console.log(json ? JSON.stringify(fitted, null, 2) : formatFits(fitted, values));
    });
}
