import { describe, expect, it } from 'vitest';
import { iso, lines, read } from './fixtures.ts';

describe('message lists', () => {
  const usage_metadata = { input_tokens: 40, output_tokens: 4, input_token_details: { cache_read: 10 } };
  const langChain = [
    ['Human', { content: 'Time?' }],
    [
      'AI',
      {
        name: 'porter',
        content: [{ type: 'tool_use', id: 'c' }],
        tool_calls: [{ id: 'c', name: 'clock' }],
        usage_metadata,
      },
    ],
    ['Tool', { tool_call_id: 'c', content: 'Stopped', status: 'error' }],
    ['AI', { name: 'porter', content: 'No idea.', usage_metadata }],
  ] as const;

  it.each<[string, (type: string, fields: object) => object]>([
    [
      'JSON.stringify',
      (type, kwargs) => ({ lc: 1, type: 'constructor', id: ['messages', `${type}Message`], kwargs }),
    ],
    ['messages_to_dict', (type, data) => ({ type: type.toLowerCase(), data })],
    ['model_dump', (type, fields) => ({ type: type.toLowerCase(), ...fields })],
  ])('reads LangChain messages saved by %s', (_, save) => {
    expect(read({ messages: langChain.map(([type, fields]) => save(type, fields)) })).toMatchObject({
      names: ['porter'],
      counts: [2, 1, 80, 8, null],
      totals: { errors: 1, cacheShare: 0.25 },
    });
  });

  it('reads an OpenAI Agents history with parallel tools and a handoff', () => {
    const call = (callId: string, name: string) => ({ type: 'function_call', callId, name, arguments: '{}' });
    const result = (callId: string) => ({
      type: 'function_call_result',
      callId,
      output: { type: 'text', text: 'ok' },
    });
    const history = [
      { type: 'message', role: 'user', content: 'Refund?' },
      ...[call('1', 'order'), call('2', 'policy'), result('1'), result('2')],
      ...[call('3', 'transfer_to_refunds'), result('3')],
      { type: 'message', role: 'assistant', content: [{ type: 'output_text', text: 'Done.' }] },
    ];
    for (const content of [history, { history }])
      expect(read(content)).toMatchObject({
        counts: [3, 3, null, null, null],
        links: ['User ~ assistant', 'assistant > refunds'],
      });
  });

  it.each([
    [
      'the Vercel AI SDK',
      { role: 'assistant', content: [{ type: 'tool-call', toolCallId: 'c', toolName: 'map' }] },
      {
        role: 'tool',
        content: [{ type: 'tool-result', toolCallId: 'c', output: { type: 'text', value: 'North' } }],
      },
    ],
    [
      'Gemini',
      { role: 'model', parts: [{ functionCall: { name: 'map' } }] },
      { role: 'user', parts: [{ functionResponse: { name: 'map', response: 'North' } }] },
    ],
  ])('reads the tool parts of %s', (_, ...messages) => {
    expect(read(messages).trace.spans).toMatchObject([
      { kind: 'llm' },
      { kind: 'tool', name: 'map', output: 'North' },
    ]);
  });
});

it('reads Claude Code’s stream, with the totals and cost of its last result', () => {
  const reply = (id: string, parent: string | null, content: object[]) => ({
    type: 'assistant',
    parent_tool_use_id: parent,
    message: {
      id,
      model: 'm',
      content,
      usage: { input_tokens: 2, cache_read_input_tokens: 98, output_tokens: 1 },
    },
  });
  const stream = [
    { type: 'system', subtype: 'init' },
    reply('1', null, [{ type: 'text', text: 'Asking.' }]),
    reply('1', null, [{ type: 'tool_use', id: 't', name: 'Agent', input: { description: 'Scout' } }]),
    reply('2', 't', [{ type: 'text', text: 'Clear.' }]),
    { type: 'user', message: { content: [{ type: 'tool_result', tool_use_id: 't', content: 'Clear.' }] } },
    { type: 'result', subtype: 'success', total_cost_usd: 0.1 },
    {
      type: 'result',
      subtype: 'error_max_turns',
      total_cost_usd: 0.25,
      modelUsage: { m: { inputTokens: 4, cacheReadInputTokens: 196, outputTokens: 60 } },
    },
  ];
  const result = read(lines(...stream.map((line) => ({ ...line, session_id: 's' }))));
  expect(result).toMatchObject({
    format: 'claude-stream',
    counts: [2, 1, 200, 60, null],
    links: ['main > Scout', 'Scout > main'],
    trace: { failed: true, outputIsLowerBound: false },
  });
  expect(result.totals.cost.dollars).toBeCloseTo(0.25, 10);
});

