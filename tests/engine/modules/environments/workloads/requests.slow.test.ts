import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import { earliestTime, createTimeQueue, enqueue, dequeue } from '../../../../../src/engine/math/timeQueue.ts';
import {
  type Histogram,
  percentile,
  recordLatency,
} from '../../../../../src/engine/modules/environments/workloads/requests/percentiles.ts';
import type { RequestState } from '../../../../../src/engine/modules/environments/workloads/requests/metrics.ts';
import { Chance } from '../../../../../src/engine/math/chance.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';

const requestScenario = (
  environment: Record<string, unknown>,
  architecture: Record<string, unknown> = { id: 'monolith' },
) => ({
  version: 1,
  seed: 3,
  agents: 4,
  topology: { id: 'complete' },
  network: { id: 'constant' },
  protocol: { id: 'flooding' },
  environment: { id: 'requests', ...environment },
  architecture,
});
const requestState = (world: World) => layerState<RequestState>(world, 'environment');

describe('a time queue', () => {
  it('dequeues by time, and equal times in insertion order', () => {
    const queue = createTimeQueue();
    const chance = new Chance(1, 'agenda');
    const entries = Array.from({ length: 500 }, (_, key) => ({ key, time: chance.below(40) }));
    for (const { key, time } of entries) enqueue(queue, time, key);
    const expected = [...entries].sort((a, b) => a.time - b.time || a.key - b.key);
    expect(expected.map(() => [earliestTime(queue), dequeue(queue)])).toEqual(
      expected.map(({ time, key }) => [time, key]),
    );
    expect(earliestTime(queue)).toBe(Infinity);
    expect(dequeue(queue)).toBe(-1);
  });

  it('reports whether a new entry is the earliest', () => {
    const queue = createTimeQueue();
    expect([5, 7, 3, 3].map((time) => enqueue(queue, time, 0))).toEqual([true, false, true, false]);
  });
});

describe('percentiles', () => {
  it('are accurate to 1% over eight orders of magnitude', () => {
    for (const seconds of [1e-4, 0.02, 1, 300, 9e5]) {
      const histogram: Histogram = new Map();
      for (let i = 1; i <= 1000; i++) recordLatency(histogram, (seconds * i) / 1000);
      expect(percentile(histogram, 0.5) / (seconds / 2)).toBeCloseTo(1, 1.7);
      expect(percentile(histogram, 0.99) / (seconds * 0.99)).toBeCloseTo(1, 1.7);
    }
  });

  it('have no value without samples', () => expect(percentile(new Map(), 0.5)).toBeNaN());
});

describe('requests', () => {
  it('arrive at the given rate, and three times as often during a spike', () => {
    const world = openWorld(
      requestScenario({
        arrivals: 'regular',
        rate: 10,
        spikeFactor: 3,
        spikeStartSeconds: 20,
        spikeSeconds: 10,
      }),
    );
    const offered = [20, 30, 40].map((seconds) => {
      world.advance(seconds);
      return requestState(world).offered;
    });
    expect(offered[0]).toBeGreaterThanOrEqual(199);
    expect(offered[1] - offered[0]).toBeGreaterThanOrEqual(298);
    expect(offered[2] - offered[1]).toBeLessThanOrEqual(101);
  });

  it('have the same arrival and service times under every architecture', () => {
    const workloads = [
      { id: 'monolith' },
      { id: 'microservices', timeoutSeconds: 0.1, retries: 2, routing: 'random' },
    ].map((architecture) => {
      const world = openWorld(requestScenario({ rate: 50, services: [[1, 1, 1]] }, architecture));
      world.advance(4);
      return [...requestState(world).open.values()]
        .filter(({ serial }) => serial > 150)
        .map(({ arrivedAt, steps }) => [arrivedAt, ...steps.map(({ work }) => work)]);
    });
    expect(workloads[0].length).toBeGreaterThan(10);
    expect(workloads[1].length).toBeGreaterThan(0);
    const known = new Set(workloads[0].map(String));
    expect(workloads[1].every((request) => known.has(String(request)))).toBe(true);
  });

  it('never outnumber the users of a closed loop', () => {
    const world = openWorld(
      requestScenario({ arrivals: 'closed', users: 6, thinkSeconds: 0.1, services: [[0.5]] }),
    );
    let maxOpen = 0;
    world.advance(200, Infinity, () => {
      maxOpen = Math.max(maxOpen, requestState(world).open.size);
      return false;
    });
    expect(maxOpen).toBe(6);
    expect(requestState(world).open.size + requestState(world).thinking.times.length).toBe(6);
  });

  it('that miss the deadline count as late, not as failed', () => {
    const late = openWorld(
      requestScenario({ rate: 1, services: [[1]], distribution: 'deterministic', deadlineSeconds: 0.5 }),
    );
    late.advance(50);
    expect(requestState(late).late).toBe(requestState(late).answered);
    expect(requestState(late).succeeded).toBe(requestState(late).answered);
  });

  it('satisfy Little’s law between two instants at which the system is empty', () => {
    const world = openWorld(requestScenario({ rate: 20, services: [[0.1]] }));
    const state = requestState(world);
    world.advance(Infinity, Infinity, () => state.answered > 5000 && state.open.size === 0);
    expect(state.occupancyIntegral / state.sojournSeconds).toBeCloseTo(1, 9);
  });
});
