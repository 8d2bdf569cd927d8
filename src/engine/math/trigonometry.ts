/** Sine and cosine that give the same bits in every JavaScript engine. The order of operations fixes the rounding. */
import { reduceAngle, reduced } from './reduction.ts';

const QUARTER_PI = 7.85398163397448278999e-1;

/** Coefficients of x³, x⁵, … x¹³ in the approximation of the sine. */
const S1 = -1.66666666666666324348e-1;
const S2 = 8.33333333332248946124e-3;
const S3 = -1.98412698298579493134e-4;
const S4 = 2.75573137070700676789e-6;
const S5 = -2.50507602534068634195e-8;
const S6 = 1.58969099521155010221e-10;

/** Coefficients of x⁴, x⁶, … x¹⁴ in the approximation of the cosine. */
const C1 = 4.16666666666666019037e-2;
const C2 = -1.38888888888741095749e-3;
const C3 = 2.48015872894767294178e-5;
const C4 = -2.75573143513906633035e-7;
const C5 = 2.0875723212981748279e-9;
const C6 = -1.13596475577881948265e-11;

/** sin(x + y) for |x| ≤ π/4, where y is the rounding error of x. */
function kernelSin(x: number, y: number): number {
  const z = x * x;
  const w = z * z;
  const r = S2 + z * (S3 + z * S4) + z * w * (S5 + z * S6);
  const v = z * x;
  return x - (z * (0.5 * y - v * r) - y - v * S1);
}

/** cos(x + y) for |x| ≤ π/4, where y is the rounding error of x. */
function kernelCos(x: number, y: number): number {
  const z = x * x;
  const w = z * z;
  const r = z * (C1 + z * (C2 + z * C3)) + w * w * (C4 + z * (C5 + z * C6));
  const halfSquare = 0.5 * z;
  const leading = 1 - halfSquare;
  return leading + (1 - leading - halfSquare + (z * r - x * y));
}

/** Sine of any finite x in radians. Error below 0.8 ulp. Follows fdlibm's s_sin.c and k_sin.c. */
export function sin(x: number): number {
  if (Math.abs(x) < 1e-8) return x;
  if (Math.abs(x) <= QUARTER_PI) return kernelSin(x, 0);
  if (!(Math.abs(x) < Infinity)) return NaN;
  // x = quadrant·π/2 + r, with r left in `reduced`. By quadrant, the sine is sin r, cos r, −sin r or −cos r.
  const quadrant = reduceAngle(x);
  const value = quadrant & 1 ? kernelCos(reduced.high, reduced.low) : kernelSin(reduced.high, reduced.low);
  return quadrant & 2 ? -value : value;
}

/** Cosine of any finite x in radians. Error below 0.8 ulp. Follows fdlibm's s_cos.c and k_cos.c. */
export function cos(x: number): number {
  if (Math.abs(x) <= QUARTER_PI) return kernelCos(x, 0);
  if (!(Math.abs(x) < Infinity)) return NaN;
  // As in `sin`, one quadrant further, because cos(x) = sin(x + π/2).
  const quadrant = reduceAngle(x) + 1;
  const value = quadrant & 1 ? kernelCos(reduced.high, reduced.low) : kernelSin(reduced.high, reduced.low);
  return quadrant & 2 ? -value : value;
}
