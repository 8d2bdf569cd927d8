import type { PlaygroundDocument } from '../../../../content/documents/document.ts';
import { originalOf } from '../../../../content/documents/exampleLink.ts';
import { resultKey } from '../../../results/measurement.ts';
import type { ShippedCurves } from '../../../results/shipped.ts';
import { resultStore, scalingService } from '../../../results/workers.ts';
import { sessionPlanner } from '../../../session/client.ts';
import { loadedPreviews } from '../../preview/store/previews.ts';
import { changesBeyondControls } from '../../store/document/differences.ts';
import { type Catalog, isSameValue } from '../../store/document/parameters.ts';
import { type ScalingService, type ScalingSetup, setUpScaling } from './setup.ts';

/** Loaders for the examples' precomputed points, by path. */
const shippedFiles = import.meta.glob<ShippedCurves>('../../../../content/examples/curves/*.json', {
  import: 'default',
});

function isPlainExample(catalog: Catalog, document: PlaygroundDocument): boolean {
  const original = originalOf(document);
  if (original?.pinned.length !== document.pinned.length) return false;
  if (!original.display?.sliderStops)
    return document.pinned === original.pinned && isSameValue(document.scenario, original.scenario);
  return changesBeyondControls(catalog, original, document.scenario).length === 0;
}

/** Plans a document's experiment in a worker, and gives the store the points that ship with its example. */
export async function prepareSetup(
  catalog: Catalog,
  document: PlaygroundDocument,
  horizon: number,
): Promise<ScalingSetup> {
  const path = `../../../../content/examples/curves/${document.example}.json`;
  const loading = path in shippedFiles ? shippedFiles[path]().catch(() => undefined) : undefined;
  // An example that only its stops and switches have changed is small enough for the session's worker. With its
  // shipped points, it then needs no other.
  const planner = isPlainExample(catalog, document) ? sessionPlanner : scalingService;
  const preview = loadedPreviews.get(document.example);
  const service: ScalingService = {
    scalingPlan: (...args) => preview?.scalingPlans[resultKey(args)] ?? planner.scalingPlan(...args),
    axisPlan: (...args) => preview?.axisPlans[resultKey(args)] ?? planner.axisPlan(...args),
    findTarget: async (...args) =>
      (await loading)?.targets[resultKey(args)] ?? scalingService.findTarget(...args),
  };
  const setup = await setUpScaling(service, catalog, document, horizon);
  const shipped = await loading;
  if (shipped) resultStore.addShipped(shipped);
  return setup;
}
