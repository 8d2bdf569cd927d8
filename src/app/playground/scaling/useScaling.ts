import { useState } from 'react';
import { originalOf } from '../../../content/documents/exampleLink.ts';
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import { cacheKey } from '../../../content/documents/longTexts.ts';
import { sessionPlanner } from '../../session/client.ts';
import { provideSamples } from '../../views/sweep/store/measurements.ts';
import { scalingService } from '../../views/sweep/store/workers.ts';
import { useAsync } from '../../common/useAsync.ts';
import { usePlayground } from '../context.ts';
import { type Catalog, isSameValue } from '../store/document/parameters.ts';
import { loadedPreviews } from '../preview/store/previews.ts';
import { withoutSwitches } from '../store/document/switches.ts';
import {
  costChartOf,
  furtherStudies,
  type ScalingService,
  type ScalingSetup,
  scalingStudies,
  setUpScaling,
} from './store/setup.ts';
import { type ShippedCurves, shippedKey } from './store/shippedCurves.ts';

export interface Scaling extends ScalingSetup {
  /** False while it belongs to an earlier scenario. */
  isCurrent: boolean;
}

/** Loaders for the examples' precomputed curves, by path. */
const shippedFiles = import.meta.glob<ShippedCurves>('../../../content/examples/curves/*.json', {
  import: 'default',
});

/** Sets the studies up, and supplies the results that ship with the document's example. Others are computed. */
export async function prepare(
  catalog: Catalog,
  document: PlaygroundDocument,
  horizon: number,
): Promise<ScalingSetup> {
  const path = `../../../content/examples/curves/${document.example}.json`;
  const loading = path in shippedFiles ? shippedFiles[path]().catch(() => undefined) : undefined;
  // An unchanged example is planned in the session's worker. With its precomputed curves, it then needs no other.
  const original = originalOf(document);
  const isUnchanged =
    document.pinned === original?.pinned && isSameValue(document.scenario, original.scenario);
  const planner = isUnchanged ? sessionPlanner : scalingService;
  const preview = loadedPreviews.get(document.example);
  const service: ScalingService = {
    scalingPlan: (...args) => preview?.scalingPlans[shippedKey(args)] ?? planner.scalingPlan(...args),
    axisPlan: (...args) => preview?.axisPlans[shippedKey(args)] ?? planner.axisPlan(...args),
    findTarget: async (...args) =>
      (await loading)?.targets[shippedKey(args)] ?? scalingService.findTarget(...args),
  };
  const setup = await setUpScaling(service, catalog, document, horizon);
  const shipped = await loading;
  for (const study of [...scalingStudies(setup), ...furtherStudies(setup)]) {
    const samples = shipped?.samples[shippedKey(study)];
    if (samples) provideSamples(study, samples);
  }
  return setup;
}

/** What to measure for the Playground's document. Undefined until the worker has answered. */
export function useScaling({ ignoresSwitches = false } = {}): { scaling?: Scaling; error?: string } {
  const catalog = usePlayground('catalog');
  const running = usePlayground('document');
  const document = ignoresSwitches ? withoutSwitches(running) : running;
  // The timeline grows during playback, which must not restart the studies.
  const [horizon] = useState(usePlayground('horizon'));
  const { view, ...runs } = document;
  const key = cacheKey([runs, view.scaling, view.duration, costChartOf(catalog, document)]);
  const { value, error, isCurrent } = useAsync(key, () => prepare(catalog, document, horizon));
  return { scaling: value && { ...value, isCurrent: isCurrent && error === undefined }, error };
}
