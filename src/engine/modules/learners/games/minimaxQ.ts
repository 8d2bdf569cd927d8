import { number, type ValuesOf } from '../../../contract/params.ts';
import { filled } from '../../../contract/resumable.ts';
import { sampleIndex } from '../shared/actionSelection.ts';
import { type Context, readPartnerAction, stepsSinceReset } from '../shared/algorithm.ts';
import { timeBasedStepSize, updateLearningRates } from '../shared/learningRate.ts';
import { rlParams } from '../shared/params.ts';
import { qTableParams } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { explorationDecayParams, scheduledValue } from '../shared/schedule.ts';
import { rowIndex } from '../shared/tableLayout.ts';
import { agentDiscount } from '../shared/traits.ts';
import { BIASED_PENNIES, showStrategies } from './demos.ts';
import { worstCaseScene } from './worstCase.ts';
import { solveZeroSum, type ZeroSumSolution } from './zeroSum.ts';

const { alpha, gamma, firstValue, stepDecay, stepSpan, leastStep } = qTableParams;
const params = {
  alpha,
  stepSize: timeBasedStepSize,
  stepDecay,
  stepSpan,
  leastStep,
  gamma: { ...gamma, default: 0.9 },
  firstValue,
  epsilon: number({
    label: 'Exploration rate ε',
    help: 'Probability of a random action instead of one drawn from the minimax policy.',
    default: 0.2,
    min: 0,
    max: 1,
    step: 0.01,
    live: true,
  }),
  ...explorationDecayParams,
  ...rlParams,
};

/** Allows for rounding in the value of a game. */
const TIE_TOLERANCE = 1e-14;

export interface MinimaxQMemory {
  states: number;
  actions: number;
  /** The number of opponent actions, or 1 if the environment has no opponents. */
  opponentActions: number;
  /** Q(state, own action, opponent's action) by agent. */
  q: Float64Array;
  /** π(state, action) and V(state) by agent. */
  policy: Float64Array;
  value: Float64Array;
  /** By agent. */
  learningRates: Float64Array;
  /** Scratch space for one agent's policy. */
  probabilities: Float64Array;
}

/** An agent's Q-values in a state, indexed by own action × opponentActions + the opponent's action. */
function payoffMatrix(memory: MinimaxQMemory, agent: number, state: number): Float64Array {
  const start = rowIndex(memory, agent, state) * memory.opponentActions;
  return memory.q.subarray(start, start + memory.actions * memory.opponentActions);
}

/**
 * If several actions each guarantee the game's value, plays them equally often. The simplex method returns the first,
 * which an agent that has seen no reward yet would take in every state.
 */
function mixSafeActions(payoffs: Float64Array, columns: number, { row, value }: ZeroSumSolution): void {
  const floor = value - TIE_TOLERANCE * Math.max(1, Math.abs(value));
  const isSafe = (action: number): boolean => {
    for (let reply = 0; reply < columns; reply++) if (payoffs[action * columns + reply] < floor) return false;
    return true;
  };
  let ties = 0;
  for (let action = 0; action < row.length; action++) if (isSafe(action)) ties += 1;
  if (ties > 1)
    for (let action = 0; action < row.length; action++) row[action] = isSafe(action) ? 1 / ties : 0;
}

const agentEpsilon = (context: Context<ValuesOf<typeof params>>, agent: number): number => {
  const { epsilon, fading, decay, fadeSteps } = context.values;
  if (context.exploiting[agent]) return 0;
  return scheduledValue(
    fading,
    { initial: epsilon, min: 0, horizon: fadeSteps, factor: decay },
    stepsSinceReset(context, agent),
  );
};

/**
 * Minimax-Q, for two-player zero-sum Markov games. The agent learns Q for joint actions. After each update it
 * solves the state's matrix game by linear programming, which gives its policy π and the value V that later
 * updates bootstrap from.
 */
