import { expect, it, onTestFinished, vi } from 'vitest';
import { formatTraceSummary } from '../../../src/node/cli/text/traceSummary.ts';
import manifest from '../../../package.json' with { type: 'json' };
import { listPrice, PRICE_TABLE } from '../../../src/extras/traces/analysis/priceTable.ts';
import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { formatCost, formatKnownCost } from '../../../src/extras/traces/display.ts';
import { agent, call, readSpans, lines, request, span } from './fixtures.ts';

const callOf = (model: string, input = 1e4, output = 1e3) => ({
  ...call(input, output),
  'gen_ai.request.model': model,
});

it('prices the responding model from the table, without a request', () => {
  const fetch = vi.spyOn(globalThis, 'fetch').mockRejectedValue(new Error('offline'));
  onTestFinished(() => fetch.mockRestore());
  const { cost } = readSpans(
    span('1', 0, 1, { ...callOf('my-deployment'), 'gen_ai.response.model': 'gpt-4o-2024-08-06' }),
  ).totals;
  expect(cost).toMatchObject({ dollars: (1e4 * 2.5 + 1e3 * 10) / 1e6, sources: ['table'] });
  expect(fetch).not.toHaveBeenCalled();
});

it('states the version of the installed table', () => {
  expect(PRICE_TABLE.version).toBe(manifest.devDependencies['@pydantic/genai-prices']);
});

it.each(['openai/gpt-4o', 'models/gemini-2.5-pro', 'us.anthropic.claude-sonnet-4-20250514-v1:0'])(
  'finds %s',
  (model) => {
    expect(listPrice({ model })?.input).toBeGreaterThan(0);
  },
);

it('applies a long-prompt price per call, not to the sum', () => {
  const dollars = (...inputs: number[]) =>
    readSpans(...inputs.map((input, i) => span(`s${i}`, i, i + 1, callOf('gemini-2.5-pro', input, 0)))).totals
      .cost.dollars;
  expect(dollars(150_000, 150_000)).toBeCloseTo(0.3 * 1.25, 10);
  expect(dollars(300_000)).toBeCloseTo(0.3 * 2.5, 10);
});

it('prefers a recorded cost, and counts a parent’s sum once', () => {
  const { totals } = readSpans(
    span('a', 0, 2, { ...agent('a'), 'llm.cost.total': '0.00003' }),
    span('a/1', 0, 1, { ...callOf('gpt-4o'), 'llm.cost.total': '0.00001' }),
    span('a/2', 1, 2, {
      ...callOf('gpt-4o'),
      'gen_ai.usage.input_cost': '0.000015',
      'gen_ai.usage.output_cost': '0.000005',
    }),
  );
  expect(totals.cost.sources).toEqual(['recorded']);
  expect(formatCost(totals.cost.dollars)).toBe('$0.00003');
});

it('shares a cost recorded only for the whole run by tokens', () => {
  const { agents } = readSpans(
    span('a', 0, 2, { ...agent('a'), 'llm.cost.total': 8 }),
    span('a/1', 0, 1, call(90, 10)),
    span('a/2', 1, 2, { ...call(290, 10), 'gen_ai.agent.name': 'b' }),
  );
  expect(agents.map(({ cost }) => cost.dollars)).toEqual([2, 6]);
});

it('leaves the cost of an unknown model unknown until it has a price', () => {
  const { trace, totals } = readSpans(span('1', 0, 1, callOf('gpt-4o')), span('2', 1, 2, callOf('in-house')));
  expect(totals.cost).toMatchObject({ dollars: null, unpricedModels: ['in-house'] });
  expect(formatKnownCost(totals.cost)).toBe('≥ $0.035');
  const priced = (price: object) =>
    summarizeTraces(
      { format: 'otlp', traces: [trace], warnings: [] },
      {},
      { modelPrices: new Map([['in-house', price]]) },
    ).totals.cost;
  expect(priced({ input: 100 }).dollars).toBeNull();
  expect(priced({ input: 100, output: 0 })).toMatchObject({ dollars: 1.035, sources: ['table', 'user'] });
});

it('suggests a price for the unpriced model alone', () => {
  const traces = parseTraces([
    {
      name: 'run.json',
      content: lines(request([span('1', 0, 1, { ...call(), 'gen_ai.request.model': 'house-7b' })])),
    },
  ]);
  expect(formatTraceSummary(summarizeTraces(traces))).toContain('--price house-7b:input=3,output=15');
});

const dollarsOf = (attributes: Record<string, string | number>) =>
  readSpans(span('1', 0, 1, { ...call(1e5, 1e4), ...attributes })).totals.cost.dollars;

