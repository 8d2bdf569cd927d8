import type { ScalingMeasure } from '../../../../engine/contract/scaling.ts';
import {
  type FitOptions,
  fitIfPossible,
  type ScalingFit,
} from '../../../../analysis/statistics/scaling/fit.ts';
import type { ScalingCurve } from '../../../../analysis/studies/scaling/curve.ts';
import { boundsOf } from '../../../../analysis/studies/scaling/experiment.ts';
import { REFERENCE_LAWS, weighRivals } from '../../../../analysis/studies/scaling/lawEvidence.ts';

const MAX_CACHED = 50;
/** A fit takes tens of milliseconds, and the view is redrawn for every batch of results. */
const cache = new Map<string, ScalingFit | null>();

export function withFit<Curve extends ScalingCurve>(curve: Curve, options: FitOptions): Curve {
  const key = JSON.stringify([options, curve.points]);
  if (!cache.has(key)) cache.set(key, fitIfPossible(curve.measurements, options));
  for (const old of [...cache.keys()].slice(0, -MAX_CACHED)) cache.delete(old);
  return { ...curve, fit: cache.get(key) };
}

/** The fit of a simulated curve, whose law must also hold against the reference laws. */
export function withWeighedFit<Curve extends ScalingCurve>(curve: Curve, options: FitOptions): Curve {
  const { fit } = withFit(curve, options);
  if (fit?.verdict !== 'clear') return { ...curve, fit };
  const references = withFit(curve, { ...options, laws: REFERENCE_LAWS }).fit?.fits ?? [];
  return { ...curve, fit: weighRivals(fit, references, curve, options.laws) };
}

/** What a measure's declaration allows along the axis `path`. */
export const fitOptionsOf = (measure: ScalingMeasure, path = 'agents'): FitOptions => ({
  kind: measure.kind,
  bounds: boundsOf(measure),
  laws: path === 'agents' ? measure.laws : (measure.lawsAgainst?.[path] ?? []),
});
