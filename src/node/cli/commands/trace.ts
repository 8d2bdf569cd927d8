/**
 * The `trace` command. It summarizes traces, replays one run after a change, learns a workflow from several runs, or
 * receives traces live. `analyze` chooses among the first three.
 */
import { writeFile } from 'node:fs/promises';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { encodeFile } from '../../../document/links/savedFile.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { withContext } from '../../../input/report.ts';
import { refuseForeignFile } from '../../package/ownFile.ts';
import { replayTrace } from '../../package/replay.ts';
import type { WorkflowReport } from '../../package/workflow.ts';
import { startReceiver } from '../../server/otlp/receiver.ts';
import type { TraceSummary } from '../../../extras/traces/analysis/summary.ts';
import { PRICE_KEYS, type Price } from '../../../extras/traces/analysis/cost.ts';
import { SCORE_DIRECTIONS, type ScoreDirection } from '../../../extras/traces/groups/runs.ts';
import type { Trace, TraceSet } from '../../../extras/traces/model.ts';
import { asLabel, asNumber } from '../../../extras/traces/values.ts';
import { listCaveats } from '../../../extras/traces/whatIf/caveats.ts';
import { canReplay, Replayer } from '../../../extras/traces/whatIf/replayer.ts';
import { hasWorkflow } from '../../../extras/traces/workflow/trees.ts';
import { parseList, parseNumber } from '../arguments.ts';
import { watchInterrupt } from '../interrupt.ts';
import { printWarning } from '../text/messages.ts';
import { formatReplay, formatSavings } from '../text/replay.ts';
import { formatTraceSummary } from '../text/traceSummary.ts';
import { formatWorkflow } from '../text/workflow.ts';
import { appFolder } from './open.ts';
import { findOnlyRun, findRunToReplay, toChanges } from './traceReplay.ts';
import { readScoredTraces } from './traceScores.ts';

const OTLP_PORT = 4318;
const MAX_WARNING_LENGTH = 600;
const MAX_LISTED_KEYS = 30;

/** In `PricesByModel`, the key of the prices that were given without a model's name. */
const ALL_MODELS = '';
/** Marks a saved workflow as this command's own. The page drops the mark, so a user's edited copy is never replaced. */
const WORKFLOW_WRITER = 'murmuration trace';
const PREDICT_HINT = '--predict width=16,concurrency=4 learns the workflow of these runs, and predicts it.';
const REPLAY_HINT = '--predict NAME.speed=2,concurrency=2 replays this run after a change.';

type PricesByModel = ReadonlyMap<string, Partial<Price>>;

interface TraceOptions {
  json?: boolean;
  price?: PricesByModel;
  agentKey?: string;
  groupBy?: string;
  baseline?: string;
  scores?: string[];
  scoreKey?: string;
  scoreDirection?: ScoreDirection;
  taskKey?: string;
  predict?: Record<string, string | number>;
  workflow?: string;
  listen?: boolean;
  port?: number;
  out?: string;
}

export function addTrace(program: Command): void {
  program
    .command('trace')
    .description(
      'summarize traces of a real agent system, predict the effect of a change, or receive traces live',
    )
    .argument('[files...]', 'trace files or folders, optionally gzipped; - reads standard input')
    .option('--json', 'print the summary as JSON')
    .option(
      '--price <list>',
      'US dollars per million tokens, such as input=3,output=15,cacheRead=0.3; MODEL:input=… prices one model',
      parsePrices,
    )
    .option('--agent-key <key>', 'the attribute that names the agents, in place of the built-in rules')
    .option('--group-by <key>', 'compare groups of runs: folder, agents, model, file or an attribute')
    .option('--baseline <group>', 'the group that the others are compared with (default: the fewest agents)')
    .option(
      '--scores <file>',
      'a CSV of trace id (or file name) and score; may be repeated, and the last score of a run counts',
      (path, paths: string[] | undefined = []) => [...paths, path],
    )
    .option('--score-key <key>', 'the attribute or column with the score, if there are several')
    .addOption(
      new Option(
        '--score-direction <which>',
        'which scores are better (default: by the score’s name)',
      ).choices(SCORE_DIRECTIONS),
    )
    .option('--task-key <key>', 'the attribute by which runs are paired')
    .option(
      '--predict <list>',
      'replay one run, as in writer.speed=2,concurrency=2; also NAME.parallel=true or NAME.parallel=OTHER. With five or more runs, learn their workflow and predict it, as in width=16,concurrency=4; also tokensPerMinute, burst, requestsPerMinute, requestBurst, whenFull, backoffSeconds, maxRetries, and work=total or work=each',
      parseSettings,
    )
    .option('--workflow <file>', 'save the learned workflow as a scenario')
    .addOption(
      new Option('--listen', 'serve the web app and an OTLP/HTTP receiver on loopback').conflicts([
        'json',
        'price',
        'agentKey',
        'groupBy',
        'baseline',
        'scores',
        'scoreKey',
        'scoreDirection',
        'taskKey',
        'predict',
        'workflow',
      ]),
    )
    .option('--port <n>', `with --listen: the port, or 0 for a free one (default: ${OTLP_PORT})`, parseNumber)
    .option('--out <file>', 'with --listen: append spans to this file before acknowledging them')
    .action((files: string[], options: TraceOptions) =>
      options.listen ? listen(files, options) : analyze(files, options),
    );
}

