// The Checkpoints picture. Each agent has a lane of saved work, checkpoints, lost work and outages. No agent reads the
// history behind it, and studies do not record it.
import type { Host } from '../../contract/host.ts';
import type { Schedule, ScheduleScene, SceneStyle } from '../../contract/scene.ts';

/** More lanes could not be read. */
const MAX_AGENTS = 25;
const MAX_PERIODS = 400;
/** A period with more checkpoints is drawn as one bar, since they could not be told apart. */
const MAX_CHECKPOINTS = 200;
/** The picture covers this many times the longest step, but at least `MIN_WINDOW_SECONDS`. */
const WINDOW_STEPS = 2;
const MIN_WINDOW_SECONDS = 30;

const SAVED: SceneStyle = { label: 'Saved work', colour: 'blue' };
const CHECKPOINT: SceneStyle = { label: 'Checkpoint', colour: 'ink' };
const UNSAVED: SceneStyle = { label: 'Not saved yet', colour: 'blue', pale: true };
const LOST: SceneStyle = { label: 'Lost in a crash', colour: 'wrong' };
const DOWN: SceneStyle = { label: 'Down', colour: 'wrong', isMissing: true };

/** An outage, or an unbroken stretch of work on one step. `to` is Infinity while it lasts. */
interface Period {
  agent: number;
  from: number;
  to: number;
  kind: 'working' | 'finished' | 'interrupted' | 'down';
}

export interface History {
  /** The oldest first. */
  periods: Period[];
  longestStepSeconds: number;
}

/** Undefined if the run is too large to draw, or is not recorded. */
export const createHistory = ({ n, log }: Host): History | undefined =>
  log && n <= MAX_AGENTS ? { periods: [], longestStepSeconds: 0 } : undefined;

/** Ends an agent's present period, if it has one. Work on a step ends as `outcome`. */
export function endPeriod(
  history: History | undefined,
  { now }: Host,
  agent: number,
  outcome: 'finished' | 'interrupted' = 'finished',
): void {
  const period = history?.periods.findLast((one) => one.agent === agent);
  if (period?.to !== Infinity) return;
  period.to = now;
  if (period.kind === 'working') period.kind = outcome;
}

/** Starts an outage, or work on a step that takes `stepSeconds` in all. */
export function startPeriod(history: History | undefined, period: Omit<Period, 'to'>, stepSeconds = 0): void {
  if (!history) return;
  history.periods.push({ ...period, to: Infinity });
  if (history.periods.length > MAX_PERIODS) history.periods.shift();
  history.longestStepSeconds = Math.max(history.longestStepSeconds, stepSeconds);
}

interface Rhythm {
  everySeconds: number;
  saveSeconds: number;
  /** The number of checkpoints that are complete after some seconds on a step. */
  countWithin: (seconds: number) => number;
}

/** The style of the work after a period's last checkpoint. */
const remainderStyles = { working: UNSAVED, finished: SAVED, interrupted: LOST };

function barsOf(
  { agent: lane, from, to: until, kind }: Period,
  now: number,
  rhythm: Rhythm,
): Schedule['bars'] {
  const to = Math.min(until, now);
  if (kind === 'down') return [{ lane, from, to, style: DOWN }];
  const { everySeconds, saveSeconds, countWithin } = rhythm;
  const count = countWithin(to - from);
  const savedAt = (checkpoint: number): number => from + checkpoint * (everySeconds + saveSeconds);
  const saved =
    count > MAX_CHECKPOINTS
      ? [{ lane, from, to: savedAt(count), style: SAVED }]
      : Array.from({ length: count }, (_, i) => [
          { lane, from: savedAt(i), to: savedAt(i) + everySeconds, style: SAVED },
          { lane, from: savedAt(i) + everySeconds, to: savedAt(i + 1), style: CHECKPOINT },
        ]).flat();
  // Unlike a style's glyph, a text does not widen a short bar.
  const text = kind === 'interrupted' ? '×' : undefined;
  return [...saved, { lane, from: savedAt(count), to, style: remainderStyles[kind], text }];
}

export function checkpointsScene(history: History, host: Host, rhythm: Rhythm): ScheduleScene {
  const window = Math.max(MIN_WINDOW_SECONDS, WINDOW_STEPS * history.longestStepSeconds);
  const start = Math.max(0, host.now - window);
  const bars = history.periods
    .filter(({ to }) => to > start)
    .flatMap((period) => barsOf(period, host.now, rhythm))
    .map((bar) => ({ ...bar, from: Math.max(start, bar.from) }))
    .filter(({ from, to }) => to > from);
  const lanes = Array.from({ length: host.n }, (_, agent) => ({ name: `Agent ${agent}`, agent }));
  return {
    kind: 'schedule',
    label: 'Checkpoints',
    isLabelled: true,
    schedules: [{ label: '', lanes, bars }],
    start,
    horizon: start + window,
  };
}
