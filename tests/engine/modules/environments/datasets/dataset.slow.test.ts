import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it, test } from 'vitest';
import type { Dataset } from '../../../../../src/engine/modules/environments/datasets/dataset/data.ts';
import type { DatasetState } from '../../../../../src/engine/modules/environments/datasets/dataset/index.ts';
import type { ModelState } from '../../../../../src/engine/modules/learners/federated/shared/models.ts';
import { Chance } from '../../../../../src/engine/math/chance.ts';
import type { Training } from '../../../../../src/engine/contract/training.ts';
import { bindTraining } from '../../../../../src/engine/kernel/host/bindTraining.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';

const AGENTS = 6;

function createWorld(environment: object, seed = 3): World {
  return openWorld({
    version: 1,
    seed,
    agents: AGENTS,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.1 },
    protocol: { id: 'broadcast' },
    environment: { id: 'dataset', ...environment },
    learner: { id: 'fedavg' },
  });
}

function getTraining(world: World): Training {
  const training = bindTraining(world.layers);
  if (!training) throw new Error('the environment does not support training');
  return training;
}

const getDataset = (world: World): Dataset => layerState<DatasetState>(world, 'environment').data;

describe('gradients', () => {
  const models = [
    { source: 'clouds', model: 'linear' },
    { source: 'clouds', model: 'logistic', classes: 2 },
    { source: 'clouds', model: 'logistic', classes: 5 },
    { source: 'clouds', model: 'softmax' },
    { source: 'rings', model: 'network', activation: 'tanh', hidden: 5 },
    { source: 'moons', model: 'network', activation: 'relu', hidden: 5 },
    { source: 'line', model: 'linear' },
    { source: 'wave', model: 'network', hidden: 4 },
  ];
  test.each(models)(
    'match finite differences for $source with $model $activation $classes',
    (environment) => {
      const training = getTraining(createWorld({ ...environment, batch: 0, samples: 20, l2: 0.1 }));
      const d = training.dimension();
      const chance = new Chance(1, 'model');
      const model = Float64Array.from({ length: d }, () => chance.normal(0, 0.7));
      const gradient = new Float64Array(d);
      training.gradient(2, model, gradient);
      const step = 1e-5;
      for (let i = 0; i < d; i++) {
        const up = model.slice();
        const down = model.slice();
        up[i] += step;
        down[i] -= step;
        expect(gradient[i]).toBeCloseTo((training.loss(2, up) - training.loss(2, down)) / (2 * step), 6);
      }
    },
  );

  it('of minibatches are unbiased', () => {
    const full = getTraining(createWorld({ batch: 0 }));
    const minibatch = getTraining(createWorld({ batch: 8 }));
    const d = full.dimension();
    const model = new Float64Array(d).fill(0.1);
    const exact = new Float64Array(d);
    full.gradient(1, model, exact);
    const mean = new Float64Array(d);
    const gradient = new Float64Array(d);
    for (let i = 0; i < 20_000; i++) {
      minibatch.gradient(1, model, gradient);
      for (let k = 0; k < d; k++) mean[k] += gradient[k] / 20_000;
    }
    mean.forEach((value, k) => expect(Math.abs(value - exact[k])).toBeLessThan(0.03));
  });
});

describe('the closed-form least-squares optimum', () => {
  it.each([true, false])('has zero gradient (agents weighted equally: %s)', (weighAgentsEqually) => {
    const training = getTraining(
      createWorld({ source: 'line', model: 'linear', batch: 0, l2: 0.05, unevenness: 1 }),
    );
    const optimum = atOnce(training.optimum(weighAgentsEqually));
    if (!optimum) throw new Error('no optimum');
    const total = new Float64Array(optimum.length);
    const gradient = new Float64Array(optimum.length);
    let weights = 0;
    for (let agent = 0; agent < AGENTS; agent++) {
      const weight = weighAgentsEqually ? 1 : training.weight(agent);
      weights += weight;
      training.gradient(agent, optimum, gradient);
      gradient.forEach((component, k) => {
        total[k] += weight * component;
      });
    }
    total.forEach((component) => expect(Math.abs(component / weights)).toBeLessThan(1e-12));
  });

  it('has the loss that FedAvg converges to', () => {
    for (const environment of [
      { id: 'dataset', source: 'line', model: 'linear', batch: 0 },
      { id: 'quadratics', noise: 0 },
    ]) {
      const world = openWorld({
        ...createWorld({}).scenario,
        environment,
        learner: { id: 'fedavg', localSteps: 1, weights: 'uniform', rate: 0.2, serverTrains: true },
      });
      world.advance(400);
      const { models } = layerState<ModelState>(world, 'learner');
      const training = getTraining(world);
      const meanLoss = (model: Float64Array): number => {
        let loss = 0;
        for (let agent = 0; agent < AGENTS; agent++) loss += training.loss(agent, model) / AGENTS;
        return loss;
      };
      const optimum = atOnce(training.optimum(true)) ?? new Float64Array();
      expect(meanLoss(models.slice(0, training.dimension()))).toBeCloseTo(meanLoss(optimum), 9);
    }
  });

  it('is null for other losses and for underdetermined problems', () => {
    expect(atOnce(getTraining(createWorld({ model: 'softmax' })).optimum(false))).toBeNull();
    expect(atOnce(getTraining(createWorld({ source: 'wave', model: 'network' })).optimum(false))).toBeNull();
    // With more features than samples, the solution is not unique.
    expect(
      atOnce(
        getTraining(createWorld({ source: 'line', model: 'linear', features: 30, samples: 2 })).optimum(
          false,
        ),
      ),
    ).toBeNull();
  });
});

