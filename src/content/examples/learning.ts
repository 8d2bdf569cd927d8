import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import {
  asSentence,
  conclude,
  contrast,
  count,
  numberOf,
  relationOf,
  unlessMissing,
  YES_IF_HIGHER,
  YES_IF_LOWER,
} from './resultPhrases.ts';

const maze = { id: 'grid-world', board: 'maze' };
/**
 * The same maze with a cost per step. If only the goal pays, the learning rate scales the values but barely
 * changes the policy.
 */
const stepCostMaze = {
  id: 'grid-world',
  board: 'own',
  // Rows are separated by "/". S is the start, G the goal and # a wall. `step` and `goal` are rewards.
  map: '.......#G/..#....#./S.#....#./..#....../.....#.../.........',
  step: -1,
  goal: -1,
};
const qLearning = { id: 'q-learning', alpha: 0.5, epsilon: 0.1, gamma: 0.95, roundSeconds: 0.1 };
const teamLearning = { alpha: 0.1, epsilon: 1, gamma: 0.99, roundSeconds: 0.1 };
const clientData = {
  id: 'dataset',
  classes: 10,
  features: 16,
  distance: 1,
  model: 'network',
  samples: 60,
  split: 'labels',
  alpha: 0.05,
};
const poisonedFedAvg = { id: 'fedavg', rate: 0.02, attack: 10, liars: 3 };

/** Up to this Dirichlet α, about three of the ten classes make up most of a client's data. */
const FEW_CLASSES_ALPHA = 0.3;
/** From this α on, a class's share of a client's data is typically within a third of the even share. */
const EVEN_ALPHA = 10;

const STEPS_TO_LEARN = 'environment.stepsToKnow';
const KNOWING = 'environment.knowing';
const ACCURACY = 'learner.accuracy';
/** A model that loses more points of accuracy than this counts as ruined. */
const RUINOUS_POINTS = 20;

const describePoisoning = (median: Reading, mean: Reading): string =>
  `accuracy with ${count(numberOf(mean, 'faults.0.liars') || 0, 'attacker')} is ${mean.text(ACCURACY)} if updates are averaged, and ${median.text(ACCURACY)} with a median`;

function describeKnowing(...runs: Reading[]): string {
  const [sharing, lone] = runs.map(
    (run) => ({ 0: 'none', 100: 'all' })[run.value(KNOWING)] ?? run.text(KNOWING),
  );
  return `${sharing} of the sharing agents know the way, and ${lone} of the lone ones do${lone === 'none' ? ' yet' : ''}`;
}

/** Compares the groups once all who share know the way in every seed, or else at the end. */
function compareKnowing(together: Reading, alone: Reading): string | undefined {
  const latest = Math.max(...together.when(KNOWING, { atLeast: 100 }).bySeed('world.seconds'));
  const seconds = latest > 0 ? Math.min(10 * Math.ceil(latest / 10), together.duration) : together.duration;
  const time = together.text('world.seconds', seconds);
  const compare = contrast(KNOWING, YES_IF_HIGHER, (_, runs) => `after ${time}, ${describeKnowing(...runs)}`);
  return compare(together.during(0, seconds), alone.during(0, seconds));
}

