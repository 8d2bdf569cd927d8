import { describe, expect, it, test } from 'vitest';
import { LYING } from '../../../../../src/engine/contract/host.ts';
import { privacyLoss } from '../../../../../src/engine/modules/learners/federated/shared/privacy.ts';
import { federatedWorld, metricAt, modelState } from './helpers.ts';

const linearRegression = {
  id: 'dataset',
  source: 'line',
  model: 'linear',
  features: 10,
  noise: 0.2,
  batch: 0,
  split: 'alike',
};

describe('compression', () => {
  it.each([{ id: 'fedavg' }, { id: 'scaffold' }, { id: 'parameter-server', pace: 'together' }])(
    'by top-k still leads $id to the optimum, through error feedback',
    (learner) => {
      const world = federatedWorld(
        { ...learner, rate: 0.05, localSteps: 1, compression: 'top-k', kept: 0.1 },
        { environment: linearRegression },
      );
      expect(metricAt(world, 600, 'learner.off-optimum')).toBeLessThan(0.02);
    },
  );

  it('in CHOCO-SGD reaches consensus with a small consensus step and diverges with a large one', () => {
    const run = (mixing: number, kept: number) =>
      federatedWorld(
        { id: 'decentralized-sgd', rate: 0.05, compression: 'top-k', kept, mixing },
        { agents: 12, topology: { id: 'ring' }, environment: linearRegression },
      );
    expect(metricAt(run(0.2, 0.2), 400, 'learner.consensus')).toBeLessThan(0.1);
    const unstable = run(1, 0.02);
    unstable.advance(3000);
    expect(unstable.verdict?.text ?? String(metricAt(unstable, 3001, 'learner.consensus'))).toMatch(
      /Divergence|^\d{2,}/,
    );
  });

  it('in CHOCO-SGD resynchronizes after a lost delta and still reaches consensus', () => {
    const run = (loss: number) =>
      federatedWorld(
        { id: 'decentralized-sgd', rate: 0.05, compression: 'qsgd', mixing: 0.2 },
        {
          agents: 12,
          topology: { id: 'ring' },
          environment: linearRegression,
          network: { id: 'constant', meanSeconds: 0.1, loss },
        },
      );
    const [reliable, lossy] = [run(0), run(0.05)];
    expect(metricAt(lossy, 300, 'learner.consensus')).toBeLessThan(
      2 * metricAt(reliable, 300, 'learner.consensus'),
    );
    expect(modelState(lossy).bytes).toBeGreaterThan(1.05 * modelState(reliable).bytes);
    expect(modelState(lossy).bytes).toBe(lossy.transport.bytes);
  });

  it('by top-k with all coordinates equals no compression', () => {
    const uncompressed = federatedWorld({ id: 'fedavg' }, { environment: linearRegression });
    const topK = federatedWorld(
      { id: 'fedavg', compression: 'top-k', kept: 1 },
      { environment: linearRegression },
    );
    uncompressed.advance(30);
    topK.advance(30);
    modelState(uncompressed).models.forEach((weight, d) =>
      expect(modelState(topK).models[d]).toBeCloseTo(weight, 9),
    );
  });
});

describe('privacy', () => {
  const flatObjective = { id: 'quadratics', curvature: [[0]], target: [[0]], noise: 0, start: 0 };
  /** The mean squared change of the model in one round. The gradient is 0, so all of it is noise. */
  const meanSquaredStep = (learner: object, clients: number) => {
    let sum = 0;
    for (let seed = 1; seed <= 400; seed++) {
      const world = federatedWorld(
        { ...learner, weights: 'uniform', noise: 2, clip: 3 },
        { seed, agents: clients + 1, environment: flatObjective },
      );
      world.advance(1);
      sum += modelState(world).models[0] ** 2 / 400;
    }
    return sum;
  };

  it('adds noise of σC/m to the mean (central) or σC to each update (local)', () => {
    expect(meanSquaredStep({ id: 'fedavg', privacy: 'server' }, 5) / (6 / 5) ** 2).toBeCloseTo(1, 0.5);
    expect(meanSquaredStep({ id: 'fedavg', privacy: 'agents' }, 5) / (36 / 5)).toBeCloseTo(1, 0.5);
    // A robust rule has no known sensitivity bound, so the agents add the noise.
    expect(meanSquaredStep({ id: 'fedavg', privacy: 'server', merging: 'median' }, 5)).toBeGreaterThan(4);
  });

  it('clips each agent’s update to C', () => {
    for (const id of ['fedavg', 'decentralized-sgd', 'gossip-learning']) {
      const world = federatedWorld(
        { id, rate: 1, privacy: 'agents', clip: 0.5, noise: 0.1 },
        { environment: { ...flatObjective, curvature: [[1]], target: [[1000]] } },
      );
      world.advance(1.5);
      // A FedAvg client's local model is not clipped, so only the server's model is checked.
      const { models } = modelState(world);
      for (const weight of id === 'fedavg' ? models.subarray(0, 1) : models)
        expect(Math.abs(weight)).toBeLessThan(2 * (0.5 + 5 * 0.05));
    }
  });

  it('is spent only in the rounds in which a client participates', () => {
    const world = federatedWorld(
      { id: 'fedavg', privacy: 'server', participation: 0.25, noise: 3 },
      { agents: 20, environment: linearRegression },
    );
    world.advance(99.5);
    const { releases } = modelState(world);
    const max = Math.max(...releases);
    expect(releases.reduce((sum, x) => sum + x, 0)).toBe(100 * 5);
    expect(max).toBeLessThan(50);
    expect(metricAt(world, 99.6, 'learner.epsilon')).toBe(privacyLoss(max, 3, 1e-5));
  });

  it('gives no guarantee without noise', () => {
    expect(privacyLoss(3, 0, 1e-5)).toBe(Infinity);
    expect(metricAt(federatedWorld({ id: 'fedavg' }), 10, 'learner.epsilon')).toBe(0);
  });
});

