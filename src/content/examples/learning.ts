import { formatShare } from '../../engine/contract/format.ts';
import { agentsIn } from '../../engine/contract/share.ts';
import { defineExamples } from './define.ts';
import type { CauseNote, Example, LiveRun } from './example.ts';
import { type CardFinding, type DesignResult, named, say, type Wording } from './finding.ts';
import { firstPoint } from './lines.ts';
import { count, numberOf } from './resultPhrases.ts';
import { maze, qLearning } from './sharedQLearning.ts';
import { conclude, contrast, YES_IF_WORSE } from './verdict.ts';

/** If only the goal pays, the learning rate scales the values but barely changes the policy. */
const stepCostMaze = { ...maze, step: -1, goal: -1 };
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
/** A round that trains fewer of the classes than this is marked as the problem. */
const MOST_CLASSES_PERCENT = 90;

const TRIPS_TO_LEARN = 'environment.walksToKnow';
/** A model that loses more points of accuracy than this counts as ruined. */
const RUINOUS_POINTS = 20;

/** The line of the averaged model begins without attackers, so its shape tells what they do to it. */
function wordPoisoning({ designs: [median, mean], at, quote }: CardFinding): Wording {
  const attackers = count(
    agentsIn(numberOf(mean, 'agents'), numberOf(mean, 'faults.0.liars') || 0),
    'attacker',
  );
  const facts = say`accuracy with ${attackers} is ${quote(mean.now)} if updates are ${named(mean, 'averaged')}, and ${quote(median.now)} with ${named(median, 'a median')}`;
  const honest = firstPoint(mean);
  if (honest.at === at) return conclude(mean, undefined, facts);
  const harm = honest.mean - mean.now.mean > RUINOUS_POINTS ? 'Yes' : 'They harm it';
  const { kind } = mean.shape;
  const verdict = kind !== 'unclear' && (kind === 'worsens' ? harm : 'Not here');
  return conclude(mean, verdict, say`${facts} (${quote(honest)} unattacked)`);
}

/** A round teaches the model only the classes that its sampled clients hold. */
function noteClassCoverage({ value }: LiveRun): CauseNote | undefined {
  const percent = Math.round(value('learner.class-coverage'));
  if (Number.isNaN(percent)) return undefined;
  return percent === 100
    ? { text: 'A round trains every class' }
    : { text: `A round trains ${percent}% of the classes`, isBad: percent < MOST_CLASSES_PERCENT };
}

