/** The two properties of a replay, in every format that has times. */
import { describe, expect, it } from 'vitest';
import { replayTrace } from '../../../src/node/package/replay.ts';
import { formatLabels } from '../../../src/extras/traces/formats.ts';
import type { TraceFormat } from '../../../src/extras/traces/model.ts';
import { readRecords } from '../../../src/extras/traces/read.ts';
import { iso, lines, read } from './fixtures.ts';
import { measureDoubling, measureLongerGap } from './properties.ts';
import { RUN, writeSpanFiles } from './spanFiles.ts';

const UNTIMED: TraceFormat[] = ['swe-agent', 'who-and-when', 'codex-exec'];

/** After a gap, the chef makes another call of 2 s. */
function writeSpans(gap: number): Record<string, unknown> {
  const [root, call, ...rest] = RUN;
  const end = 10 + gap;
  const files = writeSpanFiles([{ ...root, end }, call, ...rest, { ...call, id: 'b2', start: end - 2, end }]);
  return Object.fromEntries(files.map(([format, , content]) => [format, content]));
}

/** Two turns with a gap between them, 10 s of model calls, and a tool of 1 s. */
function writeLogs(gap: number): Partial<Record<TraceFormat, unknown>> {
  const times = [0, 4, 5, 9, 9 + gap, 11 + gap];
  const converse = (prompt: object, request: object, result: object, answer: object) =>
    [prompt, request, result, answer, prompt, answer].map((line, id) => ({
      id,
      ...line,
      timestamp: iso(times[id]),
    }));
  const inSession = (log: object[], key: string): string =>
    lines(...log.map((line, index) => ({ ...line, [key]: 's', uuid: `line ${index}` })));
  const call = { id: 'c', name: 'ls' };
  const prompt = { role: 'user', content: 'Go' };
  const answer = { role: 'assistant', content: 'Done' };
  const messages = converse(
    prompt,
    { ...answer, tool_calls: [call] },
    { role: 'tool', id: 'c', tool_call_id: 'c', content: 'a.txt' },
    answer,
  );
  const claude = converse(
    { type: 'user', message: prompt },
    { type: 'assistant', message: { content: [{ type: 'tool_use', ...call }] } },
    { type: 'user', message: { content: [{ type: 'tool_result', tool_use_id: 'c' }] } },
    { type: 'assistant', message: answer },
  );
  const codex = converse(
    { payload: prompt },
    { payload: { type: 'function_call', ...call } },
    { payload: { type: 'function_call_output', call_id: 'c' } },
    { payload: answer },
  );
  const qwen = converse(
    { message: { role: 'user', parts: [{ text: 'Go' }] } },
    { message: { role: 'model', parts: [{ functionCall: call }] } },
    { message: { role: 'user', parts: [{ functionResponse: call }] } },
    { message: { role: 'model', parts: [{ text: 'Done' }] } },
  );
  const gemini = converse(
    { type: 'user', content: 'Go' },
    { type: 'gemini', toolCalls: [{ ...call, timestamp: iso(5) }] },
    { type: 'info' },
    { type: 'gemini' },
  );
  return {
    chat: messages,
    'tau-bench': { task_id: 1, traj: messages },
    'tau2-bench': { task_id: 1, termination_reason: 'user_stop', reward_info: null, messages },
    'mini-swe-agent': { trajectory_format: 'mini-swe-agent-1', messages },
    'claude-code': inSession(claude, 'sessionId'),
    'claude-stream': inSession(claude, 'session_id'),
    codex: lines(...codex.map((line) => ({ ...line, type: 'response_item' }))),
    'qwen-code': inSession(qwen, 'sessionId'),
    'gemini-cli': { sessionId: 's', projectHash: 'h', messages: gemini },
    openhands: converse(
      { source: 'user', action: 'message' },
      { source: 'agent', action: 'run' },
      { source: 'agent', observation: 'run', cause: 1 },
      { source: 'agent', action: 'message' },
    ),
  };
}

/** ATIF has no times for tools. The lead works for 10 s, and waits 60 s for a scout. */
function writeAtif(gap: number): Partial<Record<TraceFormat, unknown>> {
  const turn = (start: number, end: number, fields = {}): object[] => [
    { source: 'user', timestamp: iso(start) },
    { source: 'agent', timestamp: iso(end), ...fields },
  ];
  const trajectory = (name: string, steps: object[]): object => ({
    schema_version: 'ATIF-v1.7',
    trajectory_id: name,
    agent: { name },
    steps,
  });
  const delegation = {
    tool_calls: [{ tool_call_id: 'c', function_name: 'delegate' }],
    observation: { results: [{ subagent_trajectory_ref: [{ trajectory_id: 'scout' }] }] },
  };
  const steps = [
    ...turn(0, 4, delegation),
    { source: 'agent', timestamp: iso(68) },
    ...turn(68 + gap, 70 + gap),
  ];
  return {
    atif: { ...trajectory('lead', steps), subagent_trajectories: [trajectory('scout', turn(4, 64))] },
  };
}

const listCases = (writeAll: (gap: number) => Record<string, unknown>, savings: number[]) =>
  Object.keys(writeAll(0)).map((format) => ({
    format,
    savings,
    write: (gap: number) => writeAll(gap)[format],
  }));

const CASES = [
  ...listCases(writeSpans, [2.5, 1.5, 0.5]),
  ...listCases(writeLogs, [5, 0.5]),
  ...listCases(writeAtif, [30, 5]),
];

it('covers every format that has times', () => {
  const covered = [...CASES.map(({ format }) => format), ...UNTIMED];
  expect(covered.toSorted()).toEqual(Object.keys(formatLabels).toSorted());
});

describe.each(CASES)('$format', ({ format, savings, write }) => {
  it.each([60, 7200])('halves its work at twice every speed, and saves none of a gap of %d s', (gap) => {
    const { trace } = read(write(gap));
    expect(trace.format).toBe(format);
    expect(trace.length).toBeGreaterThan(gap);
    expect(measureDoubling(trace)).toBeCloseTo(1, 2);
    expect(replayTrace(trace).savings).toMatchObject(
      savings.map((seconds) => ({ seconds, atMost: seconds })),
    );
  });

  it('keeps its savings if the gap between its spans grows', () => {
    const file = write(60);
    const content = typeof file === 'string' ? file : lines(file);
    const [[, record]] = readRecords([{ name: 'file', content }]).records;
    expect(measureLongerGap(record, read(content).trace)).toBe(0);
  });
});
