import { describe, expect, it } from 'vitest';
import { Chance } from '../../../../src/engine/math/chance.ts';
import { chiSquarePValue, drawSamples, kolmogorovPValue, SIGNIFICANCE, histogram } from '../goodness.ts';

describe('selection', () => {
  const SIZE = 60_000;

  it('categorical follows its weights and never picks an index with weight zero', () => {
    const weights = [0, 5, 1, 0, 0.25, 3, 0];
    const observed = histogram(
      drawSamples(SIZE, (chance) => chance.categorical(weights), 'categorical'),
      0,
      6,
    );
    expect([observed[0], observed[3], observed[6]]).toEqual([0, 0, 0]);
    const positive = [1, 2, 4, 5];
    const expected = positive.map((i) => ((weights[i] as number) / 9.25) * SIZE);
    expect(
      chiSquarePValue(
        positive.map((i) => observed[i] as number),
        expected,
      ),
    ).toBeGreaterThan(SIGNIFICANCE);
  });

  /** Encodes a list of digits as a decimal number, so that lists can be counted in a Map. */
  const encodeDigits = (digits: ArrayLike<number>) =>
    Array.from(digits).reduce((sum, digit) => 10 * sum + digit, 0);
  /** Asserts that exactly `kinds` distinct outcomes occur, and returns the p-value that they are uniform. */
  const uniformityPValue = (outcomes: Iterable<number>, kinds: number) => {
    const counts = new Map<number, number>();
    for (const outcome of outcomes) counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
    expect(counts.size).toBe(kinds);
    return chiSquarePValue([...counts.values()], new Array<number>(kinds).fill(SIZE / kinds));
  };

  it('permutation and shuffle (of plain and typed arrays) are uniform over all 24 orders', () => {
    const chance = new Chance(5, 'orders');
    const outcomes = (order: () => ArrayLike<number>) =>
      Array.from({ length: SIZE }, () => encodeDigits(order()));
    expect(
      uniformityPValue(
        outcomes(() => chance.permutation(4)),
        24,
      ),
    ).toBeGreaterThan(SIGNIFICANCE);
    expect(
      uniformityPValue(
        outcomes(() => chance.shuffle([0, 1, 2, 3])),
        24,
      ),
    ).toBeGreaterThan(SIGNIFICANCE);
    expect(
      uniformityPValue(
        outcomes(() => chance.shuffle(Uint8Array.of(0, 1, 2, 3))),
        24,
      ),
    ).toBeGreaterThan(SIGNIFICANCE);
  });

  it.each([
    [5, 3, 60],
    [4, 4, 24],
    [9, 2, 72],
    [8, 1, 8],
  ])('sample(%d, %d) is uniform over all %d ordered selections', (n, k, kinds) => {
    const chance = new Chance(6, 'choices');
    const outcomes = Array.from({ length: SIZE }, () => encodeDigits(chance.sample(n, k)));
    expect(uniformityPValue(outcomes, kinds)).toBeGreaterThan(SIGNIFICANCE);
  });

  it.each([
    [200, 24],
    [200, 25],
    [200, 50],
    [200, 51],
    [200, 200],
  ])(
    'sample(%d, %d) has no duplicates and is uniform in its first position, last position and overall',
    (n, k) => {
      const chance = new Chance(7, 'places');
      const rounds = 2_000;
      const [inFirst, inLast, inAny] = [
        new Array<number>(n).fill(0),
        new Array<number>(n).fill(0),
        new Array<number>(n).fill(0),
      ];
      const increment = (counts: number[], value: number) => {
        counts[value] = (counts[value] as number) + 1;
      };
      for (let round = 0; round < rounds; round++) {
        const chosen = chance.sample(n, k);
        expect(new Set(chosen).size).toBe(k);
        increment(inFirst, chosen[0] as number);
        increment(inLast, chosen[k - 1] as number);
        for (const value of chosen) increment(inAny, value);
      }
      const uniformCounts = new Array<number>(n).fill(rounds / n);
      expect(chiSquarePValue(inFirst, uniformCounts)).toBeGreaterThan(SIGNIFICANCE);
      expect(chiSquarePValue(inLast, uniformCounts)).toBeGreaterThan(SIGNIFICANCE);
      // An inclusion count has standard deviation √(rounds·p·(1 - p)). All 200 should be within 5 of them.
      const p = k / n;
      for (const count of inAny) {
        expect(Math.abs(count - rounds * p)).toBeLessThanOrEqual(5 * Math.sqrt(rounds * p * (1 - p)));
      }
    },
  );

  it('samples from two billion values without allocating them, and handles empty samples', () => {
    const chosen = new Chance(8, 'few').sample(2_147_483_647, 1000);
    expect(new Set(chosen).size).toBe(1000);
    expect(kolmogorovPValue(chosen, (x) => x / 2_147_483_647)).toBeGreaterThan(SIGNIFICANCE);
    expect(new Chance(8, 'few').sample(10, 0)).toHaveLength(0);
    expect(new Chance(8, 'few').permutation(0)).toHaveLength(0);
  });
});
