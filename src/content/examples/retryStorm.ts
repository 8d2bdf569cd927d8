import { formatNumber, formatShare } from '../../engine/contract/format.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import {
  type CardFinding,
  type DesignResult,
  type Evidence,
  type Finding,
  named,
  say,
  type Wording,
} from './finding.ts';
import { because, findEnough, firstPoint, lastPoint, pointAt, sizeOf } from './lines.ts';
import { askRange } from './question.ts';

const RECOVERED = 'environment.recovered';
const CAPACITY = 'architecture.capacity';
const BUDGET = 'architecture.retryBudget';
const TIMEOUT = 'architecture.timeoutSeconds';
const TIMEOUTS = 'architecture.timeouts';
const RETRIED = 'architecture.retried';
/** A run has about 700 requests, and a storm over a thousand timeouts. */
const FEW_TIMEOUTS = 50;
/** A queue of this many calls drains well within a timeout. */
const SHORT_QUEUE = 5;
/** A system is said to recover if this percentage of its runs do. */
const RELIABLE = 90;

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

type Settings = Pick<DesignResult, 'setting'>;

/** An edit can give the first run a budget, or take that of the second. */
const differInBudget = (runs: readonly Settings[]): boolean =>
  runs.length === 2 && runs[0].setting(BUDGET) === 0 && Number(runs[1].setting(BUDGET)) > 0;

function wordRecovery(finding: CardFinding): Wording | undefined {
  const { designs, hasOtherSettings } = finding;
  if (!differInBudget(designs)) return undefined;
  const [free, budgeted] = designs;
  const [without, withBudget] = designs.map((design) => findEnough(design, (share) => share >= RELIABLE));
  if (withBudget === undefined) return finding.general;
  if (without === withBudget) {
    const isCalm = designs.every((design) => pointAt(design, without).metric(TIMEOUTS) < FEW_TIMEOUTS);
    const cause =
      because(finding, isCalm, 'few calls wait long enough to time out') ||
      because(
        finding,
        Number(free.setting(CAPACITY)) <= SHORT_QUEUE,
        'short queues turn calls away before they pile up',
      );
    const size = sizeOf(without, 'server');
    return say`Both systems recover from a brief spike ${without === firstPoint(free).at ? say`even with ${size}` : say`with ${size} or more`}${cause}.`;
  }
  if (without !== undefined && without < withBudget) return finding.general;
  const retriesOf = (design: DesignResult): number => pointAt(design, withBudget).metric(RETRIED);
  const opening =
    !hasOtherSettings && retriesOf(free) > 2 * retriesOf(budgeted)
      ? say`${named(free, 'Three quick retries')} keep an overload going, so`
      : say`With ${named(free, 'unchecked retries')},`;
  const need =
    without === undefined
      ? say`even ${lastPoint(free).at} servers may not recover from a brief spike`
      : say`it takes ${sizeOf(without, 'server')} to recover from a brief spike`;
  return say`${opening} ${need}. If ${named(budgeted, 'retries are rationed')}, ${withBudget} are enough.`;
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

export const retryStormExamples: Example[] = defineExamples([
  {
    id: 'retry-storm',
    listing: { chapter: 'architecture', card: 4, lesson: 'microservices' },
    source: 'Bronson et al. (2021)',
    title: 'Retry storm',
    question: 'Why does an overload outlast its cause?',
    description:
      'Traffic spikes for two seconds. A call that waits too long is sent again, but the old one stays in the queue.',
    summary:
      'A brief spike ends, but three quick retries keep the services overloaded. A budget, short queues or a longer timeout hold them back.',
    answer: {
      word: wordRecovery,
      why: explainRetries,
      ask({ designs }) {
        const needed = differInBudget(designs)
          ? findEnough(designs[0], (share) => share >= RELIABLE)
          : undefined;
        const prompt = 'Without a retry budget, how many servers does it take to recover from the spike?';
        return askRange(prompt, needed ?? NaN, [10, 20, 32], '');
      },
      metrics: [RETRIED, TIMEOUTS],
    },
    suggestion: 'shorten the queues to 3 calls.',
    action: { set: { [CAPACITY]: 3 }, from: 8 },
    sliderStops: {
      agents: [6, 9, 12, 18, 24, 30, 36],
      [CAPACITY]: [3, 5, 7, 10, 12, 14, 17, 20],
      [TIMEOUT]: [1, 1.5, 2, 2.5, 3],
    },
    curveRanges: { [RECOVERED]: [0, 100] },
    labels: {
      agents: 'Servers',
      [TIMEOUT]: 'Timeout of a call',
      [CAPACITY]: 'Queue per server',
      [RECOVERED]: 'Runs that recover',
    },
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
    hasRealAlternatives: true,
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
    pinned: {
      'Retry budget of 10%': {
        own: ['architecture.retryBudget'],
        architecture: { ...retrying, retryBudget: 0.1 },
      },
    },
    winner: 'Retry budget of 10%',
    view: {
      main: 'environment',
      panel: 'Retry loop',
      charts: ['environment.availability', 'rate:architecture.retried'],
      events: ['spike'],
      controls: ['agents', CAPACITY, TIMEOUT],
      scaling: { measure: RECOVERED, seconds: 38, seeds: 10, axes: 'linear' },
      // The spike begins at 10 s.
      start: 9,
      pace: 3,
      duration: 60,
    },
  },
]);
