/** Two synthetic traces of one task, written as OTLP/JSON. All names, times and counts are invented. */
import type { TraceFile } from './read.ts';

export type ExampleId = 'team' | 'single';

const START_MS = Date.UTC(2026, 0, 15, 9);
const TASK = 'Checkout latency tripled last night. Find the cause and propose a fix.';
const ANSWER =
  'Release 4.12 dropped the index on orders.customer_id, so each checkout scans the table. Restore the index.';

type ToolUse = [name: string, input: object, output: string, seconds: number, failed?: boolean];

const readRunbook: ToolUse = [
  'read_file',
  { path: 'runbooks/checkout.md' },
  'Checkout calls payments and the orders database.',
  0.6,
];
const INVESTIGATIONS: { agent: string; task: string; tools: ToolUse[]; result: string }[] = [
  {
    agent: 'Log analyst',
    task: 'Search last night’s checkout logs for slow requests.',
    tools: [
      readRunbook,
      ['search_logs', { query: 'duration > 1s' }, 'The log search timed out after 10 s.', 10, true],
      ['search_logs', { query: 'duration > 1s' }, '8,412 slow requests, all in find_orders.', 4.2],
    ],
    result: 'Every slow request waits in find_orders, starting at 22:10.',
  },
  {
    agent: 'Metrics analyst',
    task: 'Check whether traffic or database load changed.',
    tools: [
      readRunbook,
      ['query_metrics', { service: 'orders-db' }, 'Rows scanned rose 90-fold at 22:10.', 2.8],
    ],
    result: 'Traffic is flat, but the database scans 90 times as many rows.',
  },
  {
    agent: 'Code reviewer',
    task: 'Review the changes that were deployed yesterday.',
    tools: [
      ['list_releases', { since: 'yesterday' }, 'Release 4.12 went out at 22:08.', 1.1],
      ['read_diff', { release: '4.12' }, 'DROP INDEX orders_customer_id;', 1.5],
    ],
    result: 'A migration in release 4.12 drops the index on orders.customer_id.',
  },
];

/** Writes the spans of one agent, whose context grows with every tool result. */
class ScriptedAgent {
  private readonly spans: object[];
  /** The index in `spans` that is reserved for the agent's own span, which `finish` writes. */
  private readonly slot: number;
  private readonly start: number;
  /** The input tokens of the next model call. */
  private context = 1800;
  private cached = 0;
  private prompt: string;
  /** The agent's clock, in seconds from the start of the trace. */
  time: number;

  constructor(spans: object[], task: string, start = 0) {
    this.spans = spans;
    this.slot = spans.push({}) - 1;
    this.prompt = task;
    this.start = start;
    this.time = start;
  }

  /** Writes a span that ends now. Ids are derived from indices, and a `parent` of -1 makes it the root. */
  private writeSpan(
    slot: number,
    parent: number,
    name: string,
    start: number,
    values: Record<string, string | number>,
    error?: string,
  ): void {
    const id = (index: number): string => (index + 1).toString(16).padStart(16, '0');
    const nanoseconds = (seconds: number): string => `${START_MS + Math.round(1000 * seconds)}000000`;
    this.spans[slot] = {
      traceId: id(0).repeat(2),
      spanId: id(slot),
      parentSpanId: parent < 0 ? '' : id(parent),
      name,
      startTimeUnixNano: nanoseconds(start),
      endTimeUnixNano: nanoseconds(this.time),
      attributes: Object.entries(values).map(([key, value]) => ({
        key: `gen_ai.${key}`,
        value: typeof value === 'number' ? { intValue: value } : { stringValue: value },
      })),
      status: error ? { code: 2, message: error } : {},
    };
  }

  callModel(output: string, tokens: number): void {
    const start = this.time;
    this.time += 0.8 + tokens / 70 + this.context / 10_000;
    this.writeSpan(this.spans.length, this.slot, 'chat', start, {
      'operation.name': 'chat',
      'request.model': 'example-model',
      'usage.input_tokens': this.context,
      'usage.cache_read.input_tokens': this.cached,
      'usage.output_tokens': tokens,
      'input.messages': this.prompt,
      'output.messages': output,
    });
    this.cached = this.context;
    this.context += tokens;
  }

  useTool([name, input, output, seconds, failed]: ToolUse): void {
    this.callModel(`Call ${name}.`, 140);
    this.time += seconds;
    const values = {
      'operation.name': 'execute_tool',
      'tool.call.arguments': JSON.stringify(input),
      'tool.call.result': output,
    };
    this.writeSpan(
      this.spans.length,
      this.slot,
      name,
      this.time - seconds,
      values,
      failed ? output : undefined,
    );
    this.prompt = output;
    this.context += 400;
  }

  finish(agent: string, spanName: string, result: string, caller?: ScriptedAgent): void {
    this.callModel(result, 260);
    this.writeSpan(this.slot, caller?.slot ?? -1, spanName, this.start, {
      'operation.name': 'invoke_agent',
      'agent.name': agent,
    });
    if (!caller) return;
    caller.time = Math.max(caller.time, this.time);
    caller.prompt += `\n${agent}: ${result}`;
    caller.context += 260;
  }
}

export function exampleFile(id: ExampleId): TraceFile {
  const spans: object[] = [];
  const lead = new ScriptedAgent(spans, TASK);
  lead.callModel('Check the logs, the metrics and yesterday’s releases.', 220);
  const planned = lead.time;
  if (id === 'single')
    for (const tool of new Set(INVESTIGATIONS.flatMap(({ tools }) => tools))) lead.useTool(tool);
  else
    for (const { agent, task, tools, result } of INVESTIGATIONS) {
      const worker = new ScriptedAgent(spans, task, planned);
      for (const tool of tools) worker.useTool(tool);
      worker.finish(agent, `invoke_agent ${agent}`, result, lead);
    }
  lead.useTool([
    'ask_user',
    { question: 'Was the index dropped on purpose?' },
    'No, that was a mistake.',
    240,
  ]);
  if (id === 'single') lead.finish('Investigator', 'Single agent (synthetic)', ANSWER);
  else lead.finish('Coordinator', 'Team of four (synthetic)', ANSWER);
  return { name: `${id}.json`, content: JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans }] }] }) };
}