export const minimaxQ = defineRlLearner<typeof params, MinimaxQMemory>({
  id: 'minimax-q',
  label: 'Minimax-Q',
  summary:
    'Learns Q-values of joint actions and plays the mixed strategy with the best worst-case value in each state.',
  words: 'zero-sum Markov game, stochastic game, competitive MARL, self-play, Littman',
  source: 'Littman, Markov games as a framework for multi-agent reinforcement learning, ICML 1994, figure 1.',
  profile: { problem: 'twoPlayerGame' },
  demo: {
    topic: 'games',
    tagline: 'Learn the strategy that is safest against any opponent',
    values: { alpha: 0.05, epsilon: 0.4, decay: 0.995 },
    ...showStrategies(BIASED_PENNIES, {
      charts: ['learner.worstCase', 'environment.exploitability'],
      controls: ['learner.alpha', 'learner.epsilon', 'environment.game'],
      pace: 25,
    }),
  },
  strategy: 'policy',
  quantityName: 'Q',
  params,
  rules: {
    select: { when: 'Choosing', action: 'Draw an action from the maximin policy, or explore.' },
    update: {
      when: 'After a step',
      action: 'Update the value of the pair of actions, and solve for the policy with the best worst case.',
    },
  },
  metrics: [
    {
      id: 'worstCase',
      label: 'Learned worst-case payoff',
      short: 'Worst-case payoff',
      unit: '',
      help: 'What agent 0 expects in its present state against the opponent’s most harmful action: the minimax value V.',
      // Agent 0's values come first, so the index is its observed state.
      read: ({ value }, { play }) => value[Math.max(0, play.observe(0))],
    },
  ],
  *init(context) {
    const { play, host, values } = context;
    const states = play.stateCount();
    const actions = play.actionCount();
    const opponentActions = play.partner === null ? 1 : actions;
    const learningRates = new Float64Array(host.n);
    updateLearningRates(learningRates, context);
    return {
      states,
      actions,
      opponentActions,
      q: yield* filled(new Float64Array(host.n * states * actions * opponentActions), values.firstValue),
      policy: yield* filled(new Float64Array(host.n * states * actions), 1 / actions),
      value: yield* filled(new Float64Array(host.n * states), values.firstValue),
      learningRates,
      probabilities: new Float64Array(actions),
    };
  },
  beforeStep: (memory, context) => updateLearningRates(memory.learningRates, context),
  selectAction(memory, context, agent, state) {
    const { host } = context;
    const chance = host.chance.at(agent);
    if (chance.flip(agentEpsilon(context, agent))) return chance.below(memory.actions);
    const row = rowIndex(memory, agent, state);
    memory.probabilities.set(memory.policy.subarray(row, row + memory.actions));
    return sampleIndex(memory.probabilities, memory.actions, chance);
  },
  update(memory, context, agent, { state, action, reward, next, terminal }) {
    const { states, actions, opponentActions, policy, value } = memory;
    const reply = readPartnerAction(context, agent);
    if (reply < 0) return 0;
    const payoffs = payoffMatrix(memory, agent, state);
    const index = action * opponentActions + reply;
    const discount = agentDiscount(context, agent, context.values.gamma);
    const futureValue = terminal ? 0 : discount * value[agent * states + next];
    payoffs[index] += memory.learningRates[agent] * (reward + futureValue - payoffs[index]);
    // A diverged game cannot be solved. The caller reports it.
    if (!Number.isFinite(payoffs[index])) return payoffs[index];
    const solution = solveZeroSum(payoffs, actions, opponentActions);
    mixSafeActions(payoffs, opponentActions, solution);
    policy.set(solution.row, rowIndex(memory, agent, state));
    value[agent * states + state] = solution.value;
    return payoffs[index];
  },
  policy(memory, context, agent, state, into) {
    const row = rowIndex(memory, agent, state);
    const epsilon = agentEpsilon(context, agent);
    for (let i = 0; i < memory.actions; i++)
      into[i] = (1 - epsilon) * memory.policy[row + i] + epsilon / memory.actions;
  },
  // An action's value is its worst case.
  actionValues(memory, _context, agent, state, into) {
    const { actions, opponentActions, q } = memory;
    for (let action = 0; action < actions; action++) {
      const offset = (rowIndex(memory, agent, state) + action) * opponentActions;
      let worst = q[offset];
      for (let reply = 1; reply < opponentActions; reply++) worst = Math.min(worst, q[offset + reply]);
      into[action] = worst;
    }
  },
  stateValue: ({ states, value }, _context, agent, state) => value[agent * states + state],
  scene(memory, { play }, agent, observations) {
    if (play.partner === null) return null;
    const state = observations[agent];
    const row = rowIndex(memory, agent, state);
    return worstCaseScene(play, agent, {
      q: payoffMatrix(memory, agent, state),
      policy: [...memory.policy.subarray(row, row + memory.actions)],
      value: memory.value[agent * memory.states + state],
    });
  },
  reset({ states, actions, opponentActions, q, policy, value }, { values }, agent) {
    const policyWidth = states * actions;
    const qWidth = policyWidth * opponentActions;
    q.fill(values.firstValue, agent * qWidth, (agent + 1) * qWidth);
    policy.fill(1 / actions, agent * policyWidth, (agent + 1) * policyWidth);
    value.fill(values.firstValue, agent * states, (agent + 1) * states);
  },
  startWarnings: ({ partner }) =>
    partner === null ? ['This environment has no opponents, so minimax-Q reduces to Q-learning.'] : [],
});
