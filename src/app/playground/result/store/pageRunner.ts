/** Computes a headline in the page's workers, within the time that a user will wait for it. */
import type { PlaygroundDocument } from '../../../../content/documents/document.ts';
import { cacheKey } from '../../../../content/documents/longTexts.ts';
import type { MetricSeries } from '../../../../engine/contract/session.ts';
import { measure, measurementStore, providePoint } from '../../../views/sweep/store/measurements.ts';
import { scalingService } from '../../../views/sweep/store/workers.ts';
import { prepare } from '../../scaling/useScaling.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { type Runner, stateSettings, stateThisRun } from './compute.ts';
import type { Headline } from './request.ts';

/** About five seconds of runs, and the start of the workers. */
const SEEDS_LIMIT_MS = 7000;
const THIS_RUN_LIMIT_MS = 15_000;

function createRunner(
  { state: { catalog, horizon }, background }: PlaygroundController,
  finished: Map<string, MetricSeries>,
  signal: AbortSignal,
): Runner {
  return {
    catalog,
    service: scalingService,
    providePoint,
    setUp: (document) => prepare(catalog, document, horizon),
    findSamples: (study) => measurementStore.getState().get(cacheKey(study))?.samples ?? [],
    async measure(study) {
      // In the background, so that the picture keeps its pace.
      await measure([study], signal, true);
      signal.throwIfAborted();
      const { samples = [], error } = measurementStore.getState().get(cacheKey(study)) ?? {};
      if (error) throw new Error(error);
      return samples;
    },
    async finish(run, seconds) {
      const key = cacheKey([run, seconds]);
      const series = finished.get(key) ?? (await background.finish(run, seconds, signal));
      finished.set(key, series);
      return series;
    },
  };
}

/** Tries several seeds, and then the one on screen. Undefined if that too fails or takes too long. */
export async function computeHeadline(
  controller: PlaygroundController,
  document: PlaygroundDocument,
  settled: PlaygroundDocument | undefined,
  signal: AbortSignal,
): Promise<Headline | undefined> {
  const { horizon } = controller.state;
  const finished = new Map<string, MetricSeries>();
  async function attempt(
    limit: number,
    state: (runner: Runner) => Promise<Headline | undefined>,
  ): Promise<Headline | undefined> {
    if (signal.aborted) return undefined;
    const limited = new AbortController();
    const stop = (): void => limited.abort();
    const timer = setTimeout(stop, limit);
    signal.addEventListener('abort', stop);
    // The run on screen reports its own errors.
    const headline = await state(createRunner(controller, finished, limited.signal)).catch(stop);
    clearTimeout(timer);
    return headline ?? undefined;
  }
  const seconds = document.view.duration ?? horizon;
  const overSeeds =
    settled && (await attempt(SEEDS_LIMIT_MS, (runner) => stateSettings(runner, settled, seconds)));
  return overSeeds ?? attempt(THIS_RUN_LIMIT_MS, (runner) => stateThisRun(runner, document, horizon));
}
