import { describe, expect, it } from 'vitest';
import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { looksLikeTrace } from '../../../src/extras/traces/formats.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { iso, lines, read } from './fixtures.ts';

describe('ATIF', () => {
  const trajectory = (name: string, steps: object[], fields: object = {}) => ({
    schema_version: 'ATIF-v1.7',
    session_id: 'same',
    agent: { name, model_name: 'gpt-4o' },
    steps,
    ...fields,
  });
  const prompt = { source: 'user', message: 'Go' };
  const reply = (fields: object = {}) => ({
    source: 'agent',
    metrics: { prompt_tokens: 100, completion_tokens: 10, cached_tokens: 50 },
    ...fields,
  });
  const starts = (reference: object) => ({ results: [{ subagent_trajectory_ref: [reference] }] });
  const readFolder = (files: Record<string, object>) => {
    const set = parseTraces(Object.entries(files).map(([name, json]) => ({ name, content: lines(json) })));
    return { ...summarizeTraces(set), warnings: set.warnings.join('\n') };
  };

  it('reads an embedded subagent below the call that started it', () => {
    const delegation = {
      tool_calls: [{ tool_call_id: 'c', function_name: 'delegate' }],
      observation: starts({ trajectory_id: 'inner' }),
    };
    const inner = trajectory('scout', [reply({ is_copied_context: true }), prompt, reply()], {
      trajectory_id: 'inner',
    });
    const run = trajectory(
      'lead',
      [prompt, reply(delegation), { source: 'agent', llm_call_count: 0 }, reply()],
      { subagent_trajectories: [inner] },
    );
    expect(looksLikeTrace(lines(run))).toBe(true);
    expect(read(run)).toMatchObject({
      format: 'atif',
      counts: [3, 1, 300, 30, null],
      totals: { cacheShare: 0.5 },
      links: ['User > lead', 'lead > scout', 'scout > lead'],
      warnings: '',
    });
  });

  it('counts the calls that summarize the context, but not as another agent', () => {
    const inner = trajectory('terminus-2-summarization-summary', [prompt, reply()], {
      trajectory_id: 'inner',
    });
    const summary = { source: 'system', observation: starts({ trajectory_id: 'inner' }) };
    const run = trajectory('terminus-2', [prompt, reply(), summary, reply()], {
      subagent_trajectories: [inner],
    });
    expect(readFolder({ 'run.json': run }).traces).toMatchObject([{ agents: 1, llmCalls: 3 }]);
  });

  it('reads a variant with a bare version, whose tool results come before their calls', () => {
    const result = (id: string, success: boolean) => ({
      source: 'system',
      message: `Tool result for ${id}`,
      observation: { content: `Output of ${id}`, result: { success } },
    });
    const calls = [
      { id: 'a', name: 'Write' },
      { id: 'b', name: 'Bash' },
    ];
    const steps = [
      prompt,
      { source: 'agent' },
      result('a', false),
      result('b', true),
      { source: 'agent', tool_calls: calls },
    ];
    const run = {
      schema_version: '1.4',
      agent: { name: 'coder', model: 'gpt-4o' },
      steps: steps.map((step, index) => ({ step_id: index + 1, timestamp: iso(index), ...step })),
      final_metrics: { total_prompt_tokens: 30, total_completion_tokens: 400, total_cost_usd: 0.5 },
    };
    const summary = read(run);
    expect(summary).toMatchObject({
      format: 'atif',
      counts: [2, 2, 30, 400, 4],
      totals: { errors: 1, costDollars: expect.closeTo(0.5, 9), models: [{ model: 'gpt-4o' }] },
      warnings: expect.stringContaining('schema_version'),
    });
    expect(summary.trace.spans.filter(({ kind }) => kind === 'tool')).toMatchObject([
      { name: 'Write', error: 'Output of a', end: 2 },
      { name: 'Bash', output: 'Output of b', end: 3 },
    ]);
    expect(() => read({ ...run, steps: [{ run: 'make' }] })).toThrow('unknown trace format');
  });

  it('joins a trial’s continuation, subagent and reward, without the agent’s own log', () => {
    const summary = {
      source: 'system',
      observation: starts({ trajectory_path: '/logs/trajectory.summary.json' }),
    };
    const { traces, warnings } = readFolder({
      'job/a/agent/trajectory.cont-1.json': trajectory(
        'lead',
        [reply({ is_copied_context: true }), reply()],
        { final_metrics: { total_prompt_tokens: 300 } },
      ),
      'job/a/agent/trajectory.json': trajectory('lead', [prompt, reply(), summary], {
        continued_trajectory_ref: 'trajectory.cont-1.json',
      }),
      'job/a/agent/trajectory.summary.json': trajectory('summarizer', [reply()]),
      'job/a/agent/sessions/own.jsonl': { role: 'assistant', content: 'Again' },
      'job/a/result.json': {
        trial_name: 'a',
        task_name: 'sort',
        verifier_result: { rewards: { reward: 1 } },
      },
      'job/b/result.json': { trial_name: 'b', task_name: 'find', verifier_result: null },
    });
    expect(traces).toMatchObject([
      { name: 'a', task: 'sort', score: 1, agents: 2, llmCalls: 3, inputTokens: 300 },
    ]);
    expect(warnings).toMatch(
      /^Other files of Harbor trials.*: 1.\nHarbor trials without a trajectory.*: 1.$/,
    );
  });

  it('uses the totals if no step has usage, and otherwise reports what the steps lack', () => {
    const totals = { final_metrics: { total_prompt_tokens: 500, total_completion_tokens: 50 } };
    const timed = [prompt, { source: 'agent', timestamp: iso(1) }, { source: 'agent', timestamp: iso(4) }];
    expect(read(trajectory('lead', timed, totals))).toMatchObject({
      counts: [2, 0, 500, 50, 3],
      warnings: '',
    });
    expect(read(trajectory('lead', [reply()], totals)).warnings).toMatch(/no step records.*: 400/);
  });

  it('does not take commands in the text for no tool calls', () => {
    const step = reply({ observation: { results: [{ content: 'a.txt' }] } });
    expect(read(trajectory('lead', [step])).totals.toolCalls).toBeNull();
  });
});

