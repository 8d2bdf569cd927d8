import { fitIfPossible, type ScalingFit, type ValueKind } from '../../statistics/scaling/fit.ts';
import type { ScalingCurve } from '../../studies/scaling/curve.ts';

const MAX_CACHED = 50;
/** A fit takes tens of milliseconds, and the view is redrawn for every batch of results. */
const cache = new Map<string, ScalingFit | null>();

export function withFit<Curve extends ScalingCurve>(curve: Curve, kind: ValueKind): Curve {
  const key = JSON.stringify([kind, curve.points]);
  if (!cache.has(key)) cache.set(key, fitIfPossible(curve.measurements, kind));
  for (const old of [...cache.keys()].slice(0, -MAX_CACHED)) cache.delete(old);
  return { ...curve, fit: cache.get(key) };
}

/** Drops a law that predicts a negative value at `size` for a curve without any, such as a line through a falling share. */
export function withoutNegativeLaw<Curve extends ScalingCurve>(curve: Curve, size: number): Curve {
  const predicted = curve.fit?.fits.at(0)?.predict(size) ?? 0;
  const isImpossible = predicted < 0 && curve.points.every(({ mean }) => mean >= 0);
  return isImpossible && curve.fit ? { ...curve, fit: { ...curve.fit, verdict: 'none' } } : curve;
}
