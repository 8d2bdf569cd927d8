import { defineExamples } from './define.ts';
import type { CauseNote, Example, LiveRun } from './example.ts';
import { type CardFinding, marked, say, type Wording } from './finding.ts';
import { firstPoint, lastPoint, pointAt } from './lines.ts';
import { teamNetwork } from './teamSettings.ts';

const INTERVAL = 'remedies.0.everySeconds';
const SAVE_SECONDS = 'remedies.0.saveSeconds';
const BETWEEN_CRASHES = 'faults.0.betweenSeconds';
const EFFICIENCY = 'remedies.0.progress';
const LOST = 'remedies.0.lost';
const SAVING = 'remedies.0.saving';
/** In percent of the working time. */
const MUCH_WASTE = 25;

function wordInterval({ current: worker, general, hasOtherSettings }: CardFinding): Wording {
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
  return say`A checkpoint about every ${marked(peak, `${peak} s`)} is best.${cause}`;
}

/** Names both ways in which a run wastes its working time, or the larger if it wastes much. */
function noteWaste({ value }: LiveRun): CauseNote {
  const [saving, lost] = [value(SAVING), value(LOST)].map(Math.round);
  if (Number.isNaN(saving)) return { text: 'No work is done yet' };
  if (Math.max(saving, lost) < MUCH_WASTE)
    return { text: `Saving takes ${saving}%, and crashes undo ${lost}%` };
  const text =
    saving > lost ? `Saving takes ${saving}% of the working time` : `Crashes undo ${lost}% of the work`;
  return { text, isBad: true };
}

const saveEvery = (everySeconds: number) => [{ id: 'checkpoints', everySeconds, saveSeconds: 1 }];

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
    cause: noteWaste,
    suggestion: 'raise Time between crashes to 200 s.',
    action: { set: { [BETWEEN_CRASHES]: 200 } },
    nameRun: (setting) =>
      typeof setting(INTERVAL) === 'number' ? `Every ${setting(INTERVAL)} s` : undefined,
    labels: { [BETWEEN_CRASHES]: 'Time between crashes', [EFFICIENCY]: 'Useful time' },
    sliderStops: {
      [INTERVAL]: [1, 2, 5, 10, 20, 50, 100],
      [BETWEEN_CRASHES]: [25, 50, 100, 200],
      [SAVE_SECONDS]: [0.2, 1, 2, 5],
    },
    curveRanges: { [EFFICIENCY]: [0, 100] },
    slidersReplayFrom: 0,
    stillAt: 6080,
    keywords: 'Young-Daly, backup, recovery, MTBF, crash, autosave',
    scenario: {
      agents: 1,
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
      remedies: saveEvery(10),
    },
    label: 'Every 10 s',
    pinned: {
      'Every 1 s': { own: ['remedies.checkpoints.everySeconds'], remedies: saveEvery(1) },
      'Every 50 s': { own: ['remedies.checkpoints.everySeconds'], remedies: saveEvery(50) },
    },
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
