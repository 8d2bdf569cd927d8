/** Examples from industries, each of which compares two policies. */
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type CardFinding, named, say, type Wording } from './finding.ts';
import { numberOf } from './resultPhrases.ts';
import { contrast } from './verdict.ts';

const HOUR = 3600;
/** A department is overloaded if its queue holds the arrivals of more hours than this. */
const BACKLOG_HOURS = 4;
// A published value of the parameter `order`.
const OLDEST_FIRST = 'first';

/** A 0 for each level of urgency. If patients deteriorate, a busy day can tip either queue into lasting overload. */
const NEVER_DETERIORATE = [[0, 0, 0, 0, 0]];
const triage = { id: 'triage', perHour: 17, worseMinutes: NEVER_DETERIORATE };
// Fraud and harmful posts are frequent enough that no single payment or post decides a run.
const fraudReview = { id: 'fraud-review', alertFrom: 2, rate: 25, fraudShare: 0.03 };
const moderation = {
  id: 'moderation',
  ranking: 'clicks',
  visits: 200,
  catalogue: 1000,
  uploads: 4,
  badShare: 0.15,
  // A harmful post is clicked this many times as often.
  lure: 3,
  reviewSeconds: 5,
};

const MILD_WAIT = 'environment.wait-4';
const WAITING = 'environment.waiting';

function wordTriage({ designs: [triaged, inOrder], quote }: CardFinding): Wording {
  if (inOrder.now.mean === 0) return say`Nobody: emergencies are seen at once even without triage.`;
  const change = (wait?: string): string =>
    `${quote(triaged.now, wait)} instead of ${quote(inOrder.now, wait)}`;
  // Those who are left in the queue count only with their wait so far.
  const queued = triaged.now.metric(WAITING);
  if (queued > BACKLOG_HOURS * numberOf(triaged, 'environment.perHour'))
    return say`Emergencies wait ${change()}, while milder cases pile up: ${Math.round(queued)} are left unseen.`;
  const hasMildWait = [triaged, inOrder].every(({ now }) => now.metric(MILD_WAIT) >= 0);
  return say`Emergencies wait ${change()}${hasMildWait && `, and less urgent cases ${change(MILD_WAIT)}`}.`;
}

export const industryExamples: Example[] = defineExamples([
  {
    id: 'healthcare',
    listing: { chapter: 'industries', more: 1, lesson: 'industries' },
    title: 'Healthcare: emergency triage',
    question: 'Who gains when the sickest go first?',
    description:
      'Patients arrive at five levels of urgency. One department sees them by urgency, the other in order of arrival.',
    summary: 'Seeing patients by urgency shortens the wait for the sickest, at the expense of mild cases.',
    answer: { reads: 'dots', metrics: [MILD_WAIT, WAITING], word: wordTriage },
    suggestion: 'raise Agents (the clinicians) to 12.',
    action: { set: { agents: 12 } },
    labels: { 'environment.wait-2': 'Emergency wait' },
    sliderRanges: { agents: [6, 12], 'environment.perHour': [5, 25], 'environment.readers': [1, 3] },
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords: 'hospital, emergency department, priority queue, medicine',
    scenario: { agents: 8, network: { id: 'constant', meanSeconds: 10 }, environment: triage },
    label: 'Most urgent first',
    pinned: {
      'First come, first served': {
        own: ['environment.order'],
        environment: { ...triage, order: OLDEST_FIRST },
      },
    },
    view: {
      main: 'environment',
      panel: 'Waiting room',
      // The waits at urgency levels 2 (emergency) and 4 (less urgent).
      charts: ['environment.wait-2', 'environment.wait-4'],
      agentValue: 'readings',
      controls: ['agents', 'environment.perHour', 'environment.readers', 'environment.order'],
      scaling: { measure: 'environment.wait-2', from: 6, to: 12, steps: 7, spacing: 'linear', axes: 'log-y' },
      pace: 240,
      duration: 72 * HOUR,
      start: 30 * HOUR,
      // A few hours hold too few emergencies for a steady mean.
      window: 0,
      seeds: 10,
    },
  },
  {
    id: 'finance',
    listing: { chapter: 'industries', more: 2, lesson: 'industries' },
    title: 'Finance: fraud review',
    question: 'Which order of fraud review costs least?',
    description:
      'Here only a reviewer may decline a payment. Suspicious ones queue, and go through if they wait too long.',
    summary:
      'With too few reviewers to check every payment, taking the largest expected loss first saves money.',
    answer: {
      reads: 'dots',
      word: ({ designs: [byLoss, byAge], duration, quote }) =>
        contrast(
          byLoss,
          byAge,
          { ahead: 'Highest expected loss first', behind: 'Oldest first' },
          say`fraud costs ${quote(byLoss.now)} in ${duration} if sorted ${named(byLoss, 'by loss')}, and ${quote(byAge.now)} if ${named(byAge, 'by age')}`,
        ),
    },
    suggestion: 'raise Agents (the reviewers) to 8.',
    action: { set: { agents: 8 } },
    sliderRanges: { agents: [1, 32], 'environment.rate': [5, 100], 'environment.reviewSeconds': [0.5, 20] },
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords: 'banking, payments, fraud detection, review queue',
    scenario: { agents: 4, environment: fraudReview },
    label: 'Highest expected loss first',
    pinned: {
      'Oldest first': { own: ['environment.order'], environment: { ...fraudReview, order: OLDEST_FIRST } },
    },
    view: {
      main: 'environment',
      charts: ['environment.losses'],
      agentValue: 'reviews',
      controls: ['agents', 'environment.rate', 'environment.reviewSeconds', 'environment.order'],
      scaling: { measure: 'environment.losses' },
      pace: 2,
      duration: 600,
      start: 300,
    },
  },
  {
    id: 'entertainment',
    listing: { chapter: 'industries', more: 3, lesson: 'industries' },
    title: 'Entertainment: feed moderation',
    question: 'Which posts should moderators review first?',
    description:
      'Harmful posts draw more clicks, and clicks lift a post in the feed. Flagged posts wait for a moderator.',
    summary:
      'A feed ranked by clicks makes harmful posts go viral, unless moderators review the worst first.',
    answer: {
      reads: 'dots',
      word: ({ designs: [worst, oldest], quote }) =>
        contrast(
          worst,
          oldest,
          { ahead: 'The most harmful', behind: 'The oldest' },
          say`bad posts get ${quote(worst.now)} of views if ${named(worst, 'the worst')} go first, and ${quote(oldest.now)} if ${named(oldest, 'the oldest')} do`,
        ),
    },
    suggestion: 'turn on “Downrank risky items”.',
    action: { set: { 'environment.cautious': true } },
    sliderRanges: {
      agents: [1, 32],
      'environment.badShare': [0.01, 0.5],
      'environment.reviewSeconds': [0.5, 30],
    },
    stillAt: 250,
    slidersReplayFrom: 192,
    replayAt: 300,
    hasRealAlternatives: true,
    keywords: 'content moderation, recommender system, recommendation, social media, streaming',
    scenario: { agents: 4, environment: moderation },
    label: 'Most harmful first',
    pinned: {
      'Oldest first': { own: ['environment.order'], environment: { ...moderation, order: OLDEST_FIRST } },
    },
    view: {
      main: 'environment',
      charts: ['environment.bad-views', 'environment.removed-bad'],
      agentValue: 'reviews',
      controls: ['agents', 'environment.badShare', 'environment.reviewSeconds', 'environment.cautious'],
      pace: 4,
      fastForward: [0, 192],
      duration: 600,
    },
  },
]);
