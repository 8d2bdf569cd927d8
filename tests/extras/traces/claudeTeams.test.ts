/** Claude Code's teammates with sessions of their own, and subagents that hand their report back. */
import { describe, expect, it } from 'vitest';
import { replayTrace } from '../../../src/node/package/replay.ts';
import { listCaveats } from '../../../src/extras/traces/whatIf/caveats.ts';
import { Replayer } from '../../../src/extras/traces/whatIf/replayer.ts';
import { iso, lines, read } from './fixtures.ts';

let serial = 0;
const line = (type: string, time: number, message: object, fields = {}): object => ({
  type,
  uuid: `line ${++serial}`,
  timestamp: iso(time),
  message,
  ...fields,
});
const prompt = (time: number, content: unknown, fields = {}): object =>
  line('user', time, { content }, fields);
const reply = (time: number, content: unknown = 'Done'): object =>
  line('assistant', time, {
    id: `reply ${serial}`,
    content,
    usage: { input_tokens: 100, output_tokens: 10 },
    stop_reason: Array.isArray(content) ? 'tool_use' : 'end_turn',
  });
const toolUse = (id: string, name: string, input: object): object => ({ type: 'tool_use', id, name, input });
const launch = (name: string): object => toolUse(`start ${name}`, 'Agent', { description: name });
const result = (time: number, id: string, fields: object): object =>
  prompt(time, [{ type: 'tool_result', tool_use_id: id }], fields);
const file = (fields: object, ...own: object[]): string =>
  lines(...own.map((one) => ({ ...one, ...fields })));

describe('teammates in sessions of their own', () => {
  const from = (name: string): string => `<teammate-message teammate_id="${name}">Text</teammate-message>`;
  const spawned = (time: number, name: string): object =>
    result(time, `start ${name}`, {
      toolUseResult: { status: 'teammate_spawned', name, team_name: 'atlas' },
    });
  const lead = (start: number): string =>
    file(
      { sessionId: `lead ${start}` },
      prompt(start, 'Split the job'),
      reply(start + 5, [launch('north'), launch('south')]),
      spawned(start + 5, 'north'),
      spawned(start + 5, 'south'),
      reply(start + 8),
      prompt(start + 65, from('north')),
      reply(start + 70),
      prompt(start + 105, from('south')),
      reply(start + 110),
    );
  const teammate = (agentName: string, start: number, end: number): string =>
    file(
      { sessionId: `${agentName} ${start}`, agentName, teamName: 'atlas' },
      prompt(start, from('team-lead')),
      reply(end),
    );
  const team = (start: number): string[] => [
    teammate('north', start + 5, start + 65),
    lead(start),
    teammate('south', start + 5, start + 105),
  ];

  it('are one team, whose lead waits for them', () => {
    const { trace, ...summary } = read(...team(0));
    expect(summary).toMatchObject({
      traces: [{ id: 'lead 0', file: 'file1', llmCalls: 6 }],
      names: ['main', 'north', 'south'],
      warnings: '',
    });
    expect(replayTrace(trace, { speed: { south: 2 } }).prediction.medianSeconds.value).toBe(75);
  });

  it('join the right lead if two runs use the same names', () => {
    expect(read(...team(0), ...team(1000)).traces).toMatchObject([
      { llmCalls: 6, durationSeconds: 110 },
      { llmCalls: 6, durationSeconds: 110 },
    ]);
  });

  const withoutTeamName = (text: string): string => text.replaceAll(',"teamName":"atlas"', '');

  it('join the lead that spawns them by name, if they name no team', () => {
    const files = [...team(0), ...team(1000)].map(withoutTeamName);
    expect(files.join()).not.toContain('teamName');
    expect(read(...files)).toMatchObject({
      traces: [
        { id: 'lead 0', llmCalls: 6 },
        { id: 'lead 1000', llmCalls: 6 },
      ],
      warnings: '',
    });
  });

  it('do not include a session that only has the same name', () => {
    const namesake = withoutTeamName(teammate('north', 90_000, 90_060));
    expect(read(...team(0), namesake)).toMatchObject({
      traces: [{ llmCalls: 6 }, { llmCalls: 1 }],
      warnings: '',
    });
  });

  it('bring their own subagents along', () => {
    const fields = { sessionId: 'north 5', isSidechain: true, agentId: 'helper' };
    const { traces, names } = read(...team(0), file(fields, prompt(10, 'Look'), reply(20)));
    expect(traces).toHaveLength(1);
    expect(names).toContain('Subagent helper');
  });

  it('say whose log is missing', () => {
    expect(read(lead(0), teammate('north', 5, 65)).warnings).toMatch(/logs are missing.*1/);
    expect(read(teammate('north', 5, 65)).warnings).toContain('lead’s log is missing');
  });
});

