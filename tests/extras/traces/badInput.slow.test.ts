import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeFile } from '../../../src/document/links/savedFile.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { looksLikeTrace } from '../../../src/extras/traces/formats.ts';
import { MAX_TRACE_BYTES } from '../../../src/input/traceLimits.ts';
import { inspectTrace } from '../../../src/extras/traces/replay/inspect.ts';
import { createReplay } from '../../../src/extras/traces/replay/replay.ts';
import { Replayer } from '../../../src/extras/traces/whatIf/replayer.ts';
import { drawReplay } from '../../../src/extras/traces/whatIf/timeline.ts';
import { agent, call, lines, read, readSpans, request, span, teamSpans, tool } from './fixtures.ts';

const requests = teamSpans.map((one) => request([one]));
const clean = readSpans(...teamSpans).counts;
const indented = JSON.stringify(requests, null, 2);

it.each([
  ['JSON Lines', lines(...requests)],
  ['values without separators', lines(...requests).replaceAll('\n', '')],
  ['a byte order mark and CRLF', Buffer.from(`\uFEFF${indented.replaceAll('\n', '\r\n')}`)],
  ['UTF-16', Buffer.from(`\uFEFF${indented}`, 'utf16le')],
  ['gzip', gzipSync(indented)],
  ['an unclosed list', indented.slice(0, -1)],
  ['retried exports', lines(...requests, ...requests)],
])('gives the same totals for %s', (_, content) => {
  expect(read(content).counts).toEqual(clean);
});

it('reads a large request in parts, and loses only the part that is broken', () => {
  const text = '"spans": [{"a": "],"}] '.repeat(20);
  const scope = (first: number) => ({
    spans: Array.from({ length: 600 }, (_, i) =>
      span(`s${first + i}`, i, i + 1, { ...call(), 'input.value': text }),
    ),
    scope: { name: 'after its spans' },
  });
  const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'shop' } }] };
  const whole = { resourceSpans: [{ scopeSpans: [scope(0), { spans: [] }, scope(600)], resource }] };
  for (const content of [JSON.stringify(whole), JSON.stringify(whole, null, 2)]) {
    expect(content.length).toBeGreaterThan(1e6);
    const result = read(content);
    expect(result).toMatchObject({
      counts: [1200, 0, 120_000, 12_000, 600],
      trace: { attributes: { 'service.name': 'shop' } },
    });
    expect(result.trace.spans.every(({ input }) => input === text)).toBe(true);
    const broken = read(content.replace('"s700"', 'nul'));
    expect(broken.totals.llmCalls).toBeGreaterThan(1100);
    expect(broken.warnings).toContain('not valid JSON');
  }
});

it('skips only the broken line, wherever it is cut', () => {
  const line = lines(request([span('cut', 0, 1, tool('x', '{"a":"\\"}'))]));
  for (let length = 1; length < line.length; length++) {
    const result = read([lines(requests[0]), line.slice(0, length), lines(...requests.slice(1))].join('\n'));
    expect(result).toMatchObject({
      counts: clean,
      warnings: 'file0: skipped line 2, which is not valid JSON.',
    });
  }
});

it.each([
  ['an unknown format', '{"a":1}', /file0: unknown trace format.*OTLP.*Who&When/],
  ['an empty file', ' ', /empty/],
  ['other text', '\nname,age', /unknown trace format.*OTLP/],
  ['JSON that is cut off', '\n{"resourceSpans":', /line 2 is not valid JSON/],
  ['no spans', '{"resourceSpans":[]}', /no spans/],
  ['deep nesting', '['.repeat(1e6), /at most 200 levels/],
  ['endless broken lines', '{x}\n'.repeat(1e5), /too many lines/],
])('refuses %s and names the cause', (_, content, message) => {
  expect(() => read(content)).toThrow(message);
});

it('refuses an oversized file unread, and skips an unrelated one among others', () => {
  expect(() => read(new Uint8Array(MAX_TRACE_BYTES + 1))).toThrow('at most 250 MB');
  expect(read({ a: 1 }, requests)).toMatchObject({
    counts: clean,
    warnings: 'Skipped file0: unknown trace format.',
  });
});

it('keeps orphaned, cyclic and unfinished spans, and says so', () => {
  const result = readSpans(
    span('gone/1', 0, 1, call()),
    span('b/a', 1, 2, call()),
    span('a/b', 1, 2, tool('x')),
    span('2', 3, 0, call(), { endTimeUnixNano: '0' }),
  );
  expect(result.counts).toEqual([3, 1, 300, 30, 3]);
  expect(result.warnings).toMatch(/parent is missing: 1.*Cycles.*unfinished/s);
});

it('handles agents nested 10,000 deep', () => {
  const spans = Array.from({ length: 10_000 }, (_, i) => [
    span(`${i - 1}/${i}`, i, 10_000, agent(`a${i % 2}`)),
    span(`${i}/c${i}`, i, i + 1, call()),
  ]);
  expect(read(request(spans.flat())).traces[0].findings[1]).toMatchObject({
    id: 'criticalPath',
    value: 10_000,
  });
});

it('removes terminal control codes from names', () => {
  expect(readSpans(span('1', 0, 1, { ...agent('a\u001b[2Jb'), ...call() })).names).toEqual(['a [2Jb']);
});

it('builds consistent steps and views from arbitrary span graphs', async () => {
  const kinds = fc.constantFrom(
    {},
    call(),
    { ...agent('c'), ...call() },
    tool('a'),
    tool('ask_user'),
    agent('a'),
    agent('b'),
    agent('__proto__'),
  );
  const arbitrary = fc
    .tuple(fc.nat(14), fc.nat(12), fc.nat(6), fc.nat(9), kinds)
    .map(([parent, id, start, end, kind]) => span(`${parent}/${id}`, start, end, kind));
  const isConsistent = fc.property(
    fc.array(arbitrary, { minLength: 1, maxLength: 20, size: 'max' }),
    (spans) => {
      const { trace, totals, agents } = read(request(spans));
      expect(agents.reduce((sum, { llmCalls }) => sum + llmCalls, 0)).toBe(totals.llmCalls);
      expect(trace.steps.filter(({ kind }) => kind === 'llm')).toHaveLength(totals.llmCalls);
      expect(trace.steps.every(({ needs }, index) => needs.every((need) => need >= 0 && need < index))).toBe(
        true,
      );
      expect(createReplay(trace).bars.to.every(Number.isFinite)).toBe(true);
      if (totals.llmCalls === 0) return;
      expect(inspectTrace(trace, { kind: 'agent', agent: 0 })?.title).toBe(agents[0].name);
      const replayer = new Replayer(trace);
      const changes = { speeds: new Map(), concurrency: 0, parallel: [] };
      expect(replayer.replay(changes).seconds.value).toBeCloseTo(trace.length, 6);
      const changed = drawReplay(replayer, { speeds: new Map([[0, 2]]), concurrency: 1, parallel: [[0, 1]] });
      expect(changed.replay.bars.to.every(Number.isFinite)).toBe(true);
    },
  );
  await fc.assert(isConsistent, { seed: 1, numRuns: 300 });
});

it('tells traces from the Playground’s own files', () => {
  expect(looksLikeTrace(indented)).toBe(true);
  expect(examples.filter(({ document }) => looksLikeTrace(encodeFile(document)))).toEqual([]);
});