/** Reads "input=3,output=15" or "MODEL:input=3". `previous` holds the earlier uses of the option. */
function parsePrices(text: string, previous: PricesByModel = new Map()): PricesByModel {
  // A model's name may itself contain colons.
  const colon = text.lastIndexOf(':');
  const model = colon < 0 ? ALL_MODELS : text.slice(0, colon);
  const entries = parseList(text.slice(colon + 1)).map((item) => {
    const [key, value] = item.split('=');
    if (!PRICE_KEYS.some((known) => known === key) || asNumber(value) === null)
      throw new InvalidArgumentError(`Expected a form such as input=3, for ${PRICE_KEYS.join(', ')}.`);
    return [key, Number(value)];
  });
  return new Map(previous).set(model, { ...previous.get(model), ...Object.fromEntries(entries) });
}

function parseSettings(text: string, previous: TraceOptions['predict']): TraceOptions['predict'] {
  const entries = parseList(text).map((item) => {
    const [key, value, extra] = item.split('=').map((part) => part.trim());
    if (!value || extra !== undefined)
      throw new InvalidArgumentError('Expected a form such as width=16,concurrency=4.');
    return [key, Number.isNaN(Number(value)) ? value : Number(value)];
  });
  return { ...previous, ...Object.fromEntries(entries) };
}

async function learn(traces: TraceSet, { predict, workflow, price }: TraceOptions): Promise<WorkflowReport> {
  if (workflow !== undefined)
    refuseForeignFile('--workflow', workflow, (json) => isObject(json) && json.writtenBy === WORKFLOW_WRITER);
  const { learnWithDocument } = await import('../../package/workflow.ts');
  const prices = { prices: price?.get(ALL_MODELS), modelPrices: price };
  const { report, document, isReliable } = withContext(predict ? '--predict' : '--workflow', () =>
    learnWithDocument(traces, predict ?? {}, prices),
  );
  for (const warning of report.warnings) printWarning(warning);
  if (workflow === undefined) return report;
  if (!isReliable)
    throw new RangeError(
      `--workflow ${workflow}: not saved, because its simulation would give wrong times or tokens; a warning above names the cause`,
    );
  await writeFile(workflow, encodeFile(document, WORKFLOW_WRITER)).catch((error: NodeJS.ErrnoException) => {
    throw new RangeError(
      `--workflow ${workflow}: ${error.code === 'ENOENT' ? 'no such folder' : error.message}`,
    );
  });
  return report;
}

function checkAgentKey({ traces }: TraceSet, key: string): void {
  if (traces.some(({ agentSources }) => agentSources.includes(key))) return;
  const known = [...new Set(traces.flatMap(({ agentKeys }) => agentKeys))].slice(0, MAX_LISTED_KEYS);
  const examples = known.length > 0 ? `, such as ${known.join(', ')}` : '';
  throw new RangeError(`--agent-key: "${asLabel(key)}"; expected an attribute of the spans${examples}`);
}

