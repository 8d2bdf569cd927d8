import { formatShare } from '../../engine/contract/format.ts';
import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { conclude, NOTABLE_FAILURES, numberOf } from './resultPhrases.ts';

const retrying = {
  id: 'microservices',
  services: 3,
  routing: 'shortest',
  failing: 0.05,
  timeoutSeconds: 1.5,
  retries: 3,
};

const MISSED = 'environment.missed';
/** A system has recovered if it answers in time during these last seconds of the run. */
const RECOVERY_SECONDS = 10;

/** The seeds in which a system is overloaded. Some calls fail at any load, so that needs timeouts too. */
function countOverloads(run: Reading): number {
  const timeouts = run.bySeed('rate:architecture.timeouts');
  return run.bySeed(MISSED).filter((missed, seed) => missed >= NOTABLE_FAILURES && timeouts[seed] >= 1)
    .length;
}

function describeBudget(run: Reading): string {
  const budget = formatShare(numberOf(run, 'architecture.retryBudget'), 2);
  return `with ${budget === '0%' ? 'no' : `a ${budget}`} retry budget`;
}

function describeRecovery(...runs: Reading[]): string | undefined {
  const [own, other] = runs.map((run) =>
    run.during(Math.max(0, run.duration - RECOVERY_SECONDS), run.duration),
  );
  if (!own.has(MISSED) || !other.has(MISSED)) return undefined;
  const seeds = own.bySeed(MISSED).length;
  const overloads = [own, other].map(countOverloads);
  // A run either collapses or recovers, so a mean over both kinds describes none of them.
  if (overloads.some((count) => count > 0 && count < seeds))
    return `The overload lasts in ${overloads[0]} of ${seeds} runs ${describeBudget(own)}, and in ${overloads[1] || 'none'} ${describeBudget(other)}.`;
  // The runs differ only in their retries, so these are the cause if just one recovers.
  const verdicts = ['Both systems recover', 'Retries outlast the spike', 'Neither recovers'];
  const isBudgetDecisive = overloads[0] > overloads[1] && own.setting('architecture.retryBudget') === 0;
  const facts = isBudgetDecisive
    ? 'the system stays overloaded without a retry budget, and recovers with one'
    : `${own.text(MISSED)} of the last requests fail or are late, or ${other.text(MISSED)} ${describeBudget(other)}`;
  return conclude(own, MISSED, verdicts[overloads.filter((count) => count > 0).length], facts);
}

export const retryStormExamples: Example[] = defineExamples([
  {
    id: 'retry-storm',
    listing: { chapter: 'architecture', card: 4, lesson: 'microservices' },
    title: 'Retry storm',
    question: 'Why does an overload outlast its cause?',
    description:
      'Traffic spikes briefly, and calls that time out may be sent again. One system limits these retries to a budget.',
    summary: 'A two-second traffic spike ends, but retries keep the services overloaded.',
    answer: { seeds: 3, state: describeRecovery },
    suggestion: 'lower Retries to 1.',
    action: { set: { 'architecture.retries': 1 }, from: 8 },
    sliderRanges: {
      'environment.rate': [4, 20],
      'environment.spikeFactor': [1.5, 20],
      'architecture.retries': [0, 8],
      'architecture.retryBudget': [0, 2],
    },
    labels: { 'goodput-after-spike': 'Answers in time after the spike' },
    nameRun(setting) {
      const budget = formatShare(Number(setting('architecture.retryBudget')), 2);
      return budget === '0%' ? 'No retry budget' : `Retry budget of ${budget}`;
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
      charts: ['environment.missed', 'rate:architecture.retried'],
      events: ['spike'],
      controls: [
        'environment.rate',
        'environment.spikeFactor',
        'architecture.retries',
        'architecture.retryBudget',
      ],
      // The system with a budget has begun to recover.
      start: 25,
      pace: 2,
      duration: 60,
    },
  },
]);
