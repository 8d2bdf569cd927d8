import type { Reading } from './answer.ts';
import { type Contest, wordContest } from './contest.ts';
import { defineExamples } from './define.ts';
import { type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { asSentence, count, roughly } from './resultPhrases.ts';

const STEPS = 'environment.stepsToKnow';
const TRIPS = 'environment.walksToKnow';
const KNOWING = 'environment.knowing';
const MESSAGES = 'world.sent';
const STEP_REWARD = 'environment.step';
const INTERVAL = 'learner.shareEvery';
/** A saving below this percentage of the steps is called small. */
const SMALL_SAVING = 30;

export const maze = {
  id: 'grid-world',
  board: 'own',
  // Rows are separated by "/". S is the start, G the goal and # a wall. `step` and `goal` are rewards.
  map: '.......#G/..#....#./S.#....#./..#....../.....#.../.........',
  step: 0,
  goal: 1,
};
export const qLearning = { id: 'q-learning', alpha: 0.5, epsilon: 0.1, gamma: 0.95, roundSeconds: 0.1 };

function wordStepReward(reward: number): string {
  if (reward === 0) return 'If only the goal pays';
  return `If every step ${reward < 0 ? 'costs' : 'pays'} ${Math.abs(reward)}`;
}

function wordSharing(finding: Finding): Wording | undefined {
  const [sharing, alone] = finding.designs;
  if (alone.now.metric(MESSAGES) > 0) return undefined;
  const savesTrips = !finding.hasOtherSettings && sharing.now.metric(TRIPS) < alone.now.metric(TRIPS);
  const cause = sharing.setting(STEP_REWARD) === 0 && 'one agent’s lucky find teaches the others';
  const contest: Contest = {
    sides: [{ name: 'sharing', cause: savesTrips && cause }, { name: 'learning alone' }],
    onAxis: (at) => `With ${count(at, 'agent')}`,
    onAssumption: wordStepReward,
  };
  const saving = Math.round(100 * (1 - sharing.now.mean / alone.now.mean));
  const hasCost = Number(sharing.setting(STEP_REWARD)) < 0;
  const isDecided = finding.isTie || finding.winner === sharing;
  if (savesTrips && hasCost && isDecided && saving > 0 && saving < SMALL_SAVING)
    return say`${named(sharing, 'Sharing')} saves only ${saving}% of the steps, because a cost per step drives each agent to explore by itself.`;
  return wordContest(finding, contest);
}

function explainTrips({ designs: [sharing, alone] }: Finding): Evidence {
  const [together, apart] = [sharing, alone].map(({ now }) => count(now.metric(TRIPS), 'trip'));
  const search =
    sharing.setting(STEP_REWARD) === 0
      ? 'An agent learns nothing until it, or one that it hears from, stumbles on the goal.'
      : 'Even a lone agent now avoids the moves that it has paid for, and so tries new ones.';
  const price = count(roughly(sharing.now.metric(MESSAGES)), 'message');
  return {
    phrase: say`${search} Each agent needs ${together} with ${named(sharing, 'sharing')}, which sends ${price}, and ${apart} ${named(alone, 'alone')}.`,
    metric: TRIPS,
  };
}

function describeKnowing(...runs: Reading[]): string {
  const [sharing, lone] = runs.map(
    (run) => ({ 0: 'none', 100: 'all' })[run.value(KNOWING)] ?? run.text(KNOWING),
  );
  return `${sharing} of the sharing agents know the way, and ${lone} of the lone ones do${lone === 'none' ? ' yet' : ''}`;
}

export const sharedQLearningExamples = defineExamples([
  {
    id: 'shared-q-learning',
    listing: { chapter: 'learning', card: 2, lesson: 'learning' },
    title: 'Q-learning with shared Q-values',
    question: 'Do agents learn a maze faster together?',
    description:
      'Each agent explores its own copy of a maze. One group shares what it learns. Unless steps cost, only the goal pays.',
    summary:
      'If only the goal pays, one agent’s lucky find teaches the rest. Even a small cost per step removes most of that lead.',
    answer: {
      word: wordSharing,
      why: explainTrips,
      assumption: STEP_REWARD,
      metrics: [TRIPS, MESSAGES],
      inThisRun: (...runs) => asSentence(describeKnowing(...runs)),
    },
    suggestion: 'lower Reward per step to −1.',
    action: { set: { [STEP_REWARD]: -1 }, from: 64 },
    mainFigure: STEPS,
    labels: {
      'steps-to-route': 'Steps per agent to learn',
      [STEP_REWARD]: 'Reward per step',
      [STEPS]: 'Steps per agent',
      [TRIPS]: 'Trips per agent',
    },
    sliderStops: {
      agents: [1, 2, 4, 8, 16],
      [STEP_REWARD]: [-1, -0.5, -0.2, -0.05, 0],
      [INTERVAL]: [20, 100, 500, 2000, 5000],
    },
    curveRanges: { 'steps-to-route': [0, 6000] },
    stillAt: 62,
    slidersReplayFrom: 0,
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
    // Lone agents ignore the interval. With one of their own, its slider does not run them again.
    pinned: { 'No sharing': { learner: { ...qLearning, shareEvery: 1 } } },
    view: {
      main: 'environment',
      panel: 'Learned route',
      charts: [KNOWING, TRIPS],
      scaling: { axes: 'log-x', seeds: 12 },
      controls: ['agents', STEP_REWARD, INTERVAL],
      pace: 1.5,
      // The route is about to spread among the agents that share. The lone ones need minutes more.
      start: 54,
      fastForward: [64, 600],
      duration: 600,
    },
  },
]);
