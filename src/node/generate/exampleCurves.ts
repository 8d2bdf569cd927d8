/** The studies behind an example's curves at its defaults, and the file that holds their results. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { plan } from '../../analysis/studies/plan.ts';
import { pointOf } from '../../analysis/studies/point.ts';
import { runOf } from '../../analysis/studies/progress.ts';
import type { Study } from '../../analysis/studies/study.ts';
import { type Sample, toSample } from '../../analysis/studies/sweep/sweep.ts';
import {
  furtherStudies,
  hasCurve,
  type ScalingService,
  scalingStudies,
  setUpScaling,
} from '../../app/playground/scaling/store/setup.ts';
import { type ShippedCurves, shippedKey } from '../../app/playground/scaling/store/shippedCurves.ts';
import type { Example } from '../../content/examples/example.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { scenarioService } from '../../worker/studies/scenarioService.ts';
import { catalog, timesOf } from './demos.ts';
import { rowOf } from '../tools/rowOf.ts';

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

export function runStudy(study: Study, firstSeed: number): Sample[] {
  const { cells, shares } = plan(study);
  return cells.map((_, cell) => {
    const rows = [rowOf(study, runOf(cells, cell, 0, firstSeed))];
    const isSkipped = study.skipsUnfinished && Number.isNaN(rows[0].measures[study.measure[0]]);
    while (!isSkipped && rows.length < study.seeds)
      rows.push(rowOf(study, runOf(cells, cell, rows.length, firstSeed)));
    return toSample(pointOf(study, rows, shares));
  });
}

export const computeSamples = (study: Study): Sample[] => runStudy(study, (study.scenario as Scenario).seed);

/** The first seed's result at a study's first value: as the engine gives it now, and as it was stored. */
export function probe(study: Study, stored: readonly Sample[]): Record<'now' | 'before', unknown> {
  const vary = Object.fromEntries(Object.entries(study.vary).map(([path, [first]]) => [path, [first]]));
  const [{ at, outcomes }] = computeSamples({ ...study, vary, seeds: 1 });
  return { now: outcomes[0], before: stored.find((sample) => sample.at === at)?.outcomes[0] };
}

function isCurrent(study: Study, stored: readonly Sample[]): boolean {
  const { now, before } = probe(study, stored);
  return now === before;
}

/** With `keepsUnchanged`, a design's curve stays if its first run still gives the same value. */
export async function updateCurves(example: Example, keepsUnchanged: boolean): Promise<void> {
  const stored = keepsUnchanged ? readCurves(example).samples : {};
  const { studies, targets } = await planCurves(example);
  // The further values come last and cost most to check, so the earlier study of their design stands for them.
  const isDesignCurrent = new Map<string, boolean>();
  const curves: ShippedCurves = { samples: {}, targets };
  for (const study of studies) {
    const key = shippedKey(study);
    const [design] = Object.keys(study.designs);
    if (!isDesignCurrent.has(design))
      isDesignCurrent.set(design, key in stored && isCurrent(study, stored[key]));
    curves.samples[key] = key in stored && isDesignCurrent.get(design) ? stored[key] : computeSamples(study);
  }
  writeFileSync(fileOf(example), `${JSON.stringify(curves)}\n`);
}
