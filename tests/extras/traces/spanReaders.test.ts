import { describe, expect, it } from 'vitest';
import {
  agent,
  call,
  iso,
  lines,
  nanos,
  read,
  readSpans,
  request,
  span,
  teamSpans,
  tool,
  usage,
} from './fixtures.ts';

describe('OTLP', () => {
  it('reads GenAI attributes without adding cached tokens or an agent’s sum', () => {
    expect(readSpans(...teamSpans)).toMatchObject({
      format: 'otlp',
      counts: [5, 3, 1000, 100, 107],
      names: ['planner', 'flights', 'hotels'],
      warnings: '',
    });
  });

  it('reads OpenInference handoffs and ignores the workflow wrapper and embeddings', () => {
    const kind = 'openinference.span.kind';
    const llm = { [kind]: 'LLM', 'llm.token_count.prompt': 7, 'llm.token_count.completion': 2 };
    const result = readSpans(
      span('w', 0, 4, { [kind]: 'AGENT' }, { name: 'Agent workflow' }),
      span('w/a', 0, 2, { [kind]: 'AGENT', 'graph.node.id': 'triage' }),
      span('w/b', 2, 4, { [kind]: 'AGENT', 'graph.node.parent_id': 'triage' }, { name: 'billing' }),
      span('a/1', 0, 2, llm),
      span('b/2', 2, 3, llm),
      span('b/3', 3, 4, { ...llm, [kind]: 'EMBEDDING' }),
    );
    expect(result).toMatchObject({ counts: [2, 0, 14, 4, 4], links: ['triage > billing'] });
  });

  it('reads OpenLLMetry names in a Tempo export, matching hex ids in either case', () => {
    const spans = [
      span('ABCDEF0123456789', 0, 1, {}, { name: 'writer.agent' }),
      span('abcdef0123456789/1', 0, 1, {
        'llm.request.type': 'chat',
        'gen_ai.usage.prompt_tokens': 5,
        'gen_ai.usage.input_tokens': 5,
        'gen_ai.usage.completion_tokens': 1,
      }),
    ];
    expect(read({ batches: [{ instrumentationLibrarySpans: [{ spans }] }] })).toMatchObject({
      counts: [1, 0, 5, 1, 1],
      names: ['writer'],
    });
  });

  it('reads Vercel AI SDK spans', () => {
    const operation = (id: string) => ({ 'ai.operationId': id, 'ai.telemetry.functionId': 'helper' });
    const result = readSpans(
      span('g', 0, 2, { ...operation('ai.generateText'), 'ai.usage.inputTokens': 9 }),
      span('g/1', 0, 1, { ...operation('ai.generateText.doGenerate'), ...usage(9, 3) }),
      span('g/2', 1, 2, operation('ai.toolCall')),
    );
    expect(result).toMatchObject({ counts: [1, 1, 9, 3, 2], names: ['helper'] });
  });

  it('keeps equal span ids of different traces apart', () => {
    const result = readSpans(span('1', 0, 1, call()), span('1', 5, 6, call(), { traceId: 'T' }));
    expect(result.traces).toHaveLength(2);
    expect(result.counts).toEqual([2, 0, 200, 20, 6]);
  });
});

describe('counting', () => {
  it('takes nested model spans as one call unless a tool lies between', () => {
    const nest = (between = {}) =>
      readSpans(span('a', 0, 3, call()), span('a/b', 1, 2, between), span('b/c', 1, 2, call())).counts;
    expect(nest()).toEqual([1, 0, 100, 10, 3]);
    expect(nest(tool('summarize'))).toEqual([2, 1, 200, 20, 3]);
  });

  it('merges one call from two instrumentations, but not two parallel calls', () => {
    const pair = (name: string) =>
      readSpans(span('x/a', 0, 1, call()), span('y/b', 0.003, 0.998, call(), { name })).totals;
    expect(pair('openai.chat')).toMatchObject({ llmCalls: 1, inputTokens: 100 });
    expect(pair('span')).toMatchObject({ llmCalls: 2, inputTokens: 200 });
  });

  it('falls back to an agent’s usage, and otherwise reports missing usage', () => {
    const streamed = span('a/1', 0, 1, { 'gen_ai.operation.name': 'chat' });
    expect(readSpans(streamed, span('a', 0, 1, { ...agent('a'), ...usage(8, 2) }))).toMatchObject({
      counts: [1, 0, 8, 2, 1],
      warnings: '',
    });
    expect(readSpans(streamed).totals).toMatchObject({
      inputTokens: null,
      costDollars: null,
      cacheShare: null,
    });
    expect(readSpans(streamed, span('2', 1, 2, call()))).toMatchObject({
      warnings: expect.stringContaining('missing from the totals: 1'),
      totals: { inputIsLowerBound: true, outputIsLowerBound: true },
      overall: { tokens: null },
    });
  });

  it('infers a handoff to a sibling that runs during a tool call', () => {
    const result = readSpans(
      span('a', 0, 5, agent('lead')),
      span('a/t', 1, 4, tool('consult')),
      span('b', 1.5, 4, agent('expert')),
      span('b/1', 1.5, 4, call()),
    );
    expect(result.links).toEqual(['lead ~ expert', 'expert ~ lead']);
    expect(result.agents[0].waitingSeconds).toBe(2.5);
  });
});

