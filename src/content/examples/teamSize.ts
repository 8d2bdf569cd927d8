import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type CardFinding, named, say, type Wording } from './finding.ts';
import { because, endsAhead, lastPoint, pointAt, sizeOf } from './lines.ts';
import { sharedBudget, teamNetwork } from './teamSettings.ts';

const CORRECT = 'environment.stepsRight';
const DEADLINE = 'environment.deadlineSeconds';
const BUDGET = 'architecture.budget';
const OUT_OF_TOKENS = 'architecture.endedByTokens';

function wordSize(finding: CardFinding): Wording {
  const [peers, led] = finding.designs;
  const { peak } = peers.shape;
  if (peak === undefined) return finding.general;
  const runsOut = lastPoint(peers).metric(OUT_OF_TOKENS) > pointAt(peers, peak).metric(OUT_OF_TOKENS);
  return say`The ${named(peers, 'decentralized team')} does best with about ${sizeOf(peak)}${because(finding, runsOut, 'more use up its tokens')}.${endsAhead(led, peers) && say` With ${lastPoint(led).at}, the ${named(led, 'centralized team')} is ahead.`}`;
}

export const teamSizeExamples: Example[] = defineExamples([
  {
    id: 'how-many',
    listing: { chapter: 'teams', more: 9, lesson: 'more-agents' },
    title: 'Team size, with a deadline and a budget',
    question: 'How many agents does it take?',
    description:
      'Simulated LLMs share one token budget. A task has 12 steps of one second each, and a deadline.',
    summary: 'A few agents beat the deadline. Beyond that, peers spend the budget on each other’s messages.',
    answer: { word: wordSize, metrics: [OUT_OF_TOKENS] },
    suggestion: 'lower Agents to 8.',
    action: { set: { agents: 8 } },
    labels: { [DEADLINE]: 'Deadline', [CORRECT]: 'Steps correct' },
    runNotes: {
      Decentralized: 'peers share the work and message each other',
      Centralized: 'an orchestrator hands out the steps',
    },
    sliderStops: {
      agents: [1, 2, 3, 4, 6, 8, 12, 16, 24],
      [DEADLINE]: [4, 8, 12, 16, 24],
      [BUDGET]: [20, 30, 60],
    },
    curveRanges: { [CORRECT]: [0, 100] },
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords: 'team size, coordination overhead, token budget, deadline, orchestrator',
    scenario: {
      agents: 24,
      network: teamNetwork,
      population: { id: 'alike', skill: 0.6, memory: 24 },
      environment: {
        id: 'tasks',
        arrivals: 'one',
        deadlineSeconds: 8,
        shape: 'mixed',
        steps: 12,
        parallelShare: 1,
        tools: 4,
        difficulty: 0.34,
        spread: 0.45,
      },
      architecture: { id: 'decentralized', ...sharedBudget },
    },
    label: 'Decentralized',
    pinned: {
      Centralized: { own: ['architecture'], architecture: { id: 'centralized', ...sharedBudget } },
    },
    winner: 'Centralized',
    view: {
      main: 'environment',
      panel: 'Tokens per task',
      charts: [CORRECT, 'environment.tokens'],
      scaling: { measure: CORRECT, seeds: 20, seconds: 400 },
      controls: ['agents', DEADLINE, BUDGET],
      start: 160,
      pace: 2.5,
      duration: 400,
      window: 0,
      seeds: 8,
    },
  },
]);
