import { expect, it } from 'vitest';
import { readScenes } from '../../../../../src/engine/session/scenes.ts';
import { policyView, train } from '../helpers.ts';
import { findMatrix, recordLearner } from '../sceneHelpers.ts';

const BANDIT = { id: 'bandit', arms: [[0.2, 0.5, 0.8]] };
const AGENTS = 20;
const LAST = AGENTS - 1;

it('keeps the samples of Thompson sampling for any agent of a recorded run, and none in a study', () => {
  const [recorded, study] = [recordLearner, train].map((run) => {
    const samples = policyView(run(BANDIT, { id: 'thompson' }, AGENTS, 10), LAST)?.posterior?.samples;
    return Array.from(samples ?? [], Number.isFinite);
  });
  expect(recorded).toEqual([true, true, true]);
  expect(study).toEqual([false, false, false]);
});

it('shows the chance by which EXP3 divided the reward of any agent', () => {
  const world = recordLearner(BANDIT, { id: 'exp3', gamma: 1 }, AGENTS, 10);
  expect(findMatrix(readScenes(world, LAST), 'Exponential weights').caption).toMatch(/÷ chance 0\.33$/);
});
