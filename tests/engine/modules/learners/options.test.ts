import { describe, expect, it } from 'vitest';
import { rlState } from '../../../../src/extras/evidence/experiments/learning/runs.ts';
import { expectBinomial, expectClose } from '../../../helpers/layers.ts';
import { commonPayoffGame, policyView, train } from './helpers.ts';

/** Agent 0's policy after some pulls of arms that always pay 0 or always pay 1. */
const policyAfter = (pulls: number, arms: number[], learner: object) =>
  policyView(train({ id: 'bandit', arms: [arms] }, learner, 1, pulls - 0.5), 0);

const logistic = (x: number): number => 1 / (1 + Math.exp(-x));

it.each([
  // √(ξ ln min(t, τ) / N)
  { options: { memory: 'window', window: 2 }, bonus: Math.sqrt((0.8 * Math.log(2)) / 2) },
  { options: { memory: 'window', window: 9 }, bonus: Math.sqrt((0.8 * Math.log(4)) / 4) },
  // 2√(ξ ln n / N), where n = N = 1 + 1/2 + 1/4 + 1/8
  { options: { memory: 'discount', discount: 0.5 }, bonus: 2 * Math.sqrt((0.8 * Math.log(1.875)) / 1.875) },
])('discounted UCB computes its bonus from the pulls that it remembers: $options', ({ options, bonus }) => {
  const policy = policyAfter(4, [1], { id: 'discounted-ucb', width: 0.8, ...options });
  expectClose(policy?.intervals?.high, [1 + bonus]);
});

describe.each(['epsilon-greedy', 'q-learning'])('%s', (id) => {
  it.each([
    { fading: 'constant', fadeSteps: 10, epsilon: 0.8 },
    { fading: 'linear', fadeSteps: 60, epsilon: 0.45 },
    { fading: 'linear', fadeSteps: 10, epsilon: 0.1 },
    { fading: 'harmonic', fadeSteps: 10, epsilon: 0.2 },
    { fading: 'root', fadeSteps: 10, epsilon: 0.4 },
    { fading: 'exponential', decay: 0.95, epsilon: 0.8 * 0.95 ** 30 },
  ])('lowers ε from 0.8 towards 0.1 in 30 steps: %j', ({ epsilon, ...schedule }) => {
    // The policy is that of the latest pull, which had 30 before it.
    const policy = policyAfter(31, [0, 1], { id, epsilon: 0.8, least: 0.1, ...schedule });
    expectClose(policy?.chances, [epsilon / 2, 1 - epsilon / 2]);
  });
});

it.each([
  { untried: 'in order', share: 1 },
  { untried: 'at random', share: 1 / 4 },
])(
  'UCB1 starts with the first of four arms with probability $share if it tries them $untried',
  ({ untried, share }) => {
    const world = train({ id: 'bandit', arms: [[0, 0, 0, 0]] }, { id: 'ucb1', untried }, 200, 0.5);
    const firstArm = rlState(world).actionCounts.filter((count, i) => i % 4 === 0 && count === 1);
    expectBinomial(firstArm.length, 200, share);
  },
);

describe('lenient Q-learning', () => {
  it.each([
    { boldness: 0.5, cool: 3, best: logistic(1 / 2) },
    { boldness: 2, cool: 3, best: logistic(1 / 8) },
    { boldness: 2, cool: 5, best: 1 },
  ])('at temperature 4, uses a scaled softmax unless that counts as cool: %j', ({ best, ...options }) => {
    const policy = policyAfter(2, [0, 1], { id: 'lenient-q', warmth: 4, cooling: 1, ...options });
    expectClose(policy?.chances, [1 - best, best]);
  });

  it.each([
    { untried: 'first', value: 1 },
    { untried: 'value', value: 0.25 },
  ])('adopts the first reward, or moves the initial value towards it: %j', ({ untried, value }) => {
    expectClose(policyAfter(1, [1], { id: 'lenient-q', alpha: 0.25, untried })?.values, [value]);
  });
});

it.each([
  { weight: 0.5, belief: 1.5 / 2 },
  { weight: 2, belief: 3 / 5 },
])('fictitious play adds what it sees to an initial count of $weight', ({ weight, belief }) => {
  // Against a uniform belief, both players choose the first action.
  const game = commonPayoffGame([
    [2, 0],
    [0, 1],
  ]);
  const world = train(game, { id: 'fictitious-play', weight }, 2, 0.5);
  expectClose(policyView(world, 0)?.values, [2 * belief, 1 - belief]);
});

it.each([0.2, 0.8])(
  'a student moves by %d of the gap between its policy and its teacher’s',
  (studentStep) => {
    const learner = { id: 'policy-distillation', studentStep, epsilon: 1, alpha: 1, sharpness: 0.01 };
    const world = train({ id: 'bandit', arms: [[0, 1]] }, learner, 2, 0);
    const preferences = () => policyView(world, 1)?.values ?? [];
    world.advance(500, Infinity, () => preferences()[1] !== 0);
    // The student's policy was (1/2, 1/2), and the teacher's is (0, 1).
    expect(preferences()[1]).toBeCloseTo(studentStep / 2, 5);
    expect(preferences()[0]).toBeCloseTo(-studentStep / 2, 5);
  },
);
