import type { Host } from '../../../contract/host.ts';
import { choice, number, toggle, type ValuesOf } from '../../../contract/params.ts';

/**
 * The schedule parameters that all faults share. Schedules use the fault's own random stream, and the number
 * of draws does not depend on the simulation's state, so one seed gives every design the same faults.
 */
export const timingParams = (betweenSeconds: number, lastsSeconds: number, intervalHelp: string) => ({
  enabled: toggle({
    label: 'Enabled',
    help: 'While this is off, the schedule runs on but the fault has no effect.',
    default: true,
    live: true,
  }),
  law: choice({
    label: 'Schedule',
    help: 'When the fault occurs.',
    words: 'repeat, timing',
    default: 'random',
    options: [
      { value: 'random', label: 'Random', help: 'Intervals and durations are exponentially distributed.' },
      { value: 'regular', label: 'Periodic', help: 'Intervals and durations are fixed.' },
      { value: 'once', label: 'Once' },
    ],
  }),
  atSeconds: number({
    label: 'Start time',
    help: 'No fault occurs before this time.',
    default: 0,
    min: 0,
    max: 1e6,
    unit: 's',
  }),
  withinSeconds: number({
    label: 'Start jitter',
    help: 'The fault starts after a random extra delay of up to this length.',
    default: 0,
    min: 0,
    max: 1000,
    step: 0.01,
    unit: 's',
    when: { key: 'law', is: ['once'] },
  }),
  betweenSeconds: number({
    label: 'Fault interval',
    help: intervalHelp,
    default: betweenSeconds,
    min: 0.01,
    max: 1e6,
    scale: 'log',
    unit: 's',
    live: true,
    leads: true,
    when: { key: 'law', is: ['random', 'regular'] },
  }),
  lastsSeconds: number({
    label: 'Fault duration',
    help: 'Time until recovery (the mean, on a random schedule). 0 means permanent.',
    zeroLabel: 'Forever',
    default: lastsSeconds,
    min: 0,
    max: 1e6,
    unit: 's',
    live: true,
    leads: true,
  }),
  untilSeconds: number({
    label: 'End time',
    help: 'No fault starts after this time, and active faults end by then. 0 means no end.',
    zeroLabel: 'Never',
    default: 0,
    min: 0,
    max: 1e6,
    unit: 's',
    live: true,
  }),
});

export type Timing = ValuesOf<ReturnType<typeof timingParams>>;

/** The random stream and current time of a schedule: a fault's own, or those of one link. */
export type Clock = Pick<Host, 'moduleRandom' | 'now'>;

/** Seconds from the start of the run to the first fault. For `targets`, see `sampleInterval`. */
export function sampleFirstDelay(host: Clock, values: Timing, targets = 1): number {
  const { law: schedule, atSeconds, withinSeconds } = values;
  if (schedule === 'random') return atSeconds + sampleInterval(host, values, targets);
  return schedule === 'once' && withinSeconds > 0
    ? atSeconds + withinSeconds * host.moduleRandom.uniform()
    : atSeconds;
}

/**
 * Seconds to the next fault, or Infinity if there is none. The interval applies to each of `targets` agents
 * separately, so the total rate is `targets` times as high.
 */
export function sampleInterval(host: Clock, { law: schedule, betweenSeconds }: Timing, targets = 1): number {
  if (schedule === 'once') return Infinity;
  const mean = betweenSeconds / targets;
  return schedule === 'random' ? host.moduleRandom.exponential(mean) : mean;
}

/**
 * Seconds to the next fault after a live change, or Infinity. The current interval began at `since`, which is null
 * before the first fault. An exponential interval has no memory, so it is drawn again.
 */
export function resampleInterval(host: Clock, values: Timing, since: number | null, targets = 1): number {
  const untilStart = Math.max(0, values.atSeconds - host.now);
  if (values.law === 'random') return untilStart + sampleInterval(host, values, targets);
  return since === null ? untilStart : Math.max(0, since + sampleInterval(host, values, targets) - host.now);
}

/** Whether a change of `key` moves the next fault. `isStopped` means that the end time has prevented one. */
export const movesNextFault = ({ law }: Timing, key: string, isStopped: boolean): boolean =>
  isStopped ? key === 'untilSeconds' : key === 'betweenSeconds' && law !== 'once';

export const movesFaultEnd = (key: string): boolean => key === 'lastsSeconds' || key === 'untilSeconds';

/** One occurrence of a fault. */
export interface Occurrence {
  readonly start: number;
  /** Its duration unless the end time comes first. Infinity means permanent. */
  readonly seconds: number;
}

/** An occurrence that starts now, or one that has been under way since `start` with the current duration. */
export function sampleOccurrence(host: Clock, { law, lastsSeconds }: Timing, start = host.now): Occurrence {
  const isRandom = law === 'random' && lastsSeconds > 0;
  const seconds = isRandom
    ? host.now - start + host.moduleRandom.exponential(lastsSeconds)
    : lastsSeconds || Infinity;
  return Object.freeze({ start, seconds });
}

export const secondsLeft = (
  { now }: Clock,
  { untilSeconds }: Timing,
  { start, seconds }: Occurrence,
): number => Math.max(0, Math.min(seconds - (now - start), (untilSeconds || Infinity) - now));

/** Sets a timer, or cancels it if the delay is infinite. */
export function setTimer(host: Host, agent: number, timer: number, seconds: number): void {
  if (seconds < Infinity) host.after(agent, timer, seconds);
  else host.cancel(agent, timer);
}

export const hasScheduleEnded = ({ now }: Clock, { untilSeconds }: Timing): boolean =>
  untilSeconds > 0 && now >= untilSeconds;