export const learningExamples: Example[] = defineExamples([
  {
    id: 'shared-learning',
    listing: { chapter: 'learning', card: 3, lesson: 'learning' },
    title: 'Learning together on a small-world graph',
    question: 'Does sharing speed up learning?',
    description:
      'Each agent looks for the best option by trial and error. Only one of the two groups shares its results.',
    summary:
      'Agents search for the best of five options in a multi-armed bandit and share estimates with their neighbours.',
    answer: {
      source: 'point',
      metrics: ['environment.optimal'],
      state: contrast('environment.regret', YES_IF_LOWER, (_, runs) => {
        const [together, alone] = runs.map((run) => run.text('environment.optimal'));
        return `over ${runs[0].time}, agents that share pick the best option ${together} of the time, and lone ones ${alone}`;
      }),
    },
    suggestion: 'raise Packet loss to 90%.',
    action: { set: { 'network.loss': 0.9 }, from: 8 },
    labels: { 'environment.optimal': 'Best option picked', regret: 'Reward missed per agent' },
    sliderRanges: { agents: [6, 300], 'network.meanSeconds': [0.1, 10] },
    stillAt: 20,
    slidersReplayFrom: 12,
    keywords: 'cooperative bandit, UCB, distributed learning, multi-agent learning, regret, try options',
    scenario: {
      agents: 36,
      topology: { id: 'watts-strogatz', eachSide: 2, rewired: 0.15 },
      network: { id: 'uniform', meanSeconds: 0.6 },
      protocol: { id: 'broadcast' },
      environment: { id: 'bandit', arms: [[0.3, 0.45, 0.4, 0.55, 0.7]] },
      learner: { id: 'coop-ucb' },
    },
    label: 'Sharing',
    pinned: { 'No communication': { topology: { id: 'gnp', by: 'probability', probability: 0 } } },
    view: {
      main: 'environment',
      panel: 'Agents on each arm',
      charts: ['environment.optimal'],
      scaling: { tile: true },
      controls: ['agents', 'network.meanSeconds', 'network.loss'],
      colour: 'choice',
      pace: 1.5,
      duration: 60,
      // In the first five rounds, every agent tries each option once.
      start: 8,
    },
  },
  {
    id: 'q-learning',
    listing: { chapter: 'learning', more: 1, lesson: 'learning' },
    title: 'Q-learning in a maze',
    question: 'How does an agent learn its way through a maze?',
    description:
      'Every step has a cost. By trial and error, the agent learns what each move in each cell is worth.',
    summary: 'Every step costs 1, so the agent learns by trial and error to shorten its path.',
    answer: {
      source: 'point',
      metrics: ['environment.walksToKnow'],
      state: unlessMissing(
        STEPS_TO_LEARN,
        'The agent does not settle on a short route',
        (run) =>
          `By trial and error: it takes ${count(run.value('environment.walksToKnow'), 'trip')}, or ${count(run.value(STEPS_TO_LEARN), 'step')}, to settle on a short route.`,
      ),
      inThisRun: (run) =>
        run.has('environment.routeSteps')
          ? `The agent learns a route of ${run.text('environment.routeSteps')} by trial and error, in ${count(run.value('environment.episodes'), 'trip')}.`
          : `The agent’s best moves do not lead to the goal after ${run.time}.`,
    },
    suggestion: 'lower Learning rate to 0.1.',
    action: { set: { 'learner.alpha': 0.1 } },
    menu: 'learner',
    sliderRanges: { 'learner.alpha': [0.05, 1], 'learner.gamma': [0.5, 1], 'environment.slip': [0, 0.6] },
    stillAt: 500,
    slidersReplayFrom: 0,
    replayAt: 512,
    keywords: 'reinforcement learning, RL, single-agent learning, grid world, Q-values, learning curve',
    scenario: { agents: 1, protocol: { id: 'broadcast' }, environment: stepCostMaze, learner: qLearning },
    view: {
      main: 'environment',
      panel: 'Learned route',
      charts: ['environment.steps'],
      ranges: { 'environment.steps': { log: true } },
      xAxis: 'environment.episodes',
      controls: ['learner.alpha', 'learner.epsilon', 'learner.gamma', 'environment.slip'],
      pace: 0.6,
      fastForward: [0, 500],
      duration: 800,
    },
  },
  {
    id: 'shared-q-learning',
    listing: { chapter: 'learning', card: 2, lesson: 'learning' },
    title: 'Q-learning with shared Q-values',
    question: 'Do agents learn a maze faster together?',
    description:
      'Each agent explores its own copy of a maze. In one group, neighbours on a ring average what they have learned.',
    summary: 'Agents explore copies of a maze and exchange Q-values, so each needs fewer steps to learn it.',
    answer: { seeds: 4, state: compareKnowing, inThisRun: (...runs) => asSentence(describeKnowing(...runs)) },
    suggestion: 'raise Sharing interval to 1,000 steps.',
    action: { set: { 'learner.shareEvery': 1000 } },
    menu: 'learner',
    sliderRanges: { agents: [3, 64], 'learner.shareEvery': [5, 1000] },
    stillAt: 62,
    slidersReplayFrom: 0,
    replayAt: 92,
    keywords: 'multi-agent reinforcement learning, distributed reinforcement learning, policy sharing',
    scenario: {
      agents: 16,
      topology: { id: 'ring' },
      network: { id: 'constant', meanSeconds: 1 },
      protocol: { id: 'flooding' },
      environment: maze,
      learner: { ...qLearning, shares: 'policy', shareEvery: 20 },
    },
    label: 'Sharing',
    pinned: { 'No sharing': { learner: qLearning } },
    view: {
      main: 'environment',
      panel: 'Learned route',
      charts: [KNOWING, 'environment.episodes'],
      scaling: { from: 1, to: 64, steps: 7, axes: 'log-x' },
      controls: ['agents', 'learner.epsilon', 'learner.shareEvery', 'network.loss'],
      pace: 0.6,
      // The first agents that share are about to know the way.
      start: 58,
      fastForward: [0, 80],
      duration: 200,
    },
  },
  {
    id: 'value-factorization',
    listing: { chapter: 'learning', more: 6, lesson: 'learning' },
    title: 'IQL, VDN and QMIX',
    question: 'Which learner finds the best joint move?',
    description:
      'Pairs of agents choose between a safe game and a risky one that pays more only if both act together.',
    summary:
      'From random play, QMIX learns the coordinated 8; VDN and independent Q-learning settle for a safe 7.',
    answer: {
      seeds: 3,
      state(...runs) {
        const [qmix, vdn, iql] = runs.map((run) => run.text('environment.optimalPairs'));
        return `${qmix} of the pairs find the best move with QMIX, ${vdn} with VDN and ${iql} with IQL.`;
      },
    },
    suggestion: 'lower Exploration rate to 0.5.',
    action: { set: { 'learner.epsilon': 0.5 } },
    menu: 'learner',
    sliderRanges: { agents: [2, 32], 'learner.alpha': [0.01, 1] },
    stillAt: 270,
    slidersReplayFrom: 0,
    replayAt: 340,
    keywords:
      'MARL, multi-agent reinforcement learning, independent Q-learning, value decomposition, credit assignment, CTDE, one shared score, team reward, practice',
    scenario: {
      agents: 16,
      network: { id: 'constant', meanSeconds: 0.01 },
      protocol: { id: 'broadcast' },
      environment: { id: 'two-step-game' },
      learner: { id: 'qmix', ...teamLearning },
    },
    runNotes: {
      'Joint value (QMIX)': 'Values the two moves together',
      'Summed values (VDN)': 'A sum cannot express “only together”',
      'Separate values (IQL)': 'Averages over the partner’s moves',
    },
    label: 'Joint value (QMIX)',
    pinned: {
      'Summed values (VDN)': { learner: { id: 'vdn', ...teamLearning } },
      'Separate values (IQL)': { learner: { id: 'q-learning', ...teamLearning } },
    },
    view: {
      main: 'environment',
      panel: 'Choice of game',
      charts: ['environment.optimalPairs'],
      controls: ['agents', 'learner.alpha', 'learner.epsilon', 'learner.gamma'],
      scaling: { seeds: 3, tile: false },
      pace: 8,
      fastForward: [0, 240],
      duration: 400,
    },
  },
  {
    id: 'fedavg',
    listing: { chapter: 'learning', more: 4, lesson: 'learning' },
    title: 'Federated learning with non-IID data',
    question: 'Does uneven data slow federated learning?',
    description:
      'One agent, the server, averages the models that the rest train. In one group, each sees only a few classes.',
    summary:
      'FedAvg trains one classifier across clients, and learns more slowly if each holds only a few classes.',
    answer: {
      source: 'point',
      state: unlessMissing(
        'learner.rounds',
        'Training does not reach the target accuracy',
        contrast('learner.rounds', YES_IF_HIGHER, (_, runs) => {
          const [uneven, even] = runs.map(
            (run) => `${count(run.value('learner.rounds'), 'round')} with ${run.label.toLowerCase()}`,
          );
          return `reaching ${runs[0].curve?.target}% accuracy takes ${uneven}, and ${even}`;
        }),
      ),
      inThisRun: (uneven, even) =>
        `Accuracy is ${uneven.text(ACCURACY)} with ${uneven.label.toLowerCase()}, and ${even.text(ACCURACY)} with even data.`,
    },
    suggestion: 'raise Client participation to 100%.',
    action: { set: { 'learner.participation': 1 } },
    menu: 'learner',
    sliderRanges: { agents: [3, 50], 'learner.localSteps': [1, 30], 'learner.participation': [0.08, 1] },
    nameRun(setting) {
      const alpha = Number(setting('environment.alpha'));
      if (setting('environment.split') !== 'labels' || alpha <= FEW_CLASSES_ALPHA) return undefined;
      return `${alpha < EVEN_ALPHA ? 'Uneven' : 'Nearly even'} data (α = ${alpha})`;
    },
    stillAt: 5,
    slidersReplayFrom: 9,
    replayAt: 21,
    keywords:
      'FedAvg, federated averaging, distributed learning, label skew, client drift, data heterogeneity, private phones devices without sharing data hospitals train',
    scenario: {
      agents: 13,
      topology: { id: 'star' },
      network: { id: 'constant', meanSeconds: 0.35 },
      protocol: { id: 'broadcast' },
      environment: clientData,
      learner: { id: 'fedavg', rate: 0.12, participation: 0.15 },
    },
    runNotes: {
      'Uneven data': 'Each client holds mostly a few classes',
      'Even data': 'Each client holds a random share',
    },
    label: 'Uneven data',
    pinned: { 'Even data': { environment: { ...clientData, split: 'alike' } } },
    summaryView: {},
    view: {
      main: 'network',
      panel: 'Accuracy by class',
      charts: ['learner.accuracy', 'learner.drift'],
      xAxis: 'learner.rounds',
      controls: ['agents', 'environment.alpha', 'learner.localSteps', 'learner.participation'],
      scaling: {
        measure: 'rounds-to-accuracy',
        target: 70,
        against: 'learner.participation',
        from: 0.08,
        to: 1,
        steps: 5,
        spacing: 'log',
        seeds: 6,
      },
      colour: 'none',
      size: 'none',
      pace: 0.5,
      fastForward: [0, 15],
      duration: 30,
    },
  },
  {
    id: 'model-poisoning',
    listing: { chapter: 'heterogeneity', more: 2, lesson: 'learning' },
    title: 'Model poisoning and robust aggregation',
    question: 'Can a few clients ruin a shared model?',
    description:
      'One agent, the server, takes the mean or the median of the others’ updates. Any attacker poisons its own.',
    summary: 'A few Byzantine clients ruin a model that is averaged, while the median ignores them.',
    answer: {
      source: 'point',
      baselines: [{ 'faults.0.liars': 0, 'learner.merging': 'mean' }],
      state(median, mean, honest) {
        const facts = describePoisoning(median, mean);
        if (!mean.setting('faults.0.liars')) return asSentence(facts);
        const relation = relationOf(ACCURACY, mean, honest);
        const harm = honest.value(ACCURACY) - mean.value(ACCURACY) > RUINOUS_POINTS ? 'Yes' : 'They harm it';
        const verdict = { behind: harm, tied: 'Not here', ahead: 'Not here', unknown: undefined }[relation];
        return conclude(mean, ACCURACY, verdict, `${facts} (${honest.text(ACCURACY)} unattacked)`);
      },
      inThisRun: (median, mean) => asSentence(describePoisoning(median, mean)),
    },
    suggestion: 'set Poisoned weight value to 0.',
    action: { set: { 'learner.attack': 0 } },
    sliderRanges: { agents: [8, 40], 'faults.0.liars': [1, 8], 'learner.attack': [-20, 20] },
    stillAt: 12,
    slidersReplayFrom: 9,
    replayAt: 21,
    keywords: 'Byzantine-robust federated learning, Krum, trimmed mean, adversarial',
    scenario: {
      agents: 13,
      topology: { id: 'star' },
      network: { id: 'constant', meanSeconds: 0.35 },
      protocol: { id: 'broadcast' },
      environment: { id: 'dataset', split: 'alike', model: 'network' },
      learner: { ...poisonedFedAvg, merging: 'median' },
      faults: [{ id: 'byzantine', liars: 3, who: 'last', behaviour: 'lying' }],
    },
    runNotes: {
      'Median of the updates': 'The middle value follows the majority',
      'Mean of the updates': 'One extreme update can drag the average along',
    },
    label: 'Median of the updates',
    pinned: { 'Mean of the updates': { learner: poisonedFedAvg } },
    view: {
      main: 'environment',
      panel: 'Pull of the poison',
      charts: ['learner.accuracy'],
      xAxis: 'learner.rounds',
      controls: ['agents', 'faults.0.liars', 'learner.attack', 'learner.merging'],
      scaling: { seconds: 15, seeds: 4 },
      size: 'none',
      pace: 0.5,
      fastForward: [0, 9],
      duration: 40,
    },
  },
]);
