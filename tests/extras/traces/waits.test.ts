import { describe, expect, it } from 'vitest';
import { listPrice } from '../../../src/extras/traces/analysis/priceTable.ts';
import { replayTrace } from '../../../src/node/package/replay.ts';
import { agent, call, iso, lines, read, request, span, tool } from './fixtures.ts';
import { measureDoubling } from './properties.ts';

const claude = (
  type: string,
  time: number,
  content: unknown,
  fields: object = {},
  usage?: object,
): object => ({
  type,
  sessionId: 's',
  uuid: `${type} ${time}`,
  timestamp: iso(time),
  message: { id: `m${time}`, model: 'claude-sonnet-4-5', content, usage },
  ...fields,
});
const toolUse = (name: string, input = {}): object[] => [{ type: 'tool_use', id: 't', name, input }];
const RESULT = [{ type: 'tool_result', tool_use_id: 't' }];

/** 20 s of model calls around a command, whose result comes after `seconds`. */
const bashSession = (seconds: number, permissionMode: string, ...more: object[]): string =>
  lines(
    claude('user', 0, 'Test it', { permissionMode }),
    claude('assistant', 10, toolUse('Bash')),
    ...more,
    claude('user', 10 + seconds, RESULT),
    claude('assistant', 20 + seconds, 'Done'),
  );

const codex = (time: number, payload: object, type = 'response_item'): object => ({
  timestamp: iso(time),
  type,
  payload,
});
const turn = (time: number): object => codex(time, { type: 'task_started' }, 'event_msg');
const reply = (time: number): object => codex(time, { type: 'message', role: 'assistant', content: 'Done' });
const codexTool = (name: string, start: number, end: number, output: object | string): object[] => [
  codex(start, { type: 'function_call', name, call_id: `c${start}`, arguments: '{}' }),
  codex(end, {
    type: 'function_call_output',
    call_id: `c${start}`,
    output: typeof output === 'string' ? output : JSON.stringify(output),
  }),
];

const onRequest = (...items: object[]): string =>
  lines(codex(0, { approval_policy: 'on-request' }, 'turn_context'), turn(0), ...items);

/** Each has files with an idle gap of a given length, and the savings that follow from their times. */
const CASES: [string, (gap: number) => unknown[], Record<string, number>][] = [
  [
    'a command whose progress shows its approval',
    (gap) => [
      bashSession(
        gap + 4,
        'default',
        claude('progress', gap + 13, '', { parentToolUseID: 't', data: { elapsedTimeSeconds: 3 } }),
      ),
    ],
    { main: 10, Bash: 2 },
  ],
  [
    'a Codex command that states its time',
    (gap) => [onRequest(...codexTool('exec_command', 10, 14 + gap, 'Wall time: 4 seconds'))],
    { main: 5, exec_command: 2 },
  ],
  [
    'an MCP tool whose wall time includes its approval',
    (gap) => {
      const [asked, answered] = codexTool('query', 10, 14 + gap, `Wall time: ${4 + gap} seconds`);
      const end = { type: 'mcp_tool_call_end', call_id: 'c10', duration: { secs: 4, nanos: 0 } };
      return [onRequest(asked, codex(14 + gap, end, 'event_msg'), answered)];
    },
    { main: 5, query: 2 },
  ],
  [
    'a prompt suggestion between turns',
    (gap) => [
      lines(
        claude('user', 0, 'Go'),
        claude('assistant', 10, 'Done'),
        claude('user', 10, 'Suggest', { agentId: 'aprompt_suggestion-1f' }),
        claude('assistant', 40, 'Test it', { agentId: 'aprompt_suggestion-1f' }),
        claude('user', 10 + gap, 'Thanks'),
      ),
    ],
    { main: 5, 'Prompt suggestion': 0 },
  ],
  [
    'a teammate that reports back',
    (gap) => [
      lines(
        claude('user', 0, 'Go'),
        claude('assistant', 4, toolUse('Agent', { name: 'scout', description: 'scout', prompt: 'Look' })),
        claude('user', 4, RESULT, { toolUseResult: { status: 'teammate_spawned' } }),
        claude('user', 4.5, '<teammate-message teammate_id="team-lead">Look</teammate-message>', {
          agentId: 'a',
        }),
        claude('assistant', 64.5, 'Found', { agentId: 'a' }),
        claude('user', 65, '<teammate-message teammate_id="scout">Found</teammate-message>'),
        claude('assistant', 67, 'Done'),
        claude('user', 67 + gap, 'Thanks'),
      ),
    ],
    { scout: 30, main: 3 },
  ],
  [
    'a Codex subagent that is polled',
    (gap) => [
      lines(
        codex(0, { id: 'top' }, 'session_meta'),
        turn(0),
        ...codexTool('spawn_agent', 4, 4, { task_name: '/root/scout' }),
        ...codexTool('wait_agent', 6, 66, { timed_out: true }),
        ...codexTool('wait_agent', 68, 104, { timed_out: false }),
        reply(110),
        turn(110 + gap),
        reply(112 + gap),
      ),
      lines(
        codex(
          4,
          {
            id: 'kid',
            agent_nickname: 'scout',
            agent_path: '/root/scout',
            source: { subagent: { thread_spawn: { parent_thread_id: 'top' } } },
          },
          'session_meta',
        ),
        turn(4),
        codex(4, { type: 'agent_message', author: '/root' }),
        reply(104),
      ),
    ],
    { scout: 50, main: 6 },
  ],
  [
    'spans with retrieval, a tool in mid-reply and work that nothing awaits',
    (gap) => [
      request([
        span('a', 0, 42 + gap, agent('lead')),
        span('a/1', 0, 20, { 'gen_ai.operation.name': 'retrieval' }, { name: 'index' }),
        span('a/2', 20, 30, call()),
        span('a/3', 28, 40, tool('search')),
        span('a/4', 40 + gap, 42 + gap, call()),
        span('a/5', 40 + gap, 140 + gap, tool('upload')),
      ]),
    ],
    { index: 10, search: 6, lead: 5, upload: 0 },
  ],
];

