/**
 * Textbook results of learning. A learner's `alpha` is its learning rate, `epsilon` its exploration rate and `gamma`
 * its discount. In `view`, times are simulated seconds, and `pace` is how many of them play in a real second.
 */
import { formatShare } from '../../engine/contract/format.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { named, say } from './finding.ts';
import { count } from './resultPhrases.ts';
import { conclude, contrast, YES_IF_BETTER, YES_IF_WORSE } from './verdict.ts';

const FALL_RATE = 'environment.fallRate';
const DEFECTORS = 'learner.defectors';
const BEST_PULLS = 'environment.optimal';

const cliffLearning = { alpha: 0.4, epsilon: 0.1, gamma: 1, roundSeconds: 0.1 };
const banditSteps = { roundSeconds: 0.1 };
const dilemma = { id: 'matrix-game', game: 'prisoners-dilemma', pairs: 'matches', remembers: true };
const hunting = {
  id: 'q-learning',
  alpha: 0.5,
  gamma: 0.9,
  exploration: 'boltzmann',
  temperature: 0.1,
  roundSeconds: 0.1,
};

export const classicLearningExamples: Example[] = defineExamples([
  {
    id: 'cliff',
    listing: { chapter: 'learning', more: 3, lesson: 'learning' },
    title: 'Cliff walking: SARSA and Q-learning',
    question: 'Is the shortest path the best one to learn?',
    description:
      'To explore is to move at random. SARSA allows for such moves, and Q-learning assumes its best ones.',
    summary: 'Q-learning takes the edge and falls when it explores; SARSA keeps away and seldom falls.',
    answer: {
      reads: 'dots',
      word: ({ designs: [safe, short], at, quote }) =>
        contrast(
          safe,
          short,
          YES_IF_WORSE,
          say`if ${formatShare(at)} of moves are random, ${named(short, 'Q-learning')}, which seeks that path, falls on ${quote(short.now)} of trips, and ${named(safe, 'SARSA')} on ${quote(safe.now)}`,
        ),
    },
    suggestion: 'lower Exploration rate to 0.',
    action: { set: { 'learner.epsilon': 0 } },
    labels: { [FALL_RATE]: 'Falls' },
    menu: 'learner',
    sliderRanges: {
      agents: [1, 64],
      'learner.epsilon': [0, 0.5],
      'learner.alpha': [0.05, 1],
      'learner.gamma': [0.8, 1],
    },
    stillAt: 432,
    slidersReplayFrom: 0,
    replayAt: 445,
    hasRealAlternatives: true,
    keywords:
      'cliff, on-policy, off-policy, temporal difference, TD control, grid world, reinforcement learning',
    scenario: {
      agents: 12,
      protocol: { id: 'broadcast' },
      environment: { id: 'grid-world', board: 'cliff' },
      learner: { id: 'sarsa', ...cliffLearning },
    },
    label: 'SARSA: allows for exploring',
    pinned: {
      'Q-learning: assumes best moves': { own: ['learner'], learner: { id: 'q-learning', ...cliffLearning } },
    },
    view: {
      main: 'environment',
      panel: 'Learned route',
      charts: [FALL_RATE, 'environment.meanReturn'],
      xAxis: 'learner.rounds',
      agentValue: 'value',
      controls: ['agents', 'learner.epsilon', 'learner.alpha', 'learner.gamma'],
      scaling: {
        measure: FALL_RATE,
        against: 'learner.epsilon',
        from: 0,
        to: 0.2,
        steps: 5,
        seeds: 5,
        seconds: 900,
      },
      window: 150,
      pace: 0.6,
      // Before then, both learners still search, and fall about equally often.
      start: 300,
      fastForward: [300, 432],
      duration: 1200,
    },
  },
  {
    id: 'bandit-strategies',
    listing: { chapter: 'learning', more: 4, lesson: 'learning' },
    title: 'Bandit strategies: explore or exploit',
    question: 'Should an agent explore, or stay with what pays?',
    description:
      'Each agent pulls one arm at a time, and does not know which pays best. To explore is to pull one at random.',
    summary: 'A greedy agent keeps the first arm that pays. Agents that explore find the best one.',
    answer: {
      reads: 'dots',
      word: ({ designs: [exploring, greedy], quote }) =>
        contrast(
          exploring,
          greedy,
          { ahead: 'Explore', behind: 'Stay' },
          say`the best arm gets ${quote(exploring.now)} of the pulls if ${formatShare(exploring.now.at)} are random, and ${quote(greedy.now)} if none are`,
        ),
    },
    suggestion: 'lower Exploration rate to 0.01.',
    action: { set: { 'learner.epsilon': 0.01 } },
    runNotes: {
      'ε-greedy': 'Explores at random',
      Greedy: 'Never explores',
    },
    labels: { [BEST_PULLS]: 'Pulls on the best arm' },
    menu: 'learner',
    sliderRanges: { agents: [5, 200], 'learner.epsilon': [0.01, 1] },
    nameRun: (setting) => (setting('learner.epsilon') === 0 ? 'Greedy' : undefined),
    stillAt: 48,
    slidersReplayFrom: 0,
    replayAt: 56,
    hasRealAlternatives: true,
    keywords:
      'multi-armed bandit, epsilon-greedy, UCB1, Thompson sampling, exploration, exploitation, regret',
    scenario: {
      agents: 30,
      protocol: { id: 'broadcast' },
      environment: { id: 'bandit', arms: [[0.3, 0.4, 0.5, 0.7]] },
      learner: { id: 'epsilon-greedy', epsilon: 0.1, ...banditSteps },
    },
    label: 'ε-greedy',
    pinned: {
      Greedy: { own: ['learner.epsilon'], learner: { id: 'epsilon-greedy', epsilon: 0, ...banditSteps } },
    },
    view: {
      main: 'environment',
      panel: 'Agents on each arm',
      charts: [BEST_PULLS, 'environment.regret'],
      xAxis: 'learner.rounds',
      agentValue: 'regret',
      controls: ['agents', 'learner.epsilon', 'environment.change'],
      scaling: {
        measure: BEST_PULLS,
        against: 'learner.epsilon',
        from: 0,
        to: 1,
        steps: 11,
        spacing: 'linear',
        seeds: 6,
      },
      pace: 0.5,
      fastForward: [0, 48],
      duration: 120,
    },
  },
  {
    id: 'prisoners-dilemma',
    listing: { chapter: 'heterogeneity', more: 3, lesson: 'learning' },
    title: 'The iterated prisoner’s dilemma',
    question: 'When does cooperation pay?',
    description:
      'Agents copy strategies that earn more. Tit for tat cooperates first, and then repeats its partner’s move.',
    summary: 'In long matches, tit for tat punishes defectors and spreads. In single rounds, defectors win.',
    answer: {
      reads: 'dots',
      word({ designs, quote }) {
        const [short, long] = designs.toSorted((a, b) => a.now.at - b.now.at);
        const isRare = designs.every(({ now }) => now.mean > 75);
        return conclude(
          long,
          isRare ? 'Rarely here' : long.beats(short) && 'It pays in longer matches',
          say`${quote(long.now)} of agents end up as defectors if a match has ${count(long.now.at, 'round')}, and ${quote(short.now)} if it has ${count(short.now.at, 'round')}`,
        );
      },
    },
    suggestion: 'shorten matches to 2 rounds.',
    action: { set: { 'environment.matchRounds': 2 } },
    labels: { [DEFECTORS]: 'Agents always defecting' },
    menu: 'learner',
    sliderRanges: { agents: [30, 1000], 'environment.matchRounds': [1, 20], 'learner.titForTat': [0, 10] },
    nameRun(setting) {
      const rounds = Number(setting('environment.matchRounds'));
      return rounds === 1 ? 'One round' : `${rounds === 10 ? 'Ten' : rounds} rounds`;
    },
    stillAt: 40,
    slidersReplayFrom: 20,
    keywords:
      'IPD, game theory, repeated game, reciprocity, tit for tat, Axelrod, evolution of cooperation, payoff matrix',
    scenario: {
      agents: 300,
      protocol: { id: 'broadcast' },
      environment: { ...dilemma, matchRounds: 10 },
      learner: { id: 'imitation', roundSeconds: 0.1 },
    },
    label: 'Ten rounds',
    pinned: {
      'One round': { own: ['environment.matchRounds'], environment: { ...dilemma, matchRounds: 1 } },
    },
    view: {
      main: 'environment',
      charts: [DEFECTORS, 'learner.cooperation'],
      xAxis: 'learner.rounds',
      agentValue: 'value',
      controls: ['agents', 'environment.matchRounds', 'learner.titForTat', 'learner.mistakes'],
      scaling: {
        measure: DEFECTORS,
        against: 'environment.matchRounds',
        from: 1,
        // Agents copy once per match, and need about 50 matches to settle. Longer matches would need a longer run.
        to: 20,
        steps: 6,
        spacing: 'log',
        seconds: 100,
        seeds: 6,
      },
      window: 2,
      pace: 6,
      // Until then, defectors hold their share by exploiting the agents that always cooperate.
      start: 25,
      duration: 100,
    },
  },
  {
    id: 'predator-prey',
    listing: { chapter: 'learning', more: 6, lesson: 'learning' },
    title: 'Predators and prey',
    question: 'Do hunters gain from sharing what they see?',
    description:
      'One agent is the prey, and the rest hunt it. In one group, a hunter that sees the prey tells the others.',
    describes: ['environment'],
    summary: 'Hunters see only adjacent cells. Those that report the prey to each other catch it sooner.',
    answer: {
      reads: 'dots',
      word: ({ designs: [sharing, silent] }) =>
        contrast(
          sharing,
          silent,
          YES_IF_BETTER,
          say`a hunt averages ${count(sharing.now.mean, 'step')} if they ${named(sharing, 'share sightings')}, and ${count(silent.now.mean, 'step')} ${named(silent, 'if not')}`,
        ),
    },
    suggestion: 'raise Packet loss to 90%.',
    action: { set: { 'network.loss': 0.9 } },
    menu: 'learner',
    sliderRanges: { agents: [3, 12], 'environment.size': [5, 9], 'environment.depth': [1, 3] },
    stillAt: 480,
    slidersReplayFrom: 0,
    replayAt: 490,
    keywords: 'pursuit, hunters, partial observability, shared observations, cooperative MARL, communication',
    scenario: {
      agents: 5,
      network: { id: 'constant', meanSeconds: 0.03 },
      protocol: { id: 'broadcast' },
      environment: { id: 'pursuit', size: 7, captors: 'two', depth: 1, senses: 'told' },
      learner: { ...hunting, shares: 'sensation' },
    },
    label: 'Sharing sightings',
    pinned: { 'No communication': { own: ['learner.shares'], learner: hunting } },
    summaryView: { panel: 'A typical hunt', opens: true },
    view: {
      main: 'environment',
      panel: 'Pursuit',
      charts: ['environment.meanSteps', 'environment.episodes'],
      xAxis: 'learner.rounds',
      controls: ['agents', 'environment.size', 'environment.depth', 'network.loss'],
      scaling: {
        against: 'environment.size',
        from: 5,
        to: 9,
        steps: 5,
        spacing: 'linear',
        seconds: 600,
        seeds: 6,
      },
      window: 150,
      pace: 0.4,
      fastForward: [0, 480],
      duration: 900,
    },
  },
]);
