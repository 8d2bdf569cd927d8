import type { FullName } from '../../../engine/contract/metric.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { metricValues } from '../../../engine/kernel/outcome.ts';
import { runToVerdict } from '../simulation.ts';

export const withTasks = (scenario: Scenario, limit: number, seed: number): Scenario => ({
  ...scenario,
  seed,
  environment: { ...scenario.environment, limit },
});

/** Runs a number of tasks and returns all metrics. The same seed gives every architecture the same tasks. */
export function runTasks(scenario: Scenario, tasks: number, seed: number): Record<FullName, number> {
  return metricValues(runToVerdict(withTasks(scenario, tasks, seed)));
}
