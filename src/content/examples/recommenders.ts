import { defineExamples } from './define.ts';
import {
  type CardFinding,
  type Evidence,
  type Finding,
  marked,
  named,
  say,
  type Wording,
} from './finding.ts';
import { because, endsAhead, findFinalLead, gains, lastPoint, sizeOf } from './lines.ts';

const FAVOURITE = 'environment.optimal';
const CLICKS_LOST = 'environment.regret';
const TASTES = 'environment.spread';

const learner = { id: 'ucb1', width: 0.1, untried: 'at random', roundSeconds: 0.1, rounds: 100 };

function wordSharing(finding: CardFinding): Wording {
  const [sharing, alone] = finding.designs;
  const saved = lastPoint(alone).metric(CLICKS_LOST) - lastPoint(sharing).metric(CLICKS_LOST);
  const harm = findFinalLead(finding, alone);
  if (harm) {
    const misleads = Number(sharing.setting(TASTES)) > 0 && saved < 0;
    const cause = because(finding, misleads, 'other audiences’ clicks mislead');
    return say`From ${sizeOf(harm.from, 'recommender')} on, ${named(sharing, 'pooling clicks')} is worse than learning ${named(alone, 'alone')}${cause}.`;
  }
  if (!gains(sharing) || !endsAhead(sharing, alone)) return finding.general;
  const cause = because(finding, saved > 0, 'they learn from each other');
  const { bend } = sharing.shape;
  const size =
    bend === undefined ? 'A larger group gains more' : say`A group of ${marked(bend)} gets most of the gain`;
  return say`Recommenders pick better shows if they ${named(sharing, 'pool their clicks')}${cause}. ${size}.`;
}

function explainSharing({ designs: [sharing, alone], at }: Finding): Evidence | undefined {
  if (at === 1) return undefined;
  const [shared, own] = [sharing, alone].map(({ now }) => now.metric(CLICKS_LOST).toFixed(1));
  const bias = Number(sharing.setting(TASTES)) > 0 && ', but other audiences have other tastes';
  return {
    phrase: say`With ${named(sharing, 'sharing')}, a recommender sees ${at} times as many tries${bias}. It loses ${shared} clicks by picking other shows than the favourite, against ${own} ${named(alone, 'alone')}.`,
    metric: CLICKS_LOST,
  };
}

export const recommenderExamples = defineExamples([
  {
    id: 'recommenders',
    listing: { chapter: 'industries', card: 4, lesson: 'industries' },
    title: 'Recommenders that share clicks',
    question: 'Should recommenders pool their clicks?',
    description: 'Each dot recommends TV shows to its own audience. Shared clicks count as much as its own.',
    describes: ['environment'],
    summary: 'Shared clicks find the favourite show sooner if tastes are alike, and mislead if they differ.',
    answer: { word: wordSharing, why: explainSharing, metrics: [CLICKS_LOST] },
    suggestion: 'raise Difference in tastes to 0.3.',
    action: { set: { [TASTES]: 0.3 } },
    labels: {
      agents: 'Recommenders',
      [TASTES]: 'Difference in tastes',
      'learner.rounds': 'Tries each',
      [FAVOURITE]: 'Favourite picked',
      [CLICKS_LOST]: 'Clicks lost',
    },
    sliderStops: {
      agents: [1, 2, 4, 8, 12, 16, 24],
      [TASTES]: [0, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3],
      'learner.rounds': [10, 25, 50, 75, 100],
    },
    curveRanges: { [FAVOURITE]: [0, 100] },
    slidersReplayFrom: 0,
    stillAt: 4,
    keywords: 'entertainment, streaming, recommendation, personalization, collaborative filtering, bandit',
    scenario: {
      agents: 16,
      network: { id: 'constant', meanSeconds: 0.05 },
      protocol: { id: 'broadcast' },
      environment: { id: 'bandit', subject: 'shows', arms: [[0.3, 0.35, 0.25, 0.55, 0.4, 0.2]], spread: 0.1 },
      learner: { ...learner, shares: 'experience' },
    },
    label: 'Sharing clicks',
    pinned: { Alone: { own: ['learner.shares'], learner } },
    view: {
      main: 'environment',
      panel: 'Recommended shows',
      charts: [FAVOURITE],
      xAxis: 'learner.rounds',
      controls: [TASTES, 'agents', 'learner.rounds'],
      scaling: { measure: FAVOURITE, seeds: 48, axes: 'linear' },
      window: 0,
      pace: 0.3,
      duration: 10,
    },
  },
]);
