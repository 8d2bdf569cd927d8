/**
 * Trains pairs of agents by value factorization (VDN or QMIX), and reads the joint values Q_tot that they
 * learn.
 */
import type { Play } from '../../../../engine/contract/play.ts';
import { atOnce } from '../../../../engine/contract/resumable.ts';
import type { JsonObject } from '../../../../engine/contract/values.ts';
import { jointValue, type QmixMemory } from '../../../../engine/modules/learners/cooperative/qmix/index.ts';
import type { QTable } from '../../../../engine/modules/learners/shared/qTable.ts';
import { runFor } from '../../simulation.ts';
import { learnerMemory, rlScenario } from '../learning/runs.ts';

/** Pairs per world. Each is a replicate. */
export const PAIRS = 40;
export const TWO_STEP = { id: 'two-step-game' };
/** States of the two-step game, named as in the QMIX paper. In 2B the best payoff needs both agents. */
export const STATE_1 = 0;
export const STATE_2B = 2;

export const createScenario = (
  environment: JsonObject,
  learner: JsonObject,
  agents: number,
  seed: number,
  topology = 'complete',
): JsonObject => ({
  ...rlScenario(environment, learner, agents, seed),
  topology: { id: topology },
  network: { id: 'constant', meanSeconds: 0.3 },
});

/** A learner that always explores, as in the paper (ε = 1, γ = 0.99). */
const fullyExploring = (id: string, alpha: number): JsonObject => ({
  id,
  alpha,
  epsilon: 1,
  gamma: 0.99,
  ...(id === 'qmix' ? { width: 4 } : {}),
});

export interface TrainedPairs {
  actions: number;
  /** A pair's Q_tot for the joint action (a, b) in a state. */
  value: (pair: number, state: number, a: number, b: number) => number;
  scenario: JsonObject;
}

interface Training {
  id: 'vdn' | 'qmix';
  /** The learning rate. */
  alpha: number;
  steps: number;
}

export function trainPairs(
  environment: JsonObject,
  { id, alpha, steps }: Training,
  seed: number,
): TrainedPairs {
  const learner = fullyExploring(id, alpha);
  const scenario = createScenario(environment, learner, 2 * PAIRS, seed);
  const world = runFor(scenario, steps);
  const memory = learnerMemory<QmixMemory>(world);
  const play = world.layer('learner')?.host.play as Play;
  const agentValue = (table: QTable, agent: number, state: number, action: number): number =>
    table.q[(agent * table.states + state) * table.actions + action];
  const value = (pair: number, state: number, a: number, b: number): number => {
    const [first, second] = [2 * pair, 2 * pair + 1];
    // VDN adds the agents' values, and QMIX passes them through its mixing network.
    if (id !== 'qmix') return agentValue(memory, first, state, a) + agentValue(memory, second, state, b);
    const states = new Int32Array(world.n).fill(state);
    const actions = new Int32Array(world.n);
    actions[first] = a;
    actions[second] = b;
    return atOnce(jointValue(memory, play, first, [first, second], states, actions));
  };
  return { actions: memory.actions, value, scenario: createScenario(environment, learner, 2, seed) };
}

/** Q_tot of every joint action in a state, averaged over pairs. */
export function meanJointValues({ actions, value }: TrainedPairs, state: number): number[][] {
  const mean = (a: number, b: number): number => {
    let sum = 0;
    for (let pair = 0; pair < PAIRS; pair++) sum += value(pair, state, a, b);
    return sum / PAIRS;
  };
  return Array.from({ length: actions }, (_, a) => Array.from({ length: actions }, (_cell, b) => mean(a, b)));
}

function greedyJointAction({ actions, value }: TrainedPairs, pair: number, state: number): [number, number] {
  let best: [number, number] = [0, 0];
  for (let a = 0; a < actions; a++)
    for (let b = 0; b < actions; b++)
      if (value(pair, state, a, b) > value(pair, state, ...best)) best = [a, b];
  return best;
}

/** The true payoff of the joint action with the highest value in `table`. */
export function greedyPayoff(
  table: readonly (readonly number[])[],
  payoffs: readonly (readonly number[])[],
): number {
  const values = table.flat();
  return payoffs.flat()[values.indexOf(Math.max(...values))];
}

/** In the first step, the first agent chooses game A (action 0), which always pays the same, or game B. */
const GAME_A_PAYOFF = 7;
const GAME_B_PAYOFFS = [
  [0, 1],
  [1, 8],
];

/** The mean return of the pairs' greedy policies in the two-step game. */
export function twoStepReturn(pairs: TrainedPairs): number {
  let sum = 0;
  for (let pair = 0; pair < PAIRS; pair++) {
    const [chosen] = greedyJointAction(pairs, pair, STATE_1);
    const [a, b] = greedyJointAction(pairs, pair, STATE_2B);
    sum += chosen === 0 ? GAME_A_PAYOFF : GAME_B_PAYOFFS[a][b];
  }
  return sum / PAIRS;
}
