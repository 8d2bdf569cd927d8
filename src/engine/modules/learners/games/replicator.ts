import { formatShare } from '../../../contract/format.ts';
import { choice, integer, type ValuesOf } from '../../../contract/params.ts';
import type { Play } from '../../../contract/play.ts';
import type { MatrixScene } from '../../../contract/scene.ts';
import { sampleIndex } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { initialStrategyParam, rlParams } from '../shared/params.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { actionNames, MAX_ACTIONS_SHOWN, numberCell, textCell, workingsScene } from '../shared/workings.ts';
import { changeCell } from './cells.ts';
import { showStrategies } from './demos.ts';
import { initialStrategy } from './mixedStrategies.ts';

const MAX_SUBSTEPS = 1000;
/** Large payoffs get further substeps. Frequencies that still move after this many in one step would stall the run. */
const MAX_MOVING_SUBSTEPS = 100_000;

const params = {
  population: choice({
    label: 'Populations',
    help: 'Which strategy fitness is evaluated against.',
    default: 'two',
    options: [
      { value: 'two', label: 'Two', help: 'Each player’s strategy evolves against the opponent’s.' },
      { value: 'one', label: 'One', help: 'Each agent’s strategy evolves against itself.' },
    ],
  }),
  start: initialStrategyParam,
  substeps: integer({
    label: 'Integration substeps',
    help: 'Runge–Kutta steps per environment step, or more if large payoffs need them. One simulated second is one time unit of the dynamics.',
    default: 10,
    min: 1,
    max: MAX_SUBSTEPS,
    scale: 'log',
  }),
  ...rlParams,
};

export interface ReplicatorMemory {
  actions: number;
  /** The frequency of each action in each agent's population: agents × actions. */
  strategies: Float64Array;
  /** The initial frequencies, for resets. */
  initial: Float64Array;
  /** Scratch space for one agent's frequencies. */
  probabilities: Float64Array;
}

/** A view of the action frequencies in one agent's population. */
const frequenciesOf = ({ strategies, actions }: ReplicatorMemory, agent: number): Float64Array =>
  strategies.subarray(agent * actions, (agent + 1) * actions);

/**
 * Replicator dynamics. Each agent stands for a population whose action frequencies follow ẋᵢ = xᵢ (uᵢ − ū),
 * where uᵢ is the payoff of action i and ū the mean payoff. The equation is integrated from the payoff
 * matrix; the actions that agents sample do not affect it.
 */
