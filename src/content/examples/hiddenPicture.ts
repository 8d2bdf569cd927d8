import type { Obstacle } from '../schema/display.ts';
import { defineExamples } from './define.ts';
import {
  answerHiddenPicture,
  noteSharing,
  sendingLimit,
  type RemediedObstacle,
} from './hiddenPictureResult.ts';
import { hiddenPictureScenario } from './hiddenPictureScenario.ts';

/**
 * Only liars harm a picture that is already learned, so the other obstacles start the run again. In stored links, the
 * action follows their switch, and must not count as one of the visitor's own.
 */
const fromTheStart: Pick<Obstacle, 'restarts' | 'action'> = {
  restarts: true,
  action: { do: 'act', action: 'new-picture', agent: 0 },
};

const obstacles: readonly RemediedObstacle[] = [
  {
    label: 'Stragglers',
    path: 'faults.0.enabled',
    ...fromTheStart,
    help: 'A few agents become much slower. The group starts again.',
    effect: 'every round waits for the stragglers',
    remedy: {
      label: 'Don’t wait',
      path: 'learner.waits',
      on: false,
      help: 'Asynchronous training. Stragglers use their clues less often, which costs a group of 48 about 1 point of match.',
      effect: 'nobody waits for the stragglers',
    },
  },
  {
    label: 'Liars',
    path: 'faults.1.enabled',
    help: 'Byzantine agents send a false picture. They exaggerate: it has twice the true contrast.',
    effect: 'sharing spreads lies too',
    amount: { label: 'Number of liars', path: 'faults.1.liars' },
    remedy: {
      label: 'Drop outliers',
      path: 'learner.screens',
      help: 'Robust aggregation, here a heuristic: ignore guesses over twice as far away as the median one. Honest ones get dropped too, which costs a group of 48 about 2 points of match after crashes.',
      effect: 'agents drop guesses that are far from the rest',
    },
  },
  {
    label: 'Bit errors',
    path: 'faults.2.enabled',
    ...fromTheStart,
    help: 'The network flips bits, and a damaged message is dropped. The group starts again.',
    effect: 'bit errors destroy nearly every message',
    remedy: {
      label: 'Correct bits',
      path: 'remedies.1.enabled',
      help: 'Forward error correction with a Reed–Solomon code. It sends 16% more bytes.',
      effect: 'check bytes repair the flipped bits',
    },
  },
  {
    label: 'Crashes',
    path: 'faults.3.enabled',
    ...fromTheStart,
    help: 'Half of the agents stop. The rest start again.',
    effect: 'crashes break the paths between survivors',
    remedy: {
      label: 'Reconnect',
      path: 'remedies.0.enabled',
      help: 'Overlay repair. The 24 survivors of 48 need about 40 repair links, and lost clues stay lost.',
      effect: 'the survivors link up across the gaps',
    },
  },
];

export const [hiddenPicture] = defineExamples([
  {
    id: 'hidden-picture',
    listing: { lesson: 'whole-system' },
    title: 'The hidden picture',
    question: 'Can they find the hidden picture?',
    description: 'Like AI agents that split a task, each sees only a part, and must guess the whole.',
    describes: ['environment'],
    summary: 'A group learns a picture that no member could. Break it in four ways, and repair it.',
    answer: answerHiddenPicture(obstacles),
    cause: (run) => noteSharing(run, obstacles),
    suggestion: 'switch on Liars.',
    action: { set: { 'faults.1.enabled': true } },
    hasRealAlternatives: true,
    keywords:
      'start page, decentralized SGD, distributed learning, Byzantine, stragglers, draw, whole system',
    // With 7 clues each, 7 agents see all 49 pixels.
    sliderStops: { agents: [1, 2, 4, 7, 16, 32, 48, 64, 128] },
    labels: { match: 'Match after 30 s' },
    curveRanges: { match: [0, 100] },
    sliderRanges: { 'faults.1.liars': [1, 24] },
    drawing: 'environment.drawing',
    tally: {
      count: 'environment.have',
      of: 'environment.honest',
      score: 'environment.match',
    },
    rows: [
      {
        id: 'topology.links',
        label: 'Each shares with',
        options: [
          { label: 'Nobody', set: { 'topology.links': 'none' } },
          { label: 'Neighbours', set: { 'topology.links': 'neighbours' } },
          { label: 'Everyone', set: { 'topology.links': 'all' } },
        ],
        limit: sendingLimit,
      },
    ],
    obstacles,
    replayAt: 'endless',
    stillAt: 19,
    scenario: hiddenPictureScenario,
    view: {
      main: 'network',
      charts: ['environment.match'],
      controls: ['agents', 'topology.links'],
      scaling: { measure: 'match' },
      events: ['picture'],
      colour: 'guess',
      // The match rises once a round, which would show as stairs.
      smoothing: 3,
      pace: 2.5,
      duration: 70,
    },
  },
]);
