import { describe, expect, it } from 'vitest';
import {
  fountainDecodeProbability,
  reedSolomonFailure,
  repetitionError,
} from '../../../../src/extras/evidence/theory/codes.ts';
import {
  cauchyRows,
  isSolvable,
  decodableFraction,
} from '../../../../src/extras/evidence/theory/erasureCode.ts';
import { hammingBitError, hammingBlockError } from '../../../../src/extras/evidence/theory/hamming.ts';
import { pigou } from '../../../../src/extras/evidence/theory/pigou.ts';
import {
  kOutOfNReliability,
  relayAccuracy,
  seriesAvailability,
} from '../../../../src/extras/evidence/theory/reliability.ts';
import { secondPriceRevenue } from '../../../../src/extras/evidence/theory/secondPrice.ts';

describe('redundancy', () => {
  it('triple modular redundancy beats one module only if its reliability exceeds one half', () => {
    expect(kOutOfNReliability(2, 3, 0.9)).toBeCloseTo(0.972, 14);
    expect(kOutOfNReliability(2, 3, 0.5)).toBeCloseTo(0.5, 14);
    expect(kOutOfNReliability(2, 3, 0.4)).toBeLessThan(0.4);
    expect(kOutOfNReliability(2, 4, 0.9)).toBeCloseTo(0.9963, 14);
  });

  it('a series system has the textbook value', () => {
    expect(seriesAvailability(10, 0.999)).toBeCloseTo(0.9900448802097482, 14);
  });
});

describe('codes', () => {
  it('a threefold repetition code fails when two bits flip', () => {
    expect(repetitionError(3, 0.01)).toBeCloseTo(0.000298, 14);
    expect(repetitionError(1, 0.01)).toBeCloseTo(0.01, 14);
  });

  it('Hamming(7,4) corrects one bit error but not two', () => {
    expect(hammingBlockError(0.01)).toBeCloseTo(1 - 0.99 ** 7 - 7 * 0.01 * 0.99 ** 6, 14);
    expect(hammingBitError(0.05)).toBeCloseTo(0.01943375, 12);
    expect(hammingBitError(0)).toBe(0);
    expect(hammingBitError(0.5)).toBeCloseTo(0.5, 14);
  });

  it('RS(255,223) fails beyond 16 symbol errors', () => {
    expect(reedSolomonFailure(255, 223, 0.05)).toBeCloseTo(0.14138603799978533, 10);
    expect(reedSolomonFailure(255, 223, 0)).toBe(0);
  });

  it('a Cauchy code decodes from any k distinct fragments', () => {
    expect(decodableFraction(12, 8)).toBe(1);
    const rows = cauchyRows(6, 3);
    expect(isSolvable([rows[0], rows[4], rows[4]])).toBe(false);
    expect(() => cauchyRows(300, 8)).toThrow(/300/);
  });

  it('a random linear fountain code needs only slightly more than k equations', () => {
    expect(fountainDecodeProbability(50, 0)).toBeCloseTo(0.28878809508660264, 12);
    expect(fountainDecodeProbability(50, 5)).toBeCloseTo(0.9690740706398143, 12);
    // The tail-sum formula: E[extra] = Σ P(extra > i).
    let sum = 0;
    for (let extra = 0; extra < 60; extra++) sum += 1 - fountainDecodeProbability(50, extra);
    expect(sum).toBeCloseTo(1.6066951524152904, 10);
  });

  it('an uncoded bit relayed over many noisy hops approaches a coin flip', () => {
    expect(relayAccuracy(5, 0.05)).toBeCloseTo(0.795245, 12);
    expect(relayAccuracy(1, 0.2)).toBeCloseTo(0.8, 14);
    expect(relayAccuracy(1000, 0.2)).toBeCloseTo(0.5, 14);
  });
});

describe('markets', () => {
  it('Pigou’s price of anarchy is 4/3, or 1 if the constant-latency link is never used', () => {
    expect(pigou()).toEqual({ equilibrium: 1, optimum: 0.75, priceOfAnarchy: 4 / 3 });
    expect(pigou(2, 1).priceOfAnarchy).toBe(1);
  });

  it('second-price revenue grows with the number of bidders', () => {
    expect(secondPriceRevenue(5)).toBeCloseTo(2 / 3, 14);
    expect(secondPriceRevenue(1)).toBe(0);
  });
});
