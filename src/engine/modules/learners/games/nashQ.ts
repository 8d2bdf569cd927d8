import { choice, type ValuesOf } from '../../../contract/params.ts';
import { filled } from '../../../contract/resumable.ts';
import { sampleIndex } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { agentExploration, explorationParams, scheduledExploration } from '../shared/exploration.ts';
import { timeBasedStepSize, updateLearningRates } from '../shared/learningRate.ts';
import { rlParams } from '../shared/params.ts';
import { qTableParams } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { agentDiscount } from '../shared/traits.ts';
import { chooseEquilibrium, type Equilibrium, type Selection } from './bimatrix.ts';
import { showStrategies } from './demos.ts';
import { stageGameScene } from './nashQScene.ts';

const { alpha, gamma, firstValue, stepDecay, stepSpan, leastStep } = qTableParams;
// Nash-Q always explores ε-greedily, so it has no choice of strategy, no temperature and no condition on ε.
const {
  exploration: _exploration,
  temperature: _temperature,
  epsilon: conditionalEpsilon,
  ...decayParams
} = explorationParams;
const { when: _when, ...epsilon } = conditionalEpsilon;
const params = {
  selection: choice<Selection>({
    label: 'Equilibrium selection',
    help: 'Which equilibrium both players use when there are several.',
    default: 'first',
    options: [
      {
        value: 'first',
        label: 'First',
        help: 'Pure equilibria in action order, then the mixed one.',
      },
      { value: 'second', label: 'Second', help: 'The next one in that order, if there is one.' },
      { value: 'best', label: 'Highest total payoff' },
    ],
    live: true,
  }),
  alpha,
  stepSize: timeBasedStepSize,
  stepDecay,
  stepSpan,
  leastStep,
  gamma,
  firstValue,
  epsilon,
  ...decayParams,
  ...rlParams,
};
type Values = ValuesOf<typeof params>;

interface Memory {
  states: number;
  actions: number;
  /** The agent’s estimates of its own and its opponent’s Q, by agent, state and both actions. */
  own: Float64Array;
  other: Float64Array;
  explorationRate: number;
  /** By agent. */
  learningRate: Float64Array;
  /** Scratch space for one agent's strategy. */
  probabilities: Float64Array;
}

/** The index in `own` and `other` of a joint action in a state. `reply` is the opponent’s action. */
const jointIndex = (memory: Memory, agent: number, state: number, action: number, reply: number): number =>
  ((agent * memory.states + state) * memory.actions + action) * memory.actions + reply;

/** Adds the parameters that the shared exploration schedule expects. ε-greedy ignores the temperature. */
const withEpsilonGreedy = <V extends Values>(context: Context<V>) => ({
  ...context,
  values: { ...context.values, exploration: 'epsilon', temperature: 1 },
});

/** The payoff matrices that an agent has learned for a state, with itself as the row player. */
function stageGame(memory: Memory, agent: number, state: number): { own: Float64Array; other: Float64Array } {
  const start = jointIndex(memory, agent, state, 0, 0);
  const end = start + memory.actions * memory.actions;
  return { own: memory.own.subarray(start, end), other: memory.other.subarray(start, end) };
}

const transpose = (matrix: Float64Array, size: number): Float64Array =>
  Float64Array.from(matrix, (_, index) => matrix[(index % size) * size + Math.floor(index / size)]);

const swapPlayers = ({ row, column, rowPayoff, columnPayoff }: Equilibrium): Equilibrium => ({
  row: column,
  column: row,
  rowPayoff: columnPayoff,
  columnPayoff: rowPayoff,
});

/**
 * Equilibrium of a state’s stage game with the agent as row player. It is selected from the view of the
 * lower-numbered player, so that both select the same one. In the result, `row` is the agent's mixed strategy and
 * `column` its opponent's.
 */
