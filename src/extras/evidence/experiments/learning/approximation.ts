import type { JsonObject } from '../../../../engine/contract/values.ts';
import { sum } from '../../../../engine/math/sum.ts';
import { OPTIMAL_RIGHT_PROBABILITY, corridorReturn } from '../../theory/corridor.ts';
import type { Experiment } from '../../types.ts';
import { startWorld } from '../../simulation.ts';
import {
  defineExperiment,
  defineRanking,
  episodeReturns,
  learningCurve,
  meanBetween,
  rlScenario,
  SUTTON_BARTO,
} from './runs.ts';

/** Each agent learns alone, and is a replicate. */
const CAR_AGENTS = 20;
const FIXED_POLICY_AGENTS = 200;
const REINFORCE_AGENTS = 100;

/** The mean length of the episodes from index `from` up to but excluding `to`. */
const meanEpisodeLength = (scenario: JsonObject, { from, to }: { from: number; to: number }): number =>
  meanBetween(learningCurve(startWorld(scenario), to), from, to);

const mountainCarScenario = (alpha: number, seed: number): JsonObject =>
  rlScenario({ id: 'mountain-car' }, { id: 'linear-td', alpha, gamma: 1, epsilon: 0 }, CAR_AGENTS, seed);

const carCases: readonly Experiment[] = [
  defineRanking({
    id: 'SB-10.2-order',
    family: 'games',
    metric: 'in Mountain Car, α = 0.5/8 learns faster than 0.2/8, and that faster than 0.1/8',
    source: `${SUTTON_BARTO}, figure 10.2`,
    setup: { world: 'mountain car', alpha: [0.5, 0.2, 0.1], episodes: 100 },
    run(seed) {
      const means = [0.5, 0.2, 0.1].map((alpha) =>
        meanEpisodeLength(mountainCarScenario(alpha, seed), { from: 0, to: 100 }),
      );
      return {
        inOrder: means[0] < means[1] && means[1] < means[2],
        reps: CAR_AGENTS,
        reading: `${means.map((x) => x.toFixed(0)).join(' < ')} steps over 100 episodes`,
      };
    },
  }),
];

/** The mean return of a frozen policy that moves right with probability p. */
function fixedPolicyReturn(p: number, seed: number): number {
  // The learner's `lean` is the initial log-odds of moving right.
  const lean = Math.log(p / (1 - p));
  const scenario = rlScenario(
    { id: 'corridor' },
    { id: 'reinforce', baseline: 'none', actorStep: 0.00001, lean },
    FIXED_POLICY_AGENTS,
    seed,
  );
  const world = startWorld(scenario, [{ time: 0, do: 'freeze' }]);
  world.advance(40_000);
  const { totalReturn, episodes } = episodeReturns(world);
  return sum(totalReturn) / sum(episodes);
}

/** The book's REINFORCE. It starts by moving right with probability 0.05, whose log-odds are -2.94. */
const reinforceScenario = (settings: JsonObject, seed: number): JsonObject =>
  rlScenario(
    { id: 'corridor' },
    { id: 'reinforce', gamma: 1, lean: -2.94, longest: 100_000, ...settings },
    REINFORCE_AGENTS,
    seed,
  );

const WITH_BASELINE = { actorStep: 1 / 512, criticStep: 1 / 64 };
const WITHOUT_BASELINE = { actorStep: 1 / 8192, baseline: 'none' };

const corridorCases: readonly Experiment[] = [
  ...[
    { direction: 'right', p: 0.95, expected: -44 },
    { direction: 'left', p: 0.05, expected: -82 },
  ].map(({ direction, p, expected }) =>
    defineExperiment({
      id: `SB-13.1-${direction}`,
      family: 'games',
      metric: `start-state value when ${direction} is chosen with probability 0.95`,
      expected,
      tol: { type: 'rel', value: 0.02 },
      source: `${SUTTON_BARTO}, example 13.1`,
      note: `text: less than −44 and −82; by the closed form ${corridorReturn(p).toFixed(2)}`,
      setup: { world: 'short corridor', right: p },
      run: (seed) => ({ value: fixedPolicyReturn(p, seed), reps: FIXED_POLICY_AGENTS }),
    }),
  ),
  defineExperiment({
    id: 'SB-13.1-reinforce',
    family: 'games',
    metric: 'mean return of an episode of REINFORCE with baseline, episodes 900 to 1000',
    expected: corridorReturn(OPTIMAL_RIGHT_PROBABILITY),
    tol: { type: 'band', lo: -12.5, hi: -11.6 },
    source: `${SUTTON_BARTO}, example 13.1 and figure 13.2`,
    note: 'text: the optimal policy "achieves a value of about −11.6", and with a good step size "the total reward per episode approaches the optimal value"; read as within 0.9 below it. α of the policy 2⁻⁹, of the baseline 2⁻⁶, as printed beside the curve',
    setup: { world: 'short corridor', algorithm: 'REINFORCE with baseline' },
    run(seed) {
      const scenario = reinforceScenario(WITH_BASELINE, seed);
      // Each step has a reward of -1, so the return is the negated length of an episode.
      return {
        value: -meanEpisodeLength(scenario, { from: 900, to: 1000 }),
        reps: REINFORCE_AGENTS,
        scenario,
      };
    },
  }),
  defineRanking({
    id: 'SB-13.2-baseline',
    family: 'games',
    metric: 'REINFORCE learns faster with a baseline than without',
    source: `${SUTTON_BARTO}, figure 13.2`,
    note: 'mean return over the first 500 episodes; α 2⁻⁹ with the baseline, 2⁻¹³ without, the best of each in the book',
    setup: { world: 'short corridor', algorithm: 'REINFORCE', baseline: [true, false] },
    run(seed) {
      const scenario = reinforceScenario(WITH_BASELINE, seed);
      const without = reinforceScenario(WITHOUT_BASELINE, seed);
      const [withBaseline, withoutBaseline] = [scenario, without].map((variant) =>
        meanEpisodeLength(variant, { from: 0, to: 500 }),
      );
      return {
        inOrder: withBaseline < withoutBaseline,
        reps: REINFORCE_AGENTS,
        scenario,
        reading: `−${withBaseline.toFixed(1)} against −${withoutBaseline.toFixed(1)}`,
      };
    },
  }),
];

/** Function approximation and policy gradients: mountain car and the short corridor with aliased states. */
export const approximationCases: readonly Experiment[] = [...carCases, ...corridorCases];
