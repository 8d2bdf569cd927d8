import { describe, expect, it } from 'vitest';
import { replayTrace } from '../../../src/node/package/replay.ts';
import { iso, lines, read } from './fixtures.ts';

const line = (time: number, type: string, payload: object): object => ({
  timestamp: iso(time),
  type,
  payload,
});
const says = (role: string, time: number): object =>
  line(time, 'response_item', { type: 'message', role, content: 'Text' });
const request = (time: number, call_id: string): object =>
  line(time, 'response_item', { type: 'function_call', name: 'exec_command', call_id });
const output = (time: number, call_id: string): object =>
  line(time, 'response_item', { type: 'function_call_output', call_id, output: 'Wall time: 3 seconds' });
const usage = (input_tokens: number): object => ({ input_tokens, output_tokens: 10 });
const record = (time: number, input: number, thread_id = 'top'): object =>
  line(time, 'token_usage_record', { thread_id, usage: usage(input) });
const count = (time: number, total: number, last: number): object =>
  line(time, 'event_msg', {
    type: 'token_count',
    info: { total_token_usage: usage(total), last_token_usage: usage(last) },
  });
const opening = [line(0, 'session_meta', { id: 'top' }), says('user', 0)];

it('counts a compaction and an interrupted reply, which have a usage record but no token count', () => {
  const answered = [says('assistant', 5), record(5, 100), count(5, 100, 100)];
  const compacted = [record(5, 7000, 'another thread'), record(45, 2000), line(45, 'compacted', {})];
  const interrupted = [request(50, 'c'), record(50, 30)];
  const { totals, trace } = read(lines(...opening, ...answered, ...compacted, ...interrupted));
  expect(totals).toMatchObject({ llmCalls: 3, inputTokens: 2130, outputTokens: 30 });
  expect(trace.spans.filter(({ kind }) => kind === 'llm').map(({ start, end }) => end - start)).toEqual([
    5, 40, 5,
  ]);
});

it('lets each command wait for its automatic review, and not for a person', () => {
  const main = [request(5, 'a'), output(28, 'a'), request(30, 'b'), output(43, 'b'), says('assistant', 45)];
  const meta = { id: 'review', parent_thread_id: 'top', source: { subagent: { other: 'guardian' } } };
  const reviews = [says('user', 5), says('assistant', 25), says('user', 30), says('assistant', 40)];
  const { trace, traces } = read(
    lines(...opening, ...main),
    lines(line(5, 'session_meta', meta), ...reviews),
  );
  expect(traces[0].agents).toBe(1);
  const faster = replayTrace(trace, { speed: { 'Approval reviewer': 2 } });
  expect(faster.prediction.medianSeconds.value).toBe(45 - (20 + 10) / 2);
  expect(trace.steps.filter(({ kind, start, end }) => kind === 'human' && end > start)).toEqual([]);
});

it('is not misled by a parent’s token counts at the start of a subagent’s log', () => {
  const meta = { id: 'child', source: { subagent: { thread_spawn: { parent_thread_id: 'top' } } } };
  const copied = [line(0, 'session_meta', meta), says('user', 0), count(0, 900, 900), count(0, 2000, 1100)];
  const turn = [line(1, 'turn_context', { model: 'gpt-5' }), says('user', 1)];
  const own = [
    request(4, 'a'),
    count(4, 4000, 2000),
    output(8, 'a'),
    says('assistant', 12),
    count(12, 6400, 2400),
  ];
  expect(read(lines(...copied, ...turn, ...own)).totals).toMatchObject({ llmCalls: 2, inputTokens: 4400 });
});

describe('a thread that continues in a new file after a revert', () => {
  const turn = (time: number, total: number, last: number): object[] => [
    says('user', time),
    says('assistant', time + 10),
    count(time + 10, total, last),
  ];
  /** `kept` is the number of earlier lines that the revert kept. */
  function file(time: number, kept: number, ...rest: object[]): string {
    const history_base = kept > 0 ? { thread_id: 'top', end_ordinal_exclusive: kept } : undefined;
    const meta = line(time, 'session_meta', { id: 'top', history_mode: 'paginated', history_base });
    return lines(...[meta, ...rest].map((one, index) => ({ ...one, ordinal: kept + index })));
  }
  const first = file(0, 0, ...turn(1, 100, 100), ...turn(20, 300, 200));
  // It begins by repeating the totals of the history that was kept.
  const second = file(40, 4, count(41, 100, 100), ...turn(41, 500, 400));

  it('counts the calls of both files, in any order and beside a shorter copy', () => {
    const copy = file(0, 0, ...turn(1, 100, 100));
    for (const result of [read(first, second), read(second, copy, first)])
      expect(result).toMatchObject({ traces: [{ id: 'top' }], counts: [3, 0, 700, 30, 50], warnings: '' });
  });

  it('counts a turn that was redone with the same usage', () => {
    expect(read(first, file(40, 4, ...turn(41, 300, 200))).totals.inputTokens).toBe(500);
  });

  it('joins a file that keeps no history', () => {
    expect(read(first, file(40, 0, ...turn(41, 400, 400))).totals.inputTokens).toBe(700);
  });

  it('says that the earlier file is missing', () => {
    const { totals, warnings } = read(file(40, 4, ...turn(41, 500, 400)));
    expect(totals.inputTokens).toBe(400);
    expect(warnings).toContain('earlier history is in a file that is missing');
  });
});
