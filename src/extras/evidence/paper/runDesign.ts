import type { Scenario } from '../../../engine/contract/scenario.ts';
import {
  type Estimate,
  reportedMetrics,
  TASKS_PER_RUN,
} from '../../../content/questions/architecture/comparison.ts';
import { estimateMean } from './estimate.ts';
import { runTasks } from './runTasks.ts';

export interface DesignRuns {
  result: { scenario: Scenario; success: Estimate; metrics: Record<string, number> };
  /** Success rate per seed, in %. Runs with the same seed are paired: they have the same tasks. */
  successBySeed: number[];
}

/** Runs one team design with consecutive seeds, and averages its success rate and the reported metrics. */
export function runDesign(scenario: Scenario, runs: number, firstSeed = 1): DesignRuns {
  const all = Array.from({ length: runs }, (_, i) => runTasks(scenario, TASKS_PER_RUN, firstSeed + i));
  const successBySeed = all.map((run) => run['environment.allRight']);
  const metrics = Object.fromEntries(
    reportedMetrics.map((id) => [id, estimateMean(all.map((run) => run[id])).mean]),
  );
  return { result: { scenario, success: estimateMean(successBySeed), metrics }, successBySeed };
}
