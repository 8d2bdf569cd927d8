import { formatNumber, formatShare } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { type Contest, wordChange } from './contest.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type DesignResult, type Evidence, type Finding, named, say, type Wording } from './finding.ts';

const RECOVERED = 'environment.recovered';
const CAPACITY = 'architecture.capacity';
const BUDGET = 'architecture.retryBudget';
const SPIKE = 'environment.spikeFactor';
const TIMEOUTS = 'architecture.timeouts';
const RETRIED = 'architecture.retried';
/** A run has about 700 requests, and a storm over a thousand timeouts. */
const FEW_TIMEOUTS = 50;

const retrying = {
  id: 'microservices',
  services: 3,
  routing: 'shortest',
  failing: 0.05,
  timeoutSeconds: 1.5,
  retries: 3,
  backoffSeconds: 0.1,
  capacity: 20,
};

const contest: Contest = {
  sides: [{ name: 'the system without a budget' }, { name: 'the budget' }],
  onAxis: (at) => `With ${at} servers`,
  onAssumption: (calls) => `With queues of ${calls} calls`,
};

type Settings = Pick<DesignResult, 'setting'>;

/** An edit can give the first run a budget, or take that of the second. */
const differInBudget = (runs: readonly Settings[]): boolean =>
  runs.length === 2 && runs[0].setting(BUDGET) === 0 && Number(runs[1].setting(BUDGET)) > 0;

function wordFrequency({ now: { mean } }: DesignResult): string {
  if (mean === 0) return 'no run';
  return mean === 100 ? 'every run' : `${Math.round(mean)}% of runs`;
}

/** A run either recovers or collapses, so a split between the seeds is given as a frequency. */
function wordOutcome([free, budgeted]: readonly DesignResult[]): Wording {
  const [without, withBudget] = [free.now.mean, budgeted.now.mean];
  if (without + withBudget === 0) return say`Neither system recovers from the spike`;
  if (without + withBudget === 200) return say`Both systems recover from the spike`;
  if (withBudget - without === 100) return say`Only the system with a ${named(budgeted, 'budget')} recovers`;
  return say`The overload ends in ${wordFrequency(budgeted)} ${named(budgeted, 'with a budget')}, and in ${wordFrequency(free)} ${named(free, 'without')}`;
}

function wordRecovery(finding: Finding): Wording | undefined {
  const { designs, winner, hasOtherSettings } = finding;
  if (!differInBudget(designs)) return undefined;
  const [free, budgeted] = designs;
  const isStorm =
    winner === budgeted && !hasOtherSettings && free.now.metric(RETRIED) > 2 * budgeted.now.metric(RETRIED);
  const cause = isStorm && say`, because ${named(free, 'unchecked retries')} keep refilling the queues`;
  const isCalm = designs.every(({ now }) => now.mean === 100 && now.metric(TIMEOUTS) < FEW_TIMEOUTS);
  const calm = isCalm && !hasOtherSettings && ', because few calls wait long enough to time out';
  return say`${wordOutcome(designs)}${cause || calm}.${wordChange(finding, contest)}`;
}

function explainRetries({ designs: [free, budgeted], at }: Finding): Evidence {
  const [without, withBudget] = [free, budgeted].map(({ now }) =>
    formatNumber(Math.round(now.metric(RETRIED))),
  );
  return {
    phrase: say`A call that waits too long is sent again, which adds work just when there is too much. A budget caps the share of retries. On ${at} servers, a run has ${without} retries ${named(free, 'without one')}, and ${withBudget} ${named(budgeted, 'with one')}.`,
    metric: RETRIED,
  };
}

function describeRun(...runs: Reading[]): string | undefined {
  if (!differInBudget(runs)) return undefined;
  const [without, withBudget] = runs.map((run) => run.value(RECOVERED) > 0);
  if (without === withBudget) return without ? 'Both systems recover.' : 'Neither system recovers.';
  return `Only the system ${withBudget ? 'with' : 'without'} a budget recovers.`;
}

export const retryStormExamples: Example[] = defineExamples([
  {
    id: 'retry-storm',
    listing: { chapter: 'architecture', card: 4, lesson: 'microservices' },
    title: 'Retry storm',
    question: 'Why does an overload outlast its cause?',
    description:
      'Traffic spikes for two seconds. A call that waits too long is sent again, but the old one stays in the queue.',
    summary:
      'A brief spike ends, but retries keep the services overloaded, unless a budget or short queues hold them back.',
    answer: {
      word: wordRecovery,
      why: explainRetries,
      assumption: CAPACITY,
      metrics: [RETRIED, TIMEOUTS],
      inThisRun: describeRun,
    },
    suggestion: 'shorten the queues to 3 calls.',
    action: { set: { [CAPACITY]: 3 }, from: 8 },
    sliderStops: {
      agents: [6, 9, 12, 18, 24, 30, 36],
      [CAPACITY]: [3, 5, 7, 10, 12, 14, 17, 20],
      [SPIKE]: [2, 3, 4, 6, 10],
    },
    curveRanges: { [RECOVERED]: [0, 100] },
    labels: { agents: 'Servers', [CAPACITY]: 'Queue per server', [RECOVERED]: 'Runs that recover' },
    nameRun(setting) {
      const budget = formatShare(Number(setting(BUDGET)), 2);
      return budget === '0%' ? 'No retry budget' : `Retry budget of ${budget}`;
    },
    runNotes: {
      'No retry budget': 'A failed call gets up to 3 retries, with backoff from 0.1\u00a0s',
      'Retry budget of 10%': 'One retry is allowed for ten calls',
    },
    stillAt: 30,
    slidersReplayFrom: 12,
    replayAt: 51,
    keywords: 'metastable failure, cascading failure, retry budget, backoff, overload',
    scenario: {
      agents: 12,
      network: { id: 'exponential', meanSeconds: 0.005 },
      environment: {
        id: 'requests',
        rate: 16,
        deadlineSeconds: 3,
        spikeFactor: 6,
        spikeStartSeconds: 10,
        spikeSeconds: 2,
      },
      architecture: retrying,
    },
    label: 'No retry budget',
    pinned: { 'Retry budget of 10%': { architecture: { ...retrying, retryBudget: 0.1 } } },
    view: {
      main: 'environment',
      panel: 'Retry loop',
      charts: ['environment.availability', 'rate:architecture.retried'],
      events: ['spike'],
      controls: ['agents', CAPACITY, SPIKE],
      scaling: { measure: RECOVERED, seconds: 38, seeds: 10, axes: 'linear' },
      // The spike begins at 10 s.
      start: 9,
      pace: 3,
      duration: 60,
    },
  },
]);
