import { defineExamples } from './define.ts';
import type { CauseNote, LiveRun } from './example.ts';
import { type CardFinding, type Evidence, type Finding, named, say, type Wording } from './finding.ts';
import { because, beyondBend, endsAhead, gains, lastPoint, startsBlank } from './lines.ts';
import { count, roughly } from './resultPhrases.ts';

const STEPS = 'environment.stepsToKnow';
const TRIPS = 'environment.walksToKnow';
const KNOWING = 'environment.knowing';
const MESSAGES = 'world.sent';
const STEP_REWARD = 'environment.step';
const LOSS = 'network.loss';

export const maze = {
  id: 'grid-world',
  board: 'own',
  // Rows are separated by "/". S is the start, G the goal and # a wall. `step` and `goal` are rewards.
  map: '.......#G/..#....#./S.#....#./..#....../.....#.../.........',
  step: 0,
  goal: 1,
};
export const qLearning = { id: 'q-learning', alpha: 0.5, epsilon: 0.1, gamma: 0.95, roundSeconds: 0.1 };

function wordSharing(finding: CardFinding): Wording | undefined {
  const [sharing, alone] = finding.designs;
  if (alone.now.metric(MESSAGES) > 0) return undefined;
  if (!gains(sharing) || !endsAhead(sharing, alone)) return finding.general;
  const savesTrips = lastPoint(sharing).metric(TRIPS) < lastPoint(alone).metric(TRIPS);
  const lesson =
    sharing.setting(STEP_REWARD) === 0
      ? 'one lucky find teaches them all'
      : 'each also learns from the others’ trips';
  const cause = because(finding, savesTrips, lesson);
  // If steps cost, values of 0 are optimistic.
  const opening = startsBlank(sharing) && sharing.setting(STEP_REWARD) === 0 ? 'From blank values, a' : 'A';
  return sharing.shape.bend === undefined
    ? say`${opening} larger group learns the maze sooner if its agents ${named(sharing, 'share their trips')}${cause}.`
    : say`${named(sharing, 'Sharing')} speeds up learning${cause}.${beyondBend(sharing)}`;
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

function noteTeaching({ setting, value }: LiveRun): CauseNote {
  if (setting('learner.shares') !== 'episode' || value('world.alive') === 1)
    return { text: 'Each must find the way alone', isBad: true };
  if (Number(setting(LOSS)) > 0.5) return { text: 'Most shared trips get lost', isBad: true };
  return { text: 'One agent’s find teaches the rest' };
}

export const sharedQLearningExamples = defineExamples([
  {
    id: 'shared-q-learning',
    listing: { chapter: 'learning', card: 2, lesson: 'learning' },
    source: 'Tan (1993)',
    title: 'Q-learning with shared episodes',
    question: 'Do agents learn a maze faster together?',
    description:
      'Each agent explores its own copy of a maze. One group shares its trips. Unless steps cost, only the goal pays.',
    describes: ['environment'],
    summary:
      'One agent’s lucky find teaches the rest. From blank values, sixteen that share their trips learn about ten times sooner.',
    answer: {
      word: wordSharing,
      why: explainTrips,
      metrics: [TRIPS, MESSAGES],
    },
    cause: noteTeaching,
    suggestion: 'raise Packet loss to 75%.',
    action: { set: { [LOSS]: 0.75 }, from: 32 },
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
      [LOSS]: [0, 0.25, 0.5, 0.75, 0.9],
    },
    curveRanges: { 'steps-to-route': [0, 6000] },
    stillAt: 28.5,
    slidersReplayFrom: 0,
    keywords:
      'multi-agent reinforcement learning, distributed reinforcement learning, experience sharing, policy sharing',
    scenario: {
      agents: 16,
      topology: { id: 'ring' },
      network: { id: 'constant', meanSeconds: 1 },
      protocol: { id: 'flooding' },
      environment: maze,
      learner: { ...qLearning, shares: 'episode' },
    },
    label: 'Sharing',
    pinned: { 'No sharing': { own: ['learner.shares'], learner: qLearning } },
    view: {
      main: 'environment',
      panel: 'Learned route',
      charts: [KNOWING, TRIPS],
      xAxis: 'learner.rounds',
      scaling: { axes: 'log-x', seeds: 12 },
      controls: ['agents', STEP_REWARD, LOSS],
      pace: 1.5,
      // The route is about to spread among the agents that share. The lone ones need minutes more.
      start: 25,
      fastForward: [32, 600],
      duration: 600,
    },
  },
]);