it('reads τ²-bench without its greeting and its simulated user’s calls and tools', () => {
  const usage = { prompt_tokens: 100, completion_tokens: 10 };
  const messages = [
    { role: 'assistant', content: 'Hello', usage: null },
    { role: 'user', content: null, usage, cost: 5, tool_calls: [{ id: 'u', name: 'restart_phone' }] },
    { role: 'tool', id: 'u', content: 'On' },
    { role: 'assistant', content: null, usage, tool_calls: [{ id: 'c', name: 'find_line' }] },
    { role: 'tool', id: 'c', content: 'No such line', error: true },
  ].map((message, index) => ({ ...message, timestamp: iso(index) }));
  const run = {
    id: 'a',
    task_id: '7',
    termination_reason: 'user_stop',
    reward_info: { reward: 1 },
    messages,
  };
  const crashed = { ...run, id: 'b', termination_reason: 'agent_error', reward_info: null };
  expect(read({ info: { agent_info: { llm: 'gpt-4o' } }, simulations: [run, crashed] })).toMatchObject({
    format: 'tau2-bench',
    counts: [2, 2, 200, 20, 4],
    totals: { errors: 2, cost: { sources: ['table'] } },
    traces: [
      { task: '7', score: 1 },
      { failed: true, score: 0 },
    ],
  });
});

describe('codex exec', () => {
  const item = (type: string, id: string, fields: object) => ({
    type: `item.${type}`,
    item: { id, ...fields },
  });
  const command = { type: 'command_execution', command: 'ls' };
  const turn = (input_tokens: number) =>
    lines(
      { type: 'thread.started', thread_id: 't' },
      { type: 'turn.started' },
      item('completed', '0', { type: 'agent_message', text: 'Looking' }),
      item('started', '1', command),
      item('completed', '1', { ...command, status: 'failed' }),
      item('completed', '2', { type: 'agent_message', text: 'Nothing' }),
      {
        type: 'turn.completed',
        usage: { input_tokens, cached_input_tokens: 50, output_tokens: input_tokens / 10 },
      },
    );

  it('reads a turn, and says that its calls are estimated', () => {
    expect(looksLikeTrace(turn(100))).toBe(true);
    expect(read(turn(100))).toMatchObject({
      format: 'codex-exec',
      counts: [2, 1, 100, 10, null],
      totals: { errors: 1 },
      warnings: expect.stringMatching(/^[^\n]*estimated[^\n]*$/),
    });
  });

  it('takes a resumed thread’s usage for a running total, unless it falls', () => {
    expect(read(turn(100), turn(300)).counts).toEqual([4, 2, 300, 30, null]);
    expect(read(turn(300), turn(100)).totals.inputTokens).toBe(400);
  });
});

describe('AutoGen’s saved state', () => {
  const context = {
    llm_context: {
      messages: [
        { type: 'UserMessage', source: 'user', content: 'Go' },
        { type: 'AssistantMessage', source: 'poet', content: [{ id: 'c', name: 'rhyme', arguments: '{}' }] },
        {
          type: 'FunctionExecutionResultMessage',
          content: [{ call_id: 'c', content: 'None', is_error: true }],
        },
      ],
    },
  };

  it('reads a team from its manager’s thread', () => {
    const message_thread = ['poet', 'critic'].map((source) => ({
      source,
      content: 'Text',
      models_usage: { prompt_tokens: 100, completion_tokens: 10 },
    }));
    const agent_states = {
      poet: { agent_state: context },
      manager: { type: 'SelectorManagerState', message_thread },
    };
    expect(read({ type: 'TeamState', agent_states })).toMatchObject({
      counts: [2, 0, 200, 20, null],
      names: ['poet', 'critic'],
      warnings: expect.stringContaining('manager’s own model calls'),
    });
  });

  it('reads a single agent from its context', () => {
    expect(read(context)).toMatchObject({
      counts: [1, 1, null, null, null],
      names: ['poet'],
      totals: { errors: 1 },
    });
  });
});

