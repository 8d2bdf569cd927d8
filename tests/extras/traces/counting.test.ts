/** Frameworks record the same usage in different ways. Each token, tool call and error must count once. */
import { describe, expect, it } from 'vitest';
import { agent, call, read, readSpans, span, tool } from './fixtures.ts';

const CACHE_READ = 'gen_ai.usage.cache_read.input_tokens';
const CACHE_WRITE = 'gen_ai.usage.cache_write.input_tokens';
const REASONING = 'gen_ai.usage.reasoning_tokens';
const TOTAL = 'gen_ai.usage.total_tokens';
/** OpenTelemetry's status code for a failed span. */
const ERROR = 2;

/** Reads a trace of consecutive spans with these attributes, which take a second each. */
const readSequence = (...spans: ReturnType<typeof call>[]) =>
  readSpans(...spans.map((attributes, i) => span(String(i + 1), i, i + 1, attributes)));

describe('tokens', () => {
  it.each<{ cache: string; input: number; usage: Record<string, number>; counted: number }>([
    { cache: 'inside the input', input: 500, usage: { [CACHE_READ]: 300, [TOTAL]: 510 }, counted: 500 },
    { cache: 'larger than the input', input: 4, usage: { [CACHE_READ]: 300 }, counted: 304 },
    { cache: 'added in the total', input: 500, usage: { [CACHE_READ]: 300, [TOTAL]: 810 }, counted: 800 },
    { cache: 'written under the current name', input: 4, usage: { [CACHE_WRITE]: 90 }, counted: 94 },
  ])('counts a cache $cache once', ({ input, usage, counted }) => {
    const output = 10;
    expect(readSequence({ ...call(input, output), ...usage }).totals.inputTokens).toBe(counted);
  });

  it('applies what one call reveals about the cache to other calls of that model only', () => {
    const cachedCall = (model: string, input: number) => ({
      ...call(input),
      [CACHE_READ]: 300,
      'gen_ai.request.model': model,
    });
    // An input of 4 cannot include 300 cached tokens, so model a reports them separately.
    const { totals } = readSequence(cachedCall('a', 4), cachedCall('a', 500), cachedCall('b', 500));
    expect(totals.models).toMatchObject([{ input: 4 + 500 + 2 * 300 }, { input: 500 }]);
  });

  it.each([
    { place: 'inside', total: 110, outputTokens: 10 },
    { place: 'beside', total: 117, outputTokens: 17 },
  ])('counts reasoning that the total shows to be $place the output', ({ total, outputTokens }) => {
    const { totals } = readSequence({ ...call(100, 10), [REASONING]: 7, [TOTAL]: total });
    expect(totals.outputTokens).toBe(outputTokens);
  });

  it.each([
    { reason: 'has already ended', parentEnd: 1, childInput: 100 },
    { reason: 'has other token counts', parentEnd: 3, childInput: 150 },
  ])('keeps a call apart from a parent call that $reason', ({ parentEnd, childInput }) => {
    const { totals } = readSpans(
      span('parent', 0, parentEnd, call(100, 10)),
      span('parent/child', 2, 3, call(childInput, 10)),
    );
    expect(totals).toMatchObject({
      llmCalls: 2,
      toolCalls: 0,
      inputTokens: 100 + childInput,
      outputTokens: 20,
      durationSeconds: 3,
    });
  });

  it('says how many embeddings it leaves out', () => {
    const embedding = { ...call(42, 0), 'gen_ai.operation.name': 'embeddings' };
    const { totals, warnings } = readSequence(call(100, 10), embedding);
    expect(totals).toMatchObject({
      llmCalls: 1,
      toolCalls: 0,
      inputTokens: 100,
      outputTokens: 10,
      durationSeconds: 2,
    });
    expect(warnings).toMatch(/Embedding calls.*: 1\.\nTokens.*: 42/);
  });
});

describe('tools', () => {
  it.each([tool('(merged tools)'), tool('mcp_tools'), { ...tool('files'), 'mcp.method.name': 'tools/list' }])(
    'does not count bookkeeping: %j',
    (attributes) => {
      expect(readSequence(tool('grep'), attributes).totals.toolCalls).toBe(1);
    },
  );

  const mcpGrep = { ...tool('grep'), 'mcp.method.name': 'tools/call' };

  it('counts one call for a framework, an MCP client and its server', () => {
    const failed = { status: { code: ERROR, message: 'No such file' } };
    const { totals } = readSpans(
      span('framework', 0, 3, tool('files_grep')),
      span('framework/client', 0, 3, mcpGrep, failed),
      span('client/server', 1, 2, mcpGrep, failed),
    );
    expect(totals).toMatchObject({ toolCalls: 1, errors: 1 });
  });

  it('counts two calls if a tool calls a different one', () => {
    const { totals } = readSpans(span('outer', 0, 3, tool('audit')), span('outer/inner', 0, 3, mcpGrep));
    expect(totals.toolCalls).toBe(2);
  });

  it('reports tool calls as unknown if they are requested or possible but not recorded', () => {
    const asking = { ...call(), 'gen_ai.response.finish_reasons': '["tool_calls"]' };
    expect(readSequence(asking).totals.toolCalls).toBeNull();
    expect(read({ history: [{ role: 'WebSurfer', content: 'I clicked.' }] }).totals.toolCalls).toBeNull();
    expect(readSequence(call()).totals.toolCalls).toBe(0);
  });
});

describe('errors', () => {
  const exception = (type: string) => [{ name: 'exception', attributes: { 'exception.type': type } }];

  const countErrors = (fields: object) => readSpans(span('1', 0, 1, call(), fields)).totals.errors;
  const failed = { status: { code: ERROR } };

  it.each([
    ['a handled exception', { events: exception('KeyError') }],
    ['a handoff by exception', { ...failed, events: exception('langgraph.errors.ParentCommand') }],
    ['an interrupt', { status: { code: ERROR, message: '[{"value":"ok?"}]\n\nGraphInterrupt: at x' } }],
  ])('does not count %s', (_, fields) => {
    expect(countErrors(fields)).toBe(0);
  });

  it.each([
    ['a failure', { ...failed, events: exception('KeyError') }],
    [
      'a failure that mentions an interrupt',
      { status: { code: ERROR, message: 'No checkpointer for GraphInterrupt' } },
    ],
  ])('counts %s', (_, fields) => {
    expect(countErrors(fields)).toBe(1);
  });

  it('marks a run as failed only if its outermost span failed', () => {
    const innerFailure = readSpans(span('run', 0, 2, agent('a')), span('run/call', 0, 1, call(), failed));
    const outerFailure = readSpans(span('run', 0, 2, agent('a'), failed), span('run/call', 0, 1, call()));
    expect(innerFailure.trace.failed).toBe(false);
    expect(outerFailure.trace.failed).toBe(true);
  });
});
