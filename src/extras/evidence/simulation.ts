/** Scenario values, and ways to run a scenario, that the evidence cases share. */
import type { FullName } from '../../engine/contract/metric.ts';
import { metricValues, verdictOf } from '../../engine/kernel/outcome.ts';
import type { World } from '../../engine/kernel/world.ts';
import { openWorld } from '../../engine/open.ts';
import type { Command } from '../../engine/contract/command.ts';
import { plainScenario } from '../../engine/contract/demo.ts';
import type { JsonObject } from '../../engine/contract/values.ts';

/** An environment that creates one update to spread. Cases that need no workload use it too. */
export const singleUpdate = { id: 'facts', limit: 1 } as const;

/** What a case's scenario has unless it says otherwise: a complete graph, constant latency and flooding. */
export const defaultScenario = { ...plainScenario, environment: singleUpdate };

/** The task environment's `arrivals` under which the next task starts when one ends. */
export const CLOSED_LOOP = 'one';
/** The task environment's `shape` in which no step depends on another. */
export const PARALLEL_STEPS = 'apart';

/** Ends a run that never reaches a verdict. */
const MAX_SECONDS = 1e9;

/** Opens a world without invariant checks, for speed. */
export const startWorld = (scenario: unknown, commands: readonly Command[] = []): World =>
  openWorld(scenario, commands, { checks: false });

/** Runs a scenario for the given simulated time. */
export function runFor(scenario: unknown, seconds: number): World {
  const world = startWorld(scenario);
  world.advance(seconds);
  return world;
}

/** Runs a scenario until a module declares it over, as the task environment does after its last task. */
export function runToVerdict(scenario: unknown): World {
  const world = startWorld(scenario);
  world.advance(MAX_SECONDS, Infinity, () => verdictOf(world).state !== 'running');
  return world;
}

export const finalMetric = (scenario: unknown, metric: FullName): number =>
  metricValues(runToVerdict(scenario))[metric];

/** A metric at the end of a run, with what the page needs to show the same figure. */
export function readAtVerdict(scenario: JsonObject, metric: FullName) {
  const world = runToVerdict(scenario);
  return { value: metricValues(world)[metric], scenario, readout: { metric, seconds: Math.ceil(world.now) } };
}

/**
 * Advances until the learners have taken `steps` steps in all. They step once per second from time 0, so this stops
 * midway between the last step and the next.
 */
export function advanceToStep(world: World, steps: number): void {
  world.advance(steps - 0.5);
}
