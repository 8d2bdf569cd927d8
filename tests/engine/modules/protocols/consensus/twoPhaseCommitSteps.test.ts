import { expect, it } from 'vitest';
import type { State } from '../../../../../src/engine/modules/protocols/consensus/twoPhaseCommit/state.ts';
import { Script } from '../script.ts';

const open = () => new Script<State>({ id: 'two-phase-commit', timeoutSeconds: 10 }, 3).at(1);

/** A transaction that began at 1 s, and for which participant 1 has voted. */
function openInDoubt(): Script<State> {
  const commit = open();
  commit.submit(0);
  commit.flush(0, [2]);
  return commit;
}

it('commits when all have voted, and repeats the decision until all have acknowledged it', () => {
  const commit = open();
  expect(commit.submit(1)).toBe('command to 0 (100 B); retry in 20');
  expect(commit.deliver('command', 1, 0)).toBe('prepare to 1,2 (124 B); doubt in 10; votes in 10');
  expect(commit.fire('retry', 1)).toBe('command to 0 (100 B); retry in 20');
  expect(commit.deliver('command', 1, 0)).toBe('');
  for (const agent of [1, 2])
    expect(commit.deliver('prepare', 0, agent)).toBe('prepared to 0 (24 B); doubt in 10');
  expect(commit.deliver('prepare', 0, 1)).toBe('prepared to 0 (24 B)');
  expect(commit.deliver('prepared', 1, 0)).toBe('');
  expect(commit.at(4).deliver('prepared', 2, 0)).toBe('commit to 1,2 (24 B); commits 0');
  expect(commit.deliver('commit', 0, 1)).toBe('done to 0 (24 B); commits 0');
  commit.deliver('done', 1, 0);
  expect(commit.fire('votes', 0)).toBe('commit to 2 (24 B); votes in 5');
  expect(commit.fire('doubt', 2)).toBe('doubt to 0 (24 B); doubt in 10');
  expect(commit.deliver('doubt', 2, 0)).toBe('commit to 2 (24 B)');
  commit.at(8).flush(commit.sent.length - 1);
  expect(
    [
      commit.fire('votes', 0),
      commit.fire('retry', 1),
      commit.fire('doubt', 1),
      commit.submit(1),
      commit.deliver('prepare', 0, 1),
    ].join(''),
  ).toBe('');
  expect(commit.at(20).metrics()).toEqual({
    committed: 1,
    aborted: 0,
    latency: 3,
    blocked: 0,
    'in-doubt': 7,
  });
  expect(commit.state.commitLog.size).toBe(0);
  expect(commit.restart(1, { wiped: true })).toBe('restore in 0');
  expect(commit.fire('restore', 1)).toBe('commits 0');
});

it('aborts exactly at the timeout, and then takes the command again', () => {
  const commit = openInDoubt();
  expect(commit.at(6).fire('votes', 0)).toBe('votes in 5');
  expect(commit.at(8).fire('votes', 0)).toBe('deadline in 3; votes in 5');
  expect(commit.at(11).fire('deadline', 0)).toBe('abort to 1,2 (24 B)');
  expect(commit.metrics().aborted).toBe(1);
  expect(commit.fire('retry', 0)).toContain('prepare to 1,2');
});

it('blocks while the coordinator is down, which presumes an abort when it returns', () => {
  const commit = openInDoubt();
  expect([commit.restart(1), commit.restart(2), commit.fire('doubt', 0)]).toEqual([
    'doubt in 10',
    '',
    'doubt in 10',
  ]);
  commit.fire('doubt', 1);
  expect(commit.deliver('doubt', 1, 0)).toBe('');
  commit.layer.world.crash(0);
  expect(commit.at(5).metrics()).toMatchObject({ blocked: 1, 'in-doubt': 4 });
  expect(commit.restart(0)).toBe('votes in 5');
  expect(commit.deliver('doubt', 1, 0)).toBe('abort to 1 (24 B)');
  expect([commit.fire('retry', 0), commit.fire('doubt', 0)]).toEqual(['', '']);
  expect(commit.metrics()).toMatchObject({ blocked: 0, aborted: 1 });
  expect(commit.submit(0)).toContain('prepare to 1,2');
});
