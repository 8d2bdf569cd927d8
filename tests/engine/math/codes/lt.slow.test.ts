import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { symbolBlocks, decodeLt, robustSoliton } from '../../../../src/engine/math/codes/lt.ts';
import { encodeLt } from '../../../helpers/encoders.ts';

describe('the robust soliton distribution', () => {
  it('matches Luby’s formula at degrees 1 to 3 and around the spike', () => {
    const k = 10_000;
    const soliton = robustSoliton(k);
    const probability = (i: number) => soliton[i - 1] - (soliton[i - 2] ?? 0);
    const ripple = 0.2 * Math.log(k / 0.05) * 100;
    const spike = Math.round(k / ripple);
    const weightBelowSpike = (i: number) => 1 / (i * (i - 1)) + ripple / (i * k);
    expect(probability(3) / probability(2)).toBeCloseTo(weightBelowSpike(3) / weightBelowSpike(2), 10);
    expect(probability(1) / probability(2)).toBeCloseTo((1 + ripple) / k / weightBelowSpike(2), 10);
    const peak = 1 / (spike * (spike - 1)) + (ripple * Math.log(ripple / 0.05)) / k;
    expect(probability(spike) / probability(2)).toBeCloseTo(peak / weightBelowSpike(2), 10);
    expect(probability(spike + 1) / probability(2)).toBeCloseTo(
      1 / (spike * (spike + 1)) / weightBelowSpike(2),
      10,
    );
    expect(soliton[k - 1]).toBeCloseTo(1, 12);
  });
});

const block = fc.uint8Array({ minLength: 3, maxLength: 3 });

describe('LT codes', () => {
  it('either recover the data exactly or report that there are too few symbols', async () => {
    let successes = 0;
    const decodesOrFails = fc.property(
      fc.array(block, { minLength: 1, maxLength: 40 }),
      fc.uniqueArray(fc.nat(1000), { minLength: 1, maxLength: 120 }),
      (blocks, numbers) => {
        const soliton = robustSoliton(blocks.length);
        const symbols = new Map(numbers.map((number) => [number, encodeLt(blocks, number, soliton)]));
        const decoded = decodeLt(symbols, soliton);
        if (numbers.length < blocks.length) expect(decoded).toBeNull();
        if (decoded === null) return;
        successes += 1;
        expect(decoded).toEqual(blocks);
      },
    );
    await fc.assert(decodesOrFails, { seed: 1, numRuns: 300 });
    expect(successes).toBeGreaterThan(50);
  });

  it('fail with probability at most δ, given the number of symbols in Luby’s bound', () => {
    const [k, runs] = [200, 200];
    const soliton = robustSoliton(k);
    const ripple = 0.2 * Math.log(k / 0.05) * Math.sqrt(k);
    // The bound is kZ symbols, where Z is the normalizing constant and P(degree 1) = (1 + ripple) / (kZ).
    const needed = Math.ceil((1 + ripple) / soliton[0]);
    let failed = 0;
    for (let run = 0; run < runs; run++) {
      const symbols = new Map(
        Array.from({ length: needed }, (_, i) => [run * needed + i, new Uint8Array(0)]),
      );
      if (decodeLt(symbols, soliton) === null) failed += 1;
    }
    expect(failed / runs).toBeLessThan(0.05 + 3 * Math.sqrt((0.05 * 0.95) / runs));
  });

  it('derive the same distinct blocks from the same symbol number', () => {
    const soliton = robustSoliton(50);
    for (let symbol = 0; symbol < 200; symbol++) {
      const blocks = symbolBlocks(symbol, soliton);
      expect(new Set(blocks).size).toBe(blocks.length);
      expect(symbolBlocks(symbol, soliton)).toEqual(blocks);
    }
  });
});
