import { expect, it } from 'vitest';
import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { formatTraceSummary } from '../../../src/node/cli/text/traceSummary.ts';
import { formatChange, formatClock, formatDuration } from '../../../src/extras/traces/display.ts';
import { exampleFile } from '../../../src/extras/traces/examples.ts';
import { toPlaybackTime, toTraceTime } from '../../../src/extras/traces/replay/folding.ts';
import { inspectTrace } from '../../../src/extras/traces/replay/inspect.ts';
import { createReplay } from '../../../src/extras/traces/replay/replay.ts';
import { call, iso, lines, read, readSpans, span, teamSpans, tool } from './fixtures.ts';

const { trace, traces, agents, totals } = readSpans(...teamSpans);
const set = { format: 'otlp' as const, traces: [trace], warnings: [] };

it('links each finding to its spans', () => {
  expect(traces[0].findings).toMatchObject([
    { id: 'parallelism', value: 9 / 7, spanIds: ['a1', 'b1', 'a2', 'b2'] },
    { id: 'criticalPath', value: 7, spanIds: ['plan', 'b1', 'b2', 'b3', 'answer'] },
    { id: 'coordinatorShare', value: 0.2, spanIds: ['plan', 'answer'] },
    { id: 'humanWait', value: 100, spanIds: ['ask'] },
    { id: 'repeatedToolCalls', value: 1, spanIds: ['a2', 'b2'] },
    { id: 'firstError', value: 5, spanIds: ['b2', 'p'] },
  ]);
});

it('separates work from waiting and prices cached tokens separately', () => {
  expect(agents[0]).toMatchObject({ modelSeconds: 2, toolSeconds: 0, waitingSeconds: 5, cacheShare: 0.25 });
  const priced = summarizeTraces(set, { input: 3, output: 15, cacheRead: 0.3 });
  expect(priced.totals.costDollars).toBeCloseTo((950 * 3 + 50 * 0.3 + 100 * 15) / 1e6, 10);
  expect(priced.price).toEqual({ input: 3, output: 15, cacheRead: 0.3, cacheWrite: null });
});

it('assumes no price for a model that has none', () => {
  expect([totals.costDollars, agents[0].costDollars, traces[0].costDollars]).toEqual([null, null, null]);
  expect(Object.values(summarizeTraces(set).price)).toEqual([null, null, null, null]);
});

it('weights handoffs by tokens and folds the idle gap reversibly', () => {
  const { edges, folds, recording } = createReplay(trace);
  expect(edges.map(({ weight }) => weight)).toEqual([220, 660, 20, 30]);
  expect(recording.seconds).toBeCloseTo(7.35);
  for (const time of [0, 6, 50, 106.5])
    expect(toTraceTime(folds, toPlaybackTime(folds, time))).toBeCloseTo(time);
});

it('shows what an agent was given and returned', () => {
  const texts = (agent: number) =>
    inspectTrace(trace, { kind: 'agent', agent })?.texts.map(({ text }) => text);
  expect(texts(1)).toEqual(['Find flights', null]);
  expect(texts(2)).toEqual([null, 'No rooms']);
});

it('marks what a trace does not record as unknown', () => {
  const chat = read([{ role: 'assistant', content: 'Hello' }]);
  expect(chat.traces[0].findings[0]).toMatchObject({ value: null, text: 'unknown' });
});

it.each([
  ['team', 4],
  ['single', 1],
] as const)('labels the %s example as synthetic', (id, size) => {
  expect(read(exampleFile(id).content)).toMatchObject({
    warnings: '',
    traces: [{ agents: size, name: expect.stringContaining('synthetic') }],
  });
});

it.each([
  ['llm.output_messages.0.message.tool_calls.0.tool_call.function.name', 'search'],
  ['gen_ai.output.messages', '[{"parts":[{"type":"tool_call","name":"search"}]}]'],
])('warns of a tool requested in %s that has no span', (key, value) => {
  const asking = span('1', 0, 1, { ...call(), [key]: value });
  expect(readSpans(asking).warnings).toContain('request a tool: 1.');
  expect(readSpans(asking, span('2', 1, 2, tool('search'))).warnings).not.toContain('request a tool');
});

it('separates retries from model time in a Claude Code log', () => {
  const log = [
    { timestamp: iso(0), type: 'user', message: { content: 'Hello' } },
    { timestamp: iso(1), type: 'system', subtype: 'api_error', retryInMs: 1000 },
    { timestamp: iso(5), type: 'system', subtype: 'api_error', retryInMs: 3000 },
    { timestamp: iso(10), type: 'assistant', message: { id: 'm', content: 'Hi' } },
  ];
  const result = read(lines(...log.map((line) => ({ ...line, sessionId: 's', uuid: line.timestamp }))));
  expect(result.agents).toMatchObject([{ llmCalls: 1, modelSeconds: 2 }]);
  expect(result.traces[0].findings[1].detail).toContain('20% in model calls, 80% in failed requests');
});

it('formats changes and long times', () => {
  expect([5, 10, 12, 35, null].map((b) => formatChange(10, b))).toEqual(['−50%', '0%', '+20%', '3.5×', '']);
  expect(formatChange(0, 1)).toBe('');
  expect(formatClock(5585)).toBe('1:33:05');
});

it('writes a recorded time as the playground does, without rounding noise', () => {
  const texts = [null, 1e-13, 0.0123, 2.5, 125, 5400].map(formatDuration);
  expect(texts).toEqual(['unknown', '0 s', '12.3 ms', '2.5 s', '125 s', '90 min']);
});

it('writes a finding’s time alike in the summary and on the command line', () => {
  const long = readSpans(span('1', 0, 125, call()));
  expect(long.traces[0].findings[1]).toMatchObject({ value: 125, text: '125 s' });
  const printed = formatTraceSummary(long);
  expect(printed).toMatch(/Critical path +125 s/);
  expect(printed).not.toContain(' min ');
});