describe.each(CASES)('%s', (_, write, expected) => {
  it.each([60, 7200])('has the same savings with a gap of %d s', (gap) => {
    const { savings } = replayTrace(read(...write(gap)).trace);
    expect(Object.fromEntries(savings.map(({ name, seconds }) => [name, seconds]))).toEqual(expected);
  });

  it('works half as long at twice every speed', () => {
    expect(measureDoubling(read(...write(60)).trace)).toBeCloseTo(1, 2);
  });
});

it('ranks a command only if it cannot have waited for approval', () => {
  expect(replayTrace(read(bashSession(400, 'default')).trace)).toMatchObject({
    savings: [{ name: 'main' }, { name: 'Bash', seconds: 0, atMost: 200 }],
    warnings: [expect.stringContaining('approval in 400 s of Bash')],
  });
  expect(replayTrace(read(bashSession(400, 'bypassPermissions')).trace)).toMatchObject({
    savings: [{ name: 'Bash', seconds: 200 }, { name: 'main' }],
    warnings: [],
  });
});

it.each([400, 86_400])('does not lead with a tool that may have waited for %d s', (seconds) => {
  const log = onRequest(
    ...codexTool('exec_command', 2, 32, 'Wall time: 30 seconds'),
    ...codexTool('exec_command', 34, 34 + seconds, 'Redacted'),
  );
  expect(replayTrace(read(log).trace)).toMatchObject({
    savings: [
      { name: 'main', seconds: 2 },
      { name: 'exec_command', seconds: 15 },
    ],
    warnings: [expect.stringContaining('may save more'), expect.stringContaining('approval')],
  });
});

it.each([
  [
    'mini-swe-agent',
    {
      trajectory_format: 'mini-swe-agent-1',
      info: { config: { agent: { mode: 'confirm' } } },
      messages: [
        { role: 'user', content: 'Go', timestamp: iso(0) },
        { role: 'assistant', content: '```bash\nls\n```', timestamp: iso(2) },
        { role: 'user', content: 'a.txt', timestamp: iso(402) },
      ],
    },
  ],
  [
    'OpenHands',
    [
      { id: 0, source: 'user', action: 'message', timestamp: iso(0) },
      {
        id: 1,
        source: 'agent',
        action: 'run',
        args: { confirmation_state: 'awaiting_confirmation' },
        timestamp: iso(2),
      },
      { id: 2, source: 'agent', observation: 'run', cause: 1, timestamp: iso(402) },
    ],
  ],
])('does not rank a command that %s asked to confirm', (_, log) => {
  expect(replayTrace(read(log).trace).savings).toMatchObject([
    { kind: 'agent', seconds: 1 },
    { kind: 'tool', seconds: 0, atMost: 200 },
  ]);
});

it('reads the end of a Codex tool search, and the failure of an MCP tool', () => {
  const log = onRequest(
    codex(1, { type: 'tool_search_call', call_id: 's' }),
    codex(2, { type: 'tool_search_output', call_id: 's' }),
    ...codexTool('query', 3, 4, ''),
    codex(4, { type: 'mcp_tool_call_end', call_id: 'c3', result: { Err: 'Closed' } }, 'event_msg'),
  );
  expect(read(log).trace.spans.filter(({ kind }) => kind === 'tool')).toMatchObject([
    { name: 'tool_search', end: 2 },
    { name: 'query', error: 'Closed' },
  ]);
});

it('says what parallel subagents save together', () => {
  const log = lines(
    claude('user', 0, 'Go'),
    claude(
      'assistant',
      2,
      ['east', 'west'].map((id) => ({ type: 'tool_use', id, name: 'Agent', input: { description: id } })),
    ),
    ...['east', 'west'].flatMap((agentId, i) => [
      claude('user', 2 + i, 'Look', { agentId }),
      claude('assistant', 62 + i, 'Found', { agentId }),
      claude('user', 62.5 + i, [{ type: 'tool_result', tool_use_id: agentId }]),
    ]),
  );
  expect(replayTrace(read(log).trace).warnings[0]).toContain('all subagents twice as fast saves 30 s');
});

it('prices cache writes for an hour at twice the input', () => {
  const usage = {
    input_tokens: 0,
    cache_creation_input_tokens: 3000,
    cache_creation: { ephemeral_1h_input_tokens: 1000 },
  };
  expect(read(claude('assistant', 1, 'Hi', {}, usage)).totals.cost.dollars).toBeCloseTo(0.006 + 0.0075, 6);
});

it.each([
  ['default', 0.01],
  ['priority', 0.02],
  ['flex', 0.005],
])('prices the %s tier of Codex', (service_tier, dollars) => {
  const log = lines(
    codex(0, { type: 'thread_settings_applied', thread_settings: { service_tier } }, 'event_msg'),
    codex(0, { model: 'gpt-5' }, 'turn_context'),
    reply(1),
    codex(1, { type: 'token_count', info: { total_token_usage: { output_tokens: 1000 } } }, 'event_msg'),
  );
  expect(read(log).totals.cost.dollars).toBeCloseTo(dollars, 6);
});

it('gives no cost for a tier that the price list lacks', () => {
  const query = { model: 'claude-sonnet-4-5' };
  expect([listPrice(query)?.output, listPrice({ ...query, tier: 'fast' })]).toEqual([15, undefined]);
});