/** Reads and summarizes the traces, and prints their warnings. */
async function summarize(
  files: string[],
  options: TraceOptions,
): Promise<{ traces: TraceSet; summary: TraceSummary }> {
  const { json, price, agentKey, groupBy, baseline, scoreKey, scoreDirection, taskKey } = options;
  const { traces, addedScores } = await readScoredTraces(files, options.scores ?? [], { agentKey, scoreKey });
  if (agentKey !== undefined) checkAgentKey(traces, agentKey);
  // The price table would slow the start of every other command.
  const { summarizeTraces } = await import('../../../extras/traces/analysis/summary.ts');
  const summary = summarizeTraces(traces, price?.get(ALL_MODELS), {
    modelPrices: price,
    groupBy,
    baseline,
    addedScores,
    scoreKey,
    scoreDirection,
    taskKey,
  });
  for (const warning of traces.warnings) printWarning(warning);
  const { unpricedModels } = summary.totals.cost;
  if (json && unpricedModels.length > 0)
    printWarning(
      asLabel(
        `No price is known for ${unpricedModels.join(', ')}, so the cost is null. --price gives one.`,
        MAX_WARNING_LENGTH,
      ),
    );
  return { traces, summary };
}

function printSummary({ traces }: TraceSet, summary: TraceSummary, { json }: TraceOptions): void {
  const only = findOnlyRun(traces);
  const savings = only && canReplay(only) ? replayTrace(only).savings : undefined;
  if (only && savings) for (const caveat of listCaveats(new Replayer(only))) printWarning(caveat);
  if (json) return console.log(JSON.stringify({ ...summary, savings }, null, 2));
  const text = formatTraceSummary(summary);
  if (hasWorkflow(traces)) console.log(`${text}\n${PREDICT_HINT}`);
  else if (savings) console.log(`${text}\n\n${formatSavings(savings)}\n${REPLAY_HINT}`);
  else console.log(text);
}

function printReplay(run: Trace, summary: TraceSummary, { json, predict = {} }: TraceOptions): void {
  const replay = withContext('--predict', () => replayTrace(run, toChanges(predict)));
  for (const warning of replay.warnings) printWarning(warning);
  const { prediction, savings, recordedSeconds, warnings } = replay;
  const result = { ...summary, savings, replay: { recordedSeconds, warnings }, prediction };
  console.log(json ? JSON.stringify(result, null, 2) : formatReplay(replay));
}

async function printWorkflow(traces: TraceSet, summary: TraceSummary, options: TraceOptions): Promise<void> {
  const { json } = options;
  const report = await learn(traces, options);
  const { prediction, scenario: _scenario, ...workflow } = report;
  const saved = options.workflow === undefined ? '' : `\nSaved the scenario to ${options.workflow}.`;
  console.log(
    json ? JSON.stringify({ ...summary, workflow, prediction }, null, 2) : formatWorkflow(report) + saved,
  );
}

async function analyze(files: string[], options: TraceOptions): Promise<void> {
  const { port, out, groupBy, baseline, predict, workflow } = options;
  if (port !== undefined || out !== undefined) throw new RangeError('--port and --out require --listen');
  if (baseline !== undefined && groupBy === undefined) throw new RangeError('--baseline requires --group-by');
  if (files.length === 0) throw new RangeError('expected a trace file, a folder or --listen');
  const { traces, summary } = await summarize(files, options);
  if (workflow !== undefined) return printWorkflow(traces, summary, options);
  if (predict === undefined) return printSummary(traces, summary, options);
  // `--predict` replays a single run, and otherwise learns a workflow from several.
  const run = withContext('--predict', () => findRunToReplay(traces.traces, predict));
  return run ? printReplay(run, summary, options) : printWorkflow(traces, summary, options);
}

async function listen(files: string[], { port = OTLP_PORT, out }: TraceOptions): Promise<void> {
  if (files.length > 0)
    throw new RangeError('--listen takes no files; use --out to save the spans it receives');
  const receiver = await startReceiver({
    folder: appFolder(),
    port,
    out,
    onRejected: (reason) => printWarning(reason),
  });
  watchInterrupt().signal.addEventListener('abort', () => void receiver.close());
  const lines = [
    `Open ${receiver.address}#traces?live and start your agents with:`,
    `  OTEL_EXPORTER_OTLP_ENDPOINT=${new URL(receiver.address).origin}`,
    '  OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf',
    out
      ? `Spans are appended to ${out}.`
      : 'Spans are kept in memory only, and refused once it is full; --out saves them.',
    'Press Ctrl+C to stop.',
  ];
  console.log(lines.join('\n'));
}