function stageEquilibrium(
  memory: Memory,
  { play, values }: Context<Values>,
  agent: number,
  state: number,
): Equilibrium {
  const { actions } = memory;
  const { own, other } = stageGame(memory, agent, state);
  const partner = play.partner?.(agent) ?? -1;
  if (partner < 0 || agent < partner)
    return chooseEquilibrium(own, other, actions, actions, values.selection);
  const rowPayoffs = transpose(other, actions);
  const columnPayoffs = transpose(own, actions);
  return swapPlayers(chooseEquilibrium(rowPayoffs, columnPayoffs, actions, actions, values.selection));
}

/**
 * The agent's part of the equilibrium, shared equally among actions that have the same payoffs for both players. It is
 * still an equilibrium, and keeps an agent that has seen no reward yet from always taking its first action.
 */
function equilibriumStrategy(
  memory: Memory,
  context: Context<Values>,
  agent: number,
  state: number,
): Float64Array {
  const { actions } = memory;
  const { own, other } = stageGame(memory, agent, state);
  const areAlike = (a: number, b: number): boolean => {
    for (let i = a * actions, j = b * actions; i < (a + 1) * actions; i++, j++)
      if (own[i] !== own[j] || other[i] !== other[j]) return false;
    return true;
  };
  const { row } = stageEquilibrium(memory, context, agent, state);
  return row.map((_, action) => {
    let total = 0;
    let count = 0;
    for (let twin = 0; twin < actions; twin++) {
      if (!areAlike(action, twin)) continue;
      total += row[twin];
      count += 1;
    }
    return total / count;
  });
}

/**
 * Nash-Q. An agent observes both players’ actions and rewards, and learns a joint-action Q-table for each.
 * The two tables define a stage game in every state. The agent plays its part of a Nash equilibrium of that
 * game, and bootstraps from the equilibrium payoffs of the next state.
 *
 * The paper finds equilibria with the Lemke–Howson algorithm. bimatrix.ts enumerates the pure ones, adds the
 * mixed one only in 2 × 2 games, and falls back on maximin strategies.
 */
