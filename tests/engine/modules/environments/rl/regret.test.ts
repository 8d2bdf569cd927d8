import { expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { expectClose, openLayer } from '../../../../helpers/layers.ts';

it.each([
  {
    options: {},
    rewards: [2, 2, 5, 1],
    metrics: {
      regret: 10,
      firstRegret: 7,
      laterRegret: 3,
      weakRegret: 10,
      optimal: 25,
      regretBound: 8 * Math.log(4) * (1 / 3 + 1 / 4) + 7 * (1 + Math.PI ** 2 / 3),
    },
  },
  {
    options: { change: 'rotate', every: 2 },
    rewards: [2, 2, 1, 2],
    metrics: { regret: 13, weakRegret: 14 - 7, regretBound: 0 },
  },
  { options: { change: 'spite' }, rewards: [2, 0, 5, 1], metrics: { regret: 12, weakRegret: 12 } },
])(
  'pulls of the second, second, first and third of the arms 5, 2, 1: $options',
  ({ options, rewards, metrics }) => {
    const { world, module, state, host, values } = openLayer('environment', {
      agents: 2,
      environment: { id: 'bandit', arms: [[5, 2, 1]], reward: 'gaussian', deviation: 0, ...options },
    });
    for (const [step, arm] of [1, 1, 0, 2].entries()) {
      const paid = new Float64Array(2);
      module.step?.(state, host, values, Int32Array.of(arm, arm), paid, new Uint8Array(2));
      expectClose(paid, [rewards[step], rewards[step]]);
    }
    const found = metricValues(world);
    for (const [id, value] of Object.entries(metrics))
      expect(found[`environment.${id}`], id).toBeCloseTo(value, 6);
  },
);
