/** Scenario values, and ways to run a scenario, that the evidence cases share. */
import type { FullName } from '../engine/contract/metric.ts';
import { metricValues, verdictOf } from '../engine/kernel/outcome.ts';
import type { World } from '../engine/kernel/world.ts';
import { openWorld } from '../engine/open.ts';

/** An environment that creates one update to spread. Cases that need no workload use it too. */
export const singleUpdate = { id: 'facts', limit: 1 } as const;

/** The task environment's `arrivals` under which the next task starts when one ends. */
export const CLOSED_LOOP = 'one';
/** The task environment's `shape` in which no step depends on another. */
export const PARALLEL_STEPS = 'apart';

/** Ends a run that never reaches a verdict. */
const MAX_SECONDS = 1e9;

/** Runs a scenario until a module declares it over, as the task environment does after its last task. */
export function runToVerdict(scenario: unknown): World {
  const world = openWorld(scenario, [], { checks: false });
  world.advance(MAX_SECONDS, Infinity, () => verdictOf(world).state !== 'running');
  return world;
}

export const finalMetric = (scenario: unknown, metric: FullName): number =>
  metricValues(runToVerdict(scenario))[metric];

/**
 * Advances until the learners have taken `steps` steps in all. They step once per second from time 0, so this stops
 * midway between the last step and the next.
 */
export function advanceToStep(world: World, steps: number): void {
  world.advance(steps - 0.5);
}
