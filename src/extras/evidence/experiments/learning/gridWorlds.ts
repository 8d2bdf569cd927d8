import type { JsonObject } from '../../../../engine/contract/values.ts';
import { boards, parseMap } from '../../../../engine/modules/environments/rl/gridWorld/formula.ts';
import type { QTable } from '../../../../engine/modules/learners/shared/qTable.ts';
import { greedySteps, gridProcess } from '../../theory/valueIteration.ts';
import type { Experiment, Outcome } from '../../types.ts';
import { startWorld } from '../../simulation.ts';
import {
  defineExperiment,
  defineRanking,
  episodeReturns,
  learnerMemory,
  learningCurve,
  meanBetween,
  rlScenario,
  SUTTON_BARTO,
} from './runs.ts';

/** Each agent learns alone, and is a replicate. */
const CLIFF_AGENTS = 50;
const MAZE_AGENTS = 60;
/** Ends a run whose episodes never finish. */
const MAX_SECONDS = 3e6;

const cliff = { id: 'grid-world', board: 'cliff' };
const cliffLearner = (id: string, overrides: JsonObject = {}): JsonObject => ({
  id,
  alpha: 0.5,
  gamma: 1,
  epsilon: 0.1,
  ...overrides,
});

/**
 * The mean length of the agents' greedy paths after training. A path that loops counts as 48, the grid size.
 */
function meanGreedyPathLength(scenario: JsonObject, episodes: number): number {
  const world = startWorld(scenario);
  const { episodes: finished } = episodeReturns(world);
  world.advance(MAX_SECONDS, Infinity, () => finished.every((count) => count >= episodes));
  const map = parseMap(boards.cliff.map);
  const process = gridProcess(map, boards.cliff);
  const { q } = learnerMemory<QTable>(world);
  let sum = 0;
  for (let agent = 0; agent < world.n; agent++) {
    const offset = agent * process.states * process.actions;
    const steps = greedySteps(
      process,
      map.start,
      (state, action) => q[offset + state * process.actions + action],
    );
    sum += Math.min(steps, process.states) / world.n;
  }
  return sum;
}

const cliffCases: readonly Experiment[] = [
  defineRanking({
    id: 'SB-6.4-paths',
    family: 'games',
    metric: 'Q-learning walks the optimal path of 13 steps beside the cliff, SARSA a longer and safer one',
    source: `${SUTTON_BARTO}, example 6.6, drawing of the two paths`,
    note: 'greedy paths after 1000 episodes, the mean over 50 agents; Q-learning within half a step of 13, SARSA above 14',
    setup: { world: 'cliff', algorithms: ['Q-learning', 'SARSA'], eps: 0.1, alpha: 0.5, episodes: 1000 },
    run(seed) {
      const optimal = meanGreedyPathLength(
        rlScenario(cliff, cliffLearner('q-learning'), CLIFF_AGENTS, seed),
        1000,
      );
      const scenario = rlScenario(cliff, cliffLearner('sarsa', { alpha: 0.1 }), CLIFF_AGENTS, seed);
      const safe = meanGreedyPathLength(scenario, 1000);
      return {
        inOrder: Math.abs(optimal - 13) < 0.5 && safe > 14,
        reps: CLIFF_AGENTS,
        scenario,
        reading: `${optimal.toFixed(2)} and ${safe.toFixed(2)} steps; α = 0.1 for SARSA, whose paths at α = 0.5 depend on its most recent falls`,
      };
    },
  }),
];

const mazeScenario = (planning: number, seed: number): JsonObject =>
  rlScenario(
    { id: 'grid-world', board: 'maze' },
    { id: 'dyna-q', alpha: 0.1, gamma: 0.95, epsilon: 0.1, planning },
    MAZE_AGENTS,
    seed,
  );

const MAZE_EPISODES = 50;
/** The planning steps of the book's fastest learner. Its last ten episodes define the final length. */
const MOST_PLANNING = 50;
const NEAR_OPTIMAL_FACTOR = 1.5;

