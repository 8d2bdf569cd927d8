import { defineExamples } from './define.ts';
import { contrast, numberOf } from './resultPhrases.ts';

const FAVOURITE = 'environment.optimal';
const TASTES = 'environment.spread';

const learner = { id: 'ucb1', width: 0.1, untried: 'at random', roundSeconds: 0.1, rounds: 100 };

export const recommenderExamples = defineExamples([
  {
    id: 'recommenders',
    listing: { chapter: 'industries', card: 4, lesson: 'industries' },
    title: 'Recommenders that share clicks',
    question: 'Should recommenders share what their audiences like?',
    description:
      'Each dot is a recommender that tries shows on its own audience, and learns the favourite from the clicks.',
    summary: 'Shared clicks find the favourite show sooner if tastes are alike, and mislead if they differ.',
    answer: {
      source: 'point',
      state(...runs) {
        const differ = numberOf(runs[0], TASTES) > 0;
        return contrast(
          FAVOURITE,
          {
            ahead: differ ? 'Yes, at these tastes' : 'Yes, if tastes are alike',
            behind: differ ? 'Not if tastes differ this much' : 'No',
          },
          ([sharing, alone]) =>
            `recommenders pick the favourite ${sharing} of the time if they share, and ${alone} alone`,
        )(...runs);
      },
    },
    suggestion: 'raise Difference in tastes to 0.3.',
    action: { set: { [TASTES]: 0.3 } },
    runNotes: {
      'Sharing clicks': 'Each learns from every audience',
      Alone: 'Each learns from its own audience',
    },
    labels: {
      agents: 'Recommenders',
      [TASTES]: 'Difference in tastes',
      'learner.rounds': 'Tries each',
      [FAVOURITE]: 'Favourite picked',
    },
    sliderRanges: { agents: [1, 48], [TASTES]: [0, 0.5], 'learner.rounds': [10, 100] },
    slidersReplayFrom: 0,
    stillAt: 4,
    keywords: 'entertainment, streaming, recommendation, personalization, collaborative filtering, bandit',
    scenario: {
      agents: 24,
      network: { id: 'constant', meanSeconds: 0.05 },
      protocol: { id: 'broadcast' },
      environment: { id: 'bandit', subject: 'shows', arms: [[0.3, 0.35, 0.25, 0.55, 0.4, 0.2]], spread: 0 },
      learner: { ...learner, shares: 'experience' },
    },
    label: 'Sharing clicks',
    pinned: { Alone: { learner } },
    view: {
      main: 'environment',
      panel: 'Recommended shows',
      charts: [FAVOURITE],
      controls: [TASTES, 'agents', 'learner.rounds'],
      scaling: { measure: FAVOURITE, from: 1, to: 32, steps: 6, seeds: 12, axes: 'log-x' },
      window: 0,
      pace: 0.5,
      duration: 10,
    },
  },
]);
