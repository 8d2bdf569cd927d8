import { describe, expect, it, test } from 'vitest';
import { verdictOf } from '../../../../src/engine/kernel/outcome.ts';
import { Recorder } from '../../../../src/engine/kernel/recording/recorder.ts';
import { openWorld, partsOf, record } from '../../../../src/engine/open.ts';
import { atOnce } from '../../../../src/engine/contract/resumable.ts';

const gossip = {
  version: 1,
  seed: 3,
  agents: 16,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.1 },
  protocol: { id: 'gossip' },
  environment: { id: 'facts', limit: 1 },
};

describe('a recording', () => {
  it('lists when each agent received the item, and every message and crash', () => {
    const run = record(gossip, [{ time: 0.5, do: 'crash', agent: 3 }], 10);
    expect(run.heard.count).toBeGreaterThanOrEqual(15);
    expect([...run.messages.endedAt].every((end, i) => end >= run.messages.sentAt[i])).toBe(true);
    expect([run.alive.agent[0], run.alive.up[0], run.alive.at[0]]).toEqual([3, 0, 0.5]);
  });

  it('has the same messages as an unrecorded run', () => {
    const run = record(gossip, [], 10);
    const unrecorded = openWorld(gossip);
    unrecorded.advance(10, Infinity, () => verdictOf(unrecorded).state !== 'running');
    expect(run.messages.count).toBe(unrecorded.transport.delivered + unrecorded.transport.dropped);
  });
});

test('messages that queue at their sender leave one by one', () => {
  const slow = {
    ...gossip,
    protocol: { id: 'broadcast' },
    environment: { id: 'facts', limit: 1, bytes: 1000 },
  };
  const { messages } = record({ ...slow, network: { ...gossip.network, bandwidth: 10000 } });
  const departures = [...messages.sentAt].slice(0, 4);
  departures.forEach((at, i) => expect(at).toBeCloseTo(0.1 * i, 9));
});

test('records commits and Byzantine agents', () => {
  const run = record({
    ...gossip,
    agents: 4,
    protocol: { id: 'pbft' },
    environment: { id: 'records', rate: 20, limit: 3 },
    faults: [{ id: 'byzantine', who: 'first', liars: 1 }],
  });
  expect([...run.byzantineChanges.agent]).toEqual([0]);
  const byAgent = [1, 2, 3].map((agent) =>
    [...run.committed.command].filter((_, row) => run.committed.agent[row] === agent),
  );
  expect(byAgent[0].length).toBeGreaterThanOrEqual(3);
  expect(byAgent[1]).toEqual(byAgent[0]);
  expect(byAgent[2]).toEqual(byAgent[0]);
});

test('a run ends when no events remain', () => {
  const lossy = { ...gossip, protocol: { id: 'broadcast' }, network: { ...gossip.network, loss: 0.5 } };
  const run = record(lossy);
  expect(run.heard.count).toBeLessThan(16);
  expect(run.seconds).toBeLessThan(1);
});

describe('a recorded run can be interrupted', () => {
  it('during a long idle period, because metric samples count as work', () => {
    const { world } = new Recorder(partsOf({ ...gossip, protocol: { id: 'broadcast' } }));
    expect(world.advance(1e6, 5000)).toBe(false);
    expect(world.handled).toBeLessThan(6000);
  });

  it('at startup, when 1,000 agents each broadcast to all others', () => {
    const broadcast = {
      ...gossip,
      agents: 1000,
      topology: { id: 'complete' },
      protocol: { id: 'broadcast' },
    };
    const scenario = { ...broadcast, environment: { id: 'facts', own: 1, memory: 1024 } };
    const recorder = new Recorder(partsOf(scenario));
    const work = recorder.record(0.001, Infinity, () => true);
    let maxWorkPerSlice = 0;
    for (let before = 0; recorder.world.now === 0; before = recorder.world.handled) {
      work.next();
      maxWorkPerSlice = Math.max(maxWorkPerSlice, recorder.world.handled - before);
    }
    expect(recorder.world.transport.sent).toBe(999_000);
    expect(maxWorkPerSlice).toBeLessThan(2500);
  });

  it('or is rejected if a single event sends too many messages', () => {
    const oversized = {
      ...gossip,
      agents: 300,
      topology: { id: 'ring' },
      protocol: { id: 'bracha-agreement' },
    };
    expect(() => atOnce(new Recorder(partsOf(oversized), [], 10_000).record(1, 250))).toThrow(
      'agents: 300 agents send more than 10000 messages at 0 s, counting each hop; expected fewer agents',
    );
  });
});
