import { expect, it } from 'vitest';
import type { DatasetState } from '../../../../../src/engine/modules/environments/datasets/dataset/index.ts';
import type { State } from '../../../../../src/engine/modules/environments/datasets/hiddenPicture/state.ts';
import { BELOW_ONE_SIGMA, expectShare, openLayer } from '../../../../helpers/layers.ts';

it.each([0.5, 3])(
  'cluster centres with the deviation %d add its square to a sample’s unit variance',
  (distance) => {
    const environment = { id: 'dataset', source: 'clouds', features: 50, samples: 10, distance };
    // The features of one sample are independent, whereas samples share their centres.
    const features = Array.from({ length: 10 }).flatMap((_, seed) => {
      const { state } = openLayer<DatasetState>('environment', {
        seed,
        environment,
        learner: { id: 'decentralized-sgd' },
      });
      return [...state.data.x.subarray(0, 50)];
    });
    expectShare(features, (value) => Math.abs(value) < Math.hypot(distance, 1), 2 * BELOW_ONE_SIGMA - 1);
  },
);

it.each([
  { holdSeconds: 2, secondsShown: 2 },
  { holdSeconds: 5, secondsShown: 5 },
  { holdSeconds: 0, secondsShown: Infinity },
])('a solved picture is replaced after its hold: %j', ({ holdSeconds, secondsShown }) => {
  const { world, state } = openLayer<State>('environment', {
    environment: { id: 'hidden-picture', clues: 49, holdSeconds },
    learner: { id: 'decentralized-sgd', rate: 0.5 },
  });
  world.advance(100, Infinity, () => state.solvedAt < Infinity);
  const { solvedAt, index } = state;
  expect(solvedAt).toBeLessThan(100);
  world.advance(solvedAt + 10, Infinity, () => state.index > index);
  expect(state.index > index ? world.now - solvedAt : Infinity).toBe(secondsShown);
});
