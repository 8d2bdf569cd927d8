import { expect, it } from 'vitest';
import { call, iso, lines, read, readSpans, request, span } from './fixtures.ts';

const TOTAL = 'gen_ai.usage.total_tokens';
const CACHE = 'gen_ai.usage.cache_read.input_tokens';
const generation = (fields: object): object => ({
  id: 'g',
  traceId: 't',
  type: 'GENERATION',
  startTime: iso(0),
  ...fields,
});

it.each([
  ['attributes', request([span('s', 0, 1, { ...call(100, 10), [TOTAL]: 410 })])],
  [
    'a response',
    [
      {
        role: 'assistant',
        content: 'Yes',
        usage: { prompt_tokens: 100, completion_tokens: 10, total_tokens: 410 },
      },
    ],
  ],
  ['Langfuse’s buckets', generation({ usageDetails: { input: 100, output: 10, total: 410 } })],
  ['Langfuse’s earlier usage', generation({ usage: { input: 100, output: 10, total: 410 } })],
  [
    'Gemini CLI',
    lines(
      { sessionId: 's', projectHash: 'h' },
      { type: 'gemini', tokens: { input: 100, output: 10, total: 410 } },
    ),
  ],
])('counts the thinking that only the total shows in %s', (_, file) => {
  const { totals, warnings } = read(file);
  expect(totals).toMatchObject({ inputTokens: 100, outputTokens: 310 });
  expect(warnings).toMatch(/only in a call’s total, which are counted as thinking.*: 300/);
});

it.each<{ attributes: Record<string, string | number>; inputTokens: number; outputTokens: number }>([
  { attributes: { [CACHE]: 80, [TOTAL]: 190 }, inputTokens: 180, outputTokens: 10 },
  { attributes: { [CACHE]: 500, [TOTAL]: 640 }, inputTokens: 600, outputTokens: 40 },
  {
    attributes: { 'gen_ai.request.model': 'claude-sonnet-4-5', [TOTAL]: 410 },
    inputTokens: 100,
    outputTokens: 10,
  },
])('does not take cached tokens for thinking: $attributes', ({ attributes, ...totals }) => {
  expect(readSpans(span('s', 0, 1, { ...call(100, 10), ...attributes })).totals).toMatchObject(totals);
});
