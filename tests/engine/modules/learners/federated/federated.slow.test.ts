import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bindTraining } from '../../../../../src/engine/kernel/host/bindTraining.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { Chance } from '../../../../../src/engine/math/chance.ts';
import { aggregationRules } from '../../../../../src/engine/modules/learners/federated/aggregation/index.ts';
import { federatedWorld, modelState } from './helpers.ts';

const createWorld = (learner: object, overrides: object = {}): World =>
  federatedWorld(learner, { agents: 8, environment: { id: 'dataset' }, ...overrides });

test('training gradients match finite differences', () => {
  for (const environment of [
    { id: 'dataset', batch: 0, samples: 20 },
    { id: 'quadratics', noise: 0 },
  ]) {
    const world = createWorld({ id: 'fedavg' }, { environment });
    const training = bindTraining(world.layers);
    if (!training) throw new Error('the environment has no training data');
    const d = training.dimension();
    const chance = new Chance(1, 'model');
    const model = Float64Array.from({ length: d }, () => chance.normal(0, 0.5));
    const gradient = new Float64Array(d);
    training.gradient(3, model, gradient);
    for (let i = 0; i < d; i += 5) {
      const step = 1e-5;
      const up = model.slice();
      const down = model.slice();
      up[i] += step;
      down[i] -= step;
      const slope = (training.loss(3, up) - training.loss(3, down)) / (2 * step);
      expect(gradient[i]).toBeCloseTo(slope, 6);
    }
  }
});

test.each(['fedavg', 'decentralized-sgd', 'gossip-learning'])(
  '%s learns to classify Gaussian clusters',
  (id) => {
    const world = createWorld({ id });
    world.advance(0);
    const before = metricValues(world)['learner.accuracy'];
    world.advance(60);
    expect(metricValues(world)['learner.accuracy']).toBeGreaterThan(Math.max(60, before));
  },
);

test('FedAvg ends closer to the centralized optimum with fewer local steps', () => {
  // The centralized optimum of the quadratics is Σ ab / Σ a.
  const optimum = (4 - 0.5 * 2 + 2 * 3) / 7.5;
  const distanceFromOptimum = [1, 5, 25].map((localSteps) => {
    const world = createWorld(
      { id: 'fedavg', localSteps, weights: 'uniform', serverTrains: true },
      { agents: 4, environment: { id: 'quadratics', noise: 0 } },
    );
    world.advance(2000);
    const { models } = modelState(world);
    return Math.abs(models[0] - optimum);
  });
  expect(distanceFromOptimum[0]).toBeLessThan(1e-9);
  expect(distanceFromOptimum[0]).toBeLessThan(distanceFromOptimum[1]);
  expect(distanceFromOptimum[1]).toBeLessThan(distanceFromOptimum[2]);
});

test('two attackers among eight ruin the mean, but no robust rule', () => {
  const distanceFromOptimum = (merging: string) => {
    const world = createWorld(
      { id: 'fedavg', merging, liars: 2, weights: 'uniform' },
      {
        environment: { id: 'quadratics', curvature: [[1]], target: [[0, 1]], noise: 0, start: 0 },
        faults: [{ id: 'byzantine', liars: 2, behaviour: 'lying' }],
      },
    );
    world.advance(100);
    const { models } = modelState(world);
    return Math.abs(models[0] - 0.5);
  };
  expect(distanceFromOptimum('mean')).toBeGreaterThan(10);
  for (const robust of ['median', 'trimmed-mean', 'krum', 'multi-krum', 'geometric-median'])
    expect(distanceFromOptimum(robust), robust).toBeLessThanOrEqual(0.75);
});

test('a learning rate that is too large stops the run with an explanation', () => {
  const world = createWorld(
    { id: 'decentralized-sgd', rate: 9 },
    { environment: { id: 'quadratics', curvature: [[5]], noise: 0 } },
  );
  world.advance(200);
  expect(world.verdict?.state).toBe('violated');
  expect(world.verdict?.text).toMatch(
    /Divergence: Decentralized SGD: weight 0 of agent \d+ is .* in round \d+; try a smaller learning rate/,
  );
});

test('gossip learning runs over every protocol that can share', () => {
  for (const id of ['gossip', 'flooding', 'broadcast', 'spanning-tree', 'anti-entropy']) {
    const world = createWorld(
      { id: 'gossip-learning' },
      { protocol: { id }, topology: { id: 'random-regular', degree: 4 } },
    );
    world.advance(40);
    expect(metricValues(world)['learner.accuracy'], id).toBeGreaterThan(50);
  }
});

test('every rule returns a unanimous model, and all but Krum ignore the order of models', async () => {
  const vectors = fc.array(
    fc.array(fc.double({ min: -100, max: 100, noNaN: true }), { minLength: 3, maxLength: 3 }),
    { minLength: 5, maxLength: 9 },
  );
  for (const rule of aggregationRules)
    await fc.assert(
      fc.property(vectors, (models) => {
        const typed = models.map((model) => Float64Array.from(model));
        const forward = new Float64Array(3);
        const backward = new Float64Array(3);
        rule.aggregate(typed, 1, forward);
        rule.aggregate([...typed].reverse(), 1, backward);
        if (!rule.id.includes('krum')) forward.forEach((x, d) => expect(x).toBeCloseTo(backward[d], 6));
        const same = new Float64Array(3);
        rule.aggregate(
          typed.map(() => typed[0]),
          1,
          same,
        );
        same.forEach((x, d) => expect(x).toBeCloseTo(typed[0][d], 6));
      }),
      { numRuns: 60 },
    );
});