describe('Python span dumps', () => {
  const expected = { format: 'otel-spans', counts: [1, 0, 100, 10, 2], names: ['solver'] };

  it('reads indented console output', () => {
    const dump = (id: string, parent: string | null, attributes: object) =>
      JSON.stringify(
        {
          context: { trace_id: '0x1', span_id: id },
          parent_id: parent,
          start_time: iso(0),
          end_time: iso(2),
          attributes,
        },
        null,
        4,
      );
    expect(read(`${dump('0xb', '0xa', call())}\n${dump('0xa', null, agent('solver'))}`)).toMatchObject(
      expected,
    );
  });

  it('keeps integer ids that differ only beyond 53 bits, and accepts NaN', () => {
    const dump = (id: string, parent: string, attributes: object) =>
      `{"context": {"span_id": ${id}}, "parent": {"span_id": ${parent}}, "score": NaN, "start_time": ${nanos(0)}, "end_time": ${nanos(2)}, "attributes": ${JSON.stringify(attributes)}}`;
    const root = '12000000000000000001';
    expect(
      read(
        `{"spans": [${dump('12000000000000000002', root, call())}, ${dump(root, 'null', agent('solver'))}]}`,
      ),
    ).toMatchObject(expected);
  });

  it('reads a time of 0 as missing, and not as the year 1970', () => {
    const spans = lines(
      { span_id: 'a', start_time: Number(nanos(0)), end_time: Number(nanos(2)), attributes: agent('solver') },
      { span_id: 'b', parent_span_id: 'a', start_time: 0, end_time: Number(nanos(1)), attributes: call() },
    );
    expect(read(spans).trace).toMatchObject({ length: 2, startedAt: Date.parse(iso(0)) / 1000 });
  });

  it('reads flat spans, also beside a file of another format', () => {
    const times = { trace_id: 'f', start_time: Number(nanos(0)), end_time: Number(nanos(2)) };
    const flat = lines(
      { ...times, span_id: 'a', attributes: agent('solver') },
      { ...times, span_id: 'b', parent_span_id: 'a', attributes: call() },
    );
    expect(read(flat)).toMatchObject(expected);
    expect(read(flat, request(teamSpans))).toMatchObject({ format: 'mixed', totals: { llmCalls: 6 } });
  });
});

describe('Langfuse', () => {
  const observation = (id: string, type: string, start: number, fields: object) => ({
    id,
    type,
    startTime: iso(start),
    endTime: iso(start + 1),
    ...fields,
  });

  it('adds usage buckets and counts a repeated list once', () => {
    const usageDetails = {
      input: 10,
      input_cache_read: 30,
      output: 4,
      output_reasoning: 2,
      total: 46,
      'prompt_details.input_audio': 5,
    };
    const observations = [
      observation('g', 'GENERATION', 0, {
        parentObservationId: 'a',
        usageDetails,
        endTime: null,
        level: 'ERROR',
      }),
      observation('a', 'SPAN', 0, {
        metadata: JSON.stringify({ attributes: { 'gen_ai.agent.name': 'critic' } }),
      }),
    ];
    expect(read({ trace: { observations }, observations })).toMatchObject({
      format: 'langfuse',
      counts: [1, 0, 40, 6, 1],
      names: ['critic'],
      totals: { cacheShare: 0.75, errors: 1 },
    });
  });

  it('treats only LangGraph nodes that call a model as agents', () => {
    const observations = [
      observation('1', 'GENERATION', 0, { metadata: { langgraph_node: 'research' } }),
      observation('2', 'SPAN', 1, { metadata: { langgraph_node: 'tools' }, output: { type: 'tool' } }),
      observation('3', 'GENERATION', 2, {
        metadata: { langgraph_node: 'agent', langgraph_checkpoint_ns: 'write:1|agent:2' },
      }),
    ];
    expect(read({ observations })).toMatchObject({
      counts: [2, 1, null, null, 3],
      links: ['research ~ write'],
    });
  });
});
