import { formatNumber, formatShare } from '../../engine/contract/format.ts';
import { defineExamples } from './define.ts';
import {
  type CardFinding,
  type DesignResult,
  type Evidence,
  type Finding,
  named,
  say,
  type Wording,
} from './finding.ts';
import { because, endsAhead, lastPoint, worsens } from './lines.ts';
import { askRatio } from './question.ts';
import { count } from './resultPhrases.ts';

const ERROR = 'learner.off-optimum';
const TIME = 'time-to-optimum';
const WAITING = 'learner.waiting';
const STALENESS = 'learner.staleness';
const TIMEOUT = 'learner.patienceSeconds';
const SLOWDOWN = 'faults.0.times';
const TARGET_ERROR = 0.1;
/** Without stragglers, synchronous workers wait for less than this percentage of their time. */
const LONG_WAIT = 25;
/** The learning rate at which each design reaches the target soonest. At twice its rate, neither gets there. */
const RATES = { synchronous: 1.6, asynchronous: 0.8 };

/** An asynchronous update is divided by its staleness (Zhang, Gupta, Lian & Liu 2016). */
const parameterServer = {
  id: 'parameter-server',
  localSteps: 1,
  stepSeconds: 0.5,
  unsteadiness: 0.05,
  byStaleness: 'inverse',
  // At the opening slowdown, a straggler's step takes 2.5 s, so every round waits for it.
  patienceSeconds: 3,
};

/** Whether a synchronous round ends before a straggler has finished its step. */
const dropsStragglers = ({ setting }: DesignResult): boolean =>
  Number(setting(TIMEOUT)) < parameterServer.stepSeconds * Number(setting(SLOWDOWN));

function wordTimeout(waiting: DesignResult, free: DesignResult): Wording {
  const contest = free.beats(waiting)
    ? say`${named(free, 'Asynchronous')} training still takes ${formatShare(1 - free.now.mean / waiting.now.mean)} less time.`
    : say`It keeps up with ${named(free, 'asynchronous')} training.`;
  return say`With this timeout, more machines do not slow ${named(waiting, 'synchronous')} training. ${contest}`;
}

function wordTraining(finding: CardFinding): Wording {
  const [waiting, free] = finding.designs;
  if (!worsens(waiting) && dropsStragglers(waiting) && !waiting.beats(free) && !finding.hasOtherSettings)
    return wordTimeout(waiting, free);
  if (worsens(free) || !endsAhead(free, waiting)) return finding.general;
  const synchronous = named(waiting, 'synchronous');
  if (!worsens(waiting))
    return say`More machines do not slow ${synchronous} training here. ${finding.contest}`;
  const isHeldUp = lastPoint(waiting).metric(WAITING) > LONG_WAIT;
  const cause = because(finding, isHeldUp, 'each round waits for the slowest');
  return say`More machines make ${synchronous} training slower${cause}. ${named(free, 'Asynchronous')} training does not slow down.`;
}

function explainTraining({ designs: [waiting, free], hasOtherSettings }: Finding): Evidence {
  const staleness = formatNumber(free.now.metric(STALENESS), 2);
  const rates =
    !hasOtherSettings &&
    ` Each design has a learning rate that suits it: ${RATES.synchronous} and ${RATES.asynchronous}.`;
  return {
    phrase: say`${named(waiting, 'Synchronous')} workers wait for ${Math.round(waiting.now.metric(WAITING))}% of their time. An ${named(free, 'asynchronous')} update comes from a model that is ${staleness} versions old on average, and its weight is divided by its age.${rates}`,
    metric: WAITING,
  };
}

export const stragglerExamples = defineExamples([
  {
    id: 'training-stragglers',
    listing: { chapter: 'heterogeneity', card: 2, lesson: 'learning' },
    source: 'Dutta et al. (2018)',
    title: 'Stragglers in distributed training',
    question: 'What does a slow worker cost in training?',
    description:
      'One machine is also the server. A synchronous step averages all updates. An asynchronous update counts less if old.',
    summary:
      'The more workers, the more often a slow one holds up a synchronous round. Asynchronous training does not wait, and a short timeout does nearly as well.',
    answer: {
      ask: ({ designs: [waiting, free], at }) =>
        askRatio(
          `At ${count(at, 'machine')}, synchronous training takes how many times as long?`,
          waiting.now.mean / free.now.mean,
        ),
      word: wordTraining,
      why: explainTraining,
      metrics: [WAITING, STALENESS],
    },
    suggestion: 'shorten the timeout to 650 ms.',
    action: { set: { [TIMEOUT]: 0.65 } },
    labels: {
      agents: 'Machines',
      [TIMEOUT]: 'Timeout of a round',
      [ERROR]: 'Model error',
      [TIME]: `Time to an error of ${TARGET_ERROR}`,
    },
    sliderStops: {
      agents: [4, 8, 12, 16, 20, 24],
      [TIMEOUT]: [0.65, 1, 1.4, 1.8, 2.2, 2.6, 3],
      [SLOWDOWN]: [1, 2, 3, 5, 10],
    },
    curveRanges: { [TIME]: [0, 20], [ERROR]: [0, 0.25] },
    stillAt: 5.2,
    slidersReplayFrom: 0,
    hasRealAlternatives: true,
    keywords: 'parameter server, synchronous SGD, asynchronous SGD, BSP, barrier, staleness, slow workers',
    scenario: {
      agents: 16,
      topology: { id: 'star' },
      network: { id: 'constant', meanSeconds: 0.01 },
      protocol: { id: 'broadcast' },
      // This problem takes several rounds at any size. One that a single large step solves would hide the stragglers.
      environment: {
        id: 'dataset',
        source: 'moons',
        noise: 0.15,
        split: 'alike',
        model: 'linear',
        batch: 32,
      },
      learner: { ...parameterServer, pace: 'together', rate: RATES.synchronous },
      faults: [{ id: 'slow', times: 5, each: true, betweenSeconds: 10, lastsSeconds: 1.5 }],
    },
    label: 'Synchronous training',
    pinned: {
      'Asynchronous training': {
        own: ['learner.pace', 'learner.rate'],
        learner: { ...parameterServer, pace: 'asynchronous', rate: RATES.asynchronous },
      },
    },
    winner: 'Asynchronous training',
    view: {
      main: 'environment',
      charts: [ERROR, STALENESS],
      controls: [TIMEOUT, 'agents', SLOWDOWN],
      scaling: { measure: TIME, target: TARGET_ERROR, seeds: 24, axes: 'linear' },
      window: 10,
      pace: 0.7,
      // By then, synchronous training has caught up.
      duration: 24,
      // A straggler holds up the synchronous round.
      start: 2.6,
    },
  },
]);
