/** Measures how complex a task is from the dependency graph and difficulty of its steps. */
import { log2 } from '../../math/index.ts';
import { successProbability } from './success.ts';
import type { Step } from '../../contract/task.ts';
import { isPauseDue, type Resumable } from '../../contract/resumable.ts';

/** Each value is between 0 and 1. */
export interface Complexity {
  /**
   * The serial indicator (m − 1)/(steps − 1), with m steps on the longest chain (Vanhoucke et al., EJOR
   * 187(2), 2008).
   */
  depth: number;
  /** Order strength: the share of step pairs in which one depends on the other (Mastor 1970). */
  coupling: number;
  /** The mean entropy of a step's success at mean skill, in bits. */
  uncertainty: number;
  /**
   * The mean of the three, which follow the coordinative, component and dynamic complexity of Wood (1986).
   */
  overall: number;
}

/** `meanSkill` gives the mean skill of the population for a skill type. */
export function* measureComplexity(
  steps: readonly Step[],
  meanSkill: (skillType: number) => number,
): Resumable<Complexity> {
  const n = steps.length;
  // Per step: the steps on the longest chain that ends in it, and 1 for each earlier step on which it depends,
  // directly or not.
  const chainLength = new Int32Array(n);
  const dependsOn: Uint8Array[] = [];
  let longest = 1;
  let orderedPairs = 0;
  let uncertainty = 0;
  for (const [i, step] of steps.entries()) {
    if (isPauseDue(i, 32)) yield;
    dependsOn.push(new Uint8Array(i));
    chainLength[i] = 1;
    for (const [k, need] of step.needs.entries()) {
      if (isPauseDue(k, 32)) yield;
      chainLength[i] = Math.max(chainLength[i], chainLength[need] + 1);
      dependsOn[i][need] = 1;
      for (let j = 0; j < need; j++) if (dependsOn[need][j]) dependsOn[i][j] = 1;
    }
    longest = Math.max(longest, chainLength[i]);
    for (let j = 0; j < i; j++) orderedPairs += dependsOn[i][j];
    uncertainty += binaryEntropy(successProbability(step, meanSkill(step.skill), 0)) / n;
  }
  const depth = n < 2 ? 0 : (longest - 1) / (n - 1);
  const coupling = n < 2 ? 0 : (2 * orderedPairs) / (n * (n - 1));
  return { depth, coupling, uncertainty, overall: (depth + coupling + uncertainty) / 3 };
}

export function meanComplexity(samples: readonly Complexity[]): Complexity {
  const mean = (read: (sample: Complexity) => number) =>
    samples.reduce((sum, sample) => sum + read(sample), 0) / Math.max(1, samples.length);
  return {
    depth: mean(({ depth }) => depth),
    coupling: mean(({ coupling }) => coupling),
    uncertainty: mean(({ uncertainty }) => uncertainty),
    overall: mean(({ overall }) => overall),
  };
}

const binaryEntropy = (p: number): number => (p <= 0 || p >= 1 ? 0 : -(p * log2(p) + (1 - p) * log2(1 - p)));
