/** A featured example's yardstick is a stronger setting of its rival. The curve shows it as a flat line, with no run on screen. */
import type { Study } from '../../analysis/studies/study.ts';
import { lineupOf } from '../../document/lineup.ts';
import { exampleOf } from '../../document/links/exampleLink.ts';
import { applySettings } from '../../document/presentation.ts';
import type { CurveLayer } from '../answer.ts';
import type { StoredResult } from '../points/measurement.ts';
import type { PlannedVariant, ScalingSetup } from '../points/setup.ts';
import { scalingStudies } from '../points/studies.ts';
import { simulatedCurves } from './reading.ts';

/** Undefined once the rival is gone or no longer the same design, and along another axis, where its result may not be level. */
function planYardstick({ catalog, document, variants, axis }: ScalingSetup): PlannedVariant | undefined {
  const example = exampleOf(document);
  if (!example?.yardstick) return undefined;
  const { view } = example.document;
  const rival = variants.find(({ index }) => index === lineupOf(catalog, document).intact.at(-1));
  if (!rival || axis.path !== (view.scaling?.against ?? 'agents')) return undefined;
  const scenario = applySettings(rival.along.scenario, example.yardstick);
  return { ...rival, label: example.yardstick.label, along: { ...rival.along, scenario } };
}

/** The yardstick's one point, if there is a yardstick. */
export function yardstickStudies(setup: ScalingSetup): Study[] {
  const yardstick = planYardstick(setup);
  if (!yardstick) return [];
  // The first variant supplies the seed.
  const pair = { ...setup, variants: [setup.variants[0], yardstick] };
  return scalingStudies(pair, setup.axis.values.slice(0, 1)).slice(1);
}

/** `results` are those of `yardstickStudies`. There is no line until they are final. */
export function readYardstick(setup: ScalingSetup, results: readonly StoredResult[]): CurveLayer[] {
  const yardstick = planYardstick(setup);
  if (!yardstick) return [];
  const [{ label, points, isFinal }] = simulatedCurves({ ...setup, variants: [yardstick] }, results);
  if (!isFinal || points.length === 0) return [];
  const x = [...setup.axis.values];
  return [{ kind: 'law', label, x, y: x.map(() => points[0].mean) }];
}
