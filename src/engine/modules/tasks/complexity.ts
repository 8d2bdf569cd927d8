/** Measures how complex a task is from the dependency graph and difficulty of its steps. */
import { log2 } from '../../math/index.ts';
import { successProbability } from './success.ts';
import type { Step } from '../../contract/task.ts';
import { isPauseDue, type Resumable } from '../../contract/resumable.ts';

/** The loops yield after this many steps, so that a large task does not block the simulation. */
const STEPS_PER_PAUSE = 32;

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
  let uncertainty = 0;
  for (const [i, step] of steps.entries()) {
    if (isPauseDue(i, STEPS_PER_PAUSE)) yield;
    uncertainty += binaryEntropy(successProbability(step, meanSkill(step.skill), 0)) / n;
  }
  const { longestChain, orderedPairs } = yield* measureDependencies(steps);
  const depth = n < 2 ? 0 : (longestChain - 1) / (n - 1);
  const coupling = n < 2 ? 0 : (2 * orderedPairs) / (n * (n - 1));
  return { depth, coupling, uncertainty, overall: (depth + coupling + uncertainty) / 3 };
}

/**
 * Counts the steps on the longest chain of dependencies, and the pairs of steps in which one depends on the other,
 * directly or not. A step needs only earlier steps, so one pass in order is enough.
 */
function* measureDependencies(
  steps: readonly Step[],
): Resumable<{ longestChain: number; orderedPairs: number }> {
  // The number of steps on the longest chain that ends in each step.
  const chainLength = new Int32Array(steps.length).fill(1);
  // The transitive closure: dependsOn[i][j] is 1 if step i depends on the earlier step j.
  const dependsOn: Uint8Array[] = [];
  let longestChain = 1;
  let orderedPairs = 0;
  for (const [i, { needs }] of steps.entries()) {
    if (isPauseDue(i, STEPS_PER_PAUSE)) yield;
    dependsOn.push(new Uint8Array(i));
    for (const [k, need] of needs.entries()) {
      if (isPauseDue(k, STEPS_PER_PAUSE)) yield;
      chainLength[i] = Math.max(chainLength[i], chainLength[need] + 1);
      dependsOn[i][need] = 1;
      for (let j = 0; j < need; j++) if (dependsOn[need][j]) dependsOn[i][j] = 1;
    }
    longestChain = Math.max(longestChain, chainLength[i]);
    for (let j = 0; j < i; j++) orderedPairs += dependsOn[i][j];
  }
  return { longestChain, orderedPairs };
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