export const nashQ = defineRlLearner<typeof params, Memory>({
  id: 'nash-q',
  label: 'Nash-Q',
  summary:
    'Each agent learns Q-values for both players and plays its part of a Nash equilibrium in each state.',
  words: 'Nash equilibrium, general-sum, stochastic game, game theory, MARL',
  source:
    'Hu & Wellman, Nash Q-learning for general-sum stochastic games, JMLR 4, 2003, table 1; exact for two actions each.',
  profile: { problem: 'twoPlayerGame' },
  demo: {
    topic: 'games',
    tagline: 'Learn both players’ payoffs and play an equilibrium',
    values: { alpha: 0.05, epsilon: 0.5, decay: 0.99 },
    // A general-sum game whose only equilibrium is mixed.
    ...showStrategies(
      {
        game: 'own',
        payoffs: [
          [3, 0],
          [0, 2],
        ],
        column: 'separate',
        columnPayoffs: [
          [1, 2],
          [3, 0],
        ],
        actions: 'Left, Right',
      },
      {
        charts: ['learner.equilibriumPayoff', 'environment.exploitability'],
        controls: ['learner.alpha', 'learner.epsilon', 'environment.game'],
        scaling: {
          measure: 'environment.exploitability',
          against: 'learner.rounds',
          from: 30,
          to: 1000,
          steps: 5,
          spacing: 'log',
          seconds: 1000,
        },
        pace: 30,
      },
    ),
  },
  strategy: 'policy',
  quantityName: 'Q',
  params,
  rules: {
    select: { when: 'Choosing', action: 'Play your part of an equilibrium of the learned game, or explore.' },
    update: {
      when: 'After a step',
      action: 'Move both players’ values towards their rewards plus the next state’s equilibrium values.',
    },
  },
  metrics: [
    {
      id: 'equilibriumPayoff',
      label: 'Learned equilibrium payoff',
      short: 'Equilibrium payoff',
      unit: '',
      help: 'What agent 0 expects from the equilibrium of the game that it has learned for its present state.',
      // `observe` is -1 while the agent does not act, and state 0 is used then.
      read: (memory, context) =>
        stageEquilibrium(memory, context, 0, Math.max(0, context.play.observe(0))).rowPayoff,
    },
  ],
  *init(context) {
    const { play, host, values } = context;
    const states = play.stateCount();
    const actions = play.actionCount();
    const size = host.n * states * actions * actions;
    const learningRate = new Float64Array(host.n);
    updateLearningRates(learningRate, context);
    return {
      states,
      actions,
      own: yield* filled(new Float64Array(size), values.firstValue),
      other: yield* filled(new Float64Array(size), values.firstValue),
      explorationRate: scheduledExploration(withEpsilonGreedy(context).values, 0),
      learningRate,
      probabilities: new Float64Array(actions),
    };
  },
  beforeStep(memory, context) {
    memory.explorationRate = scheduledExploration(withEpsilonGreedy(context).values, context.time);
    updateLearningRates(memory.learningRate, context);
  },
  selectAction(memory, context, agent, state) {
    const chance = context.host.chance.at(agent);
    if (chance.flip(agentExploration(memory.explorationRate, withEpsilonGreedy(context), agent)))
      return chance.below(memory.actions);
    memory.probabilities.set(equilibriumStrategy(memory, context, agent, state));
    return sampleIndex(memory.probabilities, memory.actions, chance);
  },
  updateJoint(memory, context, joint, checkValue) {
    const { play, values, frozen, host } = context;
    const { own, other, learningRate } = memory;
    for (let agent = 0; agent < host.n; agent++) {
      const partner = play.partner?.(agent) ?? -1;
      const haveBothActed = joint.action[agent] >= 0 && partner >= 0 && joint.action[partner] >= 0;
      if (!haveBothActed || frozen[agent]) continue;
      const index = jointIndex(memory, agent, joint.state[agent], joint.action[agent], joint.action[partner]);
      let ownFuture = 0;
      let otherFuture = 0;
      const isTerminal = joint.next[agent] < 0;
      if (!isTerminal) {
        const nextEquilibrium = stageEquilibrium(memory, context, agent, joint.next[agent]);
        const discount = agentDiscount(context, agent, values.gamma);
        ownFuture = discount * nextEquilibrium.rowPayoff;
        otherFuture = discount * nextEquilibrium.columnPayoff;
      }
      own[index] += learningRate[agent] * (joint.reward[agent] + ownFuture - own[index]);
      other[index] += learningRate[agent] * (joint.reward[partner] + otherFuture - other[index]);
      checkValue(agent, own[index]);
      checkValue(agent, other[index]);
    }
  },
  policy(memory, context, agent, state, into) {
    const strategy = equilibriumStrategy(memory, context, agent, state);
    const epsilon = agentExploration(memory.explorationRate, withEpsilonGreedy(context), agent);
    for (let i = 0; i < memory.actions; i++) into[i] = (1 - epsilon) * strategy[i] + epsilon / memory.actions;
  },
  actionValues(memory, context, agent, state, into) {
    const { column: opponentStrategy } = stageEquilibrium(memory, context, agent, state);
    const { actions, own } = memory;
    for (let i = 0; i < actions; i++) {
      into[i] = 0;
      for (let reply = 0; reply < actions; reply++)
        into[i] += opponentStrategy[reply] * own[jointIndex(memory, agent, state, i, reply)];
    }
  },
  stateValue: (memory, context, agent, state) => stageEquilibrium(memory, context, agent, state).rowPayoff,
  scene(memory, context, agent, observations) {
    if (context.play.partner === null) return null;
    const state = observations[agent];
    const equilibrium = stageEquilibrium(memory, context, agent, state);
    return stageGameScene(context.play, agent, stageGame(memory, agent, state), equilibrium);
  },
  reset({ states, actions, own, other }, { values }, agent) {
    const width = states * actions * actions;
    for (const table of [own, other]) table.fill(values.firstValue, agent * width, (agent + 1) * width);
  },
  startWarnings({ partner, actionCount }) {
    if (partner === null) return ['Nash-Q needs a two-player game and learns nothing in this environment.'];
    return actionCount() > 2
      ? [
          'With more than two actions, a game without a pure equilibrium is played with maximin strategies, which may not be an equilibrium.',
        ]
      : [];
  },
});
