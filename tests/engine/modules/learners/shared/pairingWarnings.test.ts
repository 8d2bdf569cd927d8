import { expect, it } from 'vitest';
import { pairingWarnings } from '../../../../../src/engine/modules/learners/shared/pairingWarnings.ts';
import { rlScenario } from '../helpers.ts';

const greedy = { gamma: 1, exploration: 'epsilon', epsilon: 0 };

// A cure changes the environment or the learner.
it.each<[string, environment: object, learner: object, cures: [object, object][]]>([
  ['cells all look alike', { id: 'corridor' }, {}, [[{}, { id: 'reinforce' }]]],
  [
    'learner.actorStep',
    { id: 'corridor' },
    { id: 'reinforce', actorStep: 0.02, lean: 2 },
    [[{}, { actorStep: 0.01 }]],
  ],
  ['learner.lean', { id: 'bandit' }, { lean: -1 }, [[{}, { lean: 0.9 }]]],
  [
    'learner.epsilon',
    { id: 'grid-world', board: 'maze' },
    greedy,
    [
      [{}, { gamma: 0.9 }],
      [{}, { epsilon: 0.1 }],
      [{}, { exploration: 'softmax' }],
      [{ board: 'cliff' }, {}],
    ],
  ],
  ['learner.epsilon', { id: 'grid-world', board: 'own', step: 0 }, greedy, [[{ step: -1 }, {}]]],
])('warns of "%s" in %j with %j', (text, environment, learner, cures) => {
  const warnings = ([inEnvironment, inLearner]: [object, object]) =>
    pairingWarnings(
      { label: 'It' },
      rlScenario({ ...environment, ...inEnvironment }, { ...learner, ...inLearner }),
    );
  expect(warnings([{}, {}])).toEqual([expect.stringContaining(text)]);
  expect(cures.flatMap(warnings)).toEqual([]);
});
