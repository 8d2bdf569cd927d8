import type { Command } from 'commander';
import {
  describeAskedSize,
  describeChecker,
  describeGains,
  describeNewTasks,
  FORECAST_LIMITS,
  listFigures,
  SUSPECT_KEYS_TITLE,
  tabulateGains,
} from '../../../analysis/attempts/describe.ts';
import {
  describeMissingRates,
  describeRetries,
  hasReviews,
  NO_RETRIES,
  tabulateRates,
  tabulateRetries,
} from '../../../analysis/attempts/describeRates.ts';
import type { MeasuredRates } from '../../../analysis/attempts/rates.ts';
import { describeEqualCost } from '../../../analysis/attempts/equalCost.ts';
import type { AttemptsReport, ModelReport } from '../../../analysis/attempts/report.ts';
import { listSome, quote } from '../../../input/report.ts';
import { attempts, type AttemptsOptions } from '../../package/attempts.ts';
import { parseNumber } from '../arguments.ts';
import { formatColumns } from '../text/columns.ts';
import { printWarning } from '../text/messages.ts';

const HELP = `
Examples:
  murmuration attempts results.csv
  murmuration attempts results.jsonl.gz --model small --first 5 --forecast 32 --json
  murmuration attempts seeds/ --at 15 --catches 0.9 --alarms 0.05
  murmuration attempts logs/gpqa.eval`;

const formatRates = (rates: MeasuredRates): string[] => [
  formatColumns(tabulateRates(rates)),
  ...(rates.curve.length > 0 ? [describeRetries(rates), formatColumns(tabulateRetries(rates))] : []),
  ...describeMissingRates(rates),
];

function formatModel(report: ModelReport): string {
  const suspects = report.suspectKeys.map(({ task, answer }) => `${quote(task)} (${quote(answer)})`);
  return [
    `${report.model}\n${describeGains(report)} ${describeNewTasks(report)}`.trimEnd(),
    ...[describeAskedSize(report), describeChecker(report)].filter(Boolean),
    formatColumns(listFigures(report).map(([label, value]) => [label, ` ${value}`])),
    ...(report.forecast.length > 0 ? [formatColumns(tabulateGains(report))] : []),
    ...(report.rates && hasReviews(report.rates) ? formatRates(report.rates) : []),
    ...(suspects.length > 0 ? [`${SUSPECT_KEYS_TITLE}: ${listSome(suspects, 10)}.`] : []),
    ...report.notes,
  ].join('\n\n');
}

function formatReport(report: AttemptsReport): string {
  const { models, columns } = report;
  const verdict = describeEqualCost(report);
  const used = Object.entries(columns).map(([role, name]) => `--${role} ${quote(name)}`);
  return [
    ...(verdict ? [verdict] : []),
    ...models.map(formatModel),
    ...(models.some(({ forecast }) => forecast.length > 0) ? [FORECAST_LIMITS] : []),
    ...(columns.verdict && models.every(({ rates }) => !rates) ? [NO_RETRIES] : []),
    `Read as ${used.join(' ')}.`,
  ].join('\n\n');
}

export function addAttempts(program: Command): void {
  program
    .command('attempts')
    .description('measure and forecast what voting, more attempts and retries add to your own evaluation')
    .argument(
      '<file>',
      'an evaluation’s results as CSV or JSON, an Inspect log, or a folder of results or traces',
    )
    .option('--model <name>', 'only this model')
    .option('--first <k>', 'use only the first k attempts at each task', parseNumber)
    .option('--forecast <n>', 'forecast up to n attempts (default: 64)', parseNumber)
    .option('--at <n>', 'also report exactly n attempts', parseNumber)
    .option(
      '--catches <share>',
      'advise for a checker that rejects this share of wrong attempts',
      parseNumber,
    )
    .option('--alarms <share>', 'the share of correct attempts that the checker rejects', parseNumber)
    .option('--task <columns>', 'the columns that name the task (default: guessed, like the next seven)')
    .option('--correct <columns>', 'the column that says whether an attempt was correct, or one per attempt')
    .option('--answer <columns>', 'the column with the final answer, one per attempt, or none')
    .option('--key <column>', 'the column with the right answer, to compare the answers with')
    .option('--group <columns>', 'the columns that separate models and settings, or none')
    .option('--tokens <column>', 'the column with the tokens, or none')
    .option('--cost <column>', 'the column with the cost in dollars, or none')
    .option('--verdict <column>', 'the column in which a reviewer approves or rejects, or none')
    .option('--json', 'print JSON')
    .addHelpText('after', HELP)
    .action(async (file: string, { json, ...options }: AttemptsOptions & { json?: boolean }) => {
      const report = await attempts(file, options);
      for (const warning of report.warnings) printWarning(warning);
      console.log(json ? JSON.stringify(report, null, 2) : formatReport(report));
    });
}
