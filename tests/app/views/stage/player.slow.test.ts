import { expect, it, vi } from 'vitest';
import { PlaybackClock } from '../../../../src/app/session/clock.ts';
import { LiveSession } from '../../../../src/app/session/liveSession.ts';
import { isShown } from '../../../../src/app/views/stage/draw/paint.ts';
import { planStage } from '../../../../src/app/views/stage/draw/stage.ts';
import { StagePlayer } from '../../../../src/app/views/stage/store/player.ts';
import type { Cause } from '../../../../src/engine/contract/causes.ts';
import { connect } from '../../session/helpers.ts';
import { attempts } from './cases.ts';

/** A vote takes 1.25 s a task, and stopping at a lead at least 3.75 s. */
async function open(isStill = false, strategies = ['vote', 'lead']) {
  const clock = new PlaybackClock();
  const connection = connect();
  const sessions = await Promise.all(
    strategies.map((strategy) => {
      const scenario = { ...attempts(strategy, 5), environment: { id: 'attempts' } };
      return LiveSession.open(connection, { scenario, commands: [] });
    }),
  );
  for (const session of sessions) clock.attach(session);
  const player = new StagePlayer(clock, () => isStill);
  player.setPlan({ duration: 4, moments: [0, 1, 2, 3] });
  await clock.seek(60);
  await player.setSources(sessions);
  const serials = () => player.store.getState().replays.map((replay) => replay?.serial);
  const finished = (row: number) =>
    sessions[row].data.recording.submissions.at.filter((at) => at <= clock.time).length;
  return { clock, sessions, player, serials, finished };
}

it('shows the latest task that all runs have finished, also after a rewind', async () => {
  const { clock, player, serials, finished } = await open();
  for (const time of [60, 20, 90]) {
    await clock.seek(time);
    await player.select();
    expect(finished(0)).toBeGreaterThan(finished(1));
    expect(serials()).toEqual([finished(1) - 1, finished(1) - 1]);
  }
  await clock.seek(0);
  await player.select();
  expect(player.store.getState().isEmpty).toBe(true);
});

it('shows each run’s own latest task after a change that the shared one would miss', async () => {
  const { clock, sessions, player, serials, finished } = await open();
  await sessions[0].command({ do: 'crash', agent: 2 });
  await clock.seek(70);
  await player.select();
  expect(serials()).toEqual([finished(0) - 1, finished(1) - 1]);
  expect(player.store.getState().replays[0]?.crashes.map(({ agent }) => agent)).toEqual([2]);
});

it('shows the teams, without a task, before the runs have caught up', async () => {
  const { clock, sessions } = await open();
  const player = new StagePlayer(clock, () => false);
  const waiting = sessions.map((session) => ({
    data: session.data,
    readEarlyReplay: () => session.readEarlyReplay(),
    readReplay: () => new Promise<null>(() => undefined),
  }));
  void player.setSources(waiting);
  await vi.waitUntil(() => player.store.getState().replays[1], { timeout: 20_000 });
  expect(player.store.getState()).toMatchObject({
    isEmpty: true,
    replays: [{ rule: 'vote' }, { rule: 'lead' }],
  });
});

it('stands still while paused, and steps through moments and tasks', async () => {
  const { clock, player, serials } = await open();
  const [first = 0] = serials();
  await player.step(1);
  expect([serials()[0], player.position]).toEqual([first + 1, 0]);
  expect(clock.time).toBeGreaterThan(60);
  player.advance(1);
  await player.step(1);
  expect(player.position).toBe(1);
  await player.step(-1);
  await player.step(-1);
  expect([serials()[0], player.position]).toEqual([first, Infinity]);
});

it('with reduced motion, shows last moments and changes only on a step', async () => {
  const { clock, player, serials } = await open(true);
  const [first = 0] = serials();
  clock.play();
  await clock.seek(80);
  player.advance(30);
  await new Promise((resolve) => setTimeout(resolve));
  expect(serials()[0]).toBe(first);
  await player.step(1);
  expect([serials()[0], player.position]).toEqual([first + 1, Infinity]);
});

it('plays a task to its end although another run never finishes one', async () => {
  const { clock, sessions, player, serials } = await open();
  clock.play();
  await player.setSources([sessions[0], { data: sessions[1].data, readReplay: async () => null }]);
  const [first = 0] = serials();
  await clock.seek(80);
  const watch = async (seconds: number) => {
    player.advance(seconds);
    await sessions[0].readReplay(0);
  };
  await watch(1);
  expect(serials()).toEqual([first, undefined]);
  await watch(10);
  expect(serials()[0]).toBeGreaterThan(first);
});

it('replays a chosen task although the run is paused', async () => {
  const { player, serials } = await open();
  await player.replay(3);
  player.advance(1);
  expect([...serials(), player.position]).toEqual([3, 3, 1]);
  await player.select();
  expect(serials()).toEqual([3, 3]);
  await player.replay(undefined);
  await player.select();
  expect(serials()[0]).toBeGreaterThan(3);
});

const outcomeOf = (has: 'solved' | 'saved' | 'spoiled' | 'failed') => ({
  row: 0,
  has,
  label: has,
  isPlain: has === 'solved' || has === 'failed',
  percent: 5,
});

