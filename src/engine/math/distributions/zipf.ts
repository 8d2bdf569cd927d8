import { exp, expm1, log, log1p } from '../index.ts';
import { isCount, isNonNegative, NON_NEGATIVE, rejectArgument, type RandomSource } from './source.ts';

/** The hat is the continuous curve x^-s, from which candidates are drawn. This caches its constants for one n and s. */
const hat = { n: 0, s: 0, lowerIntegral: 0, upperIntegral: 0, squeeze: 0 };

/**
 * Zipf: P(k) is proportional to k^-s on 1 … n, for any s ≥ 0 (uniform at s = 0). Samples by
 * rejection-inversion (W. Hörmann and G. Derflinger, ACM TOMACS 6, 1996), with the hat integral H(x) =
 * (x^(1-s) - 1)/(1 - s), whose limit at s = 1 is log x.
 */
export function zipf(source: RandomSource, n: number, s: number): number {
  if (hat.n !== n || hat.s !== s) prepareHat(n, s);
  const { lowerIntegral, upperIntegral, squeeze } = hat;
  for (;;) {
    // Draws x under the hat by inverting its integral, and rounds it to a candidate k.
    const u = upperIntegral + source.uniform() * (lowerIntegral - upperIntegral);
    const x = inverseHatIntegral(u, s);
    const k = Math.min(Math.max(Math.floor(x + 0.5), 1), n);
    // Of the hat's area over k ± ½, only the last k^-s is accepted. `squeeze` is a cheap test that implies this.
    if (k - x <= squeeze || u >= hatIntegral(k + 0.5, s) - hatDensity(k, s)) return k;
  }
}

function prepareHat(n: number, s: number): void {
  if (!isCount(n, 1)) rejectArgument('zipf', 'n', n, 'an integer from 1 to 1e15');
  if (!isNonNegative(s)) rejectArgument('zipf', 's', s, NON_NEGATIVE);
  hat.lowerIntegral = hatIntegral(1.5, s) - 1;
  hat.upperIntegral = hatIntegral(n + 0.5, s);
  hat.squeeze = 2 - inverseHatIntegral(hatIntegral(2.5, s) - hatDensity(2, s), s);
  hat.n = n;
  hat.s = s;
}

function hatDensity(x: number, s: number): number {
  return exp(-s * log(x));
}

/** H(x), in a form that stays accurate near s = 1. */
function hatIntegral(x: number, s: number): number {
  const logX = log(x);
  const t = (1 - s) * logX;
  return t === 0 ? logX : (expm1(t) / t) * logX;
}

function inverseHatIntegral(y: number, s: number): number {
  // Rounding could put t below -1, where log1p is undefined.
  const t = Math.max((1 - s) * y, -1);
  return exp(t === 0 ? y : (log1p(t) / t) * y);
}
