import { defineExamples } from './define.ts';
import type { Example } from './example.ts';
import { type CardFinding, marked, say, type Wording } from './finding.ts';
import { firstPoint, lastPoint, pointAt } from './lines.ts';
import { teamNetwork } from './teamSettings.ts';

const INTERVAL = 'remedies.0.everySeconds';
const SAVE_SECONDS = 'remedies.0.saveSeconds';
const BETWEEN_CRASHES = 'faults.0.betweenSeconds';
const EFFICIENCY = 'remedies.0.progress';
const LOST = 'remedies.0.lost';
const SAVING = 'remedies.0.saving';

function wordInterval({ designs: [, worker], general, hasOtherSettings }: CardFinding): Wording {
  const { peak } = worker.shape;
  if (peak === undefined) return general;
  const best = pointAt(worker, peak);
  const isTradeOff =
    firstPoint(worker).metric(SAVING) > best.metric(SAVING) &&
    lastPoint(worker).metric(LOST) > best.metric(LOST);
  const cause =
    isTradeOff &&
    !hasOtherSettings &&
    ' More often wastes time on saving, and less often loses work in crashes.';
  return say`One worker does best with a checkpoint about every ${marked(peak, `${peak} s`)}.${cause}`;
}

export const checkpointExamples: Example[] = defineExamples([
  {
    id: 'save',
    listing: { chapter: 'robustness', more: 2, lesson: 'robustness' },
    source: 'Young (1974)',
    title: 'Checkpoint and restart',
    question: 'How often should a long job checkpoint?',
    description:
      'Each job takes 100 s. A crash destroys the work since the last checkpoint, and a restart takes about 10 s.',
    summary: 'Frequent checkpoints waste time on saving. With rare ones, each crash undoes more work.',
    answer: { word: wordInterval, metrics: [LOST, SAVING] },
    suggestion: 'lower Checkpoint interval to 10 s.',
    action: { set: { [INTERVAL]: 10 } },
    labels: { [BETWEEN_CRASHES]: 'Time between crashes', [EFFICIENCY]: 'Useful time' },
    runNotes: {
      'One worker': 'waits for its restart',
      'With a standby': 'a second machine takes over at once',
    },
    sliderStops: {
      [INTERVAL]: [1, 2, 5, 10, 20, 50, 100],
      [BETWEEN_CRASHES]: [25, 50, 100, 200],
      [SAVE_SECONDS]: [0.2, 1, 2, 5],
    },
    curveRanges: { [EFFICIENCY]: [0, 100] },
    slidersReplayFrom: 0,
    stillAt: 6080,
    hasRealAlternatives: true,
    keywords: 'Young-Daly, backup, recovery, failover, standby, MTBF, crash, autosave',
    scenario: {
      agents: 2,
      network: teamNetwork,
      // The job is as easy as the model allows, so that only crashes and checkpoints matter.
      population: { id: 'alike', skill: 1 },
      environment: {
        id: 'tasks',
        arrivals: 'one',
        shape: 'apart',
        steps: 1,
        work: 100,
        difficulty: 0,
        spread: 0,
        tools: 1,
      },
      architecture: { id: 'pool', budget: 1000, turnSeconds: 1, firstTurn: 0, tests: false, overlook: 0 },
      faults: [{ id: 'crash', each: true, betweenSeconds: 50, lastsSeconds: 10 }],
      remedies: [{ id: 'checkpoints', everySeconds: 50, saveSeconds: 1 }],
    },
    label: 'With a standby',
    pinned: { 'One worker': { own: ['agents'], agents: 1 } },
    view: {
      main: 'environment',
      panel: 'Checkpoints',
      charts: [EFFICIENCY, LOST],
      scaling: { measure: EFFICIENCY, against: INTERVAL, axes: 'log-x', seeds: 12, seconds: 5 * 3600 },
      controls: [INTERVAL, BETWEEN_CRASHES, SAVE_SECONDS],
      // Useful time is counted as jobs finish, and it takes dozens of them to settle.
      start: 6000,
      pace: 12,
      duration: 7200,
      window: 0,
    },
  },
]);