describe('Codex', () => {
  const line = (time: number, type: string, payload: object) => ({ timestamp: iso(time), type, payload });
  const item = (time: number, payload: object) => line(time, 'response_item', payload);
  const count = (time: number, input_tokens: number, output_tokens: number) =>
    line(time, 'event_msg', {
      type: 'token_count',
      info: { total_token_usage: { input_tokens, output_tokens } },
    });
  const history = [
    item(0, { role: 'user', content: [{ text: '<environment_context>…' }] }),
    item(0, { role: 'user', content: [{ text: 'Fix it' }] }),
    item(1, { type: 'reasoning' }),
    item(2, { type: 'function_call', name: 'spawn_agent', call_id: 'c' }),
    count(2, 100, 10),
  ];
  const main = lines(
    line(0, 'session_meta', { id: 'parent', source: 'cli' }),
    ...history,
    item(3, { type: 'function_call_output', call_id: 'c', output: '{"agent_id":"child"}' }),
    count(3, 100, 10),
    item(9, { role: 'assistant', content: [{ text: 'Fixed' }] }),
    count(9, 300, 15),
  );
  const child = lines(
    line(3, 'session_meta', {
      id: 'child',
      agent_nickname: 'Scout',
      source: { subagent: { thread_spawn: { parent_thread_id: 'parent' } } },
    }),
    ...history,
    item(3, { role: 'user', content: [{ text: 'Look' }] }),
    item(5, { role: 'assistant', content: [{ text: 'Found' }] }),
    count(5, 170, 17),
  );

  it('counts a repeated total once, and says that a subagent is missing', () => {
    expect(read(main)).toMatchObject({
      format: 'codex',
      counts: [2, 1, 300, 15, 9],
      trace: { name: 'Fix it' },
      warnings: expect.stringContaining('logs are missing'),
    });
  });

  it('joins a subagent without counting the history that it inherited', () => {
    expect(read(child, main)).toMatchObject({
      counts: [3, 1, 370, 22, 9],
      links: ['User > main', 'main > Scout', 'Scout > main'],
      warnings: '',
    });
  });
});

it('reads a Gemini CLI session in lines, with a subagent in a JSON file', () => {
  const reply = {
    id: 'r',
    type: 'gemini',
    timestamp: iso(1),
    content: '',
    tokens: { input: 90, tool: 10, cached: 50, output: 3, thoughts: 7 },
  };
  const toolCalls = [{ id: 'c', name: 'investigator', agentId: 'sub', timestamp: iso(6), status: 'success' }];
  const prompt = (time: number) => ({
    id: 'p',
    type: 'user',
    timestamp: iso(time),
    content: [{ text: 'Why?' }],
  });
  const main = lines(
    { sessionId: 'top', projectHash: 'h' },
    prompt(0),
    reply,
    { $set: { lastUpdated: iso(1) } },
    { ...reply, toolCalls },
  );
  const subagent = {
    sessionId: 'sub',
    projectHash: 'h',
    messages: [prompt(2), { ...reply, timestamp: iso(5) }],
  };
  expect(read(main, subagent)).toMatchObject({
    format: 'gemini-cli',
    counts: [2, 1, 200, 20, 6],
    names: ['main', 'investigator'],
    totals: { cacheShare: 0.5 },
  });
});

it.each([0, 2])('reads the exit code %d of a command of mini-swe-agent', (code) => {
  const messages = [
    { role: 'assistant', content: '```bash\nls\n```' },
    { role: 'user', content: `<returncode>${code}</returncode>` },
  ];
  expect(read(messages).totals).toMatchObject({ toolCalls: 1, errors: Math.sign(code) });
});

it('reads mini-swe-agent’s commands in code blocks, and its cost', () => {
  const extra = { response: { usage: { prompt_tokens: 30, completion_tokens: 3 } } };
  const result = read({
    trajectory_format: 'mini-swe-agent-1',
    instance_id: 'repo-12',
    info: { exit_status: 'Submitted', model_stats: { instance_cost: 0.75 } },
    messages: [
      { role: 'user', content: 'Fix it' },
      { role: 'assistant', content: 'Look.\n```bash\nls\n```', extra },
      { role: 'user', content: 'a.py' },
      { role: 'assistant', content: 'No command.', extra },
      { role: 'user', content: 'Format error' },
    ],
  });
  expect(result).toMatchObject({
    format: 'mini-swe-agent',
    counts: [2, 1, 60, 6, null],
    traces: [{ task: 'repo-12', failed: false }],
  });
  expect(result.trace.spans[2]).toMatchObject({ input: 'ls', output: 'a.py' });
  expect(result.totals.cost.dollars).toBeCloseTo(0.75, 10);
});
