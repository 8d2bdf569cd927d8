/** The studies behind an example's curves at its defaults, and the file that holds their results. */
import { existsSync, readFileSync } from 'node:fs';
import type { Study } from '../../src/analysis/studies/study.ts';
import type { Sample } from '../../src/analysis/studies/sweep/sweep.ts';
import {
  furtherStudies,
  hasCurve,
  type ScalingService,
  scalingStudies,
  setUpScaling,
} from '../../src/app/playground/scaling/store/setup.ts';
import { type ShippedCurves, shippedKey } from '../../src/app/playground/scaling/store/shippedCurves.ts';
import type { Example } from '../../src/content/examples/example.ts';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { scenarioService } from '../../src/worker/studies/scenarioService.ts';
import { catalog, timesOf } from '../helpers/demos.ts';
import { runStudy } from '../tweaks/scalingTab.ts';

export const CURVES_FOLDER = 'src/content/examples/curves';

export const fileOf = ({ id }: Example): string => `${CURVES_FOLDER}/${id}.json`;

export const readCurves = (example: Example): ShippedCurves =>
  existsSync(fileOf(example))
    ? JSON.parse(readFileSync(fileOf(example), 'utf8'))
    : { samples: {}, targets: {} };

/** A target that is among `known` is not searched for again. */
export async function planCurves(
  { document }: Example,
  known: ShippedCurves['targets'] = {},
): Promise<{ studies: Study[]; targets: ShippedCurves['targets'] }> {
  const targets: ShippedCurves['targets'] = {};
  const service: ScalingService = {
    ...scenarioService,
    findTarget(...args) {
      const key = shippedKey(args);
      targets[key] = known[key] ?? scenarioService.findTarget(...args);
      return targets[key];
    },
  };
  const duration = document.view.duration ?? timesOf(document).horizon;
  const setup = await setUpScaling(service, catalog, document, duration);
  return { studies: hasCurve(setup) ? [...scalingStudies(setup), ...furtherStudies(setup)] : [], targets };
}

export const computeSamples = (study: Study): Sample[] => runStudy(study, (study.scenario as Scenario).seed);

/** The first seed's result at a study's first value: as the engine gives it now, and as it was stored. */
export function probe(study: Study, stored: readonly Sample[]): Record<'now' | 'before', unknown> {
  const vary = Object.fromEntries(Object.entries(study.vary).map(([path, [first]]) => [path, [first]]));
  const [{ at, outcomes }] = computeSamples({ ...study, vary, seeds: 1 });
  return { now: outcomes[0], before: stored.find((sample) => sample.at === at)?.outcomes[0] };
}
