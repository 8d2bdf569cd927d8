import { type Contest, wordChange, wordContest } from './contest.ts';
import { defineExamples } from './define.ts';
import { type DesignResult, type Evidence, type Finding, named, say, type Wording } from './finding.ts';

const MISSED = 'environment.missed';
const MEMORY = 'architecture.machineMemory';
const WORKERS = 'architecture.workers';
const REPLICAS = 'architecture.replicas';
/** From this percentage of missed requests on, a design does not cope with the traffic. */
const OVERLOADED = 20;

const machines = {
  workers: 4,
  machineMemory: 16,
  serviceMemory: [[0.5, 5, 0.5]],
  routing: 'shortest',
  capacity: 8,
  autoscale: true,
  checkSeconds: 2,
  startSeconds: 2,
  targetShare: 0.7,
};

/** Whether a machine of the monolith runs at least one worker fewer than it could with more memory. */
const lacksMemory = ({ now, setting }: DesignResult): boolean =>
  now.metric(WORKERS) > 0 && now.metric(WORKERS) / now.metric(REPLICAS) < Number(setting(WORKERS)) - 0.9;

function describeContest({ designs: [split, whole], hasOtherSettings }: Finding): Contest {
  const isCramped = lacksMemory(whole) && split.now.metric(WORKERS) > whole.now.metric(WORKERS);
  const copying = say`they copy only the busy service, while the ${named(whole, 'monolith')} runs out of memory`;
  const pooling = 'all its workers fit in memory, and each can run the busy service';
  return {
    sides: [
      { name: 'microservices', isPlural: true, cause: !hasOtherSettings && isCramped && copying },
      { name: 'the monolith', cause: !hasOtherSettings && !lacksMemory(whole) && pooling },
    ],
    onAxis: (at) => `With ${at} machines`,
    onAssumption: (memory) => `With ${memory}\u00a0GB`,
  };
}

function wordCopying(finding: Finding): Wording {
  const { designs, winner } = finding;
  const contest = describeContest(finding);
  if (designs.some(({ now }) => now.mean < OVERLOADED)) return wordContest(finding, contest);
  const [split, whole] = designs;
  const lead =
    winner === split
      ? say`${named(split, 'microservices')} miss`
      : say`the ${named(whole, 'monolith')} misses`;
  return say`Neither design copes with this traffic${winner && say`, but ${lead} fewer requests`}.${wordChange(finding, contest)}`;
}

function explainWorkers({ designs: [split, whole], at }: Finding): Evidence {
  const [ofSplit, ofWhole] = [split, whole].map(({ now }) => Math.round(now.metric(WORKERS)));
  const monolith = named(whole, 'monolith');
  const services = named(split, 'microservices');
  const fewestMissed = Math.min(split.now.mean, whole.now.mean);
  const workers = say`On ${at} machines, the ${monolith} ends up with ${ofWhole} workers, and ${services} with ${ofSplit}.`;
  const lag = fewestMissed >= 1 && fewestMissed < OVERLOADED && ' Both miss requests while new copies start.';
  const phrase =
    lacksMemory(whole) && split.beats(whole)
      ? say`A worker of the ${monolith} needs memory for every service, so fewer fit on a machine. ${workers}`
      : say`${workers} All of the monolith’s can run the busy service, while microservices keep some for the quiet ones.${lag}`;
  return { phrase, metric: WORKERS };
}

export const hotServiceExamples = defineExamples([
  {
    id: 'hot-service',
    listing: { chapter: 'architecture', card: 2, lesson: 'microservices' },
    title: 'Scaling one busy service',
    question: 'Traffic quadruples: what must be copied?',
    description:
      'Orders does most of the work, but Inventory needs most of the memory. Each worker is assumed to need its own copy.',
    summary:
      'Microservices copy only the busy service, while a monolith runs out of memory for its workers. With enough memory, the monolith wins.',
    answer: { word: wordCopying, why: explainWorkers, assumption: MEMORY, metrics: [WORKERS, REPLICAS] },
    suggestion: 'double Memory per machine to 32 GB.',
    action: { set: { [MEMORY]: 32 } },
    runNotes: {
      Microservices: 'Each service is copied on its own. New copies take seconds to start',
      Monolith: 'Copied as a whole',
    },
    labels: {
      agents: 'Machines',
      [MEMORY]: 'Memory per machine',
      'environment.spikeFactor': 'Traffic multiplier',
      [MISSED]: 'Requests missed',
    },
    sliderStops: {
      agents: [3, 4, 6, 8, 10, 12, 14, 16],
      [MEMORY]: [8, 12, 16, 20, 24, 28, 32],
      'environment.spikeFactor': [1, 2, 3, 4, 5, 6, 8],
    },
    curveRanges: { [MISSED]: [0, 100] },
    slidersReplayFrom: 0,
    stillAt: 60,
    keywords:
      'microservices scale better than a monolith, independent scaling, autoscaling, hot spot, memory',
    scenario: {
      agents: 8,
      network: { id: 'exponential', meanSeconds: 0.01 },
      environment: {
        id: 'requests',
        rate: 14,
        services: [[0.35, 0.01, 0.04]],
        deadlineSeconds: 3,
        spikeFactor: 4,
        spikeStartSeconds: 10,
        spikeSeconds: 1000,
      },
      architecture: { id: 'microservices', services: 3, ...machines },
    },
    label: 'Microservices',
    pinned: { Monolith: { architecture: { id: 'monolith', ...machines } } },
    view: {
      main: 'environment',
      panel: 'Memory',
      charts: [MISSED],
      events: ['spike'],
      controls: [MEMORY, 'agents', 'environment.spikeFactor'],
      scaling: { measure: MISSED, seeds: 12, axes: 'linear' },
      // The traffic rises at 10 s.
      start: 6,
      pace: 2,
      duration: 70,
    },
  },
]);
