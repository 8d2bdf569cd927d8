import { type Shape, shapeOfSizes } from '../../src/analysis/statistics/scaling/shape.ts';
import { type Measurement, poolSizes } from '../../src/analysis/statistics/scaling/sizes.ts';

/** The shape of measurements along any axis, which may include 0. */
export const findShape = (measurements: readonly Measurement[]): Shape =>
  shapeOfSizes(poolSizes(measurements));
