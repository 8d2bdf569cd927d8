import { describe, expect, it } from 'vitest';
import { agent, call, iso, read, readSpans, span, tool } from './fixtures.ts';

const STREAM = { ...call(), 'ai.operationId': 'ai.streamText.doStream' };
const root = span('r', 0, 12, agent('helper'));

/** Model seconds, tool seconds, parallelism and the critical path's seconds. */
function times({ agents, traces }: ReturnType<typeof read>): number[] {
  const [parallelism, criticalPath] = traces[0].findings;
  return [agents[0].modelSeconds, agents[0].toolSeconds, parallelism.value, criticalPath.value].map((value) =>
    Number(value?.toFixed(2)),
  );
}

describe('a stream that stays open while its tools run', () => {
  const sequential = [
    span('r/1', 0, 8.01, STREAM),
    span('r/t', 2, 8, tool('search')),
    span('r/2', 8.01, 10.01, STREAM),
  ];

  it('leaves their time to the tools, and says so', () => {
    const result = readSpans(root, ...sequential);
    expect(times(result)).toEqual([4, 6, 1, 10]);
    expect(result.traces[0].findings[1].detail).toContain('40% in model calls');
    expect(result.warnings).toContain('waited for tools');
  });

  it('is recognized before its parent arrives, and keeps the duration', () => {
    const result = readSpans(...sequential.slice(0, 2));
    expect(times(result)).toEqual([2, 6, 1, 8]);
    expect(result.totals.durationSeconds).toBe(8.01);
  });

  it('is recognized by its name in an export without attributes', () => {
    const observation = (type: string, name: string, start: number, end: number) => ({
      id: name,
      traceId: 't',
      parentObservationId: 'r',
      type,
      name,
      startTime: iso(start),
      endTime: iso(end),
    });
    const observations = [
      observation('GENERATION', 'helper:ai.streamText.doStream', 0, 8),
      observation('TOOL', 'ai.toolCall', 2, 8),
    ];
    expect(times(read({ observations }))).toEqual([2, 6, 1, 8]);
  });

  it('is recognized by its metadata in LangSmith', () => {
    const run = (type: string, start: number, metadata = {}) => ({
      id: type,
      trace_id: 't',
      parent_run_id: 'r',
      run_type: type,
      name: 'renamed',
      start_time: iso(start),
      end_time: iso(8),
      extra: { metadata },
    });
    expect(times(read([run('llm', 0, STREAM), run('tool', 2)]))).toEqual([2, 6, 1, 8]);
  });

  it('works until its last tool starts, and stays on the critical path', () => {
    const tools = [span('r/a', 2, 8, tool('slow')), span('r/b', 4, 6, tool('fast'))];
    expect(times(readSpans(root, span('r/1', 0, 8, STREAM), ...tools))).toEqual([4, 8, 1.5, 8]);
  });

  it.each([
    ['the model writes on after the tool', [span('r/1', 0, 8, STREAM), span('r/t', 2, 6, tool('a'))]],
    ['the tool outlasts the stream', [span('r/1', 0, 8, STREAM), span('r/t', 6, 10, tool('a'))]],
    ['the call is no such stream', [span('r/1', 0, 8, call()), span('r/t', 4, 8, tool('a'))]],
    [
      'the tool belongs to another request',
      [span('r/1', 0, 8, STREAM), span('r/other', 0, 8), span('other/t', 4, 8, tool('a'))],
    ],
  ])('keeps the overlap if %s', (_, spans) => {
    const result = readSpans(root, ...spans);
    expect(times(result).slice(0, 2)).toEqual([8, 4]);
    expect(result.warnings).toBe('');
  });
});
