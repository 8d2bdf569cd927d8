import { describe, expect, it } from 'vitest';
import { describeResult } from '../../../src/extras/traces/page/whatIf/wording.ts';
import { type ReplayChanges, replayTrace } from '../../../src/node/package/replay.ts';
import type { Trace } from '../../../src/extras/traces/model.ts';
import { createReplay } from '../../../src/extras/traces/replay/replay.ts';
import { Replayer } from '../../../src/extras/traces/whatIf/replayer.ts';
import { drawReplay } from '../../../src/extras/traces/whatIf/timeline.ts';
import { agent, call, read, readSpans, span, teamSpans, tool } from './fixtures.ts';

const team = readSpans(...teamSpans).trace;
const unchanged = { speeds: new Map(), concurrency: 0, parallel: [] };
const seconds = (trace: Trace, changes: ReplayChanges) =>
  replayTrace(trace, changes).prediction.medianSeconds;

/** Each entry is an agent with one model call. */
const calls = (...entries: [name: string, start: number, end: number][]): Trace =>
  readSpans(
    ...entries.flatMap(([name, start, end], id) => [
      span(`a${id}`, start, end, agent(name)),
      span(`a${id}/c${id}`, start, end, call()),
    ]),
  ).trace;

it('equals the recording without a change, also in the timeline', () => {
  const { seconds: replayed, replay } = drawReplay(new Replayer(team), unchanged);
  expect(replayed).toEqual({ value: team.length, low: team.length, high: team.length });
  expect(replay.bars).toEqual(createReplay(team).bars);
});

it('speeds up an agent’s model calls but not its tools, until another path is longest', () => {
  expect(seconds(team, { speed: { Hotels: 2 } }).value).toBe(team.length - 1);
  expect(seconds(team, { speed: { flights: 2 } }).value).toBe(team.length);
  const race = calls(['slow', 0, 10], ['quick', 0, 8], ['writer', 10, 12]);
  expect(seconds(race, { speed: { slow: 2 } })).toEqual({ value: 10, low: 8, high: 10 });
  expect(replayTrace(race, { speed: { slow: 2 } }).warnings[0]).toContain('does not show whether');
});

it('ranks agents and tools, and changes numbered copies together', () => {
  expect(replayTrace(team).savings[0]).toEqual({ name: 'search', kind: 'tool', seconds: 1.5, atMost: 1.5 });
  const copies = calls(['reader-1', 0, 8], ['reader-2', 0, 6], ['lookup', 0, 5], ['writer', 8, 10]);
  expect(replayTrace(copies).savings).toMatchObject([
    { name: 'reader', seconds: 3, atMost: 4 },
    { name: 'writer', seconds: 1, atMost: 1 },
    { name: 'lookup', seconds: 0, atMost: 0 },
  ]);
});

it.each([
  [['reader-1'], 'reader-1'],
  [['reader-1', 'reader-2'], 'both reader agents'],
  [['Subagent 781d252c', 'Subagent ea679e71', 'Subagent e74699f4'], 'all 3 unnamed subagents'],
])('names %j as %s', (names, subject) => {
  const replayer = new Replayer(calls(...names.map((name): [string, number, number] => [name, 0, 8])));
  const result = drawReplay(replayer, { ...unchanged, speeds: new Map([[0, 2]]) });
  expect(describeResult(result, replayer.targets.list, 8, 8)).toBe(
    `Making ${subject} twice as fast saves 4 s of 8 s.`,
  );
});

it('keeps the gaps, and queues model calls in any order of arrival', () => {
  const fan = calls(['plan', 0, 0.5], ['a 1', 1, 2], ['a 2', 1, 2], ['a 3', 1, 3], ['writer', 3.5, 4]);
  expect(seconds(fan, { concurrency: 3 })).toEqual({ value: 4, low: 4, high: 4 });
  expect(seconds(fan, { concurrency: 2 })).toMatchObject({ low: 4, high: 5 });
  expect(seconds(fan, { concurrency: 1 }).value).toBe(6);
  expect(replayTrace(fan).warnings).toEqual([
    'Nothing in the trace accounts for 1 s.',
    expect.stringContaining('shared server'),
  ]);
});

