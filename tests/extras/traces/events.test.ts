import { expect, it } from 'vitest';
import { call, lines, logRecord, logsRequest, read, request, span } from './fixtures.ts';

const DETAILS = 'gen_ai.client.inference.operation.details';

it('adds messages, usage and scores from events to their span, whichever arrives first', () => {
  const events = logsRequest(
    logRecord(DETAILS, { ...call(70, 7), 'gen_ai.input.messages': 'Hello' }, { traceId: 't', spanId: '1' }),
    logRecord(
      'gen_ai.evaluation.result',
      { 'gen_ai.evaluation.name': 'polite', 'gen_ai.evaluation.score.label': 'pass' },
      { traceId: 't' },
    ),
  );
  const result = read(lines(events, request([span('1', 0, 1, { 'gen_ai.operation.name': 'chat' })])));
  expect(result).toMatchObject({ counts: [1, 0, 70, 7, 1], traces: [{ score: 1 }] });
  expect(result.trace.spans[0].input).toBe('Hello');
});

it('counts Claude Code’s events as calls only if no span records them', () => {
  const fields = {
    'session.id': 's',
    request_id: 'r',
    input_tokens: 5,
    cache_read_tokens: 3,
    output_tokens: 2,
  };
  const events = logsRequest(
    logRecord(
      '',
      { ...fields, cost_usd: 2, duration_ms: 500 },
      { body: { stringValue: 'claude_code.api_request' } },
    ),
  );
  const spans = request([span('1', 0, 1, fields, { name: 'claude_code.llm_request' })]);
  expect(read(events)).toMatchObject({ counts: [1, 0, 8, 2, 0.5], names: ['main'] });
  expect(read(events, spans)).toMatchObject({ counts: [1, 0, 8, 2, 1], totals: { cost: { dollars: 2 } } });
});

it.each([
  ['hallucination', { 'gen_ai.evaluation.score.label': 'fail' }],
  ['Violence', { 'gen_ai.evaluation.score.value': 1 }],
  ['SelfHarm', { 'gen_ai.evaluation.score.value': 1 }],
])('does not read an evaluation that found %s as a success', (name, result) => {
  const event = logRecord(
    'gen_ai.evaluation.result',
    { 'gen_ai.evaluation.name': name, ...result },
    { traceId: 't' },
  );
  expect(read(lines(logsRequest(event), request([span('1', 0, 1, call())])))).toMatchObject({
    grouping: { scoreDirection: 'lower', scoreIsShare: false },
    traces: [{ score: 1 }],
  });
});

it('tells Claude Code’s subagents apart by their type, where its events have no agent id', () => {
  const event = (request_id: string, agent = {}): object =>
    logRecord('claude_code.api_request', {
      'session.id': 's',
      request_id,
      input_tokens: 5,
      output_tokens: 2,
      ...agent,
    });
  const typed = [event('b', { 'agent.name': 'Explore' }), event('c', { 'agent.name': 'Plan' })];
  expect(read(logsRequest(event('a'), ...typed))).toMatchObject({
    names: ['main', 'Explore', 'Plan'],
    warnings: expect.stringContaining('subagents of one type count as one agent'),
  });
  const copies = ['x', 'y'].map((id) => event(id, { 'agent.name': 'Explore', agent_id: id }));
  expect(read(logsRequest(...copies))).toMatchObject({ names: ['Explore', 'Explore (2)'], warnings: '' });
});
