import { defineExamples } from './define.ts';
import { hiddenPictureScenario, hiddenPictureTopologies } from './hiddenPictureScenario.ts';
import { conclude, relationOf, unlessMissing } from './resultPhrases.ts';

const TRACKING = 'environment.tracking';
/** The mean match, in percent, from which the group counts as keeping up. */
const KEEPING_UP = 50;

export const changingPictureExamples = defineExamples([
  {
    id: 'changing-picture',
    listing: { chapter: 'learning', card: 4, lesson: 'learning' },
    title: 'A picture that changes',
    question: 'Can a group follow a picture that changes?',
    description:
      'Each agent sees a few pixels, and shows its guess at the whole. Nobody is told when it changes.',
    summary:
      'Neighbours who share their guesses catch up with each change, unless the next one comes too soon.',
    answer: {
      source: 'point',
      state: unlessMissing(TRACKING, 'The picture does not change', (sharing, alone) => {
        const gain = sharing.value(TRACKING) >= KEEPING_UP ? 'Yes' : 'Only partly';
        const verdict = relationOf(TRACKING, sharing, alone) === 'ahead' ? gain : 'Sharing does not help';
        const facts = `on average, agents get ${sharing.text(TRACKING)} of the picture right together, and ${alone.text(TRACKING)} alone`;
        return conclude(sharing, TRACKING, verdict, facts);
      }),
    },
    suggestion: 'lower Time between changes to 5 s.',
    action: { set: { 'environment.changeSeconds': 5 } },
    drawing: 'environment.drawing',
    labels: { [TRACKING]: 'Average match', 'environment.clues': 'Pixels that each sees' },
    sliderRanges: { agents: [1, 64], 'environment.changeSeconds': [5, 60] },
    stillAt: 59,
    keywords: 'adaptation, changing environment, non-stationary, concept drift, tracking, continual learning',
    scenario: {
      agents: 15,
      topology: hiddenPictureTopologies.neighbours,
      network: hiddenPictureScenario.network,
      protocol: { id: 'broadcast' },
      environment: { id: 'hidden-picture', clues: 7, changeSeconds: 30 },
      learner: { id: 'decentralized-sgd', rate: 0.65, stepSeconds: 0.75, waits: true, skipsBacklog: true },
    },
    label: 'With neighbours',
    pinned: { Alone: { topology: hiddenPictureTopologies.nobody } },
    view: {
      charts: ['environment.match'],
      controls: ['environment.changeSeconds', 'agents', 'environment.clues'],
      scaling: { measure: TRACKING, from: 1, to: 32, steps: 6, seeds: 4, axes: 'log-x' },
      events: ['picture'],
      colour: 'guess',
      size: 'none',
      smoothing: 3,
      start: 14,
      pace: 2.5,
      duration: 180,
    },
  },
]);
