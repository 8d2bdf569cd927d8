/** The text that `murmuration trace` prints: tables of agents and of traces, and where the costs come from. */
import type { TraceSummary } from '../../../extras/traces/analysis/summary.ts';
import {
  atLeast,
  formatDuration,
  formatInteger,
  formatKnownCost,
  formatKnownShare,
} from '../../../extras/traces/display.ts';
import { formatLabels } from '../../../extras/traces/formats.ts';
import { hasCalls } from '../../../extras/traces/groups/runs.ts';
import { addKnown } from '../../../extras/traces/usage.ts';
import { formatTraceGroups } from './traceGroups.ts';
import { abbreviate, formatColumns } from './columns.ts';

const MAX_ROWS = 50;

function formatTable(header: string[], rows: string[][], footer: string[][] = []): string {
  const table = formatColumns([header, ...rows.slice(0, MAX_ROWS), ...footer]);
  return rows.length > MAX_ROWS
    ? `${table}\n${rows.length - MAX_ROWS} more rows are listed by --json.`
    : table;
}

function agentTable({ agents, totals }: TraceSummary): string {
  const counts = (row: TraceSummary['agents'][number] | TraceSummary['totals']): string[] => [
    ...[row.llmCalls, row.toolCalls].map(formatInteger),
    atLeast(formatInteger(row.inputTokens), totals.inputIsLowerBound),
    atLeast(formatInteger(row.outputTokens), totals.outputIsLowerBound),
    formatKnownShare(row.cacheShare),
    formatKnownCost(row.cost, totals.outputIsLowerBound),
  ];
  return formatTable(
    ['Agent', 'Model calls', 'Tool calls', 'Tokens in', 'Tokens out', 'Cached', 'Cost', 'Working', 'Waiting'],
    agents.map((agent) => [
      abbreviate(agent.name),
      ...counts(agent),
      formatDuration(addKnown(agent.modelSeconds, agent.toolSeconds)),
      formatDuration(agent.waitingSeconds),
    ]),
    [['Total', ...counts(totals), '', '']],
  );
}

function traceDetails({ traces }: TraceSummary): string {
  if (traces.length === 1) {
    const [{ findings, outcome, score }] = traces;
    const rows = findings.map(({ label, text, detail }) => [label, text, detail]);
    if (outcome) rows.push(['Outcome', outcome, '']);
    if (score !== null) rows.push(['Score', String(score), '']);
    return formatColumns(rows);
  }
  const listed = traces.some(hasCalls) ? traces.filter(hasCalls) : traces;
  return formatTable(
    ['Trace', 'Agents', 'Model calls', 'Tool calls', 'Tokens', 'Errors', 'Duration', 'Cost', 'Outcome'],
    listed.map((trace) => [
      abbreviate(trace.label),
      ...[trace.agents, trace.llmCalls, trace.toolCalls].map(formatInteger),
      atLeast(formatInteger(addKnown(trace.inputTokens, trace.outputTokens)), trace.outputIsLowerBound),
      formatInteger(trace.errors),
      formatDuration(trace.durationSeconds),
      formatKnownCost(trace.cost, trace.outputIsLowerBound),
      String(trace.score ?? trace.outcome ?? ''),
    ]),
  );
}

/** An argument of --price for one model. A name that a shell would interpret is replaced by a placeholder. */
function examplePrice(model: string): string {
  const argument = `${/^\w[\w.:/@+ -]*$/.test(model) ? model : 'MODEL'}:input=3,output=15`;
  return argument.includes(' ') ? `"${argument}"` : argument;
}

function describeCost({ totals: { cost }, priceTable }: TraceSummary): string {
  const sources = {
    recorded: 'as recorded in the trace',
    table: `at the list prices of ${priceTable.date} (${priceTable.name})`,
    user: 'at the prices of --price',
  };
  const known =
    cost.sources.length > 0
      ? `Cost is ${cost.sources.map((source) => sources[source]).join(', and otherwise ')}.`
      : '';
  const unknown =
    cost.unpricedModels.length > 0
      ? `No price is known for ${cost.unpricedModels.slice(0, MAX_ROWS).join(', ')}; give one for each model, as in --price ${examplePrice(cost.unpricedModels[0])} (US dollars per million tokens).`
      : '';
  return [known, unknown].filter(Boolean).join('\n');
}

export function formatTraceSummary(summary: TraceSummary): string {
  const { format, traces, totals, agentSources, grouping } = summary;
  const title = traces.length === 1 ? traces[0].name : `${formatInteger(traces.length)} traces`;
  const source = format === 'mixed' ? 'Several formats' : formatLabels[format];
  const identified =
    agentSources.length > 0 ? `Agents are identified by ${agentSources.join(', ')}` : 'No agent is named';
  return [
    `${title}\n${source}, duration ${formatDuration(totals.durationSeconds)}`,
    ...(traces.length > 1 || grouping.by ? formatTraceGroups(summary) : []),
    `${agentTable(summary)}\n${identified}; --agent-key chooses an attribute.`,
    grouping.by ? '' : traceDetails(summary),
    describeCost(summary),
  ]
    .filter(Boolean)
    .join('\n\n');
}
