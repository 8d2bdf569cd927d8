import { expect } from 'vitest';

const SEEDS = 20;
const MIN_HOLDING = 18;

/** Checks that a claim, which throws when it does not hold, holds on at least 18 of the seeds 1 to 20. */
export async function expectOnMostSeeds(claim: (seed: number) => void | Promise<void>): Promise<void> {
  const failures: string[] = [];
  let holding = 0;
  for (let seed = 1; seed <= SEEDS && holding < MIN_HOLDING; seed++) {
    try {
      await claim(seed);
      holding++;
    } catch (error) {
      failures.push(`seed ${seed}: ${(error as Error).message}`);
    }
  }
  expect(holding, failures.join('\n')).toBeGreaterThanOrEqual(MIN_HOLDING);
}
