/** Detects when a group has learned the best arm, and measures how long that took. */
import type { Metric } from '../../../../contract/metric.ts';
import { sum } from '../../../../math/sum.ts';

/** A group has converged once this share of its pulls in the latest steps were of a best arm. */
const REQUIRED_SHARE = 0.8;
/** With fewer steps, a lone agent would often pass by luck. */
const JUDGED_STEPS = 5;

export interface Convergence {
  /** For each of the latest steps: all pulls, and those of a best arm. */
  pulls: number[];
  optimalPulls: number[];
  /** The steps so far, or those at which the group first converged. */
  steps: number;
  hasConverged: boolean;
}

export const createConvergence = (): Convergence => ({
  pulls: [],
  optimalPulls: [],
  steps: 0,
  hasConverged: false,
});

/** Call after each step, with that step's counts. */
export function updateConvergence(convergence: Convergence, pulls: number, optimalPulls: number): void {
  if (convergence.hasConverged) return;
  const slot = convergence.steps % JUDGED_STEPS;
  convergence.pulls[slot] = pulls;
  convergence.optimalPulls[slot] = optimalPulls;
  convergence.steps += 1;
  const share = sum(convergence.optimalPulls) / sum(convergence.pulls);
  convergence.hasConverged = convergence.steps >= JUDGED_STEPS && share >= REQUIRED_SHARE;
}

export const stepsToLearn: Metric<{ convergence: Convergence }> = {
  id: 'stepsToLearn',
  label: 'Steps spent learning',
  unit: '',
  help: 'Steps until 80% of all pulls in five consecutive steps chose an optimal arm. A run that ends sooner has no result.',
  better: 'less',
  isStillCounting: ({ convergence }) => !convergence.hasConverged,
  read: ({ convergence }) => convergence.steps,
};
