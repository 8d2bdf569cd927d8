import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { record } from '../../../src/engine/open.ts';
import { PlaybackClock } from '../../../src/app/session/clock.ts';
import { LiveSession } from '../../../src/app/session/liveSession.ts';
import { RecordedRun } from '../../../src/app/session/recordedRun.ts';
import { SeriesRun } from '../../../src/app/session/seriesRun.ts';
import { DownloadError } from '../../../src/worker/download.ts';
import { Connection } from '../../../src/worker/session/connection.ts';
import { connect, gossip, raft, serialsInFlight } from './helpers.ts';

async function open(scenario: Scenario, seconds?: number, clock = new PlaybackClock()) {
  const session = await LiveSession.open(connect(), { scenario, commands: [] }, { seconds });
  clock.attach(session);
  return { session, clock, data: session.data };
}

describe('a live session', () => {
  it('names the invalid field of a scenario or command, and keeps running', async () => {
    await expect(open({ ...gossip, agents: 100_001 })).rejects.toThrow(/100,?000/);
    await expect(open({ ...gossip, protocol: { id: 'gossip', fanout: -1 } })).rejects.toThrow(
      'protocol.fanout',
    );
    const { session, clock, data } = await open(gossip);
    await expect(session.command({ do: 'crash', agent: 99 })).rejects.toThrow('command.agent: 99');
    await clock.seek(1);
    expect([data.time, data.commands, session.error]).toEqual([1, [], null]);
  });

  it('reaches a requested time that the runs before it ended short of', async () => {
    const once = { ...gossip, protocol: { id: 'broadcast' }, environment: { id: 'facts', limit: 1 } };
    const { clock } = await open(once);
    await clock.seek(50);
    expect(clock.time).toBeLessThan(50);
    const { data } = await open(gossip, undefined, clock);
    expect(clock.time).toBe(50);
    await expect.poll(() => data.time).toBe(50);
  });

  it('stamps commands with the clock time', async () => {
    const { session, clock, data } = await open(gossip);
    void clock.seek(2);
    await session.command({ do: 'set', path: 'protocol.fanout', value: 4 });
    expect(data.commands).toEqual([{ time: 2, do: 'set', path: 'protocol.fanout', value: 4 }]);
  });

  it.each([1, 3])(
    'keeps the time of waiting commands when the clock jumps from 2 s to %d s',
    async (time) => {
      const { session, clock, data } = await open(gossip);
      const setFanout = (value: number) => session.command({ do: 'set', path: 'protocol.fanout', value });
      await clock.seek(2);
      await setFanout(2);
      // The second value of a slider is held back, so the jump overtakes it.
      await Promise.all([session.command({ do: 'crash', agent: 1 }), setFanout(3), clock.seek(time)]);
      expect(data.commands).toContainEqual({ time: 2, do: 'crash', agent: 1 });
      expect(data.commands.at(-1)).toEqual({ time: 2, do: 'set', path: 'protocol.fanout', value: 3 });
      await expect.poll(() => data.time).toBe(time);
    },
  );

  it('inspects agents, and messages both in flight and delivered', async () => {
    const { session, clock, data } = await open(raft);
    while (serialsInFlight(data, clock.time).length === 0) await clock.step(1);
    const target = { kind: 'message', serial: serialsInFlight(data, clock.time)[0] } as const;
    const before = await session.inspect(target);
    await clock.seek(clock.time + 1);
    const after = await session.inspect(target);
    expect(before?.sections[0].details).toContainEqual({ label: 'Status', value: 'In flight' });
    expect(after?.sections[0].details).toContainEqual({ label: 'Status', value: 'Delivered' });
    expect(after?.sections[1].details).toEqual(before?.sections[1].details);
    const agent = await session.inspect({ kind: 'agent', agent: 0 });
    expect(agent?.sections[1].details).toContainEqual({ label: 'Term', value: 1 });
  });

  it('can be cancelled while opening and closed during a long seek', async () => {
    const abort = new AbortController();
    const opening = LiveSession.open(connect(), { scenario: gossip, commands: [] }, { signal: abort.signal });
    abort.abort();
    await expect(opening).rejects.toMatchObject({ name: 'AbortError' });
    const { session } = await open(gossip);
    session.subscribe(() => session.close());
    await session.seek(1e9);
    expect(session.error).toBeNull();
  });

  it('refuses a scenario whose state would not fit in memory, but not a large linear one', async () => {
    await expect(open({ ...raft, agents: 100_000 })).rejects.toThrow('agents: 100000 would need too much');
    const pairwise = { ...gossip, agents: 20_000, protocol: { id: 'heartbeat' } };
    await expect(open(pairwise)).rejects.toThrow('agents: 20000 would need too much');
    expect((await open({ ...gossip, agents: 5000 })).data.n).toBe(5000);
  });

  it('terminates a worker that ignores a cancellation', () => {
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const worker = Object.assign(new EventTarget(), { postMessage: () => undefined, terminate: vi.fn() });
    new Connection(worker).close(1);
    vi.runAllTimers();
    expect(worker.terminate).toHaveBeenCalled();
  });

  it('rejects when its worker fails', async () => {
    const worker = Object.assign(new EventTarget(), { postMessage: () => undefined });
    const opening = LiveSession.open(new Connection(worker), { scenario: gossip, commands: [] });
    worker.dispatchEvent(Object.assign(new Event('error'), { message: 'out of memory' }));
    await expect(opening).rejects.toThrow('The simulation worker stopped: out of memory');
  });

  it('reports a failed download when its worker’s script does not arrive', async () => {
    const worker = Object.assign(new EventTarget(), { postMessage: () => undefined });
    const opening = LiveSession.open(new Connection(worker), { scenario: gossip, commands: [] });
    worker.dispatchEvent(new Event('error'));
    await expect(opening).rejects.toMatchObject({ name: 'DownloadError' });
  });

  it('keeps a worker after a failed download only as long as it has an open run', async () => {
    const worker = Object.assign(new EventTarget(), { postMessage: () => undefined, terminate: vi.fn() });
    const connection = new Connection(worker);
    const run = connection.newId();
    await expect(connection.call(() => Promise.reject(new DownloadError()))).rejects.toThrow('downloaded');
    await expect(connection.call(async () => 'answer')).resolves.toBe('answer');
    expect(connection.isRetired).toBe(true);
    expect(worker.terminate).not.toHaveBeenCalled();
    connection.close(run);
    expect(worker.terminate).toHaveBeenCalled();
  });
});

