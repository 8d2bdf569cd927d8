import { describe, expect, it } from 'vitest';
import { iso, lines, read } from './fixtures.ts';

describe('Claude Code', () => {
  const user = (time: number, content: unknown) => ({
    sessionId: 's',
    uuid: `u${time}`,
    parentUuid: `u${time - 1}`,
    type: 'user',
    timestamp: iso(time),
    message: { content },
  });
  const reply = (
    time: number,
    id: string,
    block: object,
    output: number,
    stop: string | null = 'end_turn',
  ) => ({
    ...user(time, ''),
    type: 'assistant',
    message: {
      id,
      content: [block],
      stop_reason: stop,
      usage: {
        input_tokens: 1,
        cache_read_input_tokens: 7,
        cache_creation_input_tokens: 2,
        output_tokens: output,
      },
    },
  });
  const text = { type: 'text', text: 'Done' };
  const launch = [
    { type: 'summary' },
    user(0, 'Tidy up'),
    reply(1, 'm1', text, 1, null),
    reply(
      2,
      'm1',
      { type: 'tool_use', id: 't', name: 'Task', input: { description: 'Linter', prompt: 'Lint' } },
      20,
    ),
  ];
  const result = (time: number) => ({
    ...user(time, [{ type: 'tool_result', tool_use_id: 't', content: 'ok' }]),
    toolUseResult: { agentId: 'x' },
  });
  const sidechain = [user(3, 'Lint'), reply(4, 'm2', text, 5)].map((line) => ({
    ...line,
    isSidechain: true,
  }));
  const subagent = lines(...sidechain.map((line) => ({ ...line, agentId: 'x' })));
  const main = lines(
    ...launch,
    result(5),
    { ...user(4.5, ''), type: 'progress', data: { message: sidechain[1] } },
    reply(6, 'm3', text, 5),
  );
  const expected = {
    format: 'claude-code',
    counts: [3, 1, 30, 30, 6],
    links: ['User > main', 'main > Linter', 'Linter > main'],
  };

  it('keeps each message’s last usage and links subagent files in any order', () => {
    expect(read(main, subagent)).toMatchObject({ ...expected, warnings: '' });
    expect(read(subagent, main)).toMatchObject(expected);
  });

  it('links older subagents inside the main file by their prompt', () => {
    expect(read(`${main}\n${lines(...sidechain)}`)).toMatchObject(expected);
  });

  it('does not take a background result for a human message', () => {
    const notification = user(5, '<task-notification>\n<task-id>x</task-id>');
    expect(
      read(lines(...launch, result(2.5), notification, reply(6, 'm3', text, 5)), subagent),
    ).toMatchObject(expected);
  });

  it('reports missing subagent logs and unfinished streams', () => {
    expect(read(main).warnings).toContain('logs are missing');
    expect(read(lines(...launch.slice(0, 3))).totals).toMatchObject({
      inputIsLowerBound: false,
      outputIsLowerBound: true,
    });
  });
});

const messages = [
  { role: 'system', content: 'Be brief' },
  { role: 'user', content: [{ type: 'text', text: 'Weather?' }] },
  {
    role: 'assistant',
    content: null,
    tool_calls: [{ id: '1', function: { name: 'forecast', arguments: '{}' } }],
  },
  { role: 'tool', name: 'forecast', tool_call_id: '1', content: 'Rain' },
  { role: 'assistant', content: 'It will rain.' },
];

it('reads OpenAI messages as a list, an object or lines', () => {
  for (const file of [messages, { messages }, lines(...messages)])
    expect(read(file)).toMatchObject({
      format: 'chat',
      counts: [2, 1, null, null, null],
      names: ['assistant'],
    });
  expect(read(lines({ messages }, { messages })).traces).toHaveLength(2);
});

it('counts usage beside the messages, unless the messages have their own', () => {
  const usage = { prompt_tokens: 100, completion_tokens: 20 };
  expect(read({ messages, usage }).counts).toEqual([2, 1, 100, 20, null]);
  const reply = { role: 'assistant', content: 'Hi', usage: { prompt_tokens: 7, completion_tokens: 3 } };
  expect(read({ messages: [reply], usage }).counts).toEqual([1, 0, 7, 3, null]);
});