describe('teammates whose launch has an agent id', () => {
  const from = (name: string): string => `<teammate-message teammate_id="${name}">Text</teammate-message>`;
  const spawned = (name: string): object =>
    result(4, `start ${name}`, {
      toolUseResult: { status: 'teammate_spawned', agentId: `a${name}-7c`, name, team_name: 'crew' },
    });
  const lead = file(
    { sessionId: 'lead' },
    prompt(0, 'Share out the work'),
    reply(4, [launch('docs'), launch('tests')]),
    spawned('docs'),
    spawned('tests'),
    reply(6),
    prompt(34, from('docs')),
    reply(40),
    prompt(124, from('tests')),
    reply(130),
  );

  it.each([
    ['as subagents', (name: string) => ({ sessionId: 'lead', isSidechain: true, agentId: `a${name}-7c` })],
    ['in sessions of their own', (name: string) => ({ sessionId: name, agentName: name, teamName: 'crew' })],
  ])('are waited for by their names, if they log %s', (_, fieldsOf) => {
    const teammate = (name: string, end: number): string =>
      file(fieldsOf(name), prompt(4, from('team-lead')), reply(end));
    const { trace, warnings } = read(lead, teammate('docs', 34), teammate('tests', 124));
    expect(warnings).toBe('');
    expect(replayTrace(trace, { speed: { tests: 2 } }).prediction.medianSeconds.value).toBe(4 + 120 / 2 + 6);
  });
});

describe('a subagent that hands its report back', () => {
  const session = { sessionId: 's' };
  const started = (agentId: string): object => result(5, `start ${agentId}`, { toolUseResult: { agentId } });
  const report = (time: number, senderTaskId: string): object =>
    prompt(time, 'A message', { isMeta: true, origin: { kind: 'peer', from: 'someone', senderTaskId } });
  const subagent = (agentId: string, end: number, ...more: object[]): string =>
    file(
      { ...session, isSidechain: true, agentId },
      prompt(5, 'Work'),
      reply(end, [toolUse(`end ${agentId}`, 'SubagentHandback', { message: 'Ready' })]),
      result(end, `end ${agentId}`, { toolEndsTurn: true }),
      ...more,
    );
  const main = file(
    session,
    prompt(0, 'Prepare the release'),
    reply(5, [launch('pricing'), launch('layout')]),
    started('pricing'),
    started('layout'),
    reply(8),
    report(65, 'pricing'),
    reply(107),
    report(107, 'layout'),
    reply(114),
  );

  it('is all that the main agent waited for', () => {
    const { trace } = read(main, subagent('pricing', 65), subagent('layout', 75));
    // The report comes at 35 s instead of 65 s, and the main agent then works for 42 s and 7 s.
    expect(replayTrace(trace, { speed: { pricing: 2 } }).prediction.medianSeconds.value).toBe(84);
    expect(listCaveats(new Replayer(trace)).join()).not.toContain('user is assumed');
    expect(trace.spans.find(({ name }) => name === 'pricing')?.output).toBe('Ready');
  });

  it('is idle until it is resumed', () => {
    const resumed = [prompt(90, 'Go on', { isMeta: true }), reply(95)];
    const { trace } = read(main, subagent('pricing', 65, ...resumed));
    expect(trace.steps).toContainEqual(expect.objectContaining({ kind: 'waiting', start: 65, end: 90 }));
  });
});
