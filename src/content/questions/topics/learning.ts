/**
 * Questions about reinforcement learning. A learner's `alpha` is its learning rate, `epsilon` its exploration rate and
 * `gamma` its discount. `ends: 'known'` stops a run when the way to the goal is learned.
 * ../question.ts documents a question's fields. Links hold the ids, so they stay when a label changes.
 */
import { plainScenario } from '../../../engine/contract/demo.ts';
import { messagesSent, numberOptions, percentMetric, sizeAxis, SOLE_PARAMETER } from '../common.ts';
import type { Question } from '../question.ts';

const learn: Question = {
  id: 'learn',
  title: 'Do agents learn faster together?',
  subtitle: 'Q-learning in a maze with shared Q-values or shared episodes',
  keywords:
    'MARL, multi-agent reinforcement learning, experience sharing, grid world, learning rate, epsilon',
  description:
    'Each agent explores its own copy of a maze until it has learned the way to the goal. The shortest path has 14 steps.',
  notes:
    'Steps are counted per agent, so a team takes more in total. The sharing interval applies only to Q-values; episodes are shared as they end.',
  // Sutton & Barto 2018, example 8.1, with a learning rate of 0.5 instead of 0.1.
  scenario: {
    ...plainScenario,
    agents: 1,
    network: { id: 'constant', meanSeconds: 0.001 },
    protocol: { id: 'broadcast' },
    environment: { id: 'grid-world', board: 'maze', ends: 'known' },
    learner: { id: 'q-learning', alpha: 0.5, epsilon: 0.1, gamma: 0.95, roundSeconds: 0.1, shareEvery: 20 },
  },
  axis: { ...sizeAxis('Agents', [1, 2, 3, 4, 6, 8, 12, 16]), baselineAt: 1 },
  designs: [
    { id: 'conclude', label: 'Q-value sharing', patch: { 'learner.shares': 'policy' } },
    { id: 'walks', label: 'Episode sharing', patch: { 'learner.shares': 'episode' } },
  ],
  baselines: [
    {
      id: 'alone',
      label: 'Single agent',
      patch: { agents: 1, 'learner.shares': 'nothing' },
    },
  ],
  parameters: [
    {
      id: 'often',
      path: 'learner.shareEvery',
      label: 'Sharing interval',
      options: numberOptions([5, 20, 100, 500, 2500], ' steps'),
    },
  ],
  metric: {
    id: 'environment.stepsToKnow',
    label: 'Steps per agent to learn the path',
    unit: '',
    better: 'less',
  },
  details: [{ id: 'environment.walksToKnow', label: 'Episodes per agent', unit: '' }, messagesSent],
  guess: {
    kind: 'value',
    range: [0, 5000],
    at: 16,
    prompt: 'How many steps does each of 16 agents need if they share Q-values?',
  },
  run: { pace: 12, start: 25, chart: 'environment.episodes', view: 'environment' },
  seeds: 20,
};

/** A square grid without walls, with the start and the goal in opposite corners. */
function roomMap(width: number): string {
  const row = '.'.repeat(width - 1);
  return [`${row}G`, ...Array.from({ length: width - 2 }, () => `${row}.`), `S${row}`].join('/');
}

const largerWorld: Question = {
  id: 'larger-world',
  title: 'Does trial and error get slow as the environment grows?',
  subtitle: 'Q-learning in grids of 16, 64 and 256 cells',
  keywords:
    'complexity of the environment, environment size, state space, sample complexity, curse of dimensionality, sparse reward, exploration',
  description:
    'Each agent explores its own copy of an empty grid until it has learned the way to the opposite corner. Only that corner gives a reward.',
  notes:
    'An agent wanders at random until it finds the reward, and each episode then carries the news back by about one cell. A larger grid makes the search longer and needs more episodes, so the cost grows much faster than the shortest path, which has 6, 14 or 30 steps. Steps are counted per agent.',
  scenario: {
    ...learn.scenario,
    environment: { id: 'grid-world', board: 'own', map: roomMap(4), ends: 'known' },
    learner: { ...learn.scenario.learner, id: 'q-learning', shares: 'episode' },
  },
  axis: sizeAxis('Agents', [1, 2, 4, 8]),
  designs: [4, 8, 16].map((width) => ({
    id: String(width),
    label: `${width} × ${width} grid`,
    patch: { 'environment.map': roomMap(width) },
  })),
  parameters: [
    {
      id: 'shares',
      path: 'learner.shares',
      label: 'Agents share',
      options: [
        { value: 'episode', label: 'Episodes' },
        { value: 'nothing', label: 'Nothing' },
      ],
    },
  ],
  metric: { ...learn.metric, logScale: true },
  details: [{ id: 'environment.walksToKnow', label: 'Episodes per agent', unit: '' }],
  guess: {
    kind: 'value',
    design: '16',
    known: '4',
    range: [30, 100_000],
    at: 1,
    prompt:
      'The path through the 16 × 16 grid is 5 times as long. How many steps does one agent need to learn it?',
  },
  run: { pace: 150, chart: 'environment.steps', view: 'environment' },
  seeds: 20,
};

