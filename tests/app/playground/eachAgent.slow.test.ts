import { mean, median, range, sum } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  choosePeriod,
  hasAllMessages,
  readMeans,
  readMessageRates,
} from '../../../src/app/playground/charts/store/agentMeans.ts';
import { type ChannelValue, listAgentValues } from '../../../src/app/playground/charts/store/agentValues.ts';
import type { LiveData } from '../../../src/app/session/liveData.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { mysteries } from '../../../src/content/mysteries/index.ts';
import { Table } from '../../../src/engine/contract/columns.ts';
import { degree, minHubDegree } from '../../../src/engine/contract/graph.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { drive, gossip } from '../session/helpers.ts';

const scenarioOf = (id: string): Scenario => examples.find((one) => one.id === id)!.document.scenario;
const flood: Scenario = {
  ...gossip,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.5, loss: 0.05 },
  protocol: { id: 'flooding' },
  environment: { id: 'facts', meanSeconds: 3 },
};

it.each(examples.filter(({ document }) => document.view.agentValue))(
  '$id opens on a value that its agents have',
  ({ document: { scenario, view } }) => {
    const values = listAgentValues(drive(scenario).data.recording.channels);
    expect(values.map(({ id }) => id)).toContain(view.agentValue);
  },
);

describe('the kernel’s count of messages received', () => {
  it.each([
    ['single messages', gossip, 20],
    ['batches', flood, 20],
    ['a team’s direct messages', scenarioOf('how-many'), 40],
  ])('adds up to those delivered, also after a rewind: %s', (_, scenario, seconds) => {
    const { session, seek } = drive(scenario, [{ time: 3, do: 'crash', agent: 2 }]);
    const { transport } = session.world;
    seek(seconds);
    const counts = transport.receivedBy!.slice();
    expect(sum(counts)).toBe(transport.delivered);
    expect(transport.delivered).toBeGreaterThan(50);
    seek(1);
    seek(seconds);
    expect(transport.receivedBy).toEqual(counts);
  });

  it('is not kept in a run that nobody watches', () => {
    expect(openWorld(gossip).transport.receivedBy).toBeNull();
  });
});

describe('recent rates of messages', () => {
  it.each([
    ['sentBy', gossip],
    ['receivedBy', gossip],
    ['receivedBy', flood],
  ] as const)('agree with the kernel’s %s', (count, scenario) => {
    const { session, data, seek } = drive(scenario, [{ time: 12, do: 'crash', agent: 2 }]);
    const counts = session.world.transport[count]!;
    seek(8);
    const before = counts.slice();
    seek(30);
    seek(24);
    expect(hasAllMessages(data, 8)).toBe(true);
    expect(sum(counts)).toBeGreaterThan(sum(before));
    expect([...readMessageRates(data, count, 8)]).toEqual(
      [...counts].map((now, i) => (now - before[i]) / 16),
    );
  });

  it('are not offered for a period whose messages were only sampled', () => {
    const burst = { ...flood, agents: 150, environment: { id: 'facts', limit: 1, meanSeconds: 0.01 } };
    // The late crash keeps the run going after its burst.
    const { data, seek } = drive(burst, [{ time: 300, do: 'crash', agent: 0 }]);
    seek(200);
    expect(data.messageSampling).toBe(1);
    expect([hasAllMessages(data, 0), hasAllMessages(data, 190)]).toEqual([false, true]);
  });

  it.each([
    ['scale-free gossip', scenarioOf('scale-free-gossip'), 2, range(12, 31)],
    [
      'a star on the start page',
      { ...scenarioOf('hidden-picture'), topology: { id: 'star' } },
      5,
      range(2, 41),
    ],
  ])('show at every moment that the hubs carry the load: %s', (_, scenario, shortest, times) => {
    const { data, seek } = drive(scenario);
    const isHub = (agent: number) => degree(data.graph, agent) >= minHubDegree(data.graph);
    let seconds = shortest;
    for (const time of times) {
      seek(time);
      seconds = choosePeriod([data], shortest, seconds);
      const rates = readMessageRates(data, 'receivedBy', Math.max(0, time - seconds));
      expect(isHub(rates.indexOf(Math.max(...rates))), `the busiest at ${time} s`).toBe(true);
      expect(mean(rates.filter((_, agent) => isHub(agent)))).toBeGreaterThan(3 * median(rates)!);
    }
  });
});

describe('recent means of a channel', () => {
  /** Three agents at 10 s. Agent 0 goes from 2 to 6 at 8 s, agent 1 has been 2 since 1 s, and agent 2 stays 0. */
  function recorded(hasFirstRows: boolean, categories?: string[]) {
    const states = new Table('channel', 'agent', 'value', 'at');
    if (hasFirstRows) for (const agent of [0, 1]) states.add(0, agent, 2, 1);
    states.add(1, 0, 99, 7);
    states.add(0, 0, 6, 8);
    const channels = [{ id: 'queue', categories }, { id: 'other' }];
    const recording = { channels, states: states.take(), alive: { count: 0 } };
    const channelAt = () => Float32Array.of(6, 2, 0);
    return { n: 3, time: 10, recording, channelAt, hasFirstRows: () => hasFirstRows } as unknown as LiveData;
  }

  it('weigh each value by how long it held', () => {
    expect([...readMeans(recorded(true), { channel: 'queue' }, 2)]).toEqual([3, 2, 0]);
  });

  it('find a category wherever a compared run lists it', () => {
    const read = (categories?: string[]) => [
      ...readMeans(recorded(true, categories), { channel: 'queue', category: 'Lead' }, 2),
    ];
    expect(read(['Idle', 'Work', 'Lead'])).toEqual([75, 100, 0]);
    expect(read(['Lead', 'Work', 'Idle'])).toEqual([0, 0, 100]);
    expect(read(['Idle', 'Work', 'Vote'])).toEqual([NaN, NaN, NaN]);
    expect(read()).toEqual([NaN, NaN, NaN]);
  });

  it('count a leader as one only until it crashes', () => {
    const scenario = mysteries.raft.scenario;
    const before = drive(scenario);
    before.seek(4);
    const value = listAgentValues(before.data.recording.channels).find(({ label }) =>
      /: leader$/i.test(label),
    );
    const read = (data: LiveData, from: number) => readMeans(data, value as ChannelValue, from);
    const leader = read(before.data, 3).indexOf(100);
    const { data, seek } = drive(scenario, [{ time: 4, do: 'crash', agent: leader }]);
    seek(7);
    expect([read(data, 3)[leader], read(data, 5)[leader]]).toEqual([25, 0]);
    seek(3.5);
    expect(read(data, 3)[leader]).toBe(100);
  });

  it('do not take a value whose rows were dropped for 0', () => {
    expect([...readMeans(recorded(false), { channel: 'queue' }, 2)]).toEqual([6, 2, 0]);
  });

  it('are missing in a compared run that lacks the channel', () => {
    expect([...readMeans(recorded(true), { channel: 'term' }, 2)]).toEqual([NaN, NaN, NaN]);
  });
});

it('the menu lists the messages, and each value of the runs once, under the document’s label', () => {
  const queue = { id: 'queue', label: 'Queue' };
  const role = { id: 'role', label: 'Role', categories: ['follower', 'leader'] };
  const values = listAgentValues([queue, role, queue], { 'agents:role=1': 'Leading' });
  expect(Object.fromEntries(values.map(({ id, label }) => [id, label]))).toEqual({
    'world.received': 'Messages received',
    'world.sent': 'Messages sent',
    queue: 'Queue',
    'role=0': 'Role: follower',
    'role=1': 'Leading',
  });
  expect(values).toHaveLength(5);
});