export const replicator = defineRlLearner<typeof params, ReplicatorMemory>({
  id: 'replicator',
  label: 'Replicator dynamics',
  summary: 'Each strategy’s frequency grows in proportion to its payoff above the population average.',
  words: 'evolutionary game theory, EGT, ESS, evolution',
  source:
    'Taylor & Jonker 1978; Hofbauer & Sigmund, Evolutionary Games and Population Dynamics, 1998, chapters 7 and 10.',
  profile: { problem: 'matrixGame' },
  demo: {
    topic: 'games',
    tagline: 'Strategies that earn more than average spread',
    values: {
      population: 'one',
      start: [[0.85, 0.1, 0.05]],
      roundSeconds: 0.05,
      substeps: 2,
    },
    // A win pays more than a loss costs, so the population spirals into the equilibrium.
    ...showStrategies(
      {
        game: 'own',
        payoffs: [
          [0, -1, 1.3],
          [1.3, 0, -1],
          [-1, 1.3, 0],
        ],
        column: 'symmetric',
        actions: 'Rock, Paper, Scissors',
      },
      {
        charts: ['learner.fitness', 'environment.exploitability'],
        controls: ['environment.game', 'learner.population', 'agents'],
        scaling: { measure: 'payoff' },
        pace: 4,
      },
    ),
  },
  quantityName: 'the frequency',
  params,
  rules: {
    select: { when: 'Choosing', action: 'Draw an action from the policy’s probabilities.' },
    update: {
      when: 'After a step',
      action: 'Grow the share of actions that earn more than the mean, and shrink the others.',
    },
  },
  metrics: [
    {
      id: 'fitness',
      label: 'Mean fitness',
      unit: '',
      help: 'Mean payoff in the population of agent 0. Actions that earn more than this spread.',
      read: (memory, context) => readPopulation(memory, context, 0)?.mean ?? 0,
    },
  ],
  init({ play, host, values }) {
    const actions = play.actionCount();
    const strategies = new Float64Array(host.n * actions);
    for (let agent = 0; agent < host.n; agent++) {
      strategies.set(initialStrategy(values.start, agent, actions, host.chance.at(agent)), agent * actions);
    }
    return { actions, strategies, initial: strategies.slice(), probabilities: new Float64Array(actions) };
  },
  *beforeStep(memory, context) {
    const { play, host, values, time, frozen } = context;
    if (time === 0) return;
    // A frequency changes at a relative rate of up to the largest gap between two payoffs. A substep much longer than
    // the inverse of that overshoots 0, which makes an action extinct.
    const gap = measurePayoffGap(play, host.n);
    const substeps = Math.max(values.substeps, Math.ceil(values.roundSeconds * gap));
    const step = values.roundSeconds / substeps;
    for (let agent = 0; agent < host.n; agent++) {
      const partner = findOpponent(context, agent);
      // A pair is integrated together, when its lower id comes up. This also skips an agent without an opponent (-1).
      if (partner >= agent && host.alive[agent] && host.alive[partner])
        for (let substep = 0; substep < substeps; substep++) {
          if (substep === MAX_MOVING_SUBSTEPS)
            throw new RangeError(
              `learner.roundSeconds: ${values.roundSeconds} with payoffs that differ by ${gap}; expected a product of at most ${MAX_MOVING_SUBSTEPS}. Divide all payoffs by one number, which only slows the dynamics`,
            );
          // Frequencies at rest stay there for the remaining substeps.
          if (!rungeKuttaStep(memory, play, agent, partner, step, frozen)) break;
          yield;
        }
    }
  },
  selectAction(memory, { host }, agent) {
    memory.probabilities.set(frequenciesOf(memory, agent));
    return sampleIndex(memory.probabilities, memory.actions, host.chance.at(agent));
  },
  // The dynamics advance in `beforeStep`. This only reports the frequency of the action taken.
  update: (memory, _context, agent, { action }) => memory.strategies[agent * memory.actions + action],
  policy: (memory, _context, agent, _state, into) => into.set(frequenciesOf(memory, agent)),
  scene: populationScene,
  reset(memory, _context, agent) {
    const [from, to] = [agent * memory.actions, (agent + 1) * memory.actions];
    memory.strategies.set(memory.initial.subarray(from, to), from);
  },
  startWarnings: ({ payoff }) =>
    payoff === null
      ? ['This environment has no payoff matrix, so strategy frequencies will not change.']
      : [],
});

function measurePayoffGap(play: Play, n: number): number {
  // Any pair has both roles of the game.
  let first = 0;
  while (first < n - 1 && play.partner?.(first) === -1) first += 1;
  const payoffs: number[] = [];
  for (const player of [first, Math.max(0, play.partner?.(first) ?? 0)])
    for (let action = 0; action < play.actionCount(); action++)
      for (let reply = 0; reply < play.actionCount(); reply++)
        payoffs.push(play.payoff?.(player, action, reply) ?? 0);
  return Math.max(...payoffs) - Math.min(...payoffs);
}

interface Fitness {
  /** The payoff of each action, and their mean over the population. */
  payoffs: number[];
  mean: number;
}

/** The fitness of the agent's population x when it plays against the population y. */
function measureFitness(play: Play, agent: number, x: ArrayLike<number>, y: ArrayLike<number>): Fitness {
  const payoffs: number[] = [];
  let mean = 0;
  for (let a = 0; a < x.length; a++) {
    let value = 0;
    for (let b = 0; b < y.length; b++) value += (play.payoff?.(agent, a, b) ?? 0) * y[b];
    payoffs.push(value);
    mean += x[a] * value;
  }
  return { payoffs, mean };
}

