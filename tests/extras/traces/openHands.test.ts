import { expect, it } from 'vitest';
import { replayTrace } from '../../../src/node/package/replay.ts';
import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { iso, lines, read } from './fixtures.ts';

const event = (kind: string, source: string, time: number, fields = {}): object => ({
  id: `${kind} ${time}`,
  kind,
  source,
  timestamp: iso(time),
  ...fields,
});
const says = (source: string, time: number): object =>
  event('MessageEvent', source, time, {
    llm_message: { content: [{ type: 'text', text: 'Build it' }] },
    llm_response_id: source === 'agent' ? `r${time}` : null,
  });
const action = (time: number, call: string, response = `r${time}`): object =>
  event('ActionEvent', 'agent', time, {
    action: { command: 'make' },
    tool_name: 'terminal',
    tool_call_id: call,
    llm_response_id: response,
  });
const result = (time: number, call: string, observation = {}): object =>
  event('ObservationEvent', 'environment', time, { tool_call_id: call, observation });

/** The model works for 10 s and a tool for 30 s, and the user is away for 100 s. */
const EVENTS = [
  event('SystemPromptEvent', 'agent', 0),
  says('user', 0),
  action(4, 'c'),
  result(34, 'c'),
  says('agent', 36),
  says('user', 136),
  says('agent', 140),
];
const MODEL = 'claude-sonnet-4-5';
const tokens = (prompt_tokens: number, response_id = ''): object => ({
  model: MODEL,
  prompt_tokens,
  completion_tokens: 10,
  cache_read_tokens: prompt_tokens / 2,
  response_id,
});

it('tells the SDK’s model calls from its tools and from the user’s absence', () => {
  const { totals, trace } = read(lines(...EVENTS));
  expect(totals).toMatchObject({ llmCalls: 3, toolCalls: 1, durationSeconds: 140 });
  expect(replayTrace(trace).savings).toMatchObject([
    { name: 'terminal', seconds: 15 },
    { name: 'agent', seconds: 5 },
  ]);
});

it('counts one call for the actions of a response, and one for a condensation', () => {
  const log = [action(1, 'a'), action(1.1, 'b', 'r1'), event('Condensation', 'environment', 9)];
  expect(read(log).totals).toMatchObject({ llmCalls: 2, toolCalls: 2 });
});

it.each([
  [result(2, 'c', { is_error: true }), 1],
  [result(2, 'c', { exit_code: 2 }), 1],
  [result(2, 'c', { exit_code: -1 }), 0],
  [event('AgentErrorEvent', 'agent', 2, { tool_call_id: 'c', error: 'No such tool' }), 1],
  [event('UserRejectObservation', 'environment', 2, { tool_call_id: 'c' }), 1],
])('finds the errors in %j', (ending, errors) => {
  expect(read([action(1, 'c'), ending]).totals).toMatchObject({ errors, llmCalls: 1, toolCalls: 1 });
});

it('reads a nonzero exit code of an earlier version as an error', () => {
  const log = [
    { id: 1, source: 'agent', timestamp: iso(1), action: 'run' },
    {
      id: 2,
      source: 'agent',
      timestamp: iso(2),
      observation: 'run',
      cause: 1,
      extras: { metadata: { exit_code: 1 } },
    },
  ];
  expect(read(log).totals.errors).toBe(1);
});

it('reads each conversation’s folder as a trace, with the usage and cost in its state', () => {
  const agent = { accumulated_cost: 0.5, token_usages: ['r4', 'r36', 'r140'].map((id) => tokens(200, id)) };
  const stats = { usage_to_metrics: { agent, 'task:1': { accumulated_cost: 9 } } };
  const folder = (id: string) => [
    { name: `${id}/base_state.json`, content: JSON.stringify({ id, stats }) },
    ...EVENTS.map((one, i) => ({
      name: `${id}/events/${i}.json`,
      content: JSON.stringify({ ...one, id: id + i }),
    })),
  ];
  const set = parseTraces([...folder('a'), ...folder('b')]);
  expect(set.traces).toHaveLength(2);
  expect(set.warnings).toEqual([expect.stringMatching(/^OpenHands subagents.*: 2.$/)]);
  expect(summarizeTraces(set).totals).toMatchObject({
    llmCalls: 6,
    inputTokens: 1200,
    cacheShare: 0.5,
    cost: { dollars: expect.closeTo(1) },
  });
});

it('takes the usage from the last total among the events, if there is no state', () => {
  const total = (time: number, input: number): object =>
    event('ConversationStateUpdateEvent', 'environment', time, {
      key: 'stats',
      value: { usage_to_metrics: { agent: { model_name: MODEL, accumulated_token_usage: tokens(input) } } },
    });
  expect(read([...EVENTS, total(4, 200), total(140, 600)]).totals).toMatchObject({
    llmCalls: 3,
    inputTokens: 600,
  });
});
