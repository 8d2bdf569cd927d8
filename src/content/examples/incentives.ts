import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { named, say } from './finding.ts';
import { taskStream, teamNetwork } from './teamSettings.ts';
import { contrast } from './verdict.ts';

/** One unchecked attempt per step, so that the results show each worker's own effort. */
const paidTeam = { id: 'centralized', tests: false, tries: 'once', budget: 100, effortCost: 0.2 };

export const incentiveExamples: Example[] = defineExamples([
  {
    id: 'incentives',
    listing: { chapter: 'heterogeneity', more: 1, lesson: 'trust' },
    title: 'Selfish agents and free riding',
    question: 'When do selfish agents stop working?',
    description:
      'Workers learn whether effort is worth its cost. One team splits its reward, the other pays each for its part.',
    summary:
      'Selfish workers learn to shirk when the reward is split equally, and to work when paid for their own contribution.',
    answer: {
      reads: 'dots',
      word: ({ designs: [shared, own], quote }) =>
        contrast(
          shared,
          own,
          { behind: 'They ease off when pay is shared' },
          say`effort is ${quote(shared.now)} for ${named(shared, 'an equal share')}, and ${quote(own.now)} for ${named(own, 'their own reward')}`,
        ),
    },
    suggestion: 'lower Agents to 3.',
    action: { set: { agents: 3 }, effect: 'fewer share the reward' },
    sliderRanges: { agents: [2, 40], 'architecture.effortCost': [0, 1] },
    stillAt: 200,
    slidersReplayFrom: 0,
    replayAt: 240,
    hasRealAlternatives: true,
    keywords: 'objective heterogeneity, incentives, mechanism design, social loafing, alignment',
    scenario: {
      agents: 7,
      network: teamNetwork,
      environment: { ...taskStream, shape: 'apart', difficulty: 0.5, spread: 0 },
      population: { id: 'alike', skill: 0.75, selfish: 1 },
      architecture: { ...paidTeam, incentive: 'team' },
    },
    label: 'Shared reward',
    pinned: {
      'Own reward': {
        own: ['architecture.incentive'],
        architecture: { ...paidTeam, incentive: 'difference' },
      },
    },
    winner: 'Own reward',
    view: {
      main: 'environment',
      charts: ['architecture.effort', 'environment.stepsRight'],
      controls: ['agents', 'architecture.effortCost', 'population.selfish', 'architecture.incentive'],
      scaling: { measure: 'effort', from: 2, to: 128, steps: 7 },
      colour: 'none',
      pace: 4,
      fastForward: [0, 144],
      duration: 1200,
      window: 200,
    },
  },
]);
