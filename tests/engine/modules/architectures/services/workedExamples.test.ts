import { expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { regular, scenario } from './helpers.ts';
import { expectClose } from '../../../../helpers/layers.ts';

interface Example {
  name: string;
  agents?: number;
  load?: object;
  design?: object;
  commands?: Command[];
  /** When each request is answered, in order of arrival. */
  ends: number[];
  metrics?: Record<string, number>;
}

const crash = (time: number, agent = 0): Command => ({ do: 'crash', time, agent });
const twoServices = { id: 'microservices', services: 2 };

// Requests arrive at 1 s, 2 s and so on, and need 4 s of work. A hop takes 0.5 s, and the run 20 s.
it.each<Example>([
  {
    name: 'first come, first served',
    ends: [5, 9, 13],
    metrics: {
      utilisation: 60,
      load: 0.6,
      wait: 3,
      waited: 200 / 3,
      attempts: 1,
      cost: 20,
      'cost-each': 20 / 3,
      retried: 0,
    },
  },
  { name: 'last in, first out', design: { discipline: 'lifo' }, ends: [5, 13, 9], metrics: { wait: 3 } },
  {
    name: 'processor sharing',
    design: { discipline: 'sharing' },
    ends: [10.5, 12.5, 13],
    metrics: { wait: 6, utilisation: 60 },
  },
  {
    name: 'sharing two workers',
    design: { discipline: 'sharing', workers: 2 },
    ends: [6, 7, 8],
    metrics: { wait: 1, utilisation: 30, load: 0.3, workers: 2 },
  },
  {
    name: 'memory for two of four workers',
    design: { workers: 4, machineMemory: 7, runtimeMemory: 1, serviceMemory: [[2]] },
    ends: [5, 6, 9],
  },
  { name: 'unlimited workers', design: { workers: 0 }, ends: [5, 6, 7], metrics: { workers: 0, waited: 0 } },
  { name: 'a full queue', design: { capacity: 2 }, ends: [5, 9, 3], metrics: { 'turned-away': 1 } },
  {
    name: 'unfinished work',
    load: { limit: 1, services: [[30]] },
    ends: [],
    metrics: { utilisation: 95, load: 1.5 },
  },
  {
    name: 'a lock for half of the work',
    agents: 3,
    design: { lockShare: 0.5 },
    ends: [5, 7, 9],
    metrics: { workers: 3 },
  },
  {
    name: 'updates to two others',
    agents: 3,
    design: { coherency: 0.05 },
    ends: [5.4, 6.4, 7.4],
    metrics: { staleness: 0 },
  },
  {
    name: 'updates to one survivor',
    agents: 3,
    design: { coherency: 0.05 },
    commands: [crash(0.5, 2)],
    ends: [5.2],
  },
  {
    name: 'bundles that carry one write each',
    agents: 2,
    design: { coherency: 0.05, peers: 1, entryShare: 0.25 },
    ends: [5.2, 6.2, 9.4],
    metrics: { staleness: 0 },
  },
  {
    name: 'a crash of the lock’s holder',
    agents: 2,
    design: { lockShare: 0.5 },
    commands: [crash(4.5)],
    ends: [4.5, 6.5],
  },
  {
    name: 'a crash of one of two',
    agents: 2,
    commands: [crash(3.5)],
    ends: [3.5, 6, 3.5],
    metrics: {
      'lost-work': 2.5,
      'blast-radius': 200 / 3,
      cost: 23.5,
      load: 12 / 23.5,
      utilisation: 650 / 23.5,
      replicas: 1,
    },
  },
  {
    name: 'a crash under sharing',
    design: { discipline: 'sharing' },
    commands: [crash(4)],
    ends: [4, 4],
    metrics: { 'lost-work': 3 },
  },
  {
    name: 'a restart with an empty queue',
    commands: [crash(2.5), { do: 'restart', time: 2.75, agent: 0 }],
    ends: [2.5, 2.5, 7, 11],
    metrics: { cost: 19.75, load: 16 / 19.75 },
  },
  {
    name: 'a retry on the survivor',
    agents: 2,
    design: { retries: 1 },
    commands: [crash(3)],
    ends: [7],
    metrics: { retried: 1, attempts: 2 },
  },
  {
    name: 'a request that crashes a pool',
    agents: 2,
    design: { layout: 'pooled', crashing: 1, deploySeconds: 3 },
    ends: [5, 5],
    metrics: { cost: 34, replicas: 2 },
  },
  {
    name: 'timeouts, whose work goes on',
    design: { timeoutSeconds: 3, retries: 2 },
    ends: [10],
    metrics: { timeouts: 3, retried: 2, utilisation: 60 },
  },
  { name: 'a patient client', design: { timeoutSeconds: 3, retries: 2, clientRetries: false }, ends: [5] },
  {
    name: 'a timeout that is extended',
    design: { timeoutSeconds: 2 },
    commands: [{ do: 'set', time: 2, path: 'architecture.timeoutSeconds', value: 3 }],
    ends: [4],
  },
  {
    name: 'a budget of one retry in two',
    load: { services: [[0.25]] },
    design: { failing: 1, retries: 3, retryBudget: 0.5 },
    ends: [1.25, 2.5, 3.25, 4.5],
  },
  {
    name: 'a chain of services',
    agents: 2,
    design: twoServices,
    load: { services: [[1, 3]] },
    ends: [6, 9],
    metrics: { attempts: 2, load: 0.3, wait: 0.5 },
  },
  {
    name: 'a bulkhead',
    agents: 2,
    design: { ...twoServices, bulkhead: 1 },
    load: { services: [[0.25, 0.25]] },
    ends: [2.5, 2, 4.5],
    metrics: { 'short-circuits': 1 },
  },
  {
    name: 'a crash of a waiting caller',
    agents: 2,
    design: twoServices,
    load: { services: [[1, 3]] },
    commands: [crash(3)],
    ends: [3],
    metrics: { 'lost-work': 0, 'blast-radius': 100 },
  },
  {
    name: 'a rolling deploy',
    agents: 2,
    load: { services: [[12]] },
    design: { deployEverySeconds: 12, deploySeconds: 3 },
    ends: [12, 14],
    metrics: { cost: 34, 'deploy-disruption': 50 },
  },
  {
    name: 'a rolling deploy of a pool',
    agents: 2,
    load: { services: [[12]] },
    design: { layout: 'pooled', deployEverySeconds: 12, deploySeconds: 3 },
    ends: [12, 14],
    metrics: { cost: 34, 'lost-work': 11, utilisation: 2300 / 34 },
  },
  {
    name: 'deploys all at once, at 5.5 s and 14 s',
    agents: 2,
    design: { deployStrategy: 'all-at-once', deployEverySeconds: 5.5, deploySeconds: 3 },
    ends: [5, 5.5],
    metrics: { cost: 28, 'deploy-disruption': 100 },
  },
  {
    name: 'a deploy that is shortened',
    design: { deployEverySeconds: 12, deploySeconds: 5 },
    commands: [{ do: 'set', time: 13, path: 'architecture.deploySeconds', value: 2 }],
    ends: [5],
    metrics: { cost: 18 },
  },
  {
    name: 'a spike of twice the rate',
    load: { services: [[0.25]], spikeFactor: 2, spikeStartSeconds: 1.5, spikeSeconds: 1.25 },
    ends: [1.25, 2.25, 2.75, 4],
  },
  { name: 'a rate for each agent', agents: 2, load: { forEach: true }, ends: [4.5, 5] },
])('$name', ({ agents = 1, load, design, commands, ends, metrics = {} }) => {
  const world = openWorld(
    scenario(
      agents,
      { ...regular, rate: 1, services: [[4]], limit: ends.length, ...load },
      { id: 'monolith', routing: 'round-robin', ...design },
      { network: { id: 'constant', meanSeconds: 0.5 } },
    ),
    commands,
  );
  const { host } = world.layer('architecture') ?? expect.unreachable();
  const times: number[] = [];
  host.answer = ({ serial }) => {
    times[serial] = host.now;
  };
  world.advance(20);
  expectClose(times, ends);
  const found = metricValues(world);
  for (const [id, value] of Object.entries(metrics))
    expect(found[`architecture.${id}`], id).toBeCloseTo(value, 6);
});

it.each<[string, object, object[]]>([
  ['only 3 services', { id: 'microservices', services: 4 }, [{ services: 3 }]],
  [
    'lasting storm',
    { retries: 1, timeoutSeconds: 1 },
    [{ retries: 0 }, { timeoutSeconds: 0 }, { retryBudget: 0.1 }, { capacity: 1 }],
  ],
  [
    'under processor sharing',
    { discipline: 'sharing', lockShare: 0.1 },
    [{ discipline: 'fcfs' }, { lockShare: 0 }],
  ],
  ['Locks have no effect', { locks: 2 }, [{ locks: 1 }, { lockShare: 0.05, coherency: 0.05 }]],
  ['no updates to bundle', { peers: 1 }, [{ peers: 0 }, { coherency: 0.05 }]],
  [
    'does not autoscale',
    { autoscale: true, layout: 'pooled' },
    [{ autoscale: false }, { layout: 'replicas' }],
  ],
  ['no utilization', { autoscale: true, workers: 0 }, [{ autoscale: false }, { machineMemory: 8 }]],
  [
    'waits forever',
    { id: 'microservices', crashing: 0.01 },
    [{ crashing: 0 }, { timeoutSeconds: 1 }, { id: 'monolith' }],
  ],
  ['waits forever', { id: 'microservices', deployEverySeconds: 1 }, []],
  ['A copy needs 3.5 GB', { machineMemory: 3 }, [{ machineMemory: 3.5 }, { id: 'microservices' }]],
])('warns "%s" for %j, until one of its causes is gone', (text, design, cures) => {
  const warnings = (cure = {}) => openWorld(scenario(3, {}, { id: 'monolith', ...design, ...cure })).warnings;
  expect(warnings()).toEqual([expect.stringContaining(text)]);
  for (const cure of cures) expect(warnings(cure)).toEqual([]);
});
