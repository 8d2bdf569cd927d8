/**
 * Monitors that end a study's run early: when a metric reaches a threshold (`reach`), or when it has stopped
 * changing (`settle`). The caller advances the run to the monitor's `next` time, and then calls `check`.
 */
import { hasVerdict, metricReaders } from '../../engine/kernel/outcome.ts';
import type { World } from '../../engine/kernel/world.ts';
import { hasMetric, readMetrics } from './metrics.ts';
import { atOnce } from '../../engine/contract/resumable.ts';

/** A metric threshold that ends a run, so that "world.seconds" and "world.bytes" give the cost of reaching it. */
export interface Level {
  measure: string;
  /** Give exactly one of `atLeast` and `atMost`. */
  atLeast?: number;
  atMost?: number;
  /** Simulated seconds between checks. The default is 1. */
  every?: number;
  /** Checks count only once another metric has reached a value, such as a number of completed episodes. */
  after?: { measure: string; atLeast: number };
}

/** Monitors judge this many of the latest checks together, so that one outlier does not end the run. */
const WINDOW = 5;
/**
 * After this many events, a run ends as soon as its metric is complete, since the quiet time could exceed the limit on
 * work. A smaller run waits, so that its other metrics count the messages that were still on their way.
 */
const MANY_EVENTS = 20_000;
/** Whether a metric is complete is checked this many times between two readings of its value. */
const CHECKS_PER_READING = 16;

/** Checks at regular times whether a run is done, without affecting it. */
interface Monitor {
  readonly isReached: boolean;
  /** The simulated time of the next check. */
  readonly next: number;
  check(): void;
}

class ThresholdMonitor implements Monitor {
  isReached = false;
  private readonly world: World;
  private readonly level: Level;
  private readonly latest: number[] = [];
  private readonly initialValue: number;
  private checks = 0;

  constructor(world: World, level: Level) {
    this.world = world;
    this.level = level;
    this.initialValue = this.read();
  }

  get next(): number {
    return (this.checks + 1) * (this.level.every ?? 1);
  }

  check(): void {
    this.checks += 1;
    const { after } = this.level;
    // Negated, so that a metric without a value (NaN) waits too.
    if (after && !(this.read(after.measure) >= after.atLeast)) return;
    const value = this.read();
    // Ignore NaN, and a metric that still has its initial value.
    if (Number.isNaN(value) || (this.latest.length === 0 && value === this.initialValue)) return;
    this.latest.push(value);
    if (this.latest.length > WINDOW) this.latest.shift();
    const mean = this.latest.reduce((sum, one) => sum + one, 0) / WINDOW;
    const { atLeast = -Infinity, atMost = Infinity } = this.level;
    this.isReached = this.latest.length === WINDOW && mean >= atLeast && mean <= atMost;
  }

  private read(measure = this.level.measure): number {
    return atOnce(readMetrics(this.world, [measure]))[measure];
  }
}

/** Whether a metric is a percentage at 100 in a run whose work is done, so that it has nothing left to gain. */
function isComplete(world: World, measure: string, reading: number): boolean {
  if (reading !== 100 || !hasVerdict(world)) return false;
  return metricReaders(world).some(({ info }) => info.unit === '%' && hasMetric(measure, [info.id]));
}

/** Reached once a metric is complete, or has had the same value at all readings of the last `seconds`. */
function watchSettling(world: World, { measure, seconds }: { measure: string; seconds: number }): Monitor {
  const readings: number[] = [];
  const interval = seconds / (WINDOW - 1) / CHECKS_PER_READING;
  let checks = 0;
  const monitor = {
    isReached: false,
    next: interval,
    check(): void {
      checks += 1;
      monitor.next = (checks + 1) * interval;
      const reading = atOnce(readMetrics(world, [measure]))[measure];
      // A metric of 0 may not have begun to change. The number of messages sent must then settle in its place.
      if (checks % CHECKS_PER_READING === 0) readings.push(reading === 0 ? world.transport.sent : reading);
      const latest = readings.slice(-WINDOW);
      const hasSettled = latest.length === WINDOW && latest.every((value) => value === latest[0]);
      monitor.isReached = hasSettled || (world.handled > MANY_EVENTS && isComplete(world, measure, reading));
    },
  };
  return monitor;
}

export function monitorOf(
  world: World,
  { reach, settle }: { reach?: Level; settle?: { measure: string; seconds: number } },
): Monitor | null {
  if (reach) return new ThresholdMonitor(world, reach);
  return settle ? watchSettling(world, settle) : null;
}