describe('steps that are marked as independent', () => {
  it('start together, with the tools within them', () => {
    const { trace } = readSpans(
      ...[0, 1, 2].flatMap((run) => [
        span(`r${run}`, 3 * run, 3 * run + 3, agent('researcher')),
        span(`r${run}/c${run}`, 3 * run, 3 * run + 1, call()),
        span(`r${run}/t${run}`, 3 * run + 1, 3 * run + 3, tool('search')),
      ]),
    );
    expect(seconds(trace, { parallel: [['researcher']] }).value).toBe(3);
    expect(seconds(trace, { parallel: [['researcher']], concurrency: 1 }).value).toBe(5);
  });

  it('leave the steps between them in order', () => {
    const turns = calls(['a', 0, 2], ['lead', 2, 3], ['b', 3, 7], ['lead', 7, 8]);
    expect(seconds(turns, { parallel: [['a', 'b']] }).value).toBe(4 + 1 + 1);
  });
});

it.each([
  [{ speed: { nobody: 2 } }, '"nobody" is no agent or tool of this trace; expected planner'],
  [{ speed: { hotels: 0 } }, 'hotels.speed: 0'],
  [{ concurrency: 1.5 }, 'concurrency: 1.5'],
  [{ parallel: ['hotels'] }, 'lists of names'],
  [{ width: 4 }, '"width" is no change'],
])('refuses %j', (changes, message) => {
  expect(() => replayTrace(team, changes as ReplayChanges)).toThrow(message);
});

it('refuses a trace without times', () => {
  expect(() => replayTrace(read([{ role: 'assistant', content: 'Hello' }]).trace)).toThrow(
    'cannot be replayed',
  );
});

it.each([
  [{ speeds: new Map([[0, 2]]) }, 'Making quick twice as fast leaves the time at 12 s.'],
  [{ speeds: new Map([[1, 2]]) }, 'Making slow twice as fast saves 2 s to 4 s of 12 s.'],
  [{ speeds: new Map([[2, 0.5]]) }, 'Making writer 0.5× as fast lengthens the 12 s by 2 s.'],
  [{}, 'Without a change, the replay takes the recorded 12 s.'],
])('states the result of change %#', (changes, sentence) => {
  const replayer = new Replayer(calls(['quick', 0, 8], ['slow', 0, 10], ['writer', 10, 12]));
  const result = drawReplay(replayer, { ...unchanged, ...changes });
  expect(describeResult(result, replayer.targets.list, 12, 12)).toBe(sentence);
});

describe('limits and retries', () => {
  it('allows that calls after a pause were paced by a rate limit', () => {
    const paced = calls(['a', 0, 4], ['a', 10, 14], ['a', 20, 24]);
    const { prediction, savings, warnings } = replayTrace(paced, { speed: { a: 2 } });
    expect(prediction.medianSeconds).toEqual({ value: 18, low: 18, high: 22 });
    expect(savings).toMatchObject([{ seconds: 2, atMost: 6 }]);
    expect(warnings).toContainEqual(expect.stringContaining('rate limit'));
    expect(seconds(paced, {})).toEqual({ value: 24, low: 24, high: 24 });
  });

  it('keeps what is saved long before such a pause', () => {
    const late = calls(['plan', 0, 100], ['a', 100, 104], ['a', 110, 114]);
    expect(seconds(late, { speed: { plan: 2 } })).toEqual({ value: 64, low: 64, high: 64 });
  });

  it('allows that a failed request gets no faster', () => {
    const { trace } = readSpans(
      span('a', 0, 94, agent('a')),
      span('a/1', 0, 90, { ...call(), 'error.type': 'timeout' }),
      span('a/2', 90, 94, call()),
    );
    const { prediction, warnings } = replayTrace(trace, { speed: { a: 2 } });
    expect(prediction.medianSeconds).toMatchObject({ low: 47, high: 92 });
    expect(warnings).toContainEqual(expect.stringContaining('Failed requests'));
  });

  it('allows that runs had only queued, if the limit is raised', () => {
    const pool = calls(['w 1', 0, 4], ['w 2', 0, 4], ['w 3', 4, 8], ['w 4', 4, 8], ['writer', 8, 9]);
    expect(seconds(pool, { concurrency: 4 })).toEqual({ value: 9, low: 5, high: 9 });
    expect(seconds(pool, { concurrency: 2 })).toEqual({ value: 9, low: 9, high: 9 });
  });
});