test('stragglers miss the round, and the server continues without them', () => {
  const world = federatedWorld(
    { id: 'fedavg', stepSeconds: 0.1, localSteps: 5 },
    { agents: 30, environment: linearRegression, population: { id: 'spread', speedSigma: 0.5 } },
  );
  const onTimePercent = metricAt(world, 20, 'learner.in-time');
  // Two messages of 0.1 s and 0.5 s / speed of training must fit in 1 s, so the speed must exceed 0.625.
  const { speed } = world.traits;
  const onTimeCount = speed.subarray(1).filter((x) => 0.5 / x < 0.8).length;
  expect(onTimePercent).toBeCloseTo((100 * onTimeCount) / 29, 6);
  expect(onTimePercent).toBeLessThan(100);
  expect(modelState(world).rounds).toBeGreaterThan(15);
});

test('slow agents take fewer gradient steps in decentralized SGD', () => {
  const steps = (stepSeconds: number) => {
    const world = federatedWorld(
      { id: 'decentralized-sgd', rate: 0.1, stepSeconds },
      { environment: { id: 'quadratics', curvature: [[1]], target: [[0]], noise: 0, start: 1 } },
    );
    world.advance(30.5);
    return Math.round(Math.log(modelState(world).models[0]) / Math.log(0.9));
  };
  expect(steps(0)).toBe(30);
  expect(steps(2.5)).toBe(10);
});

test('FedAvg and decentralized SGD complete their rounds with 400 agents', () => {
  for (const id of ['fedavg', 'decentralized-sgd']) {
    const world = federatedWorld(
      { id },
      { agents: 400, topology: { id: 'complete' }, environment: { id: 'quadratics' } },
    );
    expect(metricAt(world, 4, 'learner.rounds')).toBe(4);
  }
}, 30_000);

test('a dropout rate of 40% leaves 60% of the replies', () => {
  const world = federatedWorld({ id: 'fedavg', dropout: 0.4 }, { agents: 50, environment: linearRegression });
  let sum = 0;
  for (let round = 2; round <= 101; round++) sum += metricAt(world, round, 'learner.in-time') / 100;
  expect(sum).toBeGreaterThan(57);
  expect(sum).toBeLessThan(63);
});

test('SCAFFOLD reaches the optimum despite dropouts and lost messages', () => {
  const world = federatedWorld(
    { id: 'scaffold', localSteps: 20, dropout: 0.3 },
    { network: { id: 'exponential', meanSeconds: 0.1, loss: 0.1 } },
  );
  expect(metricAt(world, 600, 'learner.off-optimum')).toBeLessThan(1e-6);
});

test('clients without samples do not affect the model', () => {
  const world = federatedWorld(
    { id: 'fedavg' },
    { agents: 20, environment: { id: 'dataset', source: 'table', batch: 0, heldOut: 0.5 } },
  );
  expect(metricAt(world, 60, 'learner.accuracy')).toBeGreaterThan(80);
  expect(world.verdict).toBeNull();
});

describe('central privacy', () => {
  it('clips an attacker’s update like any other', () => {
    const largestStep = (privacy: string): number => {
      const world = federatedWorld({ id: 'fedavg', privacy, clip: 0.5, noise: 0.1, attack: 1000 });
      world.byzantine.fill(0);
      world.byzantine[2] = LYING;
      let max = 0;
      let before = modelState(world).models[0];
      for (let second = 1; second <= 40; second++) {
        world.advance(second);
        const now = modelState(world).models[0];
        max = Math.max(max, Math.abs(now - before));
        before = now;
      }
      return max;
    };
    expect(largestStep('none')).toBeGreaterThan(100);
    expect(largestStep('server')).toBeLessThan(2);
  });
});