it.each([
  ['gpt-oss-120b', { 'gen_ai.provider.name': 'cerebras' }, 0.0425],
  ['gpt-oss-120b', { 'ai.model.provider': 'cerebras.chat' }, 0.0425],
  ['gpt-oss-120b', { 'gen_ai.system': 'openai', 'server.address': 'api.cerebras.ai' }, 0.0425],
  ['cerebras/gpt-oss-120b', { 'llm.provider': 'openai' }, 0.0425],
  ['openai:gpt-4o', {}, 0.35],
  ['gpt-4o', { 'gen_ai.system': 'openai', 'server.address': 'localhost', 'server.port': 4000 }, 0.35],
  ['gpt-oss-120b', { 'llm.provider': 'cerebras', 'server.address': 'proxy.example' }, 0.0425],
  ['openai/gpt-4o', { 'gen_ai.system': 'gcp.vertex.agent' }, 0.35],
  ['gpt-4o', { 'gen_ai.provider.name': 'azure.ai.openai' }, 0.35],
  ['gpt-4o', { 'gen_ai.provider.name': 'our-proxy' }, 0.35],
  ['deepseek-r1:8b', { 'gen_ai.provider.name': 'ollama' }, 0],
  ['ollama_chat/deepseek-r1', {}, 0],
  ['google/gemini-2.0-flash-exp:free', { 'gen_ai.system': 'openai', 'server.address': 'openrouter.ai' }, 0],
  ['openai/gpt-oss-120b:free', { 'gen_ai.system': 'openai', 'server.address': 'openrouter.ai' }, 0],
  ['openrouter/acme/unlisted-7b:free', {}, 0],
  ['gemma-3', { 'gen_ai.provider.name': 'google' }, 0],
  ['codex-mini-latest', { 'gen_ai.system': 'openai', 'server.address': 'api.openai.com' }, 0.21],
  ['glm-5.2', { 'gen_ai.system': 'openai', 'server.address': 'api.z.ai' }, 0.184],
  ['glm-5.2', { 'gen_ai.openai.api_base': 'https://api.z.ai/api/paas/v4/' }, 0.184],
  ['gpt-oss-20b', { 'gen_ai.system': 'openai', 'server.address': 'localhost', 'server.port': 11434 }, 0],
])('prices %s by its provider in %j', (model, attributes, dollars) => {
  expect(dollarsOf({ ...attributes, 'gen_ai.request.model': model })).toBeCloseTo(dollars, 10);
});

it.each([
  ['gpt-oss-120b', 'our-host'],
  ['deepseek-r1:8b', ''],
  ['whisper-1', 'openai'],
  ['gpt-oss:120b-cloud', 'ollama'],
])('does not guess the price of %s at "%s"', (model, provider) => {
  expect(dollarsOf({ 'gen_ai.request.model': model, 'gen_ai.provider.name': provider })).toBeNull();
});

it('does not take the maker’s price for an open model on an unknown server', () => {
  const client = { 'gen_ai.system': 'openai', 'server.address': 'models.example' };
  expect(dollarsOf({ ...client, 'gen_ai.request.model': 'gpt-oss-120b' })).toBeNull();
});

it('prices audio apart from text', () => {
  const audio = { 'gen_ai.usage.audio.input_tokens': 9e4, 'gen_ai.usage.audio.output_tokens': 8e3 };
  expect(dollarsOf({ ...audio, 'gen_ai.request.model': 'gpt-realtime' })).toBeCloseTo(
    (1e4 * 4 + 9e4 * 32 + 2e3 * 16 + 8e3 * 64) / 1e6,
    10,
  );
});

it('prices each call on its own date', () => {
  // The fixtures' clock starts in March 2026. In June 2025, o3's input fell from $10 to $2.
  const yearAgo = -365 * 24 * 3600;
  const calls = [yearAgo, 0].map((time) => span(`s${time}`, time, time + 1, callOf('o3', 1e4, 0)));
  expect(readSpans(...calls).totals.cost.dollars).toBeCloseTo(0.1 + 0.02, 10);
});

it('prices the tier that answered, whichever was requested', () => {
  const dollars = (tiers: object) =>
    readSpans(span('1', 0, 1, { ...callOf('gpt-5'), ...tiers })).totals.cost.dollars;
  const requested = { 'gen_ai.request.service_tier': 'priority' };
  expect(dollars({ 'gen_ai.response.service_tier': 'priority' })).toBeCloseTo(0.045, 10);
  expect(dollars(requested)).toBeCloseTo(0.045, 10);
  expect(dollars({ ...requested, 'gen_ai.response.service_tier': 'default' })).toBeCloseTo(0.0225, 10);
});

it('prices Claude’s fast mode', () => {
  expect(listPrice({ model: 'claude-opus-4-8', tier: 'fast' })).toMatchObject({ input: 10, output: 50 });
});

const withoutUsage = { 'gen_ai.operation.name': 'chat', 'gen_ai.request.model': 'gpt-5' };

it('gives a background call the usage of its last fetch, once', () => {
  const fetchOf = (id: string, output: number) => ({
    ...callOf('gpt-5', 1e4, output),
    'gen_ai.operation.name': 'fetch_response',
    'gen_ai.response.id': id,
  });
  const { totals, warnings } = readSpans(
    span('a', 0, 9, agent('a')),
    span('a/1', 0, 1, { ...withoutUsage, 'gen_ai.response.id': 'mine' }),
    span('a/2', 2, 3, fetchOf('mine', 10)),
    span('a/3', 4, 5, fetchOf('mine', 1e3)),
    span('a/4', 6, 7, fetchOf('of an earlier run', 500)),
  );
  expect(totals).toMatchObject({ llmCalls: 1, outputTokens: 1e3, outputIsLowerBound: false });
  expect(totals.cost.dollars).toBeCloseTo(0.0225, 10);
  expect(warnings).toBe('');
});

it.each([withoutUsage, callOf('gpt-5')])(
  'neither charges for a cached reply nor misses its tokens',
  (reply) => {
    const { totals, warnings } = readSpans(
      span('a', 0, 2, agent('a')),
      span('a/1', 0, 1, callOf('gpt-5')),
      span('a/2', 1, 2, { ...reply, 'gen_ai.response.cached': 'true' }),
    );
    expect(totals).toMatchObject({ llmCalls: 1, outputIsLowerBound: false });
    expect(totals.cost.dollars).toBeCloseTo(0.0225, 10);
    expect(warnings).toBe('');
  },
);
