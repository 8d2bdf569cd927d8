import { describe, expect, it } from 'vitest';
import { replayTrace } from '../../../src/node/package/replay.ts';
import { iso, read } from './fixtures.ts';

const model = (span_id: string, start: number, end: number, fields = {}): object => ({
  event: 'model',
  span_id,
  timestamp: iso(start),
  completed: iso(end),
  ...fields,
});
/** A run of an agent with one model call. */
const run = (id: string, name: string, start: number, end: number, fields = {}): object[] => [
  { event: 'span_begin', id, type: 'agent', name, timestamp: iso(start) },
  model(id, start, end, fields),
  { event: 'span_end', id, timestamp: iso(end) },
];
const readEvents = (events: object[], fields = {}) =>
  read({ eval: { task: 'qa' }, samples: [{ id: 1, events, ...fields }] });

describe('a model call', () => {
  it('starts when it has a connection', () => {
    const queued = ['a', 'b', 'c', 'd'].flatMap((id, i) =>
      run(id, id, 0, 10 * (i + 1), { working_time: 10 }),
    );
    const { trace, warnings } = readEvents(queued);
    expect(trace.spans.filter(({ kind }) => kind === 'llm').map(({ start }) => start)).toEqual([
      0, 10, 20, 30,
    ]);
    expect(replayTrace(trace, { concurrency: 1 }).prediction.medianSeconds.value).toBe(40);
    expect(warnings).toContain('waited for a connection');
  });

  it('accounts for a wait behind other samples, which a faster model does not shorten', () => {
    const { trace } = readEvents(run('a', 'solo', 0, 30, { working_time: 10 }));
    expect(trace.steps).toMatchObject([
      { kind: 'waiting', start: 0, end: 20 },
      { kind: 'llm', start: 20, end: 30 },
    ]);
    expect(replayTrace(trace, { speed: { solo: 2 } }).prediction.medianSeconds.value).toBe(25);
  });

  it('keeps its times if only Inspect’s overhead precedes it', () => {
    const { trace, warnings } = readEvents(run('a', 'solo', 0, 10, { working_time: 9.98 }));
    expect(trace.steps).toMatchObject([{ start: 0, end: 10 }]);
    expect(warnings).not.toContain('waited');
  });
});

describe('runs of agents with one name', () => {
  it('are as many agents as ran at once', () => {
    const together = [20, 30, 40].flatMap((end) => run(`until ${end}`, 'general', 5, end));
    expect(
      readEvents([...run('lead', 'lead', 0, 5), ...together, ...run('last', 'general', 40, 50)]).names,
    ).toEqual(['lead', 'general', 'general (2)', 'general (3)']);
  });

  it('are one agent if they follow each other, or one directly wraps the other', () => {
    const [begin, ...rest] = run('a', 'general', 0, 5);
    const wrapped = [{ ...begin, id: 'outer' }, { ...begin, parent_id: 'outer' }, ...rest];
    const outerEnd = { event: 'span_end', id: 'outer', timestamp: iso(5) };
    expect(readEvents([...wrapped, outerEnd, ...run('b', 'general', 5, 9)]).names).toEqual(['general']);
  });
});

describe('an agent that runs copies of itself', () => {
  const inside = (id: string, start: number, end: number): object[] => {
    const [begin, ...rest] = run(id, 'solver', start, end);
    return [{ ...begin, parent_id: 'top' }, ...rest];
  };
  const around = (...events: object[]): object[] => [
    { event: 'span_begin', id: 'top', type: 'agent', name: 'solver', timestamp: iso(0) },
    model('top', 0, 5),
    ...events,
    { event: 'span_end', id: 'top', timestamp: iso(30) },
  ];

  it('is one more agent for each that runs at once', () => {
    const copies = [15, 16, 17].flatMap((end) => inside(`until ${end}`, 5, end));
    expect(readEvents(around(...copies)).names).toHaveLength(4);
  });

  it('stays one agent if they follow each other', () => {
    expect(readEvents(around(...inside('a', 5, 10), ...inside('b', 10, 20))).names).toEqual(['solver']);
  });
});

describe('a tool call in a model’s reply', () => {
  const asks = (...ids: string[]): object => ({
    output: { choices: [{ message: { tool_calls: ids.map((id) => ({ id, function: `tool ${id}` })) } }] },
  });
  const answer = (id: string): object => ({ role: 'tool', tool_call_id: id, content: 'Found' });
  const answers = ['a', 'b', 'c'].map(answer);
  const [begin] = run('s', 'bridged', 0, 0);

  it.each([
    ['each call’s input', (count: number) => ({ input: answers.slice(0, count) })],
    ['a pool of messages', (count: number) => ({ input: [], input_refs: [[0, count]] })],
  ])('counts once if its result is in %s', (_, inputOf) => {
    const calls = [
      model('s', 0, 5, asks('a', 'b')),
      model('s', 8, 10, { ...asks('c'), ...inputOf(2) }),
      model('s', 11, 15, inputOf(3)),
    ];
    const { trace } = readEvents([begin, ...calls], {
      messages: answers,
      events_data: { messages: answers },
    });
    expect(trace.spans.filter(({ kind }) => kind === 'tool')).toMatchObject([
      { name: 'tool a', start: 5, end: 8, output: 'Found' },
      { name: 'tool b', start: 5, end: 8 },
      { name: 'tool c', start: 10, end: 11 },
    ]);
  });

  it('outlasts the calls of another conversation in the same span', () => {
    const { trace } = readEvents([
      begin,
      model('s', 0, 5, asks('lookup')),
      model('s', 0, 5, asks('build')),
      model('s', 7, 12, { input: [answer('lookup')] }),
      model('s', 65, 70, { input: [answer('build')] }),
      { event: 'span_end', id: 's', timestamp: iso(70) },
    ]);
    expect(trace.spans.filter(({ kind }) => kind === 'tool').map(({ end }) => end)).toEqual([7, 65]);
    expect(replayTrace(trace, { speed: { 'tool build': 2 } }).prediction.medianSeconds.value).toBe(40);
  });

  it('ends when a subagent that it runs opens a conversation', () => {
    const { trace } = readEvents([
      begin,
      model('s', 0, 5, asks('a')),
      model('s', 6, 30, { input: [{ role: 'user', content: 'Look' }] }),
      model('s', 31, 35, { input: [answer('a')] }),
    ]);
    expect(trace.spans.filter(({ kind }) => kind === 'tool')).toMatchObject([{ start: 5, end: 6 }]);
  });

  it('is not repeated beside its own event, nor counted without a result', () => {
    const event = { ...model('s', 5, 8), event: 'tool', id: 'a' };
    const events = [begin, model('s', 0, 5, asks('a')), event, model('s', 8, 9, asks('b'))];
    expect(readEvents(events, { messages: [answer('a')] }).totals.toolCalls).toBe(1);
  });
});
