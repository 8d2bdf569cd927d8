import { describe, expect, it } from 'vitest';
import { binomialTail, choose, successes } from '../../../../src/extras/evidence/theory/binomial.ts';
import { failedProbe, messagesPerProbe } from '../../../../src/extras/evidence/theory/falseSuspicion.ts';
import { juryCorrect, weightedJuryCorrect } from '../../../../src/extras/evidence/theory/jury.ts';
import { majorityAvailability } from '../../../../src/extras/evidence/theory/quorumAvailability.ts';
import { staleRead } from '../../../../src/extras/evidence/theory/staleRead.ts';

describe('combinatorics', () => {
  it('binomial coefficients satisfy Pascal’s rule', () => {
    expect([0, 1, 2, 3, 4, 5].map((k) => choose(4, k))).toEqual([1, 4, 6, 4, 1, 0]);
    for (let n = 1; n <= 30; n++)
      for (let k = 1; k < n; k++) expect(choose(n, k)).toBe(choose(n - 1, k - 1) + choose(n - 1, k));
  });

  it('computes the distribution of successes for equal and unequal probabilities', () => {
    expect(Array.from(successes([0.5, 0.5]))).toEqual([0.25, 0.5, 0.25]);
    const distribution = successes([0.1, 0.9, 0.4]);
    expect(distribution.reduce((sum, probability) => sum + probability, 0)).toBeCloseTo(1, 15);
    expect(distribution[3]).toBeCloseTo(0.036, 15);
    expect(binomialTail(10, 0.3, 0)).toBeCloseTo(1, 15);
  });
});

describe('quorums', () => {
  it('adding one replica to an odd number lowers majority availability', () => {
    for (const n of [3, 5, 7])
      expect(majorityAvailability(n + 1, 0.9)).toBeLessThan(majorityAvailability(n, 0.9));
    expect(majorityAvailability(3, 0.9)).toBeCloseTo(0.972, 12);
  });

  it('reads can be stale only if read and write quorums need not intersect', () => {
    expect(staleRead(3, 1, 1)).toBeCloseTo(2 / 3, 15);
    expect(staleRead(3, 2, 2)).toBe(0);
    expect(staleRead(5, 2, 2)).toBeCloseTo(0.3, 15);
  });
});

describe('Condorcet juries', () => {
  it('one or two jurors are as accurate as one, since ties are broken by a coin', () => {
    expect(juryCorrect(1, 0.6)).toBeCloseTo(0.6, 15);
    expect(juryCorrect(2, 0.6)).toBeCloseTo(0.6, 15);
    expect(juryCorrect(3, 0.6)).toBeCloseTo(0.648, 12);
  });

  it('equal weights give a simple majority, and log-odds weights do better', () => {
    const competences = [0.9, 0.6, 0.6, 0.6, 0.6];
    const simple = weightedJuryCorrect(competences, [1, 1, 1, 1, 1]);
    const best = weightedJuryCorrect(
      competences,
      competences.map((p) => Math.log(p / (1 - p))),
    );
    expect(weightedJuryCorrect([0.7, 0.7, 0.7, 0.7], [1, 1, 1, 1])).toBeCloseTo(juryCorrect(4, 0.7), 12);
    expect(best).toBeGreaterThan(simple);
    expect(best).toBeGreaterThanOrEqual(0.9);
  });
});

describe('SWIM probes', () => {
  it('a probe without loss costs two messages and never fails', () => {
    expect(failedProbe(0, 3)).toBe(0);
    expect(messagesPerProbe(0, 3)).toBe(2);
    expect(failedProbe(0.1, 0)).toBeCloseTo(0.19, 12);
  });
});
