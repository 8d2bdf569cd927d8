/** Examples from industries, each of which compares two policies. */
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
// The timetable and a tie rule without a coin give both groups the same stock and the same clues at the same time.
const analysts = { id: 'analysts', thinkSeconds: 0.15, pauseSeconds: 5, tie: 'own', timetable: true };
// Every seed draws another shop. Most work left is the best of the local rules here.
const jobShop = {
  id: 'job-shop',
  shop: 'random',
  jobs: 12,
  machines: 12,
  redraws: true,
  rule: 'most-work-left',
  moves: 10_000,
  unitSeconds: 6,
  transport: 'at-once',
};
const FINISH = 'environment.earliest-finish';
const TIME_TAKEN = 'environment.time-taken';
const BREAKS_DOWN = 'faults.0.enabled';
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
      // The waits at urgency levels 2 (emergency) and 4 (less urgent).
      charts: ['environment.wait-2', 'environment.wait-4'],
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
    question: 'Which payments should reviewers check first?',
    description:
      'Here only a reviewer may decline a payment. Suspicious ones queue, and go through if they wait too long.',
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
    slidersReplayFrom: 0,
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
      'Both groups get the same private clues about a stock. In one, each analyst first hears the earlier forecasts.',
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
    suggestion: 'raise Shared clues to 50%.',
    action: { set: { 'environment.shared': 0.5 } },
    labels: {
      agents: 'Analysts',
      'environment.precision': 'Accuracy of a clue',
      'environment.shared': 'Shared clues',
    },
    stillAt: 1168,
    sliderRanges: { agents: [3, 51], 'environment.precision': [0.5, 0.95] },
    slidersReplayFrom: 0,
    keywords: 'information cascade, wisdom of crowds, markets, groupthink, sycophancy, yes men',
    scenario: {
      agents: 25,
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
      controls: ['agents', 'environment.precision', 'environment.shared'],
      scaling: { seeds: 24 },
      pace: 2,
      duration: 1800,
      // The next problem ends in a wrong cascade, as two of the next ten do. The totals so far are typical.
      start: 103 * 11.25,
      window: 0,
    },
  },
  {
    id: 'manufacturing',
    listing: { chapter: 'industries', card: 3, lesson: 'industries' },
    title: 'Manufacturing: job-shop scheduling',
    question: 'Do machines need a central plan?',
    description:
      'Each job visits the machines in its own order. They pick the next job themselves, or follow a plan that never changes.',
    summary:
      'A central plan beats the best local rule, unless machines break down and the plan is not revised.',
    answer: {
      seeds: 12,
      state(...runs) {
        const [local, central] = runs;
        if (local.setting('environment.rule') === 'plan' || central.setting('environment.rule') !== 'plan')
          return undefined;
        if (runs.some((run) => run.value('environment.operations') < 100))
          return `The jobs need at least ${local.text(FINISH)} with the local rule, and at least ${central.text(FINISH)} with a plan.`;
        const breakdowns = local.setting(BREAKS_DOWN) ? 'with breakdowns, ' : '';
        return contrast(
          FINISH,
          { ahead: 'No, but it saves time', behind: 'No', tied: 'Hardly' },
          ([byRule, byPlan]) => `${breakdowns}the jobs take ${byPlan} with a plan, and ${byRule} without`,
        )(local, central);
      },
    },
    suggestion: 'let the machines break down.',
    action: { set: { [BREAKS_DOWN]: true } },
    mainFigure: TIME_TAKEN,
    figures: ['environment.operations'],
    labels: {
      agents: 'Machines',
      'environment.operations': 'Work done',
      [BREAKS_DOWN]: 'Machines break down',
      'environment.rule': 'Which job goes next',
      'makespan-ratio': 'Finish time ÷ ideal time',
    },
    sliderRanges: { 'environment.jobs': [4, 20] },
    nameRun: (setting) => (setting('environment.rule') === 'plan' ? 'Central plan' : 'No plan'),
    stillAt: 7200,
    replayAt: 2.6 * HOUR,
    slidersReplayFrom: 0,
    keywords: 'factory, production, makespan, Gantt chart, breakdown, ft06',
    scenario: {
      agents: 12,
      environment: jobShop,
      // A machine is then down for a fifth of the time.
      faults: [{ id: 'crash', enabled: false, each: true, betweenSeconds: 2400, lastsSeconds: 600 }],
    },
    label: 'No plan',
    pinned: { 'Central plan': { environment: { ...jobShop, rule: 'plan' } } },
    view: {
      main: 'environment',
      panel: 'Schedule',
      charts: ['environment.operations'],
      controls: [BREAKS_DOWN, 'environment.jobs', 'environment.rule'],
      pace: 300,
      // Shortly before the first finish.
      start: 1.7 * HOUR,
      duration: 6 * HOUR,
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
