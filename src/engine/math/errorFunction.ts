// The complementary error function, for `normalCdf`. Each range of |x| has its own rational approximation: P/Q near 0
// (coefficients PP, QQ) and near 1 (PA, QA), and R/S in the tail (RA, SA, then RB, SB).

import { expOfSum } from './exponential.ts';

/** erf(1) to 24 bits: the centre of the second interval. */
const ERF_ONE = 8.45062911510467529297e-1;
const TWO_OVER_ROOT_PI = 1.1283791670955125739;

// Coefficients of the rational approximations, named as in fdlibm.
const PP0 = 1.28379167095512558561e-1;
const PP1 = -3.2504210724700149937e-1;
const PP2 = -2.84817495755985104766e-2;
const PP3 = -5.77027029648944159157e-3;
const PP4 = -2.37630166566501626084e-5;
const QQ1 = 3.97917223959155352819e-1;
const QQ2 = 6.50222499887672944485e-2;
const QQ3 = 5.08130628187576562776e-3;
const QQ4 = 1.32494738004321644526e-4;
const QQ5 = -3.9602282787753681232e-6;

const PA0 = -2.36211856075265944077e-3;
const PA1 = 4.14856118683748331666e-1;
const PA2 = -3.72207876035701323847e-1;
const PA3 = 3.18346619901161753674e-1;
const PA4 = -1.10894694282396677476e-1;
const PA5 = 3.54783043256182359371e-2;
const PA6 = -2.166375594868790843e-3;
const QA1 = 1.06420880400844228286e-1;
const QA2 = 5.40397917702171048937e-1;
const QA3 = 7.18286544141962662868e-2;
const QA4 = 1.26171219808761642112e-1;
const QA5 = 1.36370839120290507362e-2;
const QA6 = 1.1984499846799107417e-2;

const RA0 = -9.86494403484714822705e-3;
const RA1 = -6.93858572707181764372e-1;
const RA2 = -1.05586262253232909814e1;
const RA3 = -6.23753324503260060396e1;
const RA4 = -1.62396669462573470355e2;
const RA5 = -1.84605092906711035994e2;
const RA6 = -8.12874355063065934246e1;
const RA7 = -9.81432934416914548592;
const SA1 = 1.96512716674392571292e1;
const SA2 = 1.376577541435190426e2;
const SA3 = 4.34565877475229228821e2;
const SA4 = 6.45387271733267880336e2;
const SA5 = 4.29008140027567833386e2;
const SA6 = 1.08635005541779435134e2;
const SA7 = 6.57024977031928170135;
const SA8 = -6.04244152148580987438e-2;

const RB0 = -9.86494292470009928597e-3;
const RB1 = -7.99283237680523006574e-1;
const RB2 = -1.77579549177547519889e1;
const RB3 = -1.60636384855821916062e2;
const RB4 = -6.37566443368389627722e2;
const RB5 = -1.02509513161107724954e3;
const RB6 = -4.83519191608651397019e2;
const SB1 = 3.03380607434824582924e1;
const SB2 = 3.25792512996573918826e2;
const SB3 = 1.53672958608443695994e3;
const SB4 = 3.19985821950859553908e3;
const SB5 = 2.55305040643316442583e3;
const SB6 = 4.74528541206955367215e2;
const SB7 = -2.24409524465858183362e1;

/**
 * erfc(x + xLow), where erfc(x) = 1 - 2/√π·∫₀ˣ e^(-t²) dt. `xLow` is a correction below the precision of x.
 * It matters in the tail, where erfc amplifies a relative error in x by 2x². Follows fdlibm's s_erf.c.
 */
export function erfcOfSum(x: number, xLow: number): number {
  const absX = Math.abs(x);
  if (absX >= 1.25) {
    // Beyond 28 and -6, the result rounds to 0 and 2.
    if (x > 0) return x < 28 ? erfcTail(x, xLow) : 0;
    return x > -6 ? 2 - erfcTail(absX, -xLow) : 2;
  }
  // The change of erf over `xLow`, to first order.
  const correction = xLow === 0 ? 0 : TWO_OVER_ROOT_PI * expOfSum(-x * x, 0) * xLow;
  if (absX < 0.84375) {
    const y = nearZero(x * x);
    // Both forms equal 1 - erf(x). The second rounds less for larger x.
    return x < 0.25 ? 1 - (x + (x * y + correction)) : 0.5 - (x - 0.5 + (x * y + correction));
  }
  if (x > 0) return 1 - ERF_ONE - (nearOne(absX - 1) + correction);
  if (x < 0) return 1 + (ERF_ONE + nearOne(absX - 1));
  // Only NaN fails every comparison.
  return NaN;
}

/** erf(x)/x - 1, where z = x². */
function nearZero(z: number): number {
  const r = PP0 + z * (PP1 + z * (PP2 + z * (PP3 + z * PP4)));
  return r / (1 + z * (QQ1 + z * (QQ2 + z * (QQ3 + z * (QQ4 + z * QQ5)))));
}

/** erf(1 + s) - ERF_ONE */
function nearOne(s: number): number {
  const p = PA0 + s * (PA1 + s * (PA2 + s * (PA3 + s * (PA4 + s * (PA5 + s * PA6)))));
  return p / (1 + s * (QA1 + s * (QA2 + s * (QA3 + s * (QA4 + s * (QA5 + s * QA6))))));
}

/**
 * erfc(x + xLow) = e^(-x² - 0.5625 + R/S)/x for 1.25 ≤ x < 28. The exponent is kept in extended precision.
 */
function erfcTail(x: number, xLow: number): number {
  const s = 1 / (x * x);
  let numerator: number;
  let denominator: number;
  if (x < 1 / 0.35) {
    numerator = RA0 + s * (RA1 + s * (RA2 + s * (RA3 + s * (RA4 + s * (RA5 + s * (RA6 + s * RA7))))));
    denominator =
      1 + s * (SA1 + s * (SA2 + s * (SA3 + s * (SA4 + s * (SA5 + s * (SA6 + s * (SA7 + s * SA8)))))));
  } else {
    numerator = RB0 + s * (RB1 + s * (RB2 + s * (RB3 + s * (RB4 + s * (RB5 + s * RB6)))));
    denominator = 1 + s * (SB1 + s * (SB2 + s * (SB3 + s * (SB4 + s * (SB5 + s * (SB6 + s * SB7))))));
  }
  // xHigh has 24 bits, so its square is exact. The rest of -x² goes into the low part of the exponent.
  const xHigh = Math.fround(x);
  const negatedSquare = -xHigh * xHigh;
  const exponentHigh = negatedSquare - 0.5625;
  const restOfSquare = (xHigh - x) * (xHigh + x);
  // The slope of -log erfc is about 2x + 1/x.
  const effectOfXLow = (2 * x + s * x) * xLow;
  const roundingError = negatedSquare - exponentHigh - 0.5625;
  const exponentLow = restOfSquare + (numerator / denominator - effectOfXLow) + roundingError;
  const sum = exponentHigh + exponentLow;
  return expOfSum(sum, exponentLow - (sum - exponentHigh)) / x;
}
