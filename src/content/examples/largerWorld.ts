import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { contrast, roughly, sortBySetting, unlessMissing, YES_IF_HIGHER } from './resultPhrases.ts';

const STEPS = 'environment.stepsToKnow';
const SIDE = 'environment.side';

const room = { id: 'grid-world', board: 'room', ends: 'known' };

const nameGrid = (setting: Reading['setting']): string => `${setting(SIDE)} × ${setting(SIDE)} grid`;

const describeSteps = (run: Reading): string => run.text(STEPS, roughly(run.value(STEPS)));
const describeSize = ({ setting }: Reading): string => `${setting(SIDE)}\u00a0×\u00a0${setting(SIDE)}`;

const compareSteps = contrast(
  STEPS,
  YES_IF_HIGHER,
  (_texts, [large, small]) =>
    `learning the way takes ${describeSteps(large)} on a ${describeSize(large)} grid, and ${describeSteps(small)} on ${describeSize(small)}`,
);

export const largerWorldExamples: Example[] = defineExamples([
  {
    id: 'larger-world',
    listing: { chapter: 'learning', card: 1, lesson: 'learning' },
    title: 'Q-learning in a larger grid',
    question: 'Does trial and error get slow in a larger world?',
    description:
      'An agent wanders until it finds the goal. Each trip then carries the news back one cell. Several agents share trips.',
    summary: 'Yes: a route that is five times as long takes over a hundred times the steps to learn.',
    answer: {
      source: 'point',
      state: unlessMissing(STEPS, 'The agents do not settle on a short route', (...runs) => {
        const [small, large] = sortBySetting(SIDE, runs);
        return small.setting(SIDE) === large.setting(SIDE) ? undefined : compareSteps(large, small);
      }),
    },
    suggestion: 'halve Grid size to 8.',
    action: { set: { [SIDE]: 8 } },
    mainFigure: STEPS,
    sliderRanges: { [SIDE]: [5, 16], agents: [1, 4], 'learner.epsilon': [0.01, 0.2] },
    labels: { [STEPS]: 'Spent learning', 'environment.routed': 'Cells with a known way' },
    nameRun: nameGrid,
    stillAt: 600,
    slidersReplayFrom: 0,
    keywords:
      'complexity of the environment, environment size, state space, sample complexity, curse of dimensionality, sparse reward, exploration',
    scenario: {
      agents: 1,
      network: { id: 'constant', meanSeconds: 0.001 },
      protocol: { id: 'broadcast' },
      environment: { ...room, side: 16 },
      learner: {
        id: 'q-learning',
        alpha: 0.5,
        epsilon: 0.1,
        gamma: 0.95,
        roundSeconds: 0.1,
        shares: 'episode',
      },
    },
    label: '16 × 16 grid',
    pinned: { '4 × 4 grid': { environment: { ...room, side: 4 } } },
    view: {
      main: 'environment',
      panel: 'Learned route',
      charts: ['environment.routed'],
      scaling: { against: SIDE, from: 4, to: 16, steps: 7, spacing: 'linear', axes: 'linear', seeds: 8 },
      controls: [SIDE, 'agents', 'learner.epsilon'],
      pace: 5,
      fastForward: [30, 3000],
      duration: 4000,
    },
  },
]);