it('reads Qwen Code’s lines, without those that a fork copied', () => {
  const usageMetadata = {
    promptTokenCount: 100,
    candidatesTokenCount: 4,
    thoughtsTokenCount: 6,
    totalTokenCount: 110,
  };
  const log = [
    { type: 'user', message: { role: 'user', parts: [{ text: 'Go' }] } },
    {
      type: 'assistant',
      usageMetadata,
      message: { role: 'model', parts: [{ functionCall: { id: 'c', name: 'ls' } }] },
    },
    {
      type: 'tool_result',
      message: { role: 'user', parts: [{ functionResponse: { id: 'c', name: 'ls' } }] },
    },
  ].map((line, index) => ({ ...line, sessionId: 's', uuid: `l${index}`, timestamp: iso(index) }));
  expect(read(lines(...log))).toMatchObject({
    format: 'qwen-code',
    counts: [1, 1, 100, 10, 2],
    warnings: '',
  });
  const copies = log.map((line) => ({ ...line, sessionId: 'fork', forkedFrom: { sessionId: 's' } }));
  expect(read(lines(...copies), lines(...log)).traces).toMatchObject([{ id: 's', llmCalls: 1 }]);
});

it.each([
  [{ error: 'No such file.' }, 'error', 1],
  [{ error: 'No such file.' }, undefined, 1],
  [{ output: 'Timed out.' }, 'error', 1],
  [{ error: 'The user declined.' }, 'cancelled', 0],
  [{ output: 'No error.' }, 'success', 0],
])('counts Qwen Code’s response %j with the status %s as %d errors', (response, status, errors) => {
  const log = [
    { message: { role: 'model', parts: [{ functionCall: { id: 'c', name: 'ls' } }] } },
    {
      message: { role: 'user', parts: [{ functionResponse: { id: 'c', name: 'ls', response } }] },
      toolCallResult: status && { callId: 'c', status },
    },
  ].map((line, index) => ({ ...line, sessionId: 's', uuid: `l${index}`, timestamp: iso(index) }));
  expect(read(lines(...log)).totals).toMatchObject({ toolCalls: 1, errors });
});

it('reads mini-swe-agent’s bare list of messages', () => {
  const messages = [
    { role: 'user', content: 'Fix it' },
    { role: 'assistant', content: '```bash\nls\n```' },
    { role: 'user', content: '<returncode>0</returncode>' },
  ];
  expect(read(messages)).toMatchObject({
    format: 'mini-swe-agent',
    counts: [1, 1, null, null, null],
    links: ['User > assistant'],
  });
});

it('reads a trace of Langfuse’s Python SDK, and no number into a categorical score', () => {
  const observation = {
    id: 'g',
    trace_id: 't',
    parent_observation_id: null,
    type: 'GENERATION',
    start_time: iso(0),
    end_time: iso(2),
    usage_details: { input: 100, output: 10 },
  };
  const scores = [
    { name: 'tone', value: 0, data_type: 'CATEGORICAL', string_value: 'friendly' },
    { name: 'correct', value: 1 },
  ];
  expect(read({ id: 't', observations: [observation], scores })).toMatchObject({
    format: 'langfuse',
    counts: [1, 0, 100, 10, 2],
    grouping: { scoreKeys: ['score.correct'] },
  });
  expect(read([observation]).counts).toEqual([1, 0, 100, 10, 2]);
});

it('merges LangSmith’s posts and patches, in lines or batches and in either order', () => {
  const post = {
    id: 'r',
    trace_id: 'r',
    run_type: 'llm',
    start_time: iso(0),
    end_time: null,
    extra: { metadata: { ls_model_name: 'm' } },
  };
  const patch = {
    id: 'r',
    trace_id: 'r',
    end_time: iso(2),
    extra: null,
    outputs: { usage_metadata: { input_tokens: 100, output_tokens: 10 } },
  };
  for (const log of [
    lines(post, patch),
    lines(patch, post),
    lines({ post: [post] }, { post: [], patch: [patch] }),
  ])
    expect(read(log)).toMatchObject({ counts: [1, 0, 100, 10, 2], totals: { models: [{ model: 'm' }] } });
});

it('counts no tool call for a reply that mini-swe-agent rejected for its several commands', () => {
  const block = '```bash\nls\n```\n';
  const messages = [
    { role: 'user', content: 'Fix it' },
    { role: 'assistant', content: block + block },
    { role: 'user', content: 'Give exactly one action.' },
    { role: 'assistant', content: block },
    { role: 'user', content: '<returncode>0</returncode>' },
  ];
  const [llmCalls, toolCalls] = read(messages).counts;
  expect({ llmCalls, toolCalls }).toEqual({ llmCalls: 2, toolCalls: 1 });
});
