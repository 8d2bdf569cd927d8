import { describe, expect, it } from 'vitest';
import { openWorld } from '../../../../../src/engine/open.ts';
import { crashAt, deploymentState, regular, scenario } from './helpers.ts';

describe('the autoscaler', () => {
  /** The serving replicas at the start and at each second at which they change. The load keeps two machines busy. */
  function replicasBySecond(
    options: object,
    workload: object = {},
    faults: object[] = [],
  ): Record<number, number> {
    const environment = { ...regular, rate: 10, services: [[0.2]], ...workload };
    const architecture = {
      id: 'microservices',
      services: 1,
      routing: 'round-robin',
      autoscale: true,
      targetShare: 0.5,
      ...options,
    };
    const world = openWorld(scenario(10, environment, architecture, { faults }));
    const changes: Record<number, number> = {};
    let previous = 0;
    for (let second = 0; second <= 32; second++) {
      world.advance(second);
      const serving = deploymentState(world).replicas[0].filter((agent) => world.alive[agent]).length;
      if (serving !== previous) changes[second] = serving;
      previous = serving;
    }
    return changes;
  }

  it.each([
    { targetShare: 0.25, fewest: 1, replicas: 8 },
    { targetShare: 0.8, fewest: 1, replicas: 3 },
    { targetShare: 0.8, fewest: 5, replicas: 5 },
  ])('keeps ⌈load / target⌉ replicas, or its minimum: %j', ({ replicas, ...options }) => {
    expect(replicasBySecond({ ...options, coolDownSeconds: 0 })).toEqual({ 0: replicas });
  });

  // Requests end at 12 s. Checks every 5 s therefore recommend 4 replicas at 10 s, 2 at 15 s, and then 1.
  it.each([
    { checkSeconds: 5, coolDownSeconds: 0, changes: { 0: 4, 15: 2, 20: 1 } },
    { checkSeconds: 5, coolDownSeconds: 12, changes: { 0: 4, 25: 2, 30: 1 } },
    { checkSeconds: 4, coolDownSeconds: 6, changes: { 0: 4, 20: 1 } },
  ])('scales down to the highest recommendation within the cool-down: %j', ({ changes, ...options }) => {
    expect(replicasBySecond(options, { limit: 120 })).toEqual(changes);
  });

  it.each([2, 7])('replaces a crashed replica %i s after the next check', (startSeconds) => {
    const changes = replicasBySecond({ fewest: 2, checkSeconds: 5, startSeconds }, { rate: 1 }, [
      crashAt(1, 1),
    ]);
    expect(changes).toEqual({ 0: 2, 1: 1, [5 + startSeconds]: 2 });
  });
});

it.each([
  { id: 'monolith', runtimeMemory: 1, copies: 12 / (3 + 1) },
  { id: 'monolith', runtimeMemory: 3, copies: 12 / (3 + 3) },
  { id: 'microservices', runtimeMemory: 3, copies: 12 / (1 + 3) },
])(
  'each copy on a machine needs memory for its services and its runtime: %j',
  ({ copies, ...architecture }) => {
    const world = openWorld(
      scenario(3, {}, { ...architecture, workers: 0, machineMemory: 12, serviceMemory: [[1]] }),
    );
    expect(deploymentState(world).workersPerReplica[0]).toBe(copies);
  },
);