const climbing: Question = {
  id: 'climbing',
  title: 'Can independent learners coordinate?',
  subtitle: 'Independent, hysteretic and lenient Q-learning in the climbing game',
  keywords: 'IQL, MARL, cooperation, matrix game, relative overgeneralization',
  description:
    'Fixed pairs play a cooperative game in which the best joint action is heavily penalized if only one agent chooses it.',
  notes:
    'Independent Q-learning averages in the penalties caused by a partner’s exploration. Hysteretic and lenient learners discount them. All use the same Boltzmann exploration; the hysteretic rate for bad outcomes stays at 0.01. Pairs do not interact, so more agents only average over more pairs.',
  scenario: {
    ...plainScenario,
    agents: 10,
    protocol: { id: 'broadcast' },
    environment: { id: 'matrix-game' },
    learner: { id: 'q-learning', exploration: 'boltzmann', decay: 0.995, least: 0.05, alpha: 0.1 },
  },
  axis: sizeAxis('Agents', [10, 20, 50, 100]),
  designs: [
    { id: '1', label: 'Independent Q-learning', patch: {} },
    { id: '2', label: 'Hysteretic Q-learning', patch: { 'learner.id': 'hysteretic-q' } },
    { id: '3', label: 'Lenient Q-learning', patch: { 'learner.id': 'lenient-q' } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'learner.alpha',
      label: 'Learning rate',
      options: numberOptions([0.01, 0.03, 0.1, 1]),
      formerOptions: numberOptions([0.001, 0.00562, 0.0316]),
    },
  ],
  metric: percentMetric('environment.optimal', 'Optimal joint actions', 5),
  details: [],
  guess: { kind: 'design', at: 20, prompt: 'Which learner finds the best joint action most often?' },
  startAt: 100,
  run: { pace: 6, start: 330, view: 'network', colour: 'action' },
  seconds: 400,
  seeds: 20,
};

const hunters: Question = {
  id: 'hunters',
  title: 'Do predators catch more if they share observations?',
  subtitle: 'Q-learning in predator-prey pursuit, with and without communication',
  keywords: 'MARL, hunters, partial observability, cooperation',
  description:
    'One agent is the prey and moves at random. The others see one cell around them, and it takes two to catch it.',
  notes:
    'Both designs use the same learner and state space. Shared observations let a predator approach prey that it cannot see.',
  scenario: {
    ...plainScenario,
    agents: 4,
    network: { id: 'constant', meanSeconds: 0.03 },
    protocol: { id: 'broadcast' },
    environment: { id: 'pursuit', size: 7, captors: 'two', depth: 1, senses: 'told' },
    learner: {
      id: 'q-learning',
      alpha: 0.8,
      gamma: 0.9,
      exploration: 'boltzmann',
      temperature: 0.1,
      roundSeconds: 0.1,
      shares: 'sensation',
    },
  },
  axis: sizeAxis('Agents', [4, 5, 7, 9]),
  designs: [
    { id: '1', label: 'Shared observations', patch: {} },
    { id: '2', label: 'No communication', patch: { 'learner.shares': 'nothing' } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'environment.size',
      label: 'Grid width',
      options: numberOptions([4, 7, 10]),
      formerOptions: numberOptions([2, 16, 32]),
    },
  ],
  metric: {
    id: 'environment.meanSteps',
    label: 'Steps per capture',
    unit: '',
    better: 'less',
  },
  details: [{ id: 'environment.episodes', label: 'Captures', unit: '' }],
  guess: { kind: 'design', at: 9, prompt: 'Which design catches the prey sooner with 9 agents?' },
  run: { pace: 0.2, start: 60, view: 'environment' },
  seconds: 600,
  seeds: 12,
};

const neighbours: Question = {
  id: 'neighbours',
  title: 'Is it enough to learn from your neighbours?',
  subtitle: 'Cooperative UCB on a ring, on a complete graph and without communication',
  keywords: 'multi-armed bandit, regret, exploration, exploitation, topology',
  description:
    'Every agent plays a 5-armed bandit for 300 rounds and averages its estimates with its neighbours. Regret is the reward lost on worse arms.',
  notes:
    'Without communication each agent runs UCB1, with its exploration constant matched to that of cooperative UCB. Sharing saves exploration if agents face the same rewards, and misleads them if rewards differ.',
  scenario: {
    ...plainScenario,
    agents: 4,
    topology: { id: 'ring' },
    network: { id: 'constant', meanSeconds: 0.03 },
    protocol: { id: 'broadcast' },
    environment: { id: 'bandit', arms: [[0.8, 0.7, 0.6, 0.5, 0.4]], spread: 0 },
    learner: { id: 'coop-ucb', roundSeconds: 0.1 },
  },
  axis: sizeAxis('Agents', [4, 8, 16, 32]),
  designs: [
    { id: '1', label: 'Ring', patch: {} },
    { id: '2', label: 'Complete graph', patch: { 'topology.id': 'complete' } },
    {
      id: '3',
      label: 'No communication',
      patch: { 'learner.id': 'ucb1', 'learner.width': 0.6 },
    },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'environment.spread',
      label: 'Reward spread between agents',
      options: numberOptions([0, 0.1, 0.3]),
      formerOptions: numberOptions([2.5, 5, 7.5, 10]),
    },
  ],
  metric: {
    id: 'environment.regret',
    label: 'Regret per agent',
    unit: '',
    better: 'less',
    margin: 2,
  },
  details: [messagesSent],
  guess: { kind: 'design', at: 32, prompt: 'Which network gives 32 agents the lowest regret?' },
  run: { pace: 2.5 },
  seconds: 30,
  seeds: 20,
};

export const learningQuestions: readonly Question[] = [learn, largerWorld, climbing, hunters, neighbours];
