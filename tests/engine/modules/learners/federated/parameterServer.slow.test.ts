import { describe, expect, it, test } from 'vitest';
import type { ParameterServerState } from '../../../../../src/engine/modules/learners/federated/parameterServer/state.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { federatedWorld, metricAt, modelState } from './helpers.ts';

const modes = ['together', 'bounded', 'asynchronous'] as const;
const quadratics = { id: 'quadratics', curvature: [[1]], target: [[0, 1, 2, 3]], noise: 0, start: 10 };

describe.each(modes)('a parameter server, %s', (pace) => {
  const learner = { id: 'parameter-server', pace, rate: 0.02, patienceSeconds: 3 };

  it('converges to the optimum', () => {
    const world = federatedWorld(learner, { environment: quadratics });
    expect(metricAt(world, 200, 'learner.off-optimum')).toBeLessThan(0.2);
  });

  it('continues with 20% message loss and through worker and server restarts', () => {
    const world = federatedWorld(learner, {
      environment: quadratics,
      network: { id: 'exponential', meanSeconds: 0.1, loss: 0.2 },
    });
    world.addCommand({ time: 5, do: 'crash', agent: 2 });
    world.addCommand({ time: 30, do: 'restart', agent: 2 });
    world.addCommand({ time: 40, do: 'crash', agent: 0 });
    world.addCommand({ time: 60, do: 'restart', agent: 0 });
    const counts = [20, 39, 59, 120, 200].map((seconds) => {
      world.advance(seconds);
      return modelState(world).rounds;
    });
    expect(counts[0]).toBeGreaterThan(2);
    expect(counts[1]).toBeGreaterThan(counts[0]);
    // Nothing is aggregated while the server is down.
    expect(counts[2] - counts[1]).toBeLessThan(20);
    expect(counts[3]).toBeGreaterThan(counts[2]);
    expect(counts[4]).toBeGreaterThan(counts[3]);
    // The server's own updates are never lost, so without a barrier the model is biased towards its local
    // optimum, which is 1.5 away.
    expect(metricAt(world, 300, 'learner.off-optimum')).toBeLessThan(1);
  });

  it('continues when only the server and one worker are left', () => {
    const world = federatedWorld(learner, { environment: quadratics });
    for (const agent of [1, 2]) world.addCommand({ time: 10, do: 'crash', agent });
    world.advance(30);
    const before = modelState(world).rounds;
    world.advance(90);
    expect(modelState(world).rounds).toBeGreaterThan(before + 10);
  });

  it('converges despite dropouts', () => {
    const world = federatedWorld({ ...learner, dropout: 0.3 }, { environment: quadratics });
    expect(metricAt(world, 300, 'learner.off-optimum')).toBeLessThan(0.3);
  });
});

test('synchronous mode equals gradient descent on all data, version by version', () => {
  const world = federatedWorld({ id: 'parameter-server', pace: 'together', rate: 0.1, localSteps: 1 }, {});
  const curvature = [1, 4, 0.5, 2];
  const target = [0, 1, -2, 3];
  let x = 10;
  for (let version = 1; version <= 20; version++) {
    x -= (0.1 * curvature.reduce((sum, a, i) => sum + a * (x - target[i]), 0)) / 4;
    world.advance(1e6, Infinity, () => modelState(world).rounds === version);
    expect(modelState(world).models[0]).toBeCloseTo(x, 12);
  }
});

test('slow workers delay the others only in synchronous mode', () => {
  const pushCounts = (pace: string) => {
    const world = federatedWorld(
      { id: 'parameter-server', pace, rate: 0.001 },
      { agents: 8, environment: quadratics, population: { id: 'spread', speedSigma: 1 } },
    );
    world.advance(100);
    return [...layerState<ParameterServerState>(world, 'learner').clock];
  };
  const synchronous = pushCounts('together');
  const asynchronous = pushCounts('asynchronous');
  expect(Math.max(...synchronous) - Math.min(...synchronous)).toBeLessThanOrEqual(1);
  expect(Math.max(...asynchronous)).toBeGreaterThan(3 * Math.min(...asynchronous));
  expect(Math.max(...asynchronous)).toBeGreaterThan(2 * Math.max(...synchronous));
});

test('inverse staleness weighting stays stable where full weights diverge', () => {
  const finalDistance = (byStaleness: string) => {
    const world = federatedWorld(
      { id: 'parameter-server', rate: 0.3, localSteps: 2, byStaleness },
      { agents: 12, environment: { ...quadratics, curvature: [[1]], target: [[0]] } },
    );
    world.advance(200);
    return Math.abs(modelState(world).models[0]);
  };
  expect(finalDistance('inverse')).toBeLessThan(1);
  expect(finalDistance('whole')).toBeGreaterThan(10);
});

test('a buffer lets a robust rule tolerate attackers in asynchronous mode', () => {
  const distanceFromOptimum = (merging: string) =>
    metricAt(
      federatedWorld(
        { id: 'parameter-server', merging, buffer: 8, liars: 2, attack: 1000, rate: 0.02 },
        {
          agents: 8,
          environment: { ...quadratics, target: [[1]] },
          faults: [{ id: 'byzantine', liars: 2, behaviour: 'lying' }],
        },
      ),
      200,
      'learner.off-optimum',
    );
  expect(distanceFromOptimum('mean')).toBeGreaterThan(10);
  expect(distanceFromOptimum('median')).toBeLessThan(1);
});