/** ẋ for the agent's population x playing against y. */
function growthRates(play: Play, agent: number, x: ArrayLike<number>, y: ArrayLike<number>): number[] {
  const { payoffs, mean } = measureFitness(play, agent, x, y);
  return payoffs.map((value, a) => x[a] * (value - mean));
}

/** The agent whose population this one plays against, or -1. */
const findOpponent = ({ play, values }: Context<ValuesOf<typeof params>>, agent: number): number =>
  values.population === 'one' ? agent : (play.partner?.(agent) ?? -1);

const eulerStep = (x: Float64Array, rates: readonly number[], step: number): number[] =>
  rates.map((rate, a) => x[a] + step * rate);

/** One fourth-order Runge–Kutta step for an agent and its partner, which may be the agent itself. False if neither moved. */
function rungeKuttaStep(
  memory: ReplicatorMemory,
  play: Play,
  agent: number,
  partner: number,
  step: number,
  frozen: Uint8Array,
): boolean {
  const isSinglePopulation = agent === partner;
  const x = frequenciesOf(memory, agent);
  const y = frequenciesOf(memory, partner);
  const slopesAt = (atX: ArrayLike<number>, atY: ArrayLike<number>): Slopes => {
    const dx = growthRates(play, agent, atX, atY);
    return { dx, dy: isSinglePopulation ? dx : growthRates(play, partner, atY, atX) };
  };
  const slopesAfter = ({ dx, dy }: Slopes, time: number): Slopes =>
    slopesAt(eulerStep(x, dx, time), eulerStep(y, dy, time));
  const k1 = slopesAt(x, y);
  const k2 = slopesAfter(k1, step / 2);
  const k3 = slopesAfter(k2, step / 2);
  const k4 = slopesAfter(k3, step);
  const xMoved = !frozen[agent] && advance(x, [k1.dx, k2.dx, k3.dx, k4.dx], step);
  const yMoved = !frozen[partner] && !isSinglePopulation && advance(y, [k1.dy, k2.dy, k3.dy, k4.dy], step);
  return xMoved || yMoved;
}

/** The growth rates of two populations x and y. */
interface Slopes {
  dx: number[];
  dy: number[];
}

/** Moves frequencies along the weighted mean of four slopes, and keeps them a probability distribution. False if none moved. */
function advance(frequencies: Float64Array, [k1, k2, k3, k4]: readonly number[][], step: number): boolean {
  const before = Array.from(frequencies);
  let sum = 0;
  for (let a = 0; a < frequencies.length; a++) {
    const slope = (k1[a] + 2 * k2[a] + 2 * k3[a] + k4[a]) / 6;
    frequencies[a] = Math.max(0, frequencies[a] + step * slope);
    sum += frequencies[a];
  }
  for (let a = 0; a < frequencies.length; a++) frequencies[a] /= sum;
  return before.some((frequency, a) => frequency !== frequencies[a]);
}

/** Null without an opponent or a payoff matrix. */
function readPopulation(
  memory: ReplicatorMemory,
  context: Context<ValuesOf<typeof params>>,
  agent: number,
): (Fitness & { shares: Float64Array }) | null {
  const opponent = findOpponent(context, agent);
  if (opponent < 0 || context.play.payoff === null) return null;
  const shares = frequenciesOf(memory, agent);
  return { shares, ...measureFitness(context.play, agent, shares, frequenciesOf(memory, opponent)) };
}

function populationScene(
  memory: ReplicatorMemory,
  context: Context<ValuesOf<typeof params>>,
  agent: number,
): MatrixScene | null {
  const population = readPopulation(memory, context, agent);
  if (!population || memory.actions > MAX_ACTIONS_SHOWN) return null;
  const { shares, payoffs, mean } = population;
  return workingsScene({
    label: `Population ${agent}`,
    caption: 'a share grows while its fitness is above the mean',
    columns: ['Share', 'Fitness', 'Mean fitness', 'Growth rate'],
    rows: actionNames(context.play).map((label, action) => ({
      label,
      cells: [
        textCell(formatShare(shares[action])),
        numberCell(payoffs[action]),
        numberCell(mean),
        changeCell(payoffs[action] - mean),
      ],
    })),
  });
}
