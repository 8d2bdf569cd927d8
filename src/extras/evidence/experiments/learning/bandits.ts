import type { Command } from '../../../../engine/contract/command.ts';
import type { JsonObject } from '../../../../engine/contract/values.ts';
import { metricValues } from '../../../../engine/kernel/outcome.ts';
import { ucbRegretBound } from '../../../../engine/modules/environments/rl/bandit/theory.ts';
import { exp3Gamma, exp3RegretBound, laiRobbinsConstant } from '../../theory/bandits.ts';
import { advanceToStep, startWorld } from '../../simulation.ts';
import type { Experiment, Outcome } from '../../types.ts';
import { defineExperiment, defineRanking, rlScenario } from './runs.ts';

interface Trial {
  /** The parameters of the bandit environment. */
  environment: JsonObject;
  steps: number;
  seed: number;
  /** Each agent is an independent replicate. */
  agents: number;
  commands?: Command[];
}

/** The mean regret of a learner at the end of a trial. */
function meanRegret(learner: JsonObject, { environment, steps, seed, agents, commands = [] }: Trial): number {
  const world = startWorld(rlScenario({ id: 'bandit', ...environment }, learner, agents, seed), commands);
  advanceToStep(world, steps);
  return metricValues(world)['environment.regret'];
}

const EXP3_STEPS = 5000;
/** Pays nothing for the arm that was pulled most often recently. */
const adaptiveAdversary = { change: 'spite' };

/** EXP3's regret against the best fixed arm at the horizon for which its γ is tuned. */
function measureExp3(means: number[], adversary: JsonObject, seed: number): Outcome {
  const learner = { id: 'exp3', gamma: exp3Gamma(means.length, EXP3_STEPS) };
  const scenario = rlScenario({ id: 'bandit', arms: [means], ...adversary }, learner, 100, seed);
  const world = startWorld(scenario);
  advanceToStep(world, EXP3_STEPS);
  return { value: metricValues(world)['environment.weakRegret'], reps: 100, scenario };
}

/** The mean reward of each arm. */
const arms = [0.7, 0.5, 0.5, 0.4];

/** Slope of regret against ln t over the last nine tenths of the steps. */
function regretSlope(learner: JsonObject, seed: number): number {
  const world = startWorld(rlScenario({ id: 'bandit', arms: [arms] }, learner, 200, seed));
  advanceToStep(world, 2000);
  const early = metricValues(world)['environment.regret'];
  advanceToStep(world, 20_000);
  return (metricValues(world)['environment.regret'] - early) / Math.log(10);
}

/** Garivier & Moulines, section 5.1: the third of three arms is the best from step 3000 to 5000 only. */
const switching = (third: number) => [[0.5, 0.3, third]];
const switches: Command[] = [
  { time: 2999.5, do: 'set', path: 'environment.arms', value: switching(0.9) },
  { time: 4999.5, do: 'set', path: 'environment.arms', value: switching(0.4) },
];