it('takes good and bad outcomes in turn, with the same task in both rows', async () => {
  const { clock, player, serials } = await open(false, ['debate', 'vote']);
  await clock.seek(600);
  player.setPlan(
    { duration: 4, moments: [] },
    (['solved', 'saved', 'spoiled', 'failed'] as const).map(outcomeOf),
  );
  clock.play();
  for (const expected of ['saved', 'spoiled', 'solved', 'failed', 'saved']) {
    player.advance(10);
    await vi.waitUntil(() => player.position < 4, { timeout: 20_000 });
    const { outcome, replays } = player.store.getState();
    expect(outcome?.has).toBe(expected);
    expect(replays[0]?.outcomes).toContain(expected);
    expect(serials()[1]).toBe(serials()[0]);
  }
});

it('plays a vote from its first answers on, so that no frame has only question marks', async () => {
  const { clock, player } = await open(false, ['checker', 'vote']);
  clock.play();
  await player.select();
  const { rows, duration } = planStage([5, 5], player.store.getState().replays, { width: 640, height: 500 });
  const showAnswers = (time: number) =>
    rows.map(({ script }) => script?.tiles.some((tile) => isShown(tile, time) && tile.look.text !== '?'));
  expect(showAnswers(0)).toEqual([false, false]);
  expect(showAnswers(player.position)).toEqual([true, true]);
  expect(player.position).toBeLessThan(duration / 2);
});

it('opens on the finished picture of a task with a reason, and holds it', async () => {
  const { clock, player } = await open(false, ['debate', 'vote']);
  await clock.seek(600);
  clock.play();
  await player.select();
  player.setPlan({ duration: 4, moments: [] }, (['solved', 'saved'] as const).map(outcomeOf));
  player.advance(0.01);
  await vi.waitUntil(() => player.store.getState().outcome, { timeout: 20_000 });
  player.advance(1);
  expect([player.store.getState().outcome?.has, player.position]).toEqual(['saved', 5]);
});

it('shows a reason in a task that the other row solves, if a recent one is such', async () => {
  const { clock, sessions, player } = await open();
  const template = (await sessions[0].readReplay(0)) ?? expect.unreachable();
  const failing = (serials: number[]) => ({
    data: sessions[0].data,
    async readReplay(maxSerial: number) {
      const serial = Math.min(9, maxSerial);
      return { ...template, serial, causes: serials.includes(serial) ? [{ kind: 'error' } as Cause] : [] };
    },
  });
  clock.play();
  await player.setSources([failing([7, 8, 9]), failing([9])]);
  player.setPlan({ duration: 4, moments: [] }, [outcomeOf('spoiled')]);
  // The new runs first show a finished task.
  expect(player.position).toBe(Infinity);
  player.advance(5);
  await vi.waitUntil(() => player.store.getState().outcome);
  expect(player.store.getState().replays.map((replay) => replay?.serial)).toEqual([8, 8]);
});

it('replays a spoiled task when asked, then an earlier one, and says if there is none', async () => {
  const { clock, player } = await open(false, ['debate', 'vote']);
  await clock.seek(600);
  const first = await player.replayOutcome(outcomeOf('spoiled'));
  expect(player.store.getState().replays[0]?.outcomes).toContain('spoiled');
  expect(await player.replayOutcome(outcomeOf('spoiled'))).toBeLessThan(first ?? NaN);
  await player.replayOutcome({ ...outcomeOf('spoiled'), row: 1 });
  expect(player.store.getState().unmatched?.row).toBe(1);
});

it('gets an early task although the flow was asked for first', async () => {
  const scenario = { ...attempts('vote', 5), environment: { id: 'attempts' } };
  const session = await LiveSession.open(connect(), { scenario, commands: [] });
  const to = 100_000;
  void session.seek(to);
  const flow = session.readFlow({ from: 0, to, times: [] });
  expect(await session.readEarlyReplay()).toMatchObject({ rule: 'vote' });
  expect(session.data.time).toBeLessThan(to);
  session.close();
  expect(await flow).toBeNull();
});

it('shows the tasks that swapped runs have fetched ahead without asking again, unless time has moved', async () => {
  const { clock, sessions, player, serials, finished } = await open();
  const shared = finished(1) - 1;
  for (const session of sessions) for (const serial of [Infinity, shared]) await session.fetchReplay(serial);
  const readReplay = vi.fn<() => Promise<null>>(async () => null);
  const swap = () =>
    player.setSources(sessions.map(({ data, fetchedReplays }) => ({ data, fetchedReplays, readReplay })));
  await swap();
  expect(serials()).toEqual([shared, shared]);
  expect(readReplay).not.toHaveBeenCalled();
  await clock.seek(61);
  await swap();
  expect(readReplay).toHaveBeenCalled();
});

it('shows a swapped run’s fetched task at once beside a run that has stayed, and then the task that both share', async () => {
  const { sessions, player, serials } = await open();
  const before = serials().map(Number);
  const [session, stayed] = sessions;
  await session.fetchReplay(before[0] - 2);
  const { data, fetchedReplays } = session;
  const readReplay = (serial: number) => session.readReplay(serial);
  const swapping = player.setSources([{ data, fetchedReplays, readReplay }, stayed]);
  expect(serials()).toEqual([before[0] - 2, before[1]]);
  await swapping;
  expect(serials()).toEqual(before);
});
