/**
 * A yardstick is a design that the curve shows as a flat line, with no run on screen. It is a stronger setting of a
 * featured example's rival, or one that the measure declares.
 */
import type { Study } from '../../analysis/studies/study.ts';
import type { Preset } from '../../content/schema/display.ts';
import { lineupOf } from '../../document/lineup.ts';
import { exampleOf } from '../../document/links/exampleLink.ts';
import { applySettings } from '../../document/presentation.ts';
import type { CurveLayer } from '../answer.ts';
import type { StoredResult } from '../points/measurement.ts';
import type { PlannedVariant, ScalingSetup } from '../points/setup.ts';
import { scalingStudies } from '../points/studies.ts';
import { simulatedCurves } from './reading.ts';

/** A design is its `rival` with the preset's values. */
interface Yardstick {
  rival: PlannedVariant;
  preset: Preset;
}

/** Undefined once the rival is gone or no longer the same design, and along another axis, where its result may not be level. */
function findExampleYardstick({ catalog, document, variants, axis }: ScalingSetup): Yardstick | undefined {
  const example = exampleOf(document);
  if (!example?.yardstick) return undefined;
  const { view } = example.document;
  const rival = variants.find(({ index }) => index === lineupOf(catalog, document).intact.at(-1));
  return rival && axis.path === (view.scaling?.against ?? 'agents')
    ? { rival, preset: example.yardstick }
    : undefined;
}

/** Undefined if a run on screen already is that design. */
function findDeclaredYardstick({ variants, axis }: ScalingSetup): Yardstick | undefined {
  const [rival] = variants;
  const preset = rival.measure.yardstick;
  const isOffered = axis.path === 'agents' && variants.every(({ measure }) => measure.yardstick);
  return preset && isOffered ? { rival, preset } : undefined;
}

function planYardstick(setup: ScalingSetup): PlannedVariant | undefined {
  const yardstick = findExampleYardstick(setup) ?? findDeclaredYardstick(setup);
  if (!yardstick) return undefined;
  const { rival, preset } = yardstick;
  const scenario = applySettings(rival.along.scenario, preset);
  return { ...rival, label: preset.label, along: { ...rival.along, scenario } };
}

/** The yardstick's one point, if there is a yardstick. */
export function yardstickStudies(setup: ScalingSetup): Study[] {
  const yardstick = planYardstick(setup);
  if (!yardstick) return [];
  // The first variant supplies the seed.
  const pair = { ...setup, variants: [setup.variants[0], yardstick] };
  return scalingStudies(pair, setup.axis.values.slice(0, 1)).slice(1);
}

/** `results` are those of `yardstickStudies`. There is no line until they are final. Default `metric`: the measure. */
export function readYardstick(
  setup: ScalingSetup,
  results: readonly StoredResult[],
  metric?: string,
): CurveLayer[] {
  const yardstick = planYardstick(setup);
  if (!yardstick) return [];
  const [{ label, points, samples, isFinal }] = simulatedCurves({ ...setup, variants: [yardstick] }, results);
  const mean = metric ? samples.at(0)?.means[metric] : points.at(0)?.mean;
  if (!isFinal || mean === undefined || Number.isNaN(mean)) return [];
  const x = [...setup.axis.values];
  return [{ kind: 'law', label, x, y: x.map(() => mean) }];
}
