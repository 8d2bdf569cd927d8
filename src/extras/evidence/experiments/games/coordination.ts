import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { JointActionMemory } from '../../../../engine/modules/learners/cooperative/jointAction.ts';
import { advanceToStep, startWorld } from '../../simulation.ts';
import type { Experiment, Outcome } from '../../types.ts';
import { defineExperiment, greedyAction, learnerMemory, rlScenario, rlState } from '../learning/runs.ts';

const PAPER =
  'Claus & Boutilier, The dynamics of reinforcement learning in cooperative multiagent systems, AAAI 1998';
/** Agents 2k and 2k + 1 play each other, and each pair is a replicate. */
const PAIRS = 500;

const commonPayoffGame = (payoffs: readonly (readonly number[])[]): JsonObject => ({
  id: 'matrix-game',
  game: 'own',
  payoffs,
  column: 'common',
});
const climbing = { id: 'matrix-game', game: 'climbing' };

/** A learner with Boltzmann exploration whose temperature decays exponentially. */
const boltzmannLearner = (
  id: string,
  { temperature, decay }: { temperature: number; decay: number },
): JsonObject => ({
  id,
  exploration: 'boltzmann',
  alpha: 0.1,
  gamma: 0,
  temperature,
  decay,
  least: 0.01,
});

/** The fraction of pairs for which a joint action is greedy after training, by the first and second agent's action. */
function greedyJointActionShares(
  environment: JsonObject,
  learner: JsonObject,
  plays: number,
  seed: number,
): number[][] {
  const world = startWorld(rlScenario(environment, learner, 2 * PAIRS, seed));
  advanceToStep(world, plays);
  const { actions } = learnerMemory<JointActionMemory>(world);
  const counts = Array.from({ length: actions }, () => new Array<number>(actions).fill(0));
  for (let pair = 0; pair < PAIRS; pair++)
    counts[greedyAction(world, 2 * pair)][greedyAction(world, 2 * pair + 1)] += 1;
  return counts.map((row) => row.map((count) => count / PAIRS));
}

/** The fraction of pairs that choose the same action at their 50th play. */
function measureCoordination(learnerId: string, seed: number): Outcome {
  const game = commonPayoffGame([
    [10, 0],
    [0, 10],
  ]);
  const scenario = rlScenario(
    game,
    boltzmannLearner(learnerId, { temperature: 16, decay: 0.9 }),
    2 * PAIRS,
    seed,
  );
  const world = startWorld(scenario);
  advanceToStep(world, 50);
  const { actions } = rlState(world);
  let coordinated = 0;
  for (let pair = 0; pair < PAIRS; pair++) if (actions[2 * pair] === actions[2 * pair + 1]) coordinated += 1;
  return { value: coordinated / PAIRS, reps: PAIRS, scenario };
}

/** The joint actions of the climbing game with a positive payoff. The first is optimal. */
const REWARDED_JOINT_ACTIONS = [
  [0, 0],
  [1, 1],
  [1, 2],
  [2, 2],
];

function measureClimbing(learnerId: string, seed: number): Outcome {
  const learner = boltzmannLearner(learnerId, { temperature: 10_000, decay: 0.995 });
  const shares = greedyJointActionShares(climbing, learner, 3000, seed);
  const reading = REWARDED_JOINT_ACTIONS.map(([a, b]) => `⟨${a}, ${b}⟩ ${shares[a][b].toFixed(2)}`).join(
    ', ',
  );
  return { value: shares[0][0], reps: PAIRS, scenario: rlScenario(climbing, learner, 2, seed), reading };
}

/** What independent and joint-action learners converge to in the coordination and climbing games. */
export const coordinationCases: readonly Experiment[] = [
  { id: 'q-learning', kind: 'independent' },
  { id: 'joint-action', kind: 'joint-action' },
].flatMap(({ id, kind }) => [
  defineExperiment({
    id: `CB98-coordination-${id}`,
    family: 'games',
    metric: `share of pairs of ${kind} learners that coordinate at interaction 50 of the coordination game`,
    expected: 1,
    tol: { type: 'ge', value: 0.9 },
    how: 'order',
    source: PAPER,
    note: 'text: "both JALs and ILs will converge to an equilibrium in this specific setting"; read as nine pairs in ten. Payoff 10 for the same action, 0 otherwise; T = 16 decaying by a factor of 0.9 per step',
    setup: { table: 'a0: 10, 0; a1: 0, 10', T: 16, decay: 0.9, learners: kind },
    run: (seed) => measureCoordination(id, seed),
  }),
  defineExperiment({
    id: `CB98-climbing-${id}`,
    family: 'games',
    metric: `share of pairs of ${kind} learners that converge to the optimal joint action of the climbing game`,
    expected: 0,
    tol: { type: 'le', value: 0.2 },
    how: 'order',
    source: PAPER,
    note: 'text: "in games with multiple equilibria, optimality of the “agreed upon” equilibrium is not assured"; read as at most one pair in five. T = 10 000 decaying by a factor of 0.995 per step, 3000 interactions',
    setup: { table: 'climbing', T: 10_000, decay: 0.995, learners: kind },
    run: (seed) => measureClimbing(id, seed),
  }),
]);
