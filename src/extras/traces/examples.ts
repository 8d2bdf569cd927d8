/** Two synthetic traces of one task, written as OTLP/JSON. All names, times and counts are invented. */
import type { TraceFile } from './read.ts';

export type ExampleId = 'team' | 'single';

const START_MS = Date.UTC(2026, 0, 15, 9);
const TASK = 'Checkout latency tripled last night. Find the cause and propose a fix.';
const ANSWER =
  'Release 4.12 dropped the index on orders.customer_id, so each checkout scans the table. Restore the index.';

/** The length of each kind of text. */
const TOKENS = { firstPrompt: 1800, plan: 220, toolRequest: 140, toolResult: 400, answer: 260 };
const MODEL = { latencySeconds: 0.8, outputPerSecond: 70, inputPerSecond: 10_000 };
const OTLP_ERROR_STATUS = 2;

interface ToolUse {
  name: string;
  input: object;
  output: string;
  seconds: number;
  failed?: boolean;
}

interface SpanContent {
  name: string;
  start: number;
  /** Without their prefix "gen_ai.". */
  attributes: Record<string, string | number>;
  error?: string;
}

const readRunbook: ToolUse = {
  name: 'read_file',
  input: { path: 'runbooks/checkout.md' },
  output: 'Checkout calls payments and the orders database.',
  seconds: 0.6,
};
const INVESTIGATIONS: { agent: string; task: string; tools: ToolUse[]; result: string }[] = [
  {
    agent: 'Log analyst',
    task: 'Search last night’s checkout logs for slow requests.',
    tools: [
      readRunbook,
      {
        name: 'search_logs',
        input: { query: 'duration > 1s' },
        output: 'The log search timed out after 10 s.',
        seconds: 10,
        failed: true,
      },
      {
        name: 'search_logs',
        input: { query: 'duration > 1s' },
        output: '8,412 slow requests, all in find_orders.',
        seconds: 4.2,
      },
    ],
    result: 'Every slow request waits in find_orders, starting at 22:10.',
  },
  {
    agent: 'Metrics analyst',
    task: 'Check whether traffic or database load changed.',
    tools: [
      readRunbook,
      {
        name: 'query_metrics',
        input: { service: 'orders-db' },
        output: 'Rows scanned rose 90-fold at 22:10.',
        seconds: 2.8,
      },
    ],
    result: 'Traffic is flat, but the database scans 90 times as many rows.',
  },
  {
    agent: 'Code reviewer',
    task: 'Review the changes that were deployed yesterday.',
    tools: [
      {
        name: 'list_releases',
        input: { since: 'yesterday' },
        output: 'Release 4.12 went out at 22:08.',
        seconds: 1.1,
      },
      {
        name: 'read_diff',
        input: { release: '4.12' },
        output: 'DROP INDEX orders_customer_id;',
        seconds: 1.5,
      },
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
  private context = TOKENS.firstPrompt;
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

  /** Writes a span that ends now. Ids are derived from slots, and a span without an `owner` is the root. */
  private writeSpan(
    slot: number,
    owner: ScriptedAgent | undefined,
    { name, start, attributes, error }: SpanContent,
  ): void {
    const id = (index: number): string => (index + 1).toString(16).padStart(16, '0');
    const nanoseconds = (seconds: number): string => `${START_MS + Math.round(1000 * seconds)}000000`;
    this.spans[slot] = {
      traceId: id(0).repeat(2),
      spanId: id(slot),
      parentSpanId: owner ? id(owner.slot) : '',
      name,
      startTimeUnixNano: nanoseconds(start),
      endTimeUnixNano: nanoseconds(this.time),
      attributes: Object.entries(attributes).map(([key, value]) => ({
        key: `gen_ai.${key}`,
        value: typeof value === 'number' ? { intValue: value } : { stringValue: value },
      })),
      status: error ? { code: OTLP_ERROR_STATUS, message: error } : {},
    };
  }

  callModel(output: string, tokens: number): void {
    const start = this.time;
    this.time += MODEL.latencySeconds + tokens / MODEL.outputPerSecond + this.context / MODEL.inputPerSecond;
    const attributes = {
      'operation.name': 'chat',
      'request.model': 'example-model',
      'usage.input_tokens': this.context,
      'usage.cache_read.input_tokens': this.cached,
      'usage.output_tokens': tokens,
      'input.messages': this.prompt,
      'output.messages': output,
    };
    this.writeSpan(this.spans.length, this, { name: 'chat', start, attributes });
    this.cached = this.context;
    this.context += tokens;
  }

  useTool({ name, input, output, seconds, failed }: ToolUse): void {
    this.callModel(`Call ${name}.`, TOKENS.toolRequest);
    this.time += seconds;
    const attributes = {
      'operation.name': 'execute_tool',
      'tool.call.arguments': JSON.stringify(input),
      'tool.call.result': output,
    };
    const error = failed ? output : undefined;
    this.writeSpan(this.spans.length, this, { name, start: this.time - seconds, attributes, error });
    this.prompt = output;
    this.context += TOKENS.toolResult;
  }

  finish(agent: string, spanName: string, result: string, caller?: ScriptedAgent): void {
    this.callModel(result, TOKENS.answer);
    const attributes = { 'operation.name': 'invoke_agent', 'agent.name': agent };
    this.writeSpan(this.slot, caller, { name: spanName, start: this.start, attributes });
    if (!caller) return;
    caller.time = Math.max(caller.time, this.time);
    caller.prompt += `\n${agent}: ${result}`;
    caller.context += TOKENS.answer;
  }
}

export function exampleFile(id: ExampleId): TraceFile {
  const spans: object[] = [];
  const lead = new ScriptedAgent(spans, TASK);
  lead.callModel('Check the logs, the metrics and yesterday’s releases.', TOKENS.plan);
  const planned = lead.time;
  if (id === 'single')
    for (const tool of new Set(INVESTIGATIONS.flatMap(({ tools }) => tools))) lead.useTool(tool);
  else
    for (const { agent, task, tools, result } of INVESTIGATIONS) {
      const worker = new ScriptedAgent(spans, task, planned);
      for (const tool of tools) worker.useTool(tool);
      worker.finish(agent, `invoke_agent ${agent}`, result, lead);
    }
  lead.useTool({
    name: 'ask_user',
    input: { question: 'Was the index dropped on purpose?' },
    output: 'No, that was a mistake.',
    seconds: 240,
  });
  if (id === 'single') lead.finish('Investigator', 'Single agent (synthetic)', ANSWER);
  else lead.finish('Coordinator', 'Team of four (synthetic)', ANSWER);
  return { name: `${id}.json`, content: JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans }] }] }) };
}
