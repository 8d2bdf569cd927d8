import type { Reading } from './answer.ts';
import { defineExamples } from './define.ts';
import { conclude, relationOf, unlessMissing } from './resultPhrases.ts';

const MISSED = 'environment.missed';
const LATENCY = 'environment.sojourn';
/** From this percentage of missed requests on, a design does not cope with the traffic. */
export const OVERLOADED = 20;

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

function judge(split: Reading, whole: Reading): string {
  if (Math.min(split.value(MISSED), whole.value(MISSED)) >= OVERLOADED) return 'Neither copes';
  if (relationOf(MISSED, split, whole) === 'behind') return 'Copy only the busy service';
  const isBetter = [MISSED, LATENCY].every((metric) => whole.value(metric) <= split.value(metric));
  return isBetter ? 'Here, copying everything is faster' : 'Either will do';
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
    answer: {
      source: 'point',
      metrics: [LATENCY],
      state: unlessMissing(MISSED, 'Requests do not finish', (split, whole) =>
        conclude(
          split,
          MISSED,
          judge(split, whole),
          `microservices miss ${split.text(MISSED)} of requests, and the monolith misses ${whole.text(MISSED)}`,
        ),
      ),
    },
    suggestion: 'double Memory per machine to 32 GB.',
    action: { set: { 'architecture.machineMemory': 32 } },
    runNotes: {
      Microservices: 'Each service is copied on its own',
      Monolith: 'Each copy holds every service',
    },
    labels: {
      agents: 'Machines',
      'architecture.machineMemory': 'Memory per machine',
      'environment.spikeFactor': 'Traffic multiplier',
      [MISSED]: 'Requests missed',
    },
    sliderStops: {
      agents: [3, 4, 6, 8, 10, 12, 14, 16],
      'architecture.machineMemory': [8, 12, 16, 20, 24, 28, 32],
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
      controls: ['architecture.machineMemory', 'agents', 'environment.spikeFactor'],
      scaling: { measure: MISSED, from: 4, to: 16, steps: 7, spacing: 'linear', seeds: 6, axes: 'linear' },
      window: 0,
      // Until the new copies have started, both designs miss requests.
      start: 22,
      pace: 2,
      duration: 70,
    },
  },
]);
