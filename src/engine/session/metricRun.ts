import type { Command } from '../contract/command.ts';
import type { Resumable } from '../contract/resumable.ts';
import type { MetricSeries } from '../contract/session.ts';
import { MetricSampler, toSeries } from '../kernel/recording/metricSampler.ts';
import { listUnfinished, verdictOf } from '../kernel/outcome.ts';
import type { Parts } from '../kernel/parts.ts';
import { World } from '../kernel/world.ts';
import { advanceSlice, finishInstant, MAX_MESSAGES_IN_FLIGHT, type Timer } from './advance.ts';

export interface MetricRunOptions {
  /** Without a history, a series has only the values at its end. Sampling can cost far more than the run itself. */
  keepsHistory?: boolean;
  /**
   * The levels whose history is read. A level is any metric but a mean, a percentile or a running total, and one that is
   * not listed has only its value at the end. Default: all.
   */
  levels?: readonly string[];
  /** As in `SessionOptions`. */
  horizon?: number | undefined;
}

/** A run that records only metrics, at the same times as a `Session`. It can be extended later. */
export class MetricRun {
  private readonly world: World;
  private readonly sampler: MetricSampler;
  private readonly timer: Timer;

  constructor(
    parts: Parts,
    commands: readonly Command[],
    timer: Timer,
    { keepsHistory = true, levels, horizon }: MetricRunOptions = {},
  ) {
    this.world = new World(parts, commands, {
      samples: true,
      checks: false,
      maxWorkPerEvent: MAX_MESSAGES_IN_FLIGHT,
    });
    this.sampler = new MetricSampler(this.world, horizon, levels);
    this.timer = timer;
    if (keepsHistory) this.world.onSample = (_, seconds) => this.sample(seconds);
  }

  /** Advances towards `until` for about `budget` milliseconds, and returns the series so far. */
  *advance(until: number, budget: number): Resumable<MetricSeries> {
    const { world, sampler, timer } = this;
    const isFinished = (): boolean => world.isIdle || world.verdict !== null;
    yield* finishInstant(world, timer);
    const deadline = timer.now() + budget;
    while (world.now < until && !isFinished()) {
      yield* advanceSlice(world, until, timer);
      if (timer.now() >= deadline) break;
      yield;
    }
    const series = toSeries(yield* sampler.samplesUntilNow());
    return {
      metrics: sampler.metrics,
      series,
      seconds: world.now,
      finished: isFinished(),
      unfinished: listUnfinished(world, verdictOf(world).state),
      work: world.handled,
    };
  }

  private *sample(seconds: number): Resumable {
    yield* this.sampler.tick(seconds);
  }
}