it('counts an AutoGen tool call once and follows a handoff', () => {
  const usage = { prompt_tokens: 10, completion_tokens: 2 };
  const log = [
    { source: 'user', type: 'TextMessage', content: 'Refund' },
    {
      source: 'desk',
      type: 'ToolCallRequestEvent',
      content: [{ id: '1', name: 'lookup' }],
      models_usage: usage,
    },
    {
      source: 'desk',
      type: 'ToolCallExecutionEvent',
      content: [{ call_id: '1', content: 'Not found', is_error: true }],
    },
    { source: 'desk', type: 'ToolCallSummaryMessage', content: 'Not found' },
    { source: 'desk', type: 'HandoffMessage', target: 'refunds', content: 'Yours' },
    { source: 'refunds', type: 'TextMessage', content: 'Paid', models_usage: usage },
  ].map((message, index) => ({ ...message, created_at: iso(index) }));
  expect(read(log)).toMatchObject({
    counts: [2, 1, 20, 4, 5],
    links: ['user ~ desk', 'desk > refunds'],
    totals: { errors: 1 },
  });
});

it('reads each τ-bench run as a trace', () => {
  const runs = [0, 1].map((reward) => ({ task_id: reward, trial: 0, reward, traj: messages }));
  expect(read(runs)).toMatchObject({
    format: 'tau-bench',
    counts: [4, 2, null, null, null],
    traces: [{ outcome: 'Reward 0' }, { outcome: 'Reward 1' }],
  });
});

it('reads a SWE-agent run as one agent, and zero tokens as unknown', () => {
  const run = (tokens: number) => ({
    trajectory: [{ action: 'ls -a', execution_time: 1 }, { action: 'submit' }],
    history: messages.map((message) => ({ ...message, agent: 'primary' })),
    info: { model_stats: { api_calls: 3, tokens_sent: tokens, tokens_received: tokens } },
  });
  expect(read(run(50))).toMatchObject({
    format: 'swe-agent',
    counts: [3, 2, 50, 50, null],
    names: ['primary'],
  });
  expect(read(run(0)).totals.inputTokens).toBeNull();
});

it('counts an OpenHands response once and follows delegation', () => {
  const response = (id: string) => ({
    tool_call_metadata: {
      model_response: { id, usage: { prompt_tokens: 10, cache_read_input_tokens: 4, completion_tokens: 1 } },
    },
  });
  const events = [
    { action: 'message', source: 'user' },
    { action: 'run', ...response('a') },
    { observation: 'run', cause: 1, ...response('a') },
    { action: 'delegate', args: { agent: 'browser' }, ...response('a') },
    { action: 'browse', ...response('b') },
    { observation: 'delegate' },
    { action: 'message' },
  ].map((event, id) => ({ id, source: 'agent', timestamp: iso(id).slice(0, -1), ...event }));
  for (const files of [[events], [{ history: events }], events.toReversed()])
    expect(read(...files)).toMatchObject({
      format: 'openhands',
      counts: [3, 3, 20, 2, 6],
      links: ['User ~ agent', 'agent > browser', 'browser ~ agent'],
    });
});

describe('Who&When', () => {
  const history = ['human', 'Lead (thought)', 'Lead (-> Coder)', 'Coder', 'Computer_terminal', 'Lead'].map(
    (role) => ({ role, content: 'text' }),
  );

  it('separates agents, humans and the terminal, and marks the labelled mistake', () => {
    const result = read({ history, mistake_agent: 'Coder', mistake_step: '3' });
    expect(result).toMatchObject({
      format: 'who-and-when',
      counts: [4, 1, null, null, null],
      links: ['human ~ Lead', 'Lead > Coder', 'Coder ~ Lead'],
    });
    expect(result.trace.spans[3].error).toContain('mistake of Coder');
    expect(read({ history, mistake_step: 9 }).warnings).toContain('from 0 to 5');
  });
});
