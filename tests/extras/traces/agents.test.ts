import { describe, expect, it } from 'vitest';
import { summarizeTraces } from '../../../src/extras/traces/analysis/summary.ts';
import { parseTraces } from '../../../src/extras/traces/read.ts';
import { agent, call, lines, read, readSpans, request, span, tool } from './fixtures.ts';

const metadata = (kind: string, values: object) => ({
  'openinference.span.kind': kind,
  metadata: JSON.stringify(values),
});

describe('identifying agents', () => {
  it('takes LangChain’s agent name instead of the graph node', () => {
    const step = (kind: string, name: string, node: string) =>
      metadata(kind, { lc_agent_name: name, langgraph_node: node });
    const result = readSpans(
      span('e', 0, 9, metadata('CHAIN', { lc_agent_name: 'editor' })),
      span('e/1', 0, 1, step('LLM', 'editor', 'model')),
      span('e/t', 1, 8, step('TOOL', 'editor', 'tools')),
      span('t/p', 1, 8, step('CHAIN', 'proofreader', 'tools')),
      span('p/2', 1, 4, step('LLM', 'proofreader', 'model')),
      span('p/3', 4, 8, step('LLM', 'proofreader', 'model')),
    );
    expect(result).toMatchObject({
      links: ['editor > proofreader', 'proofreader > editor'],
      agentSources: ['metadata.lc_agent_name'],
    });
  });

  it('finds a LangChain helper that inherited its caller’s name with the config', () => {
    const step = (kind: string, path: string) =>
      metadata(kind, { lc_agent_name: 'editor', langgraph_checkpoint_ns: path });
    const result = readSpans(
      span('1', 0, 1, step('LLM', 'model:1')),
      span('t', 1, 8, step('TOOL', 'tools:2')),
      span('t/p', 1, 8, step('CHAIN', 'tools:2'), { name: 'proofreader' }),
      span('p/2', 1, 4, step('LLM', 'tools:2|model:3')),
      span('p/3', 4, 8, step('TOOL', 'tools:2|tools:4'), { name: 'dictionary' }),
    );
    expect(result.agents).toMatchObject([
      { name: 'editor', llmCalls: 1, toolCalls: 1 },
      { name: 'proofreader', llmCalls: 1, toolCalls: 1 },
    ]);
  });

  it('names an unnamed LangGraph helper after its tool, and leaves a plain call with the caller', () => {
    const step = (kind: string, path: string) => metadata(kind, { langgraph_checkpoint_ns: path });
    const result = readSpans(
      span('1', 0, 1, step('LLM', 'agent:1')),
      span('t', 1, 6, step('TOOL', 'tools:2'), { name: 'translate' }),
      span('t/2', 1, 2, step('LLM', 'tools:2|agent:3')),
      span('t/d', 2, 3, step('TOOL', 'tools:2|tools:4'), { name: 'dictionary' }),
      span('t/3', 3, 6, step('LLM', 'tools:2|agent:5')),
      span('s', 2.5, 7, step('TOOL', 'tools:6'), { name: 'shorten' }),
      span('s/4', 2.5, 7, step('LLM', 'tools:6')),
    );
    expect(result.agents).toMatchObject([
      { name: 'agent', llmCalls: 2, toolCalls: 2 },
      { name: 'translate', llmCalls: 2, toolCalls: 1 },
    ]);
    expect(result.trace.handoffs.filter(({ kind }) => kind === 'delegation')).toHaveLength(1);
  });

  it.each([
    ['a known default', 'OpenAI Agent', ['north']],
    ['a name on every call of several agents', 'Acme Bot', ['north', 'south']],
  ])('does not let %s override the enclosing agent', (_, name, agents) => {
    const spans = agents.flatMap((id, index) => [
      span(id, index, index + 1, agent(id)),
      span(`${id}/call${index}`, index, index + 1, { ...call(), 'gen_ai.agent.name': name }),
    ]);
    expect(readSpans(...spans).names).toEqual(agents);
  });

  it('keeps a real name on a call below another agent', () => {
    const named = { ...call(), 'gen_ai.agent.name': 'judge' };
    expect(
      readSpans(span('a', 0, 2, agent('host')), span('a/1', 0, 1, call()), span('a/2', 1, 2, named)).names,
    ).toEqual(['host', 'judge']);
  });

  it('separates namesakes by id, and warns if they have none', () => {
    const nest = (outer: object, inner: object) =>
      readSpans(
        span('a', 0, 4, { ...agent('Worker'), ...outer }),
        span('a/t', 1, 3, tool('help')),
        span('t/b', 1, 3, { ...agent('Worker'), ...inner }),
        span('b/1', 1, 3, { ...call(), 'gen_ai.agent.name': 'Worker' }),
      );
    expect(nest({ 'gen_ai.agent.id': 'x' }, { 'gen_ai.agent.id': 'y' }).agents).toMatchObject([
      { name: 'Worker', llmCalls: 0 },
      { name: 'Worker (2)', llmCalls: 1 },
    ]);
    expect(nest({}, {})).toMatchObject({ names: ['Worker'], warnings: expect.stringContaining('same name') });
  });

  it.each(['crew.role', 'seat', 'langsmith.metadata.seat'])('uses the chosen attribute %s', (agentKey) => {
    const as = (name: string) => ({ ...call(), 'crew.role': name, 'langsmith.metadata.seat': name });
    const content = lines(
      request([
        span('a', 0, 2, agent('crew')),
        span('a/1', 0, 1, as('pilot')),
        span('a/2', 1, 2, as('cook')),
      ]),
    );
    const set = parseTraces([{ name: 'run', content }], undefined, { agentKey });
    expect(summarizeTraces(set)).toMatchObject({
      agents: [{ name: 'pilot' }, { name: 'cook' }],
      agentSources: [agentKey],
    });
    expect(set.traces[0].agentKeys).toEqual(['crew.role', 'gen_ai.agent.name', 'metadata.seat']);
  });

  it('restores the roles of an AG2 chat and reads its usage and cost', () => {
    const result = read({
      chat_history: [
        { role: 'assistant', name: 'user_proxy', content: 'Convert 3 miles.' },
        { role: 'assistant', content: null, tool_calls: [{ id: 'c', function: { name: 'convert' } }] },
        {
          role: 'tool',
          content: '4.8',
          tool_responses: [{ role: 'tool', tool_call_id: 'c', content: '4.8' }],
        },
        { role: 'user', name: 'converter', content: '4.8 km' },
      ],
      cost: {
        usage_excluding_cached_inference: { total_cost: 0.5, m: { prompt_tokens: 70, completion_tokens: 9 } },
      },
    });
    expect(result).toMatchObject({ names: ['converter'], counts: [2, 1, 70, 9, null] });
    expect(result.totals.cost.dollars).toBeCloseTo(0.5, 10);
  });
});

describe('transfers', () => {
  const transfer = [
    span('a', 0, 9, agent('desk')),
    span('a/1', 0, 1, call()),
    span('a/t', 1, 2, tool('transfer_to_agent', '{"agent_name":"refunds"}')),
    span('a/b', 2, 6, agent('refunds')),
    span('b/2', 2, 6, call()),
  ];

  it('gives a one-way transfer no result and no wait', () => {
    const result = readSpans(...transfer);
    expect(result.trace.handoffs).toMatchObject([{ kind: 'message', inferred: false }]);
    expect(result.agents[0].waitingSeconds).toBe(0);
  });

  it('keeps the result if the sender resumes', () => {
    expect(readSpans(...transfer, span('a/3', 6, 9, call())).links).toEqual([
      'desk > refunds',
      'refunds > desk',
    ]);
  });
});
