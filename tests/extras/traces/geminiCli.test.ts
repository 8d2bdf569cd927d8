import { expect, it } from 'vitest';
import { replayTrace } from '../../../src/node/package/replay.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { iso, lines, read } from './fixtures.ts';

const header = (sessionId: string): object => ({ sessionId, projectHash: 'h' });
const message = (type: string, time: number, content: unknown, fields = {}): object => ({
  id: `${type} ${time} ${JSON.stringify(content)}`,
  type,
  timestamp: iso(time),
  content,
  ...fields,
});
const prompt = (time: number, text = 'Sort the mail'): object => message('user', time, [{ text }]);
const reply = (time: number, ...toolCalls: object[]): object =>
  message('gemini', time, 'Yes', {
    model: 'gemini-2.5-pro',
    tokens: { input: 100, output: 10 },
    ...(toolCalls.length > 0 && { toolCalls }),
  });
const toolCall = (name: string, time: number, output = '', fields = {}): object => ({
  id: name,
  name,
  status: 'success',
  timestamp: iso(time),
  result: [{ functionResponse: { name, response: { output } } }],
  ...fields,
});

it('names a session after the first prompt, not after the injected context', () => {
  const context = { $set: { messages: [prompt(0, '<session_context>\nFiles')] } };
  const { trace } = read(lines(header('s'), context, prompt(5), reply(8)));
  expect(trace).toMatchObject({ name: 'Sort the mail', length: 3 });
});

it('does not count the history that a compression writes again', () => {
  const copy = (text: string): object => message('gemini', 20, [{ text }], { tokens: null });
  const kept = [prompt(20, '<state_snapshot>Mail</state_snapshot>'), copy('Noted'), prompt(20), copy('Yes')];
  const { totals, trace, warnings } = read(
    lines(header('s'), prompt(0), reply(4), ...kept, { $set: { messages: kept } }, prompt(30), reply(34)),
  );
  expect(totals.llmCalls).toBe(2);
  expect(trace.spans.filter(({ kind }) => kind === 'human')).toHaveLength(2);
  expect(warnings).toMatch(/^Compressions of the history.*: 1.$/);
});

it('gives a reply the tool that was recorded after a notice', () => {
  const record = message('gemini', 100, '', { toolCalls: [toolCall('search', 100)] });
  const { totals, trace } = read(
    lines(header('s'), prompt(0), reply(4), message('info', 6, 'Update'), record, reply(104)),
  );
  expect(totals).toMatchObject({ llmCalls: 2, toolCalls: 1 });
  expect(replayTrace(trace, { speed: { main: 2 } }).prediction.medianSeconds.value).toBe(100);
});

it.each([
  ['Output: none\nExit Code: 2\nProcess Group PGID: 5', 1],
  ['Output: none\nExit Code: 127', 1],
  ['Output: none\nExit Code: 0\nSignal: (none)', 0],
  ['Output: a log\nExit Code: 1\nand its next line', 0],
])('reads the exit code in %j, as does Qwen Code’s reader', (output, errors) => {
  const name = 'run_shell_command';
  const gemini = lines(header('s'), prompt(0), reply(4, toolCall(name, 5, output)));
  const qwen = [
    { role: 'model', parts: [{ functionCall: { name } }] },
    { role: 'user', parts: [{ functionResponse: { name, response: { output } } }] },
  ].map((turn, index) => ({ sessionId: 's', uuid: `u${index}`, message: turn }));
  expect([gemini, lines(...qwen)].map((log) => read(log).totals.errors)).toEqual([errors, errors]);
});

it('ends each subagent of a batch when its own log does', () => {
  const launch = (name: string): object => toolCall(name, 82, '', { agentId: name });
  const { trace, warnings } = read(
    lines(
      header('s'),
      prompt(0),
      reply(2, launch('slow'), launch('quick'), toolCall('read_file', 82)),
      reply(85),
    ),
    lines(header('slow'), prompt(2), reply(82)),
    lines(header('quick'), prompt(2), reply(32)),
  );
  const secondsWith = (speed: number): number =>
    replayTrace(trace, { speed: { slow: speed } }).prediction.medianSeconds.value;
  expect([secondsWith(2), secondsWith(8)]).toEqual([2 + 40 + 3, 2 + 30 + 3]);
  expect(warnings).toMatch(/^Tools that ran beside a subagent.*: 1.$/);
});

it('finds the parent of an interrupted subagent by its folder', () => {
  const { traces } = parseTraces([
    { name: 'chats/session-top.jsonl', content: lines(header('top'), prompt(0), reply(2)) },
    { name: 'chats/top/sub.jsonl', content: lines(header('sub'), prompt(2), reply(9)) },
  ]);
  expect(traces).toHaveLength(1);
  expect(traces[0].participants.filter(({ human }) => !human)).toHaveLength(2);
});

it('refuses the stream of a headless run, and names the file that is read', () => {
  const stream = lines(
    { type: 'init', session_id: 's', model: 'gemini-2.5-pro' },
    { type: 'message', role: 'assistant', content: 'A piece', delta: true },
  );
  expect(() => read(stream)).toThrow(/stream-json output is not supported; expected its session file/);
});