/** The first episode, counting from 1, whose mean length is near the final length. NaN if none is. */
export function episodesToLearn(lengths: Float64Array, finalLength: number): number {
  const index = lengths.findIndex((length) => length <= NEAR_OPTIMAL_FACTOR * finalLength);
  return index < 0 ? Number.NaN : index + 1;
}

function learnMaze(planning: number, seed: number): number {
  const episodeLengths = (steps: number) =>
    learningCurve(startWorld(mazeScenario(steps, seed)), MAZE_EPISODES);
  const finalLength = meanBetween(episodeLengths(MOST_PLANNING), MAZE_EPISODES - 10, MAZE_EPISODES);
  return episodesToLearn(episodeLengths(planning), finalLength);
}

/** `planning` is the number of planning steps, and `lo` to `hi` the accepted number of episodes. */
const planningCase = ({
  planning,
  expected,
  lo,
  hi,
}: Record<'planning' | 'expected' | 'lo' | 'hi', number>): Experiment =>
  defineExperiment({
    id: `SB-8.2-planning-${planning}`,
    family: 'games',
    metric: `episodes until Dyna-Q with n = ${planning} solves the maze near-optimally`,
    expected,
    tol: { type: 'band', lo, hi },
    source: `${SUTTON_BARTO}, example 8.1, figure 8.2`,
    note: `text: "the nonplanning agent took about 25 episodes to reach (ε-)optimal performance, whereas the n = 5 agent took about five episodes, and the n = 50 agent took only three episodes"; near-optimal is read as at most 1.5 times the final episode length, mean of 60 runs; band ${lo} to ${hi}`,
    setup: { world: 'Dyna maze', algorithm: 'Dyna-Q', planning, alpha: 0.1, eps: 0.1, gamma: 0.95 },
    run: (seed) => ({
      value: learnMaze(planning, seed),
      reps: MAZE_AGENTS,
      scenario: mazeScenario(planning, seed),
    }),
  });

function firstEpisode(seed: number): Outcome {
  const scenario = { ...mazeScenario(5, seed), agents: 400 };
  return { value: learningCurve(startWorld(scenario), 1)[0], reps: 400, scenario };
}

const dynaCases: readonly Experiment[] = [
  planningCase({ planning: 0, expected: 25, lo: 15, hi: 35 }),
  planningCase({ planning: 5, expected: 5, lo: 4, hi: 7 }),
  planningCase({ planning: 50, expected: 3, lo: 2, hi: 4 }),
  defineExperiment({
    id: 'SB-8.2-first',
    family: 'games',
    metric: 'steps of the first episode in the Dyna maze',
    expected: 1700,
    tol: { type: 'band', lo: 1400, hi: 2000 },
    source: `${SUTTON_BARTO}, example 8.1`,
    note: 'text: about 1700 steps in the first episode for all n; the means of 30 runs there scatter by about 20 %',
    setup: { world: 'Dyna maze', algorithm: 'Dyna-Q', planning: 5 },
    run: (seed) => ({
      ...firstEpisode(seed),
      reading:
        'Until the goal is reached, all values are 0 and ties are broken uniformly, so the first episode is a random walk: 869 steps by exact hitting times (the row DP-maze-first). The maze is the book’s, so its 1700 probably comes from another tie-breaking rule.',
    }),
  }),
  defineExperiment({
    id: 'DP-maze-first',
    family: 'games',
    metric: 'steps of the first episode in the Dyna maze, a random walk',
    expected: 868.7254270757926,
    tol: { type: 'stat', sd: 850, se_ref: 0, z: 4, bias: 0, min_reps: 400 },
    kind: 'closed form',
    source: 'exact hitting time of the random walk on the maze, by policy evaluation',
    setup: { world: 'Dyna maze', algorithm: 'Dyna-Q', planning: 5 },
    run: firstEpisode,
  }),
];

/** Cliff walking and the Dyna maze. */
export const gridWorldCases: readonly Experiment[] = [...cliffCases, ...dynaCases];
