/**
 * Reads the messages of `claude -p --output-format stream-json` and of the Claude Agent SDK. They resemble the lines
 * of a session log, so `Session` builds the spans. A result with totals ends each turn:
 *
 *   {"type": "assistant", "session_id": "s1", "parent_tool_use_id": null, "message": {…}}
 *   {"type": "result", "session_id": "s1", "subtype": "success", "modelUsage": {"MODEL": {"inputTokens": 90, …}}}
 */
import { sum } from 'd3';
import type { TraceRecord, Usage } from '../../model.ts';
import { addUsage, emptyUsage, readProviderUsage } from '../../usage.ts';
import { asNumber, asObject, asString, getOrCreate, type JsonObject } from '../../values.ts';
import { Warnings } from '../../warnings.ts';
import { inNumberOrder, matchingObjects, type Reader } from '../reader.ts';
import { Session } from './claudeSession.ts';

const LINE_TYPES = new Set<unknown>(['system', 'assistant', 'user', 'result']);

const TOKEN_FIELDS = ['input', 'output', 'cacheRead', 'cacheWrite'] as const;

/** The sums of these results' totals, by model. */
function sumModelUsage(results: readonly JsonObject[]): Map<string, Usage> {
  const byModel = new Map<string, Usage>();
  for (const [key, counts] of results.flatMap(({ modelUsage }) => Object.entries(asObject(modelUsage)))) {
    const { inputTokens, outputTokens, cacheReadInputTokens, cacheCreationInputTokens } = asObject(counts);
    const usage = readProviderUsage({
      input_tokens: inputTokens,
      output_tokens: outputTokens,
      cache_read_input_tokens: cacheReadInputTokens,
      cache_creation_input_tokens: cacheCreationInputTokens,
    });
    // The key of a long-context model ends in "[1m]".
    addUsage(getOrCreate(byModel, key.replace(/\[\w+\]$/, ''), emptyUsage), usage ?? emptyUsage());
  }
  return byModel;
}

/**
 * Whether the totals of `next` include those of `result`, and so cover both them and its own turn's `usage`. Before
 * Claude Code 2.1.277, they start from zero when a run is resumed.
 */
function isIncludedIn(result: JsonObject, next: JsonObject): boolean {
  const [before, after] = [result, next].map((one) => [...sumModelUsage([one]).values()]);
  const own = after.length > 0 ? readProviderUsage(next.usage) : undefined;
  const hasGrown = (field: (typeof TOKEN_FIELDS)[number]): boolean =>
    sum(after, (usage) => usage[field]) >= sum(before, (usage) => usage[field]) + (own?.[field] ?? 0);
  return (
    TOKEN_FIELDS.every(hasGrown) &&
    (asNumber(next.total_cost_usd) ?? 0) >= (asNumber(result.total_cost_usd) ?? 0)
  );
}

/** The result counts calls that the stream omits, and output that a message had not yet finished. */
function addUnstreamedUsage(
  trace: TraceRecord,
  totals: ReadonlyMap<string, Usage>,
  warnings: Warnings,
): void {
  const end = trace.spans.reduce((latest, span) => Math.max(latest, span.end || 0), 0);
  const streamed = new Map<unknown, Usage>();
  for (const { model, usage } of trace.spans)
    if (usage) addUsage(getOrCreate(streamed, model, emptyUsage), usage);
  for (const [model, total] of totals) {
    const usage = emptyUsage();
    for (const field of TOKEN_FIELDS)
      usage[field] = Math.max(0, (total[field] ?? 0) - (streamed.get(model)?.[field] ?? 0));
    const tokens = (usage.input ?? 0) + (usage.output ?? 0);
    if (tokens === 0) continue;
    const name = 'Usage reported only in the result';
    trace.spans.push({
      id: `result ${model}`,
      name,
      kind: 'agent',
      agent: 'main',
      start: end,
      end,
      model,
      usage,
    });
    warnings.count('Tokens that only the final result reports, which are assigned to the main agent', tokens);
  }
}

function readSession(id: string, lines: readonly JsonObject[], warnings: Warnings): TraceRecord {
  const messages = lines.filter(({ type }) => type === 'assistant' || type === 'user');
  const untimed = messages.some(({ type, timestamp }) => type === 'assistant' && !timestamp);
  // Without times, each line takes one step. They count from 2, so that the first call starts at step 1.
  const session = new Session(untimed ? 1 : 0);
  session.add({ permissionMode: lines.find((line) => line.permissionMode)?.permissionMode });
  let timestamp = messages.find((line) => line.timestamp)?.timestamp;
  for (const [index, line] of messages.entries()) {
    timestamp = untimed ? index + 2 : (line.timestamp ?? timestamp);
    // A subagent goes by the id of the tool call that started it.
    const agentId = line.parent_tool_use_id;
    session.add({ ...line, uuid: line.uuid ?? index, timestamp, agentId, isApiErrorMessage: line.error });
  }
  // Each result holds the running totals of tokens and cost, but the duration of its own turn.
  const results = lines.filter(({ type }) => type === 'result');
  const result = results.at(-1) ?? {};
  const milliseconds = sum(results, (turn) => asNumber(turn.duration_ms));
  const lastOfEachProcess = results.filter((one, i) => one === result || !isIncludedIn(one, results[i + 1]));
  const totals = sumModelUsage(lastOfEachProcess);
  const hasTotals = totals.size > 0;
  // The session warns of tokens that it may lack. Where the totals supply those, its warnings are discarded.
  const trace = session.finish(id, hasTotals ? new Warnings() : warnings);
  addUnstreamedUsage(trace, totals, warnings);
  return {
    ...trace,
    untimed,
    statedSeconds: milliseconds / 1000 || undefined,
    cost: sum(lastOfEachProcess, (one) => asNumber(one.total_cost_usd)) || undefined,
    outcome: asString(result.subtype),
    failed: result.is_error === true || /^error/.test(asString(result.subtype) ?? ''),
    outputIsLowerBound: trace.outputIsLowerBound && !hasTotals,
  };
}

export const claudeStream: Reader = {
  format: 'claude-stream',
  matches: (line) =>
    typeof line.session_id === 'string' &&
    LINE_TYPES.has(line.type) &&
    ('message' in line || 'subtype' in line),
  *read(files, warnings) {
    const sessions = new Map<string, { file: string; lines: JsonObject[] }>();
    for (const [line, { path }] of matchingObjects(inNumberOrder(files), claudeStream))
      getOrCreate(sessions, String(line.session_id), () => ({ file: path, lines: [] })).lines.push(line);
    for (const [id, { file, lines }] of sessions) yield { ...readSession(id, lines, warnings), file };
  },
};