describe('partitioning', () => {
  const classProportions = (environment: object): number[][] => {
    const { offsets, y, classes } = getDataset(createWorld(environment));
    return Array.from({ length: AGENTS }, (_, agent) => {
      const labels = [...y.subarray(offsets[agent], offsets[agent + 1])];
      return Array.from(
        { length: classes },
        (_, c) => labels.filter((label) => label === c).length / labels.length,
      );
    });
  };
  const largestProportion = (rows: number[][]) => Math.max(...rows.flat());

  it('is balanced when IID, and more skewed for smaller α', () => {
    expect(largestProportion(classProportions({ split: 'alike', samples: 400 }))).toBeLessThan(0.35);
    const [skewed, moderate, nearIid] = [0.05, 1, 100].map((alpha) =>
      largestProportion(classProportions({ split: 'labels', alpha, samples: 400 })),
    );
    expect(skewed).toBeGreaterThan(0.9);
    expect(skewed).toBeGreaterThan(moderate);
    expect(moderate).toBeGreaterThan(nearIid);
  });

  it('assigns every sample exactly once', () => {
    for (const environment of [
      { split: 'labels', alpha: 0.05 },
      { split: 'alike', unevenness: 2 },
      { source: 'line', split: 'labels' },
    ]) {
      const data = getDataset(createWorld({ ...environment, samples: 50 }));
      expect(data.offsets[AGENTS]).toBe(50 * AGENTS);
      const rows = Array.from({ length: data.samples }, (_, sample) =>
        data.x.subarray(sample * data.features, (sample + 1) * data.features).join(),
      );
      expect(new Set(rows).size).toBe(data.samples);
    }
  });

  it('gives very different local sizes under quantity skew', () => {
    const { offsets } = getDataset(createWorld({ unevenness: 1.5 }));
    const localSizes = Array.from({ length: AGENTS }, (_, agent) => offsets[agent + 1] - offsets[agent]).sort(
      (a, b) => a - b,
    );
    expect(localSizes[0]).toBeGreaterThan(0);
    expect(localSizes[AGENTS - 1]).toBeGreaterThan(5 * localSizes[0]);
  });
});

describe('accuracy', () => {
  const line = { source: 'line', model: 'linear', noise: 0.1, batch: 0 };

  it('is R² for regression: near 1 at the optimum, and negative when worse than the mean', () => {
    const training = getTraining(createWorld(line));
    const optimum = atOnce(training.optimum(false)) ?? new Float64Array();
    expect(training.isRegression()).toBe(true);
    expect(training.accuracy(optimum)).toBeGreaterThan(0.9);
    expect(training.accuracy(optimum.map((weight) => -weight))).toBeLessThan(-1);
    expect(getTraining(createWorld({})).isRegression()).toBe(false);
  });
});

describe('drift', () => {
  it('drops accuracy at a sudden change, after which the model recovers', () => {
    const world = openWorld({
      ...createWorld({ drift: 'labels', driftSeconds: 50 }).scenario,
      learner: { id: 'fedavg', rate: 0.3 },
    });
    const accuracyAt = (seconds: number): number => {
      world.advance(seconds);
      return getTraining(world).accuracy(
        layerState<ModelState>(world, 'learner').models.slice(0, getTraining(world).dimension()),
      );
    };
    const before = accuracyAt(49);
    const after = accuracyAt(51.5);
    const recovered = accuracyAt(99);
    expect(before).toBeGreaterThan(0.8);
    expect(after).toBeLessThan(0.5);
    expect(recovered).toBeGreaterThan(0.8);
  });

  it('moves the true weights at the drift rate', () => {
    const world = createWorld({
      drift: 'centres',
      driftRate: 0.5,
      model: 'linear',
      source: 'line',
      noise: 0,
      batch: 0,
    });
    const training = getTraining(world);
    const before = atOnce(training.optimum(false))?.slice();
    world.advance(10);
    const after = atOnce(training.optimum(false));
    if (!before || !after) throw new Error('no optimum');
    const moved = Math.sqrt(after.reduce((sum, weight, k) => sum + (weight - before[k]) ** 2, 0));
    expect(moved).toBeCloseTo(5, 6);
  });
});

test('warns about full-batch training on a large dataset, but not about minibatches', () => {
  const table = `a,b,class\n${'1,2,x\n2,1,y\n'.repeat(100_000)}`;
  const [warning] = createWorld({ source: 'table', table, batch: 0 }).warnings;
  expect(warning).toMatch(/all 200 thousand samples.*batch size/);
  expect(createWorld({ source: 'table', table, batch: 16 }).warnings).toEqual([]);
  expect(createWorld({ batch: 0 }).warnings).toEqual([]);
});
