/**
 * Compares learned values with true ones. In the random walk, an agent steps left or right until it leaves a row of
 * states, and earns 1 if it leaves on the right. A state's true value is thus the probability of that exit.
 */
import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import { parseMap } from '../../../../engine/modules/environments/rl/gridWorld/formula.ts';
import type { QTable } from '../../../../engine/modules/learners/shared/qTable.ts';
import { actionValue, gridProcess, optimalValues } from '../../theory/valueIteration.ts';
import type { Experiment, Outcome } from '../../types.ts';
import { runFor, startWorld } from '../../simulation.ts';
import {
  defineExperiment,
  defineRanking,
  learnerMemory,
  meanByEpisode,
  rlScenario,
  SUTTON_BARTO,
} from './runs.ts';

const EPISODES = 100;
const STATES = 5;
/** Each agent learns on its own, and so is a replicate. */
const AGENTS = 400;

/** With one action, Q-learning is TD(0), and n-step SARSA with a very large n is constant-α Monte Carlo. */
const td0 = (alpha: number): JsonObject => ({ id: 'q-learning', alpha, gamma: 1, firstValue: 0.5 });
const monteCarlo = (alpha: number): JsonObject => ({
  id: 'n-step-sarsa',
  stepsBack: 100,
  alpha,
  gamma: 1,
  firstValue: 0.5,
});

const randomWalkScenario = (learner: JsonObject, seed: number): JsonObject =>
  rlScenario({ id: 'random-walk', states: STATES }, learner, AGENTS, seed);

/** The RMS error of an agent's five state values against the true values i/6. */
function rmsError(q: Float64Array, agent: number): number {
  let squares = 0;
  for (let i = 0; i < STATES; i++) squares += (q[agent * STATES + i] - (i + 1) / (STATES + 1)) ** 2 / STATES;
  return Math.sqrt(squares);
}

/** The RMS error after each of the first 100 episodes, averaged over agents. */
function errorCurve(world: World): Float64Array {
  const { q } = learnerMemory<QTable>(world);
  return meanByEpisode(world, EPISODES, (agent) => rmsError(q, agent));
}

/** Three rows, with the start S, the goal G, a wall # and a cliff C. It is small enough to explore fully. */
const SMALL_MAP = '...G/.#.C/S...';
const DISCOUNT = 0.9;

/** Learned values against true ones: the random walk and exact dynamic programming. */
export const predictionCases: readonly Experiment[] = [
  defineRanking({
    id: 'SB-6.2-td-beats-mc',
    family: 'games',
    metric:
      'RMS error over episodes 1 to 100 of the random walk: TD(0) with its best α below Monte Carlo with its best α',
    source: `${SUTTON_BARTO}, example 6.2, right-hand plot`,
    note: 'α of TD: 0.05, 0.1, 0.15; of Monte Carlo: 0.01, 0.02, 0.03, 0.04, as in the plot. Text: "the TD method was consistently better than the MC method on this task"',
    setup: { world: 'random walk, 5 states', methods: ['TD(0)', 'constant-α MC'] },
    run(seed) {
      const meanError = (learner: JsonObject): number =>
        errorCurve(startWorld(randomWalkScenario(learner, seed))).reduce((sum, x) => sum + x, 0) / EPISODES;
      const td = Math.min(...[0.05, 0.1, 0.15].map((alpha) => meanError(td0(alpha))));
      const mc = Math.min(...[0.01, 0.02, 0.03, 0.04].map((alpha) => meanError(monteCarlo(alpha))));
      return {
        inOrder: td < mc,
        reps: AGENTS,
        scenario: randomWalkScenario(td0(0.1), seed),
        reading: `${td.toFixed(4)} against ${mc.toFixed(4)}`,
      };
    },
  }),
  defineRanking({
    id: 'SB-6.2-td-large-step',
    family: 'games',
    metric:
      'RMS error of TD(0) after 100 episodes: α = 0.15 ends above α = 0.05, though it falls faster at first',
    source: `${SUTTON_BARTO}, example 6.2, right-hand plot`,
    setup: { world: 'random walk, 5 states', alpha: [0.15, 0.05] },
    run(seed) {
      const [large, small] = [0.15, 0.05].map((alpha) =>
        errorCurve(startWorld(randomWalkScenario(td0(alpha), seed))),
      );
      return {
        inOrder: large[9] < small[9] && large[EPISODES - 1] > small[EPISODES - 1],
        reps: AGENTS,
        reading: `after 10: ${large[9].toFixed(3)} and ${small[9].toFixed(3)}; after 100: ${large[EPISODES - 1].toFixed(3)} and ${small[EPISODES - 1].toFixed(3)}`,
      };
    },
  }),
  ...['q-learning', 'double-q', 'q-lambda', 'dyna-q'].map((id) =>
    defineExperiment({
      id: `DP-${id}`,
      family: 'games',
      metric: `largest error of ${id} under full exploration against value iteration, all states and actions of a 3 × 4 grid`,
      expected: 0,
      tol: { type: 'abs', value: 1e-3 },
      kind: 'closed form',
      source: 'Bellman 1957, by exact value iteration; Watkins & Dayan 1992 (convergence of Q-learning)',
      setup: { world: SMALL_MAP, algorithm: id, gamma: DISCOUNT },
      run: (seed) => compareWithValueIteration(id, seed),
    }),
  ),
];

function compareWithValueIteration(id: string, seed: number): Outcome {
  const rewards = { step: -1, goal: 10, fall: -5 };
  const map = parseMap(SMALL_MAP);
  const process = gridProcess(map, rewards);
  const values = optimalValues(process, DISCOUNT);
  const learner = {
    id,
    alpha: 0.2,
    gamma: DISCOUNT,
    epsilon: 1,
    ...(id === 'q-lambda' ? { lambda: 0.5 } : {}),
  };
  const scenario = rlScenario(
    { id: 'grid-world', board: 'own', map: SMALL_MAP, ...rewards },
    learner,
    1,
    seed,
  );
  const world = runFor(scenario, 60_000);
  const { q } = learnerMemory<QTable>(world);
  let largestError = 0;
  for (let state = 0; state < process.states; state++) {
    // The agent acts only in empty cells and at the start.
    if (map.cells[state] !== 0 && state !== map.start) continue;
    for (let action = 0; action < process.actions; action++) {
      const learned = q[state * process.actions + action];
      const exact = actionValue(process, values, state, action, DISCOUNT);
      largestError = Math.max(largestError, Math.abs(learned - exact));
    }
  }
  return { value: largestError, reps: 1, scenario };
}