export const learningExamples: Example[] = defineExamples([
  {
    id: 'q-learning',
    listing: { chapter: 'learning', more: 2, lesson: 'learning' },
    title: 'Q-learning in a maze',
    question: 'How does an agent learn its way through a maze?',
    description:
      'Every step has a cost. By trial and error, the agent learns what each move in each cell is worth.',
    summary: 'Every step costs 1, so the agent learns by trial and error to shorten its path.',
    answer: {
      reads: 'dots',
      metrics: [TRIPS_TO_LEARN],
      word: ({ current: { now } }) =>
        say`By trial and error: it takes ${count(now.metric(TRIPS_TO_LEARN), 'trip')}, or ${count(now.mean, 'step')}, to settle on a short route.`,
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
    id: 'value-factorization',
    listing: { chapter: 'learning', more: 7, lesson: 'learning' },
    title: 'IQL, VDN and QMIX',
    question: 'Which learner finds the best joint move?',
    description:
      'Each pair picks a game. The safe one pays 7. The risky one pays 8 if both commit, but 1 if only one does.',
    describes: ['environment'],
    summary:
      'From random play, QMIX learns the coordinated 8; VDN and independent Q-learning settle for a safe 7.',
    answer: {
      seeds: 3,
      state(...runs) {
        const best = 'environment.optimalPairs';
        const [qmix, vdn, iql] = runs.map((run) => run.text(best));
        const [joint, ...others] = runs;
        if (joint.value(best) > 0 && others.every((run) => run.value(best) === 0) && !joint.hasOtherSettings)
          return `Only the learner that values both moves together (QMIX) finds the best one, in ${qmix} of the pairs.`;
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
    hasRealAlternatives: true,
    keywords:
      'MARL, multi-agent reinforcement learning, independent Q-learning, value decomposition, credit assignment, CTDE, one shared score, team reward, practice',
    scenario: {
      agents: 16,
      network: { id: 'constant', meanSeconds: 0.01 },
      protocol: { id: 'broadcast' },
      environment: { id: 'two-step-game' },
      learner: { id: 'qmix', ...teamLearning },
    },
    labels: { 'environment.optimalPairs': 'Pairs that earn most' },
    label: 'Joint value (QMIX)',
    pinned: {
      'Summed values (VDN)': { own: ['learner'], learner: { id: 'vdn', ...teamLearning } },
      'Separate values (IQL)': { own: ['learner'], learner: { id: 'q-learning', ...teamLearning } },
    },
    view: {
      main: 'environment',
      panel: 'Choice of game',
      charts: ['environment.optimalPairs'],
      xAxis: 'learner.rounds',
      agentValue: 'value',
      controls: ['agents', 'learner.alpha', 'learner.epsilon', 'learner.gamma'],
      scaling: { seeds: 3, tile: false },
      pace: 8,
      start: 240,
      duration: 400,
    },
  },
  {
    id: 'fedavg',
    listing: { chapter: 'learning', more: 5, lesson: 'learning' },
    title: 'Federated learning with non-IID data',
    question: 'Does uneven data slow federated learning?',
    description:
      'One agent, the server, averages the models that the rest train. The groups differ in how uneven their data is.',
    asksAbout: 'learner',
    summary:
      'FedAvg trains one classifier across clients, and learns more slowly if each holds only a few classes.',
    answer: {
      reads: 'dots',
      word({ designs: [uneven, even], at, target }) {
        const roundsOf = (design: DesignResult): Wording =>
          say`${count(design.now.mean, 'round')} with ${named(design, design.label.toLowerCase())}`;
        const facts = say`if ${formatShare(at)} of clients join each round, ${target}% accuracy takes ${roundsOf(uneven)}, and ${roundsOf(even)}`;
        return contrast(uneven, even, YES_IF_WORSE, facts);
      },
    },
    cause: noteClassCoverage,
    suggestion: 'raise Client participation to 100%.',
    action: { set: { 'learner.participation': 1 } },
    menu: 'learner',
    sliderRanges: { agents: [3, 50], 'learner.localSteps': [1, 30], 'learner.participation': [0.08, 1] },
    nameRun(setting) {
      const alpha = Number(setting('environment.alpha'));
      if (setting('environment.split') !== 'labels' || alpha <= FEW_CLASSES_ALPHA) return undefined;
      return `${alpha < EVEN_ALPHA ? 'Uneven' : 'Nearly even'} data (α = ${alpha})`;
    },
    stillAt: 9,
    slidersReplayFrom: 9,
    replayAt: 19,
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
    pinned: { 'Even data': { own: ['environment.split'], environment: { ...clientData, split: 'alike' } } },
    winner: 'Even data',
    summaryView: { opens: true },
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
      // The model with even data is about to reach the target.
      start: 8,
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
    answer: { reads: { dotsAnd: { design: 1, at: 0 } }, word: wordPoisoning },
    suggestion: 'set Poisoned weight value to 0.',
    action: { set: { 'learner.attack': 0 } },
    sliderRanges: { agents: [8, 40], 'faults.0.liars': [1, 8], 'learner.attack': [-20, 20] },
    stillAt: 12,
    slidersReplayFrom: 9,
    replayAt: 21,
    hasRealAlternatives: true,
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
    pinned: { 'Mean of the updates': { own: ['learner.merging'], learner: poisonedFedAvg } },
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
