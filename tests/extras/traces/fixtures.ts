import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';

type Attributes = Record<string, string | number>;

const EPOCH_MS = Date.UTC(2026, 2, 1);

export const iso = (seconds: number): string => new Date(EPOCH_MS + 1000 * seconds).toISOString();
export const nanos = (seconds: number): string => `${EPOCH_MS + Math.round(1000 * seconds)}000000`;
export const lines = (...values: unknown[]): string =>
  values.map((value) => JSON.stringify(value)).join('\n');

export const agent = (name: string): Attributes => ({
  'gen_ai.operation.name': 'invoke_agent',
  'gen_ai.agent.name': name,
});
export const usage = (input: number, output: number): Attributes => ({
  'gen_ai.usage.input_tokens': input,
  'gen_ai.usage.output_tokens': output,
});
export const call = (input = 100, output = 10): Attributes => ({
  'gen_ai.operation.name': 'chat',
  ...usage(input, output),
});
export const tool = (name: string, input = ''): Attributes => ({
  'gen_ai.operation.name': 'execute_tool',
  'gen_ai.tool.name': name,
  'gen_ai.tool.call.arguments': input,
});

const keyValues = (attributes: Attributes): object[] =>
  Object.entries(attributes).map(([key, value]) => ({
    key,
    value: typeof value === 'number' ? { intValue: String(value) } : { stringValue: value },
  }));

export const logRecord = (eventName: string, attributes: Attributes, fields: object = {}): object => ({
  eventName,
  timeUnixNano: nanos(1),
  attributes: keyValues(attributes),
  ...fields,
});

export const logsRequest = (...logRecords: object[]): object => ({
  resourceLogs: [{ scopeLogs: [{ logRecords }] }],
});

/** An OTLP/JSON span. `path` is "id" or "parent/id". */
export function span(
  path: string,
  start: number,
  end: number,
  attributes: Attributes = {},
  fields: object = {},
): object {
  const [spanId, parentSpanId] = path.split('/').toReversed();
  return {
    traceId: 't',
    spanId,
    parentSpanId,
    name: 'span',
    startTimeUnixNano: nanos(start),
    endTimeUnixNano: nanos(end),
    attributes: keyValues(attributes),
    ...fields,
  };
}

export const request = (spans: object[]): object => ({ resourceSpans: [{ scopeSpans: [{ spans }] }] });

/** A planner runs two workers at once, waits 100 s for a person, and answers. Children come first. */
export const teamSpans = [
  span('p/plan', 0, 1, call()),
  span('a/a1', 1, 2, { ...call(200, 20), 'gen_ai.input.messages': 'Find flights' }),
  span('a/a2', 2, 3, tool('search', '{"to":"Oslo","day":1}')),
  span('b/b1', 1, 2, call(300, 30)),
  span('b/b2', 2, 5, tool('search', '{"day": 1, "to": "Oslo"}'), { status: { code: 2, message: 'Timeout' } }),
  span('b/b3', 5, 6, { ...call(300, 30), 'gen_ai.output.messages': 'No rooms' }),
  span('p/a', 1, 3, agent('flights')),
  span('p/b', 1, 6, { ...agent('hotels'), ...usage(600, 60) }),
  span('p/ask', 6, 106, tool('ask_user')),
  span('p/answer', 106, 107, { ...call(), 'gen_ai.usage.cache_read.input_tokens': 50 }),
  span('p', 0, 107, agent('planner'), { name: 'Trip', status: { code: 'STATUS_CODE_ERROR' } }),
];

/** Reads each argument as one file. */
export function read(...contents: unknown[]) {
  const set = parseTraces(
    contents.map((content, index) => ({
      name: `file${index}`,
      content:
        typeof content === 'string' || content instanceof Uint8Array ? content : JSON.stringify(content),
    })),
  );
  const summary = summarizeTraces(set);
  const [trace] = set.traces;
  const { llmCalls, toolCalls, inputTokens, outputTokens, durationSeconds } = summary.totals;
  return {
    ...summary,
    trace,
    warnings: set.warnings.join('\n'),
    /** Model calls, tool calls, input tokens, output tokens and seconds. */
    counts: [llmCalls, toolCalls, inputTokens, outputTokens, durationSeconds],
    names: summary.agents.map(({ name }) => name),
    /** "a > b" if recorded, "a ~ b" if inferred. */
    links: trace.handoffs.map(
      ({ from, to, inferred }) =>
        `${trace.participants[from].name} ${inferred ? '~' : '>'} ${trace.participants[to].name}`,
    ),
  };
}

export const readSpans = (...spans: object[]) => read(request(spans));

/** A run of `agents` agents, each with one call of a second, that costs a dollar per agent. */
export function teamRun(
  traceId: string,
  agents: number,
  attributes: Attributes = {},
  seconds = agents,
): string {
  const workers = Array.from({ length: agents - 1 }, (_, index) => [
    span(`lead/w${index}`, index + 1, index + 2, agent(`worker ${index + 1}`)),
    span(`w${index}/c${index}`, index + 1, index + 2, { ...call(), 'llm.cost.total': 1 }),
  ]);
  const spans = [
    span('lead', 0, seconds, { ...agent('lead'), ...attributes }),
    span('lead/c', 0, 1, { ...call(), 'llm.cost.total': 1 }),
    ...workers.flat(),
  ];
  return lines(request(spans.map((one) => ({ ...one, traceId }))));
}
