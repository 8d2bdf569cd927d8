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
  values: number[];
}

export interface SavedSampler {
  samples: readonly Sample[];
  interval: number;
  ticks: number;
}

/** Keeps a bounded, evenly spaced series of all metrics. */
export class MetricSampler {
  readonly metrics: readonly MetricInfo[];
  /** Only ever appended to or replaced. */
  samples: Sample[] = [];
  private readonly world: World;
  private readonly readers: readonly MetricReader[];
  /** A sample is kept at one in `interval` sample events. `ticks` counts those events. */
  private interval = 1;
  private ticks = 0;

  constructor(world: World) {
    this.world = world;
    this.readers = metricReaders(world);
    this.metrics = this.readers.map(({ info }) => info);
  }

  /** Handles a sample event. Returns whether a sample was due. */
  *tick(): Resumable<boolean> {
    if (this.ticks++ % this.interval !== 0) return false;
    this.samples.push(yield* this.readWithTotals());
    if (this.samples.length > MAX_SAMPLES) {
      this.samples = this.samples.filter((_, i) => i % 2 === 0);
      this.interval *= 2;
    }
    return true;
  }

  /** The metrics now, without keeping them. */
  *read(): Resumable<Omit<Sample, keyof Totals>> {
    const values: number[] = [];
    for (const { read } of this.readers) {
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
    return { samples: this.samples.slice(), interval: this.interval, ticks: this.ticks };
  }

  load(saved: SavedSampler): void {
    this.samples = saved.samples.slice();
    this.interval = saved.interval;
    this.ticks = saved.ticks;
  }

  private *readWithTotals(): Resumable<Sample> {
    return { ...(yield* this.read()), ...readTotals(this.readers) };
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
