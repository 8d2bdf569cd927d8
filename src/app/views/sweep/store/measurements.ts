import { createStore } from 'zustand/vanilla';
import { cacheKey } from '../../../../content/documents/longTexts.ts';
import type { Point } from '../../../../analysis/studies/point.ts';
import type { Study } from '../../../../analysis/studies/study.ts';
import { type Sample, toSample, withSample } from '../../../../analysis/studies/sweep/sweep.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import type { PoolOptions } from '../../../../worker/studies/pool.ts';
import { studyPool } from './workers.ts';

const MAX_CACHED = 300;
/** Points are published in groups. Redrawing for each would take processor time from the workers. */
const PUBLISH_INTERVAL_MS = 100;
/** The first seeds are published at once when all are there, so a longer interval does not delay the curve. */
const FIRST_SEED_INTERVAL_MS = 400;

/** The results of a study so far. */
export interface Measurement {
  samples: readonly Sample[];
  /** One-seed results of an unfinished study: enough to draw a curve, but not to compare designs. */
  provisional?: readonly Sample[];
  /** From 0 to 1; exactly 1 when the study has finished or failed. */
  progress: number;
  error?: string;
  /** The axis value whose sample came from `providePoint`. */
  providedAt?: Sample['at'];
}

export const notMeasured: Measurement = { samples: [], progress: 0 };

/** By the `cacheKey` of the study. */
export const measurementStore = createStore<ReadonlyMap<string, Measurement>>(() => new Map());

function publish(key: string, measurement: Measurement): void {
  const others = [...measurementStore.getState()].filter(([other]) => other !== key).slice(-MAX_CACHED);
  measurementStore.setState(new Map([...others, [key, measurement]]), true);
}

/** Supplies precomputed results, so that the study need not run. */
export function provideSamples(study: Study, samples: readonly Sample[]): void {
  const key = cacheKey(study);
  if (measurementStore.getState().get(key)?.samples !== samples) publish(key, { samples, progress: 1 });
}

/** Supplies the result at one axis value of a study that has not started, which then runs only the others. */
export function providePoint(study: Study, sample: Sample): void {
  const key = cacheKey(study);
  const [values = [null]] = Object.values<readonly unknown[]>(study.vary);
  if (measurementStore.getState().has(key) || !values.includes(sample.at)) return;
  publish(key, { samples: [sample], progress: values.length === 1 ? 1 : 0, providedAt: sample.at });
}

function withoutPoint(study: Study, at: Measurement['providedAt']): Study {
  const vary = Object.entries(study.vary).map(([path, values]) => [
    path,
    values.filter((value) => value !== at),
  ]);
  return { ...study, vary: Object.fromEntries(vary) };
}

function estimateProgress({ vary, designs, seeds }: Study, samples: readonly Sample[]): number {
  const [path, values] = Object.entries(vary).at(0) ?? ['', [0]];
  // A design that sets the varied parameter itself runs at one point only.
  const cells = Object.values(designs).reduce((sum, patch) => sum + (path in patch ? 1 : values.length), 0);
  return Math.min(0.99, samples.reduce((sum, { outcomes }) => sum + outcomes.length, 0) / (cells * seeds));
}

/** Removes the study's own field names, which mean nothing on the page. */
function describeError(error: unknown): string {
  const lines = errorText(error).split('\n');
  return [...new Set(lines.map((line) => line.replace(/^(designs\.[^:]*|vary|scenario): /, '')))].join(' ');
}

/** Runs one seed of every unfinished study, then finishes them in order, and publishes results as they arrive. */
export async function measure(
  studies: readonly Study[],
  signal: AbortSignal,
  isBackground = false,
): Promise<void> {
  if (studies.length > 1)
    await Promise.all(
      studies.map((study) => measureStudy(study, signal, { isBackground, isFirstSeedOnly: true })),
    );
  for (const study of studies) {
    if (signal.aborted) return;
    await measureStudy(study, signal, { isBackground });
  }
}

async function measureStudy(study: Study, signal: AbortSignal, options: PoolOptions): Promise<void> {
  const key = cacheKey(study);
  const known = measurementStore.getState().get(key) ?? notMeasured;
  if (known.progress === 1 && !known.error) return;
  let { samples, provisional = [] } = known;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const publishProgress = (): void => {
    clearTimeout(timer);
    timer = undefined;
    const progress = estimateProgress(study, samples.reduce(withSample, provisional));
    publish(key, { samples, provisional, progress, providedAt: known.providedAt });
  };
  const onPoint = (point: Point): void => {
    // A one-seed result is final if no more seeds are wanted, or if its run had no value and is not repeated.
    const isFinal = study.seeds === 1 || (study.skipsUnfinished && point.missed);
    if (point.seeds === 1 && !isFinal) provisional = withSample(provisional, toSample(point));
    else samples = withSample(samples, toSample(point));
    timer ??= setTimeout(
      publishProgress,
      options.isFirstSeedOnly ? FIRST_SEED_INTERVAL_MS : PUBLISH_INTERVAL_MS,
    );
  };
  // At once, because another request for this study may start before the pool has stopped.
  const onAbort = (): void => {
    if (timer !== undefined) publishProgress();
  };
  signal.addEventListener('abort', onAbort);
  try {
    await studyPool.run(withoutPoint(study, known.providedAt), onPoint, signal, options);
    if (signal.aborted) return;
    if (options.isFirstSeedOnly) publishProgress();
    else publish(key, { samples, progress: 1 });
  } catch (error) {
    publish(key, { samples, progress: 1, error: describeError(error) });
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', onAbort);
  }
}