/** Regret bounds, non-stationary bandits and contextual bandits. */
export const regretCases: readonly Experiment[] = [
  defineExperiment({
    id: 'LAIROB-slope-UCB1',
    family: 'bandit',
    metric: 'slope of UCB1’s regret against ln t, steps 2000 to 20 000, is at least Lai & Robbins’ constant',
    expected: laiRobbinsConstant(arms),
    tol: { type: 'ge' },
    kind: 'bound',
    source: 'Lai & Robbins 1985, theorem 2',
    note: 'the bound is asymptotic; Thompson sampling, which reaches it, is still below at 20 000 steps (slope 4.6 against 6.2) and is no test of it',
    setup: { arms, learner: 'UCB1' },
    run: (seed) => ({ value: regretSlope({ id: 'ucb1' }, seed), reps: 200 }),
  }),
  ...[1000, 5000].map((steps) =>
    defineExperiment({
      id: `UCB1-bound-coop-${steps}`,
      family: 'bandit',
      metric: `regret of UCB1 after ${steps} steps stays below the bound`,
      expected: ucbRegretBound(arms, steps),
      tol: { type: 'le' },
      kind: 'bound',
      source: 'Auer, Cesa-Bianchi & Fischer, Machine Learning 47, 2002, theorem 1',
      setup: { arms, learner: 'UCB1', steps },
      run: (seed) => ({
        value: meanRegret({ id: 'ucb1' }, { environment: { arms: [arms] }, steps, seed, agents: 100 }),
        reps: 100,
      }),
    }),
  ),
  defineExperiment({
    id: 'EXP3-bound',
    family: 'bandit',
    metric:
      'regret of EXP3 against the best fixed arm, where an adversary pays nothing for the arm pulled most often recently, 5000 steps',
    expected: exp3RegretBound(3, EXP3_STEPS),
    tol: { type: 'le' },
    kind: 'bound',
    source: 'Auer, Cesa-Bianchi, Freund & Schapire, SIAM J. Computing 32, 2002, corollary 3.2',
    setup: { arms: [1, 0.8, 0.8], learner: 'EXP3', gamma: 'tuned to 5000 steps' },
    run: (seed) => measureExp3([1, 0.8, 0.8], adaptiveAdversary, seed),
  }),
  defineExperiment({
    id: 'EXP3-bound-rotation',
    family: 'bandit',
    metric: 'regret of EXP3 against the best fixed arm of a fixed table, 5000 steps, and its bound',
    expected: exp3RegretBound(4, EXP3_STEPS),
    tol: { type: 'le' },
    kind: 'bound',
    source: 'Auer, Cesa-Bianchi, Freund & Schapire 2002, corollary 3.2',
    setup: { arms, learner: 'EXP3', gamma: 'tuned to 5000 steps' },
    run: (seed) => measureExp3(arms, {}, seed),
  }),
  // Sliding-window (SW) and discounted (D) UCB forget old rewards.
  ...[
    {
      name: 'SW',
      overrides: { memory: 'window', window: 1214, width: 0.6 },
      tuning: 'window τ = 4 √(T ln T)',
    },
    {
      name: 'D',
      overrides: { memory: 'discount', discount: 0.9975, width: 0.6 },
      tuning: 'discount γ = 1 − 1/(4 √T)',
    },
  ].map(({ name, overrides, tuning }) =>
    defineRanking({
      id: `GM11-${name}-UCB`,
      family: 'bandit',
      metric: `${name}-UCB has lower regret than UCB1 where the best arm changes at steps 3000 and 5000 of 10 000`,
      source:
        'Garivier & Moulines, On upper-confidence bound policies for switching bandit problems, ALT 2011: made for arms that change at unknown times. The comparison is this project’s',
      note: `${tuning}, ξ = 0.6; UCB1 with the bonus √(ln t / 2N); arms 0.5, 0.3 and 0.4, the last 0.9 from step 3000 to 5000`,
      setup: { arms: 'switching', learner: `${name}-UCB`, T: 10_000 },
      run(seed) {
        const environment = { arms: switching(0.4) };
        const trial = { environment, steps: 10_000, seed, agents: 40, commands: switches };
        const forgetting = meanRegret({ id: 'discounted-ucb', ...overrides }, trial);
        const plain = meanRegret({ id: 'ucb1', width: 0.5 }, trial);
        return {
          inOrder: forgetting < plain,
          reps: 40,
          reading: `${forgetting.toFixed(0)} against ${plain.toFixed(0)}`,
        };
      },
    }),
  ),
  defineRanking({
    id: 'LINUCB-features',
    family: 'bandit',
    metric:
      'regret of LinUCB over five attributes grows more slowly than that of UCB1 over 32 contexts, 3000 steps',
    source:
      'Li, Chu, Langford & Schapire, WWW 2010, section 5: LinUCB above context-free and per-context UCB on sparse data',
    setup: { arms: 'two arms, base and five attributes', learners: ['LinUCB', 'UCB1'] },
    run(seed) {
      const environment = {
        // The first row has each arm's base reward, and each later row what one binary attribute adds to it.
        arms: [
          [0.5, 0.5],
          [0.3, -0.3],
          [-0.2, 0.2],
          [0.1, -0.1],
          [-0.1, 0.1],
          [0.05, -0.05],
        ],
        contexts: 'bits',
      };
      const trial = { environment, steps: 3000, seed, agents: 50 };
      const linear = meanRegret({ id: 'lin-ucb', width: 0.5 }, trial);
      const perContext = meanRegret({ id: 'ucb1' }, trial);
      return {
        inOrder: linear < perContext,
        reps: 50,
        reading: `${linear.toFixed(1)} against ${perContext.toFixed(1)}`,
      };
    },
  }),
];
