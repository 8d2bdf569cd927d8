/**
 * Examples from industries, each of which compares two policies.
 * example.ts explains the fields, and public/docs/modules.md each module's parameters. In a `view`, `start`, `duration`
 * and `window` are simulated seconds, and `pace` is simulated seconds per second of playback.
 */
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { contrast, numberOf, unlessMissing, YES_IF_HIGHER } from './resultPhrases.ts';

const HOUR = 3600;
/** A department is overloaded if its queue holds the arrivals of more hours than this. */
const BACKLOG_HOURS = 4;
// Published values of the parameter `order`.
const OLDEST_FIRST = 'first';
const INDEPENDENTLY = 'at-once';

/** A 0 for each level of urgency. If patients deteriorate, a busy day can tip either queue into lasting overload. */
const NEVER_DETERIORATE = [[0, 0, 0, 0, 0]];
const triage = { id: 'triage', perHour: 17, worseMinutes: NEVER_DETERIORATE };
const analysts = { id: 'analysts', thinkSeconds: 0.15, pauseSeconds: 7 };
// With one-minute units, makespans in units read the same as the time axis.
const jobShop = { id: 'job-shop', rule: 'shortest', unitSeconds: 60 };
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

export const industryExamples: Example[] = defineExamples([
  {
    id: 'healthcare',
    listing: { chapter: 'industries', more: 1, lesson: 'industries' },
    title: 'Healthcare: emergency triage',
    question: 'Who gains when the sickest go first?',
    description:
      'Patients arrive at five levels of urgency. One department sees them by urgency, the other in order of arrival.',
    summary: 'Seeing patients by urgency shortens the wait for the sickest, at the expense of mild cases.',
    answer: {
      source: 'point',
      metrics: ['environment.wait-4', 'environment.waiting'],
      state: unlessMissing('environment.wait-2', 'Emergencies are not seen', (triaged, inOrder) => {
        const change = (wait: string): string => `${triaged.text(wait)} instead of ${inOrder.text(wait)}`;
        if (inOrder.value('environment.wait-2') === 0)
          return 'Nobody: emergencies are seen at once even without triage.';
        // Waits count only those who were seen, which flatters a department that leaves mild cases in the queue.
        const queued = triaged.value('environment.waiting');
        if (queued > BACKLOG_HOURS * numberOf(triaged, 'environment.perHour'))
          return `Emergencies wait ${change('environment.wait-2')}, while milder cases pile up: ${Math.round(queued)} are left unseen.`;
        const mild = triaged.has('environment.wait-4') ? change('environment.wait-4') : 'may never be seen';
        return `Emergencies wait ${change('environment.wait-2')}, and less urgent cases ${mild}.`;
      }),
    },
    suggestion: 'raise Agents (the clinicians) to 12.',
    action: { set: { agents: 12 } },
    sliderRanges: { agents: [6, 12], 'environment.perHour': [5, 25], 'environment.readers': [1, 3] },
    slidersReplayFrom: 0,
    keywords: 'hospital, emergency department, priority queue, medicine',
    scenario: { agents: 8, network: { id: 'constant', meanSeconds: 10 }, environment: triage },
    label: 'Most urgent first',
    pinned: { 'First come, first served': { environment: { ...triage, order: OLDEST_FIRST } } },
    view: {
      main: 'environment',
      panel: 'Waiting room',
      // The waits at urgency levels 2 (emergent) and 4 (less urgent).
      charts: ['environment.wait-2', 'environment.wait-4'],
      controls: ['agents', 'environment.perHour', 'environment.readers', 'environment.order'],
      scaling: { measure: 'environment.wait-2', from: 6, to: 12, steps: 7, spacing: 'linear', axes: 'log-y' },
      pace: 240,
      duration: 72 * HOUR,
      start: 30 * HOUR,
      // A few hours hold too few emergent cases for a steady mean.
      window: 0,
      seeds: 10,
    },
  },
  {
    id: 'finance',
    listing: { chapter: 'industries', more: 2, lesson: 'industries' },
    title: 'Finance: fraud review',
    question: 'Which payments should reviewers check first?',
    description: 'Suspicious payments queue for review, and go through unchecked if they wait too long.',
    summary:
      'With too few reviewers to check every payment, taking the largest expected loss first saves money.',
    answer: {
      state: contrast(
        'environment.losses',
        { behind: 'Highest expected loss first', ahead: 'Oldest first' },
        ([byLoss, byAge], [run]) =>
          `fraud costs ${byLoss} in ${run.time} if sorted by loss, and ${byAge} if by age`,
      ),
    },
    suggestion: 'raise Agents (the reviewers) to 8.',
    action: { set: { agents: 8 } },
    sliderRanges: { agents: [1, 32], 'environment.rate': [5, 100], 'environment.reviewSeconds': [0.5, 20] },
    keywords: 'banking, payments, fraud detection, review queue',
    scenario: { agents: 4, environment: fraudReview },
    label: 'Highest expected loss first',
    pinned: { 'Oldest first': { environment: { ...fraudReview, order: OLDEST_FIRST } } },
    view: {
      main: 'environment',
      charts: ['environment.losses'],
      controls: ['agents', 'environment.rate', 'environment.reviewSeconds', 'environment.order'],
      pace: 2,
      duration: 600,
      start: 300,
    },
  },
  {
    id: 'herding',
    listing: { chapter: 'industries', card: 2, lesson: 'industries' },
    title: 'Finance: herding among analysts',
    question: 'Does hearing others improve a forecast?',
    description:
      'Each analyst has a private clue. In one group, they also hear the earlier forecasts before giving their own.',
    summary: 'Analysts who hear earlier forecasts copy them, and this information cascade costs accuracy.',
    answer: {
      source: 'point',
      state: unlessMissing(
        'environment.right',
        'The analysts do not reach a decision',
        contrast(
          'environment.right',
          YES_IF_HIGHER,
          ([hearing, alone]) =>
            `the group is right ${hearing} of the time if analysts hear each other, and ${alone} if not`,
        ),
      ),
    },
    suggestion: 'raise Agents (the analysts) to 45.',
    action: { set: { agents: 45 } },
    sliderRanges: { agents: [3, 51], 'environment.precision': [0.5, 0.95], 'network.loss': [0, 0.6] },
    slidersReplayFrom: 0,
    keywords: 'information cascade, wisdom of crowds, markets, groupthink',
    scenario: {
      agents: 15,
      network: { id: 'constant', meanSeconds: 0.1 },
      protocol: { id: 'broadcast' },
      environment: analysts,
    },
    label: 'Forecasts in sequence',
    pinned: { 'Independent forecasts': { environment: { ...analysts, order: INDEPENDENTLY } } },
    summaryView: { panel: 'Recent decisions' },
    view: {
      main: 'environment',
      panel: 'Analysts',
      charts: ['environment.right'],
      controls: ['agents', 'environment.precision', 'network.loss', 'environment.order'],
      pace: 1.5,
      duration: 1800,
      start: 600,
      window: 400,
      seeds: 10,
    },
  },
  {
    id: 'manufacturing',
    listing: { chapter: 'industries', card: 3, lesson: 'industries' },
    title: 'Manufacturing: job-shop scheduling',
    question: 'Do machines need a central plan?',
    description:
      'Each job visits the machines in its own order. A machine picks its next job by a local rule or from a schedule.',
    summary: 'Machines that each follow a local dispatching rule finish later than with a central schedule.',
    answer: {
      state(...runs) {
        const finish = 'environment.earliest-finish';
        const [local, central] = runs;
        if (local.setting('environment.rule') === 'plan' || central.setting('environment.rule') !== 'plan')
          return undefined;
        if (runs.some((run) => run.value('environment.operations') < 100))
          return `The jobs need at least ${local.text(finish)} with the local rule, and at least ${central.text(finish)} with a plan.`;
        return contrast(
          finish,
          { ahead: 'No, but it saves time', behind: 'No', tied: 'Hardly' },
          ([byRule, byPlan]) =>
            `this shop finishes in ${byPlan} with a plan, and in ${byRule} with the local rule`,
        )(local, central);
      },
    },
    suggestion: 'use the rule “Most work left”.',
    action: { set: { 'environment.rule': 'most-work-left' } },
    sliderRanges: { 'network.meanSeconds': [0.5, 10] },
    nameRun: (setting) => (setting('environment.rule') === 'plan' ? 'Central schedule' : 'Local dispatching'),
    stillAt: 3300,
    slidersReplayFrom: 0,
    keywords: 'factory, production, makespan, Gantt chart, ft06',
    scenario: { agents: 6, network: { id: 'constant', meanSeconds: 2 }, environment: jobShop },
    label: 'Local dispatching',
    pinned: { 'Central schedule': { environment: { ...jobShop, rule: 'plan' } } },
    view: {
      main: 'environment',
      panel: 'Schedule',
      charts: ['environment.earliest-finish'],
      controls: ['network.meanSeconds', 'environment.rule', 'environment.shop'],
      pace: 480,
      duration: 6000,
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
      source: 'point',
      state: contrast(
        'environment.bad-views',
        { behind: 'The most harmful', ahead: 'The oldest' },
        ([worst, oldest]) =>
          `bad posts get ${worst} of views if the worst go first, and ${oldest} if the oldest do`,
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
    keywords: 'content moderation, recommender system, recommendation, social media, streaming',
    scenario: { agents: 4, environment: moderation },
    label: 'Most harmful first',
    pinned: { 'Oldest first': { environment: { ...moderation, order: OLDEST_FIRST } } },
    view: {
      main: 'environment',
      charts: ['environment.bad-views', 'environment.removed-bad'],
      controls: ['agents', 'environment.badShare', 'environment.reviewSeconds', 'environment.cautious'],
      pace: 4,
      fastForward: [0, 192],
      duration: 600,
    },
  },
]);
