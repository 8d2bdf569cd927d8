/**
 * Helpers with which the reinforcement learning experiments set up runs and read what the agents have
 * learned.
 */
import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import type { Returns } from '../../../../engine/modules/environments/rl/episodeReturns.ts';
import {
  expectedValues,
  type JointActionMemory,
} from '../../../../engine/modules/learners/cooperative/jointAction.ts';
import type { QTable } from '../../../../engine/modules/learners/shared/qTable.ts';
import type { RlState } from '../../../../engine/modules/learners/shared/state.ts';
import { layerState } from '../../layerState.ts';
import type { Case, Experiment, Outcome } from '../../types.ts';
import { defaultScenario } from '../../simulation.ts';

export const SUTTON_BARTO = 'Sutton & Barto, Reinforcement Learning, 2nd edition, 2018';

/** Agents on a complete graph. Unless the learner shares experience, each agent is an independent replicate. */
export const rlScenario = (
  environment: JsonObject,
  learner: JsonObject,
  agents: number,
  seed: number,
): JsonObject => ({
  ...defaultScenario,
  seed,
  agents,
  network: { id: 'constant', meanSeconds: 0.1 },
  protocol: { id: 'broadcast' },
  environment,
  learner,
});

export const episodeReturns = (world: World): Returns => layerState<Returns>(world, 'environment');

export const rlState = (world: World): RlState<unknown> => layerState<RlState<unknown>>(world, 'learner');

/** The learning algorithm's own tables. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller names the algorithm's memory type
export function learnerMemory<M>(world: World): M {
  const { memory } = layerState<RlState<M>>(world, 'learner');
  if (memory === null) throw new RangeError('the environment has no actions and rewards');
  return memory;
}

/** An agent's first greedy action in a stateless game, for Q-table and joint-action learners. */
export function greedyAction(world: World, agent: number): number {
  const memory = learnerMemory<QTable | JointActionMemory>(world);
  const values = new Float64Array(memory.actions);
  if ('counts' in memory) expectedValues(memory, agent, 0, values);
  else values.set(memory.q.subarray(agent * memory.actions, (agent + 1) * memory.actions));
  return values.indexOf(Math.max(...values));
}

/** The run is abandoned if its episodes have not ended by this time. */
const MAX_SECONDS = 3e6;

/**
 * Runs the world until every agent has ended `count` episodes. `read` is called whenever an agent has just ended
 * one, and the result holds its mean over the agents for each episode.
 */
export function meanByEpisode(world: World, count: number, read: (agent: number) => number): Float64Array {
  const means = new Float64Array(count);
  const recorded = new Int32Array(world.n);
  const { episodes } = episodeReturns(world);
  const isComplete = (): boolean => recorded.every((done) => done >= count);
  // The stop condition is called after every event, so it can watch for episodes that end.
  world.advance(MAX_SECONDS, Infinity, () => {
    for (let agent = 0; agent < world.n; agent++) {
      const episode = recorded[agent];
      if (episode >= episodes[agent]) continue;
      if (episode < count) means[episode] += read(agent) / world.n;
      recorded[agent] += 1;
    }
    return isComplete();
  });
  if (!isComplete()) throw new RangeError(`not all agents finish ${count} episodes`);
  return means;
}

/** Runs the world and returns the length of each of the first `count` episodes, averaged over agents. */
export function learningCurve(world: World, count: number): Float64Array {
  const { lastSteps } = episodeReturns(world);
  return meanByEpisode(world, count, (agent) => lastSteps[agent]);
}

/** The mean of the entries from `from` up to but excluding `to`. */
export const meanBetween = (values: ArrayLike<number>, from: number, to: number): number => {
  let total = 0;
  for (let i = from; i < to; i++) total += values[i];
  return total / (to - from);
};

type ExperimentSpec = Pick<Case, 'id' | 'family' | 'metric' | 'expected' | 'tol' | 'source'> &
  Partial<Pick<Case, 'note' | 'how' | 'kind'>> & {
    /** The setup as the evidence table shows it. */
    setup: JsonObject;
    run: (seed: number) => Outcome;
  };

/** An experiment that chooses its own number of replicates. */
export const defineExperiment = ({
  setup,
  run,
  how = 'engine',
  kind = 'published',
  ...rest
}: ExperimentSpec): Experiment => ({
  ...rest,
  how,
  kind,
  scenario: setup,
  run: ({ seed }) => run(seed),
});

type RankingSpec = Omit<ExperimentSpec, 'expected' | 'tol' | 'how' | 'run'> & {
  run: (seed: number) => Omit<Outcome, 'value'> & { inOrder: boolean };
};

/** An experiment whose `metric` states an order, which the simulation either keeps or does not. */
export const defineRanking = ({ run, ...spec }: RankingSpec): Experiment =>
  defineExperiment({
    ...spec,
    expected: true,
    tol: { type: 'order' },
    how: 'order',
    run(seed) {
      const outcome = run(seed);
      return { value: outcome.inOrder, ...outcome };
    },
  });
