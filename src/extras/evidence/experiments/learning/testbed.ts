import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { BanditState } from '../../../../engine/modules/environments/rl/bandit/index.ts';
import { layerState } from '../../layerState.ts';
import { advanceToStep, startWorld } from '../../simulation.ts';
import type { Experiment } from '../../types.ts';
import { defineExperiment, defineRanking, meanBetween, rlScenario, rlState, SUTTON_BARTO } from './runs.ts';

/** Each agent plays a bandit problem of its own. */
const PROBLEMS = 2000;
const ARMS = 10;
const testbed = {
  id: 'bandit',
  arms: [new Array(ARMS).fill(0)],
  spread: 1,
  reward: 'gaussian',
  deviation: 1,
};
const epsilonGreedy = (epsilon: number): JsonObject => ({ id: 'epsilon-greedy', epsilon });
/** `width` is inside the square root, so it equals c² for the book's c. */
const ucbLearner: JsonObject = { id: 'ucb1', width: 4, untried: 'at random' };

interface Curves {
  /** By step: the mean reward, and the fraction of agents that pull their best arm. */
  reward: Float64Array;
  optimal: Float64Array;
  scenario: JsonObject;
}

/** Runs a learner on 2000 random bandit problems. */
function runTestbed(learner: JsonObject, steps: number, seed: number): Curves {
  const scenario = rlScenario(testbed, learner, PROBLEMS, seed);
  const world = startWorld(scenario);
  const { means } = layerState<BanditState>(world, 'environment');
  const bestArm = Int32Array.from({ length: PROBLEMS }, (_, agent) => {
    const agentMeans = means.subarray(ARMS * agent, ARMS * (agent + 1));
    return agentMeans.indexOf(Math.max(...agentMeans));
  });
  const reward = new Float64Array(steps);
  const optimal = new Float64Array(steps);
  for (let k = 0; k < steps; k++) {
    advanceToStep(world, k + 1);
    const { actions } = rlState(world);
    for (let agent = 0; agent < PROBLEMS; agent++) {
      // The arm's true mean has the same expectation as the sampled reward, with less noise.
      reward[k] += means[ARMS * agent + actions[agent]] / PROBLEMS;
      if (actions[agent] === bestArm[agent]) optimal[k] += 1 / PROBLEMS;
    }
  }
  return { reward, optimal, scenario };
}

/** The mean over the last 50 steps. */
const finalValue = (curve: Float64Array): number => curve.subarray(-50).reduce((sum, x) => sum + x, 0) / 50;

interface Figure22Case extends Pick<Experiment, 'id' | 'metric' | 'expected' | 'tol'> {
  learner: JsonObject;
  curve: 'reward' | 'optimal';
  note: string;
}

/** A case that reads the end of one curve in the book's figure 2.2. */
const figure22Case = ({ id, metric, expected, tol, learner, curve, note }: Figure22Case): Experiment =>
  defineExperiment({
    id,
    family: 'bandit',
    metric,
    expected,
    tol,
    source: `${SUTTON_BARTO}, section 2.3, figure 2.2`,
    note,
    setup: { testbed: '10 arms, means N(0, 1), rewards N(mean, 1), 2000 problems', learner, steps: 1000 },
    run(seed) {
      const curves = runTestbed(learner, 1000, seed);
      return { value: finalValue(curves[curve]), reps: PROBLEMS, scenario: curves.scenario };
    },
  });

/** The 10-armed testbed of Sutton & Barto's second chapter. */
export const testbedCases: readonly Experiment[] = [
  figure22Case({
    id: 'SB-2.2-greedy-reward',
    metric: 'reward per step of the greedy method at step 1000',
    expected: 1,
    tol: { type: 'band', lo: 0.95, hi: 1.1 },
    learner: epsilonGreedy(0),
    curve: 'reward',
    note: 'text below the figure: "a reward-per-step of only about 1, compared with the best possible of about 1.55" (1.54 in other printings); "about 1" is read as 0.95 to 1.1',
  }),
  figure22Case({
    id: 'SB-2.2-greedy-optimal',
    metric: 'share of problems in which the greedy method ends on the best arm',
    expected: 1 / 3,
    tol: { type: 'band', lo: 0.3, hi: 0.4 },
    learner: epsilonGreedy(0),
    curve: 'optimal',
    note: 'text: "found the optimal action in only approximately one-third of the tasks"; read as 0.30 to 0.40',
  }),
  figure22Case({
    id: 'SB-2.2-eps0.1-optimal-most',
    metric: 'optimal action rate of ε = 0.1 at step 1000',
    expected: 0.91,
    tol: { type: 'le' },
    learner: epsilonGreedy(0.1),
    curve: 'optimal',
    note: 'text: "it never selected that action more than 91% of the time", which is 1 − ε + ε/10',
  }),
  defineRanking({
    id: 'SB-2.2-order',
    family: 'bandit',
    metric: 'order of rewards at step 1000: ε = 0 below 0.01 below 0.1',
    source: `${SUTTON_BARTO}, figure 2.2, upper plot`,
    setup: { testbed: '10 arms', epsilon: [0, 0.01, 0.1], steps: 1000 },
    run(seed) {
      const [greedy, lowEpsilon, highEpsilon] = [0, 0.01, 0.1].map((epsilon) =>
        finalValue(runTestbed(epsilonGreedy(epsilon), 1000, seed).reward),
      );
      return {
        inOrder: greedy < lowEpsilon && lowEpsilon < highEpsilon,
        reps: PROBLEMS,
        reading: [greedy, lowEpsilon, highEpsilon].map((x) => x.toFixed(3)).join(' < '),
      };
    },
  }),
  defineRanking({
    id: 'SB-2.4-ucb-beats-greedy',
    family: 'bandit',
    metric: 'UCB with c = 2 earns more per step than ε = 0.1, at step 1000 and over steps 200 to 1000',
    source: `${SUTTON_BARTO}, section 2.7, figure 2.4`,
    note: 'text: "UCB generally performs better than ε-greedy action selection, except in the first k steps"',
    setup: { testbed: '10 arms', c: 2, epsilon: 0.1 },
    run(seed) {
      const ucb = runTestbed(ucbLearner, 1000, seed);
      const epsilon = runTestbed(epsilonGreedy(0.1), 1000, seed).reward;
      const mean = (curve: Float64Array): number => meanBetween(curve, 200, 1000);
      return {
        inOrder: finalValue(ucb.reward) > finalValue(epsilon) && mean(ucb.reward) > mean(epsilon),
        reps: PROBLEMS,
        scenario: ucb.scenario,
        reading: `${finalValue(ucb.reward).toFixed(3)} against ${finalValue(epsilon).toFixed(3)} at the end`,
      };
    },
  }),
  defineRanking({
    id: 'SB-2.4-spike',
    family: 'bandit',
    metric: 'reward of UCB with c = 2 has a spike at step 11: above steps 10 and 12',
    source: `${SUTTON_BARTO}, exercise 2.8 and figure 2.4`,
    setup: { testbed: '10 arms', c: 2 },
    run(seed) {
      const { reward, scenario } = runTestbed(ucbLearner, 13, seed);
      const [tenth, eleventh, twelfth] = reward.subarray(9);
      const inOrder = eleventh > tenth && eleventh > twelfth;
      const rewards = [tenth, eleventh, twelfth].map((mean) => mean.toFixed(3)).join(', ');
      return { inOrder, reps: PROBLEMS, scenario, reading: `steps 10 to 12: ${rewards}` };
    },
  }),
];
