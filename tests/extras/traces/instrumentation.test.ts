/** Spans whose names, nesting or clocks misstate who did what. */
import { describe, expect, it } from 'vitest';
import {
  agent,
  call,
  lines,
  logRecord,
  logsRequest,
  read,
  readSpans,
  request,
  span,
  tool,
} from './fixtures.ts';

const AGENT_SPAN = { 'openinference.span.kind': 'AGENT' };

describe('a span around a graph', () => {
  const nodes = ['triage', 'billing'].map((node, index) =>
    span(`top/${node}`, index, index + 1, { ...call(), metadata: lines({ langgraph_node: node }) }),
  );

  it('does not hide the team', () => {
    expect(readSpans(span('top', 0, 2, AGENT_SPAN, { name: 'answer' }), ...nodes).names).toEqual([
      'triage',
      'billing',
    ]);
  });

  it('stays one agent if an attribute names it, with a warning', () => {
    expect(readSpans(span('top', 0, 2, agent('desk')), ...nodes)).toMatchObject({
      names: ['desk'],
      warnings: expect.stringContaining('langgraph_node'),
    });
  });
});

it.each([
  [['agent.react.start-1', 'agent.react.start-2'], ['main']],
  [['Step 1', 'Step 2'], ['main']],
  [
    ['worker-1', 'worker-2'],
    ['worker-1', 'worker-2'],
  ],
  [
    ['Task._execute_core', 'Writer._execute_core'],
    ['Scout', 'Writer'],
  ],
])('finds the agents of the spans %j', (spanNames, names) => {
  const input = { 'input.value': lines({ agent: "id=UUID('1') role='Scout' goal='Look'" }) };
  const spans = spanNames.flatMap((name, index) => [
    span(`top/a${index}`, index, index + 1, { ...AGENT_SPAN, ...input }, { name }),
    span(`a${index}/c${index}`, index, index + 1, call()),
  ]);
  expect(readSpans(span('top', 0, 2, AGENT_SPAN, { name: 'main' }), ...spans).names).toEqual(names);
});

describe('a Task call inside another', () => {
  const tasks = (outer: object, inner: object) => [
    span('outer', 0, 9, { ...tool('Task'), ...outer }),
    span('outer/run', 0, 9),
    span('run/inner', 2, 8, { ...tool('Task'), ...inner }),
  ];

  it.each([
    ['call id', tasks({ tool_use_id: 'a' }, { tool_use_id: 'b' }), 2],
    ['agent', tasks({ 'agent.name': 'a' }, { 'agent.name': 'b' }), 2],
    ['model call before it', [...tasks({}, {}), span('run/c', 0, 2, call())], 2],
    ['span and nothing else', tasks({ tool_use_id: 'a' }, { tool_use_id: 'a' }), 1],
  ])('with its own %s', (_, spans, toolCalls) => {
    expect(readSpans(...spans).totals.toolCalls).toBe(toolCalls);
  });
});

it('counts a call once if a second instrumentation gives it a trace of its own', () => {
  const model = { 'gen_ai.operation.name': 'chat', 'gen_ai.request.model': 'm' };
  const withTwin = (name: string) =>
    readSpans(span('1', 0, 4, model), span('1', 0, 4, { ...model, ...call() }, { traceId: 'u', name }));
  expect(withTwin('completion')).toMatchObject({ counts: [1, 0, 100, 10, 4], traces: [{ id: 't' }] });
  expect(withTwin('span').totals.llmCalls).toBe(2);
});

describe('a helper on another host', () => {
  const onHost = (host: string, spans: object[]) => ({
    resourceSpans: [{ resource: { attributes: { 'host.name': host } }, scopeSpans: [{ spans }] }],
  });
  const withClock = (offset: number) =>
    read(
      onHost('a', [span('lead', 0, 10, agent('lead')), span('lead/ask', 2, 8, tool('ask'))]),
      onHost('b', [
        span('ask/helper', 3 + offset, 7 + offset, agent('helper')),
        span('helper/c', 4 + offset, 6 + offset, call()),
      ]),
    );

  it('moves into its caller if its clock is behind', () => {
    const { trace, warnings } = withClock(-45);
    expect(trace.spans.map(({ start }) => start)).toEqual([0, 2, 3, 4]);
    expect(warnings).toContain('clock is behind');
  });

  it('is reported if its clock may be ahead', () => {
    expect(withClock(45).warnings).toContain('may be ahead');
    expect(withClock(0).warnings).toBe('');
  });
});

it('keeps the children of a shared Zipkin span whose client half is missing', () => {
  const common = { traceId: 't', timestamp: 1.7e15, duration: 1e6 };
  const spans = [
    { ...common, id: 'a', shared: true, tags: agent('clerk') },
    { ...common, id: 'b', parentId: 'a', tags: call() },
  ];
  expect(read(spans)).toMatchObject({ names: ['clerk'], warnings: '' });
});

describe('an evaluation', () => {
  const result = { 'gen_ai.evaluation.name': 'correctness', 'gen_ai.evaluation.score.value': 1 };
  const event = (attributes: object = {}) => ({
    name: 'gen_ai.evaluation.result',
    attributes: { ...result, ...attributes },
  });
  const response = { 'gen_ai.response.id': 'r' };
  const run = (fields: object = {}) =>
    request([span('1', 0, 1, { ...agent('a'), ...call(), ...response }, fields)]);
  const log = logsRequest(logRecord('gen_ai.evaluation.result', { ...result, ...response }));

  it.each([
    ['a span event', [run({ events: [event()] })]],
    [
      'an event of the evaluator’s own span',
      [run(), request([span('2', 2, 3, {}, { traceId: 'u', events: [event(response)] })])],
    ],
    ['a log record with only the response’s id', [run(), log]],
    [
      'an event in a Python span dump',
      [{ trace_id: 't', span_id: '1', start_time: 1, end_time: 2, attributes: call(), events: [event()] }],
    ],
  ])('scores its run as %s', (_, files) => {
    expect(read(...files).traces.flatMap(({ id, score }) => (score === null ? [] : [[id, score]]))).toEqual([
      ['t', 1],
    ]);
  });

  it('is reported if it matches no trace', () => {
    expect(read(request([span('1', 0, 1, call())]), log).warnings).toContain(
      'Evaluations that match no trace',
    );
  });
});
