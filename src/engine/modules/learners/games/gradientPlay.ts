import { choice, number } from '../../../contract/params.ts';
import type { Play } from '../../../contract/play.ts';
import type { MatrixScene } from '../../../contract/scene.ts';
import { sampleIndex } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { initialStrategyParam, rlParams } from '../shared/params.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { agentLearningRate } from '../shared/traits.ts';
import { actionNames, MAX_ACTIONS_SHOWN, numberCell, workingsScene } from '../shared/workings.ts';
import { chooseEquilibrium } from './bimatrix.ts';
import { changeCell } from './cells.ts';
import { showStrategies } from './demos.ts';
import { initialStrategy, projectOntoSimplex } from './mixedStrategies.ts';

const params = {
  step: number({
    label: 'Learning rate η',
    help: 'Step size along the gradient of the expected payoff.',
    default: 0.01,
    min: 0.00001,
    max: 1,
    scale: 'log',
    live: true,
  }),
  pace: choice({
    label: 'Variant',
    isDesign: true,
    help: 'Whether the learning rate depends on current performance.',
    default: 'even',
    options: [
      {
        value: 'even',
        label: 'Fixed rate (IGA)',
        help: 'Infinitesimal gradient ascent, which may cycle (Singh, Kearns & Mansour 2000).',
      },
      {
        value: 'wolf',
        label: 'Win or learn fast (WoLF)',
        help: 'Learns four times faster while doing worse than its equilibrium strategy would (Bowling & Veloso 2002).',
      },
    ],
    live: true,
  }),
  start: initialStrategyParam,
  ...rlParams,
};

/** WoLF multiplies the learning rate by this while an agent is losing. */
const LOSING_RATE_FACTOR = 4;

export interface GradientPlayMemory {
  actions: number;
  /** Each agent's mixed strategy: agents × actions. */
  strategies: Float64Array;
  /** Scratch space for one agent's strategy. */
  probabilities: Float64Array;
}

/** A view of one agent's mixed strategy. */
const strategyOf = ({ strategies, actions }: GradientPlayMemory, agent: number): Float64Array =>
  strategies.subarray(agent * actions, (agent + 1) * actions);

/**
 * Gradient ascent in matrix games (IGA and WoLF-IGA). Each agent knows the payoff matrix and its opponent's
 * mixed strategy, and moves its own strategy along the gradient of its expected payoff. WoLF compares against
 * an equilibrium strategy to decide whether the agent is losing. In a game with more than two actions and no pure
 * equilibrium, the maximin strategy stands in for it.
 */
export const gradientPlay = defineRlLearner<typeof params, GradientPlayMemory>({
  id: 'gradient-play',
  label: 'Gradient play',
  summary:
    'Each agent moves its mixed strategy along its payoff gradient against the opponent’s current strategy. In matching pennies, the strategies cycle.',
  words: 'IGA, WoLF, gradient ascent, learning in games',
  source:
    'Singh, Kearns & Mansour, UAI 2000 (IGA); Bowling & Veloso, Artificial Intelligence 136, 2002 (WoLF-IGA).',
  profile: { problem: 'matrixGame' },
  demo: {
    topic: 'games',
    tagline: 'Follow the payoff gradient, which can circle forever',
    values: {
      start: [
        [0.8, 0.2],
        [0.5, 0.5],
      ],
      step: 0.002,
    },
    ...showStrategies(
      { game: 'matching-pennies' },
      {
        charts: ['environment.exploitability', 'learner.gradient'],
        controls: ['learner.step', 'learner.pace', 'environment.game'],
        scaling: { measure: 'payoff' },
        pace: 150,
      },
    ),
  },
  strategy: 'gradient',
  quantityName: 'the probability',
  params,
  rules: {
    select: { when: 'Choosing', action: 'Draw an action from the policy’s probabilities.' },
    update: {
      when: 'After a step',
      action: 'Shift the probabilities in the direction that earns more against the opponent’s strategy.',
    },
  },
  metrics: [
    {
      id: 'gradient',
      label: 'Row player’s gradient',
      unit: '',
      help: 'Payoff of agent 0’s first action, less the mean of its other actions, against its opponent’s strategy.',
      read: (memory, { play }) => firstActionGradient(payoffsAgainstPartner(memory, play, 0)),
    },
  ],
  init({ play, host, values }) {
    const actions = play.actionCount();
    const strategies = new Float64Array(host.n * actions);
    for (let agent = 0; agent < host.n; agent++)
      strategies.set(initialStrategy(values.start, agent, actions, host.chance.at(agent)), agent * actions);
    return { actions, strategies, probabilities: new Float64Array(actions) };
  },
  beforeStep(memory, context) {
    const { play, host, values, time, frozen } = context;
    if (time === 0) return;
    // All agents update simultaneously, against their opponents' previous strategies.
    const previous = { ...memory, strategies: memory.strategies.slice() };
    for (let agent = 0; agent < host.n; agent++) {
      const partner = play.partner?.(agent) ?? -1;
      if (partner < 0 || frozen[agent] || !host.alive[agent] || !host.alive[partner]) continue;
      const own = strategyOf(previous, agent);
      const actionPayoffs = expectedPayoffs(play, agent, strategyOf(previous, partner));
      const learnsFast = values.pace === 'wolf' && isLosing(play, agent, partner, own, actionPayoffs);
      const rate = agentLearningRate(context, agent, values.step) * (learnsFast ? LOSING_RATE_FACTOR : 1);
      strategyOf(memory, agent).set(ascendGradient(own, actionPayoffs, rate));
    }
  },
  selectAction(memory, { host }, agent) {
    memory.probabilities.set(strategyOf(memory, agent));
    return sampleIndex(memory.probabilities, memory.actions, host.chance.at(agent));
  },
  // Learning takes place in `beforeStep`. This only reports the probability of the action taken.
  update: (memory, _context, agent, { action }) => memory.strategies[agent * memory.actions + action],
  policy: (memory, _context, agent, _state, into) => into.set(strategyOf(memory, agent)),
  scene: gradientScene,
  reset({ strategies, actions }, { values, host }, agent) {
    strategies.set(initialStrategy(values.start, agent, actions, host.chance.at(agent)), agent * actions);
  },
  startWarnings: ({ payoff }) =>
    payoff === null ? ['This environment has no payoff matrix, so strategies will not change.'] : [],
});

