import type { MetricInfo } from '../../contract/frame.ts';
import { isPauseDue, isResumable, type Resumable } from '../../contract/resumable.ts';
import type { Series } from '../../contract/series.ts';
import { type MetricReader, metricReaders } from '../outcome.ts';
import type { World } from '../world.ts';
import { readTotals, type Totals } from './metricTotals.ts';

/** Beyond this many samples, every other one is discarded and the interval doubles. */
const MAX_SAMPLES = 512;

export interface Sample extends Totals {
  at: number;
  /** The number of sample events before this sample. */
  tick: number;
  values: number[];
}

export interface SavedSampler {
  samples: readonly Sample[];
  ticks: number;
}

/** Once the sample event with this number has passed, one in so many samples remains. */
function intervalAfter(tick: number): number {
  let interval = 1;
  while (tick / interval >= MAX_SAMPLES) interval *= 2;
  return interval;
}

/** Whether a metric's figure for a period is worked out from its history, as that of a mean, a percentile or a total is. */
function needsHistory({ info, source }: MetricReader): boolean {
  const { count, weight, percentile } = source?.metric ?? {};
  return Boolean(info.cumulative || count || weight || percentile);
}

/** Keeps a bounded, evenly spaced series of the metrics. */
export class MetricSampler {
  readonly metrics: readonly MetricInfo[];
  /** Only ever appended to or replaced. */
  samples: Sample[] = [];
  /** The sample events so far. */
  ticks = 0;
  private readonly world: World;
  private readonly readers: readonly MetricReader[];
  /** The same, except that a metric without a history reads as NaN. */
  private readonly historyReaders: readonly MetricReader[];
  private readonly horizon: number;

  /**
   * Samples that would be discarded before the simulated time `horizon` are never taken. Given `levels`, the metrics
   * that need no history have one only if it lists them.
   */
  constructor(world: World, horizon = 0, levels?: readonly string[]) {
    this.horizon = horizon;
    this.world = world;
    this.readers = metricReaders(world);
    this.historyReaders = this.readers.map((reader) =>
      !levels || levels.includes(reader.info.id) || needsHistory(reader)
        ? reader
        : { ...reader, read: () => Number.NaN },
    );
    this.metrics = this.readers.map(({ info }) => info);
  }

  /** Handles a sample event, of which there is one every `seconds`. Returns whether a sample was due. */
  *tick(seconds: number): Resumable<boolean> {
    // One is left out, because rounding may put the last event just after the horizon.
    const ticksToHorizon = Math.max(0, (this.horizon - this.world.now) / seconds - 1);
    const isDue = this.ticks % intervalAfter(this.ticks + ticksToHorizon) === 0;
    if (isDue) this.samples.push(yield* this.readWithTotals(this.historyReaders));
    const interval = intervalAfter(this.ticks);
    if (interval > intervalAfter(this.ticks - 1))
      this.samples = this.samples.filter(({ tick }) => tick % interval === 0);
    this.ticks += 1;
    return isDue;
  }

  /** The metrics now, without keeping them. */
  *read(readers = this.readers): Resumable<Pick<Sample, 'at' | 'values'>> {
    const values: number[] = [];
    for (const { read } of readers) {
      const value = read();
      values.push(isResumable(value) ? yield* value : value);
      if (isPauseDue(values.length)) yield;
    }
    return { at: this.world.now, values };
  }

  /** The samples, ending with one taken now. */
  *samplesUntilNow(): Resumable<Sample[]> {
    return [...this.samples.filter(({ at }) => at < this.world.now), yield* this.readWithTotals()];
  }

  save(): SavedSampler {
    return { samples: this.samples.slice(), ticks: this.ticks };
  }

  load(saved: SavedSampler): void {
    this.samples = saved.samples.slice();
    this.ticks = saved.ticks;
  }

  private *readWithTotals(readers = this.readers): Resumable<Sample> {
    return Object.assign(yield* this.read(readers), readTotals(readers), { tick: this.ticks });
  }
}

/** Packs samples into flat arrays, with one row per sample and one column per metric. */
export function toSeries(samples: readonly Sample[]): Series {
  const width = samples[0]?.values.length ?? 0;
  const values = new Float64Array(samples.length * width);
  const counts = new Float64Array(values.length);
  const weights = new Float64Array(values.length);
  samples.forEach((sample, row) => {
    values.set(sample.values, row * width);
    counts.set(sample.counts, row * width);
    weights.set(sample.weights, row * width);
  });
  return {
    times: Float64Array.from(samples, ({ at }) => at),
    values,
    totals: { counts, weights, histograms: samples.map(({ histograms }) => histograms) },
  };
}
