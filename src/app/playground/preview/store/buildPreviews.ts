/** Runs during the build, never in the page. */
import type { PlaygroundDocument } from '../../../../content/documents/document.ts';
import { examples } from '../../../../content/examples/index.ts';
import { scenarioService } from '../../../../worker/studies/scenarioService.ts';
import { type ScalingService, setUpScaling } from '../../scaling/store/setup.ts';
import { resultKey } from '../../../results/measurement.ts';
import { type Catalog, modulesOf } from '../../store/document/parameters.ts';
import { initialHorizon } from '../../store/document/presentation.ts';
import { formatPreview, type Preview } from './previews.ts';

export async function buildPreview(whole: Catalog, document: PlaygroundDocument): Promise<Preview> {
  const scalingPlans: Preview['scalingPlans'] = {};
  const axisPlans: Preview['axisPlans'] = {};
  const service: ScalingService = {
    scalingPlan: (...args) => (scalingPlans[resultKey(args)] = scenarioService.scalingPlan(...args)),
    axisPlan: (...args) => (axisPlans[resultKey(args)] = scenarioService.axisPlan(...args)),
    // Targets ship with the curves, and no plan depends on them.
    findTarget: () => null,
  };
  const { variants } = await setUpScaling(service, whole, document, initialHorizon(document.view, 1));
  const used = [document, ...document.pinned, ...variants]
    .flatMap(({ scenario }) => modulesOf(whole, scenario))
    .map(({ description }) => description);
  const catalog = whole.map((one) => ({ ...one, parts: one.parts.filter((part) => used.includes(part)) }));
  return { catalog, scalingPlans, axisPlans };
}

export async function* buildPreviews(): AsyncGenerator<[example: string, json: string]> {
  const catalog = scenarioService.describe();
  for (const { id, document } of examples) yield [id, formatPreview(await buildPreview(catalog, document))];
}
