import { expect, it } from 'vitest';
import type { ActorCriticMemory } from '../../../../../src/engine/modules/learners/policyGradient/actorCritic.ts';
import { learnerMemory } from '../../../../../src/extras/evidence/experiments/learning/runs.ts';
import { train } from '../helpers.ts';

it('actor–critic learns to prefer the best arm', () => {
  const world = train({ id: 'bandit', arms: [[0.9, 0.2, 0.1]] }, { id: 'actor-critic' }, 20, 3000);
  const { preference } = learnerMemory<ActorCriticMemory>(world);
  for (let row = 0; row < preference.length; row += 3)
    expect(preference[row]).toBeGreaterThan(Math.max(preference[row + 1], preference[row + 2]) + 2);
});

it.each(['actor-critic', 'coma'])('%s reports divergence under a huge learning rate', (id) => {
  const game = { id: 'matrix-game', game: 'stag-hunt', remembers: true };
  const world = train(game, { id, gamma: 1 }, 4, 0);
  Object.assign(world.layer('learner')?.values ?? {}, { actorStep: 1e9, criticStep: 1e9 });
  world.advance(2000);
  expect(world.verdict?.state).toBe('violated');
});
