import { expect, it } from 'vitest';
import { federatedWorld, metricAt } from './helpers.ts';

it('leaves a crashed agent out of the survivors’ scores', () => {
  const environment = { id: 'quadratics', curvature: [[1]], target: [[0]], noise: 0 };
  const world = federatedWorld({ id: 'decentralized-sgd' }, { environment });
  world.addCommand({ time: 0.5, do: 'crash', agent: 3 });
  for (const id of ['off-optimum', 'loss', 'consensus'])
    expect(metricAt(world, 200, `learner.${id}`), id).toBeCloseTo(0, 6);
});

it('leaves agents without data out of the loss, which then ends at the noise floor', () => {
  const environment = { id: 'dataset', source: 'line', model: 'linear', batch: 0, split: 'one', noise: 0.15 };
  const world = federatedWorld({ id: 'fedavg' }, { agents: 10, environment });
  expect(metricAt(world, 30, 'learner.loss')).toBeCloseTo(0.15 ** 2 / 2, 2);
});
