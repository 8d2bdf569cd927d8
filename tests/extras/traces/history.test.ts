/** Forked, resumed and cached work counts once, and work that a log tucks away counts at all. */
import { describe, expect, it } from 'vitest';
import { iso, lines, read } from './fixtures.ts';

describe('Codex', () => {
  const line = (time: number, type: string, payload: object) => ({ timestamp: iso(time), type, payload });
  const item = (time: number, payload: object) => line(time, 'response_item', payload);
  const prompt = (time: number) => item(time, { role: 'user', content: [{ text: 'Go' }] });
  const reply = (time: number) => item(time, { role: 'assistant', content: [{ text: 'Done' }] });
  const count = (time: number, input_tokens: number, extra: object = {}) =>
    line(time, 'event_msg', {
      info: { total_token_usage: { input_tokens, output_tokens: input_tokens / 100, ...extra } },
    });
  const start = line(0, 'session_meta', { id: 'origin' });
  const history = (times: number[]) =>
    times.flatMap((time, index) => [prompt(time), reply(time), count(time, 1000 * (index + 1))]);
  const fork = (copyTimes: number[], meta: object[]) =>
    lines(...meta, ...history(copyTimes), prompt(110), reply(115), count(115, 1000 * copyTimes.length + 500));
  const forkMeta = line(100, 'session_meta', { id: 'fork', forked_from_id: 'origin' });

  it.each([
    ['at once', [100, 100.001], [forkMeta]],
    ['over more than a second', Array.from({ length: 20 }, (_, index) => 100 + index / 10), [forkMeta]],
    ['with its own times', [5, 50], [forkMeta]],
    ['with only its header', [100, 100], [line(100, 'session_meta', { id: 'fork' }), start]],
  ])('leaves out history that a fork copied %s', (_, times, meta) => {
    expect(read(fork(times, meta))).toMatchObject({
      counts: [1, 0, 500, 5, 5],
      warnings: expect.stringContaining('Forks'),
    });
  });

  it('counts the history once if its session is there, in any number of copies', () => {
    const copies = [[5, 50], [5]].map((times) => lines(start, ...history(times)));
    expect(read(fork([100, 100], [forkMeta]), ...copies)).toMatchObject({
      totals: { llmCalls: 3, inputTokens: 2500 },
      warnings: '',
    });
  });

  it('reads usage that comes before its items, and expects no log of a refused spawn', () => {
    const spawn = item(2, { type: 'function_call', name: 'spawn_agent', call_id: 'c' });
    const refusal = item(3, { type: 'function_call_output', call_id: 'c', output: 'Not allowed.' });
    const log = lines(start, prompt(0), count(2, 1000), spawn, refusal, count(6, 3000), reply(6));
    expect(read(log)).toMatchObject({ counts: [2, 1, 3000, 30, 6], warnings: '' });
  });

  it('keeps the cache inside the input where the total says so', () => {
    const cache = { cached_input_tokens: 800, cache_creation_input_tokens: 0, total_tokens: 1010 };
    expect(read(lines(start, prompt(0), reply(1), count(1, 1000, cache))).totals.inputTokens).toBe(1000);
  });
});

describe('Claude Code', () => {
  const turn = (sessionId: string, index: number, fields: object = {}, usage: object = {}) => [
    {
      sessionId,
      uuid: `${sessionId} u${index}`,
      type: 'user',
      timestamp: iso(10 * index),
      message: { content: 'Go' },
    },
    {
      sessionId,
      uuid: `${sessionId} a${index}`,
      type: 'assistant',
      timestamp: iso(10 * index + 2),
      requestId: `r${index}`,
      message: {
        id: `m${index}`,
        model: 'main-model',
        stop_reason: 'end_turn',
        usage: { input_tokens: 100, output_tokens: 10, ...usage },
      },
      ...fields,
    },
  ];
  const session = (id: string, length: number) =>
    lines(...Array.from({ length }, (_, index) => turn(id, index)).flat());

  it('counts copied turns for the session that made them', () => {
    const { traces, totals } = read(session('later', 3), session('first', 2));
    expect(totals.inputTokens).toBe(300);
    expect(traces.map(({ id, llmCalls, durationSeconds }) => [id, llmCalls, durationSeconds])).toEqual([
      ['first', 2, 12],
      ['later', 1, 2],
    ]);
  });

  it('keeps different requests whose message ids are the same', () => {
    expect(read(session('a', 1), lines(...turn('b', 0, { requestId: 'other' }))).totals.llmCalls).toBe(2);
  });

  it('counts an advisor once, under its own model', () => {
    const iterations = [
      { type: 'message', input_tokens: 100, output_tokens: 10 },
      { type: 'advisor_message', model: 'advisor-model', input_tokens: 900, output_tokens: 90 },
    ];
    const [prompt, reply] = turn('s', 0, {}, { iterations });
    expect(read(lines(prompt, reply, { ...reply, uuid: 'second block' })).totals.models).toMatchObject([
      { model: 'main-model', input: 100 },
      { model: 'advisor-model', input: 900, output: 90 },
    ]);
  });

  it('takes the duration of a stream without times from its results', () => {
    const reply = { type: 'assistant', session_id: 's', message: { id: 'm', stop_reason: 'end_turn' } };
    const result = (duration_ms: number) => ({
      type: 'result',
      subtype: 'success',
      session_id: 's',
      duration_ms,
    });
    expect(read(lines(reply, result(1500), result(500))).totals.durationSeconds).toBe(2);
  });
});

it('joins a Gemini CLI session that was saved in both formats', () => {
  const header = { sessionId: 's', projectHash: 'h' };
  const messages = [0, 1, 2].map((index) => ({
    id: `m${index}`,
    type: 'gemini',
    timestamp: iso(index),
    tokens: { input: 100, output: 10 },
  }));
  const { traces, totals } = read(lines(header, ...messages), { ...header, messages: messages.slice(0, 2) });
  expect([traces.length, totals.llmCalls, totals.inputTokens]).toEqual([1, 3, 300]);
});

it('leaves out Inspect’s cached replies and the scorers of older logs', () => {
  const output = { usage: { input_tokens: 100, output_tokens: 10 }, time: 2 };
  const model = (time: number, cache?: string) => ({ event: 'model', timestamp: iso(time), output, cache });
  const scorer = (action: string) => ({ event: 'step', type: 'scorer', action });
  const events = [model(0, 'write'), model(2, 'read'), scorer('begin'), model(3), scorer('end')];
  expect(read({ eval: { task: 'quiz' }, samples: [{ id: 1, events }] })).toMatchObject({
    counts: [1, 0, 100, 10, 2],
    names: ['solver'],
    warnings: expect.stringMatching(/scorers.*: 1.\n.*cache.*: 1/),
  });
});