describe('the playback clock', () => {
  it('steps back through the same events of two runs as it stepped forward', async () => {
    const { clock, data } = await open(raft);
    const other = await open({ ...raft, seed: 6 }, undefined, clock);
    const times: number[] = [];
    for (let i = 0; i < 20; i++) {
      times.push(clock.time);
      await clock.step(1);
    }
    expect(new Set(times).size).toBe(20);
    for (const time of times.toReversed()) {
      await clock.step(-1);
      expect([clock.time, data.time, other.data.time]).toEqual([time, time, time]);
    }
  });

  it('plays until the longest run ends', async () => {
    const { clock, session } = await open(gossip, 1);
    const longer = await open(gossip, 2, clock);
    clock.play();
    while (clock.status.getState().playing) {
      clock.tick(0.05);
      await Promise.all([session.seek(clock.time), longer.session.seek(clock.time)]);
    }
    expect(clock.status.getState()).toMatchObject({ time: 2, ended: true });
    expect([session.data.time, longer.data.time]).toEqual([1, 2]);
  });

  it('waits for a slow simulation and reports the speed reached', async () => {
    const { clock, session } = await open(gossip);
    clock.play();
    // Without an await, no update can arrive.
    for (let i = 0; i < 100; i++) clock.tick(0.02);
    session.close();
    expect(clock.time).toBeLessThan(0.2);
    expect(clock.status.getState().achievedSpeed).toBeLessThan(0.2);
  });

  it('keeps its pace when frames are slow and the run answers only every second one', async () => {
    const { clock, session } = await open(gossip);
    clock.play();
    for (let i = 0; i < 10; i++) {
      clock.tick(0.1);
      clock.tick(0.1);
      await session.seek(clock.time, true);
    }
    expect(clock.time).toBeGreaterThan(1.9);
    expect(clock.status.getState().achievedSpeed).toBeNull();
  });

  it('reports progress, and no lack of speed, while a run catches up with a jump', async () => {
    const { clock } = await open(raft);
    const arrival = clock.seek(2);
    clock.play();
    for (let i = 0; i < 100; i++) clock.tick(0.02);
    expect(clock.status.getState()).toMatchObject({ time: 2, caughtUp: 0, achievedSpeed: null });
    await arrival;
    clock.tick(0.02);
    expect(clock.status.getState()).toMatchObject({ caughtUp: null, playing: true });
    expect(clock.time).toBe(2.02);
  });

  it('stands still while it is suspended, and then plays on', async () => {
    const { clock } = await open(raft);
    clock.play();
    const resume = clock.suspend();
    clock.tick(0.02);
    expect(clock.time).toBe(0);
    resume();
    clock.tick(0.02);
    expect(clock.time).toBe(0.02);
  });

  it('draws fewer frames for as long as a simulation holds it back, and none once paused', async () => {
    const requested: FrameRequestCallback[] = [];
    vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => requested.push(callback));
    onTestFinished(() => void vi.unstubAllGlobals());
    // All clocks share one frame, which those of the other tests have left pending.
    vi.resetModules();
    const fresh = await import('../../../src/app/session/clock.ts').finally(() => vi.resetModules());
    const clock = new fresh.PlaybackClock();
    const run = new RecordedRun(record(raft, [], 20));
    let [now, frames] = [0, 0];
    clock.onFrame(() => frames++);
    clock.attach(run);
    clock.play();
    const settledFrameRate = (readyUntil: number) => {
      Object.defineProperty(run, 'readyUntil', { value: readyUntil, configurable: true });
      for (let second = 0; second < 4; second++) {
        frames = 0;
        for (let frame = 0; frame < 64; frame++) {
          now += 1000 / 64;
          for (const callback of requested.splice(0)) callback(now);
        }
      }
      return frames;
    };
    expect(settledFrameRate(0)).toBeLessThan(24);
    expect(settledFrameRate(Infinity)).toBe(64);
    clock.pause();
    expect(settledFrameRate(Infinity)).toBe(0);
  });

  it('updates a run on every second frame, and says when frames are dropped', () => {
    const clock = new PlaybackClock();
    const run = new RecordedRun(record(raft, [], 20));
    let readyUntil = 0;
    Object.defineProperty(run, 'readyUntil', { get: () => readyUntil });
    const seek = vi.spyOn(run, 'seek').mockImplementation(async (time) => void (readyUntil = time));
    clock.attach(run);
    clock.play();
    const play = (frames: number) => {
      seek.mockClear();
      for (let frame = 0; frame < frames; frame++) clock.tick(1 / frames);
      return { updates: seek.mock.calls.length, isChoppy: clock.status.getState().isChoppy };
    };
    // Until it has shown a shorter frame, the display may be that slow.
    expect(play(30).isChoppy).toBe(false);
    play(60);
    expect(play(60)).toEqual({ updates: 30, isChoppy: false });
    expect(play(30)).toEqual({ updates: 30, isChoppy: true });
    clock.pause();
    expect(clock.status.getState().isChoppy).toBe(false);
    // The display stays at the lower rate.
    clock.play();
    expect(play(30).isChoppy).toBe(false);
  });

  it('takes three quick steps, but keeps no longer backlog from a held key', async () => {
    const [patient, hasty] = [await open(raft), await open(raft)];
    for (const presses of [3, 50]) {
      for (let step = 0; step < 3; step++) await patient.clock.step(1);
      await Promise.all(Array.from({ length: presses }, () => hasty.clock.step(1)));
      expect(hasty.clock.time).toBe(patient.clock.time);
    }
  });

  it('plays a finished recording', async () => {
    const run = new RecordedRun(record(raft, [{ time: 1, do: 'crash', agent: 2 }], 5));
    const clock = new PlaybackClock();
    clock.attach(run);
    await clock.seek(1 - 1e-9);
    await clock.step(1);
    expect(clock.time).toBe(1);
    expect([run.data.aliveAt(1)[2], run.data.aliveAt(0.5)[2]]).toEqual([0, 1]);
    await clock.seek(99);
    expect(clock.time).toBe(5);
  });
});

it('a background series equals the recorded one, however it is extended, until it is closed', async () => {
  const commands = [{ time: 1, do: 'crash', agent: 2 }] as const;
  const run = new SeriesRun(connect(), { scenario: raft, commands });
  await run.extend(1.234);
  expect((await run.extend(6)).series).toEqual(record(raft, commands, 6).series);
  await expect(run.extend(1e9, () => run.close())).rejects.toMatchObject({ name: 'AbortError' });
});

it('drops a warning once a live change has removed its cause', async () => {
  const scenario = {
    ...raft,
    protocol: { id: 'flooding' },
    environment: { id: 'requests' },
    architecture: { id: 'microservices', retries: 3, timeoutSeconds: 1, retryBudget: 0 },
  };
  const session = await LiveSession.open(connect(), { scenario, commands: [] });
  expect(session.warnings).toEqual([
    { text: expect.stringContaining('without a retry budget'), owner: 'architecture' },
  ]);
  await session.seek(1);
  await session.command({ do: 'set', path: 'architecture.retryBudget', value: 0.1 });
  expect(await session.readWarnings()).toEqual([]);
  await session.seek(0.5);
  expect(await session.readWarnings()).toEqual(session.warnings);
  session.close();
});
