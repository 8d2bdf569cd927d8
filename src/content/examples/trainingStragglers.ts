import { formatNumber } from '../../engine/contract/format.ts';
import { type Contest, wordChange, wordContest } from './contest.ts';
import { defineExamples } from './define.ts';
import { type Evidence, type Finding, named, say, type Wording } from './finding.ts';

const ERROR = 'learner.off-optimum';
const WAITING = 'learner.waiting';
const STALENESS = 'learner.staleness';
const RATE = 'learner.rate';
const SLOWDOWN = 'faults.0.times';
/** Without stragglers, synchronous workers wait for less than this percentage of their time. */
const LONG_WAIT = 25;

/**
 * A synchronous round averages its updates. Dividing an asynchronous one by its staleness gives it about the same
 * weight, so that one learning rate suits both (Zhang, Gupta, Lian & Liu 2016).
 */
const parameterServer = {
  id: 'parameter-server',
  rate: 0.15,
  localSteps: 1,
  stepSeconds: 0.5,
  unsteadiness: 0.05,
  byStaleness: 'inverse',
};

function wordTraining(finding: Finding): Wording {
  const { designs, winner, at, hasOtherSettings } = finding;
  const [waiting, free] = designs;
  const isStale = !hasOtherSettings && free.now.metric(STALENESS) > 1;
  const isHeldUp = waiting.now.metric(WAITING) > LONG_WAIT;
  // A round's updates have a total weight of 1. As many asynchronous ones have at least this.
  const weight = at / free.now.metric(STALENESS);
  const contest: Contest = {
    prefersAssumption: true,
    sides: [
      { name: 'synchronous training', cause: isStale && 'none of its updates is stale' },
      { name: 'asynchronous training' },
    ],
    onAxis: (workers) => `With ${workers} workers`,
    onAssumption: (rate) => `At a learning rate of ${rate}`,
  };
  if (winner !== free || hasOtherSettings || !(weight > 1)) return wordContest(finding, contest);
  const elsewhere = wordChange(finding, { ...contest, onAssumption: (rate) => `At ${rate}` });
  return say`${named(free, 'Asynchronous training')} wins at this learning rate: ${isHeldUp && 'it never waits, and '}its steps add up to more.${elsewhere}`;
}

function explainTraining({ designs: [waiting, free] }: Finding): Evidence {
  return {
    phrase: say`${named(waiting, 'Synchronous')} workers wait for ${Math.round(waiting.now.metric(WAITING))}% of their time. An ${named(free, 'asynchronous')} update comes from a model that is ${formatNumber(free.now.metric(STALENESS), 2)} versions old on average. Its weight is divided by its age, so the first, fresh ones give a head start. Large steps overshoot.`,
    metric: WAITING,
  };
}

export const stragglerExamples = defineExamples([
  {
    id: 'training-stragglers',
    listing: { chapter: 'heterogeneity', card: 2, lesson: 'learning' },
    title: 'Stragglers in distributed training',
    question: 'What does a slow worker cost in training?',
    description:
      'Synchronous rounds wait for the slowest. Asynchronous updates use an older model. Both have one learning rate.',
    summary:
      'One slow worker holds up a synchronous round. Asynchronous updates go on, but are stale, so they lose at a high learning rate.',
    answer: {
      word: wordTraining,
      why: explainTraining,
      assumption: RATE,
      metrics: [WAITING, STALENESS],
      inThisRun: (waiting, free) =>
        `The model’s error is ${waiting.text(ERROR)} if all workers wait, and ${free.text(ERROR)} if they do not.`,
    },
    suggestion: 'raise Learning rate to 0.8.',
    action: { set: { [RATE]: 0.8 } },
    runNotes: {
      'Synchronous training': 'A round takes one step: the mean of its updates',
      'Asynchronous training': 'Each update is a step, divided by its age',
    },
    labels: { agents: 'Workers', [ERROR]: 'Model error' },
    sliderStops: {
      agents: [4, 8, 12, 16, 20, 24],
      [RATE]: [0.1, 0.15, 0.2, 0.3, 0.5, 0.8],
      [SLOWDOWN]: [1, 2, 3, 5, 10],
    },
    curveRanges: { [ERROR]: [0, 0.8] },
    stillAt: 12,
    slidersReplayFrom: 0,
    keywords: 'parameter server, synchronous SGD, asynchronous SGD, BSP, barrier, staleness, slow workers',
    scenario: {
      agents: 8,
      topology: { id: 'star' },
      network: { id: 'constant', meanSeconds: 0.01 },
      protocol: { id: 'broadcast' },
      environment: { id: 'dataset', source: 'line', noise: 0.5, split: 'alike', model: 'linear', batch: 8 },
      learner: { ...parameterServer, pace: 'together' },
      faults: [{ id: 'slow', times: 5, each: true, betweenSeconds: 10, lastsSeconds: 1.5 }],
    },
    label: 'Synchronous training',
    pinned: { 'Asynchronous training': { learner: { ...parameterServer, pace: 'asynchronous' } } },
    view: {
      main: 'environment',
      charts: [ERROR, STALENESS],
      controls: [RATE, 'agents', SLOWDOWN],
      scaling: { measure: ERROR, seeds: 8, axes: 'linear' },
      window: 10,
      pace: 1.2,
      duration: 20,
      // A straggler is about to hold up the synchronous round.
      start: 7.8,
    },
  },
]);