/** Each action's expected payoff against the opponent's mixed strategy. */
function expectedPayoffs(play: Play, agent: number, opponent: Float64Array): Float64Array {
  const payoffs = new Float64Array(opponent.length);
  for (let action = 0; action < payoffs.length; action++)
    for (let reply = 0; reply < opponent.length; reply++)
      payoffs[action] += opponent[reply] * (play.payoff?.(agent, action, reply) ?? 0);
  return payoffs;
}

const dot = (x: Float64Array, y: Float64Array): number => x.reduce((sum, value, i) => sum + value * y[i], 0);

/** Whether the strategy earns less against the opponent than an equilibrium strategy would. */
function isLosing(
  play: Play,
  agent: number,
  partner: number,
  own: Float64Array,
  actionPayoffs: Float64Array,
): boolean {
  const { length } = own;
  const ownPayoffs = new Float64Array(length * length);
  const partnerPayoffs = new Float64Array(length * length);
  for (let action = 0; action < length; action++)
    for (let reply = 0; reply < length; reply++) {
      ownPayoffs[action * length + reply] = play.payoff?.(agent, action, reply) ?? 0;
      partnerPayoffs[action * length + reply] = play.payoff?.(partner, reply, action) ?? 0;
    }
  const equilibrium = chooseEquilibrium(ownPayoffs, partnerPayoffs, length, length, 'first').row;
  return dot(own, actionPayoffs) < dot(equilibrium, actionPayoffs);
}

/**
 * One projected gradient step. With k actions whose payoffs are uᵢ, probability i changes by step × (uᵢ − the mean of
 * the others), which equals step × (uᵢ − the mean of all) × k / (k − 1). With two actions that is step × (u₁ − u₂).
 */
function ascendGradient(own: Float64Array, actionPayoffs: Float64Array, step: number): Float64Array {
  const { length } = own;
  if (length < 2) return own.slice();
  const mean = actionPayoffs.reduce((sum, value) => sum + value, 0) / length;
  return projectOntoSimplex(
    own.map((probability, i) => probability + (step * (actionPayoffs[i] - mean) * length) / (length - 1)),
  );
}

/** Empty if the agent has no opponent. */
function payoffsAgainstPartner(memory: GradientPlayMemory, play: Play, agent: number): Float64Array {
  const partner = play.partner?.(agent) ?? -1;
  if (partner < 0) return new Float64Array(0);
  return expectedPayoffs(play, agent, strategyOf(memory, partner));
}

/** The change that `ascendGradient` makes in the first action's probability, per unit of step size. */
function firstActionGradient([first, ...others]: Float64Array): number {
  return others.length > 0 ? first - others.reduce((sum, payoff) => sum + payoff) / others.length : 0;
}

function gradientScene(
  memory: GradientPlayMemory,
  { play }: Context<unknown>,
  shown: number,
): MatrixScene | null {
  const partner = play.partner?.(shown) ?? -1;
  if (partner < 0 || play.payoff === null || memory.actions > MAX_ACTIONS_SHOWN) return null;
  const names = actionNames(play);
  return workingsScene({
    label: 'Gradient',
    caption: 'each shifts towards what pays more against the other’s strategy',
    columns: [...names.map((name) => `${name} pays`), `Gradient for ${names[0]}`],
    rows: [shown, partner].map((agent) => {
      const payoffs = payoffsAgainstPartner(memory, play, agent);
      const cells = Array.from(payoffs, (payoff) => numberCell(payoff));
      return {
        agent,
        cells: [...cells, changeCell(firstActionGradient(payoffs))],
      };
    }),
  });
}
