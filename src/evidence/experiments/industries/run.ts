import type { JsonObject } from '../../../engine/contract/values.ts';
import { openWorld } from '../../../engine/open.ts';
import type { Layer } from '../../../engine/kernel/host/layer.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { atOnce } from '../../../engine/contract/resumable.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { meanOf } from '../../summary.ts';
import type { Outcome } from '../../types.ts';

/** The smallest latency that a network allows. The closed forms assume that messages take no time. */
const LATENCY_SECONDS = 0.0001;
const REPLICATES = 8;

/** A scenario without an architecture, so that the environment's own agents do the work. */
export const industryScenario = (environment: JsonObject & { id: string }, agents: number, seed = 1) =>
  ({
    version: 1,
    seed,
    agents,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: LATENCY_SECONDS },
    // These environments never call `share`, so the protocol sends nothing.
    protocol: { id: 'flooding' },
    environment,
  }) as Scenario;

/** Runs a scenario for the given simulated time. */
export function simulate(scenario: Scenario, seconds: number): World {
  const world = openWorld(scenario, [], { checks: false });
  world.advance(seconds);
  return world;
}

/** The current value of one of the environment's metrics. */
export function readMetric(world: World, id: string): number {
  const { module, state, host, values } = world.layer('environment') as Layer;
  const metric = module.metrics?.find((candidate) => candidate.id === id);
  if (!metric) throw new RangeError(`The environment "${module.id}" has no metric "${id}"`);
  return atOnce(metric.read(state, host, values));
}

/**
 * Averages metrics over runs with consecutive seeds, starting at the scenario's. With several metrics the
 * value is an array, and the other statistics are those of the first.
 */
export function averageMetrics(scenario: Scenario, seconds: number, ids: readonly string[]): Outcome {
  const runs = Array.from({ length: REPLICATES }, (_, i) =>
    simulate({ ...scenario, seed: scenario.seed + i }, seconds),
  );
  const outcomes = ids.map((id) => meanOf(runs.map((run) => readMetric(run, id))));
  return {
    ...outcomes[0],
    value: outcomes.length === 1 ? outcomes[0].value : outcomes.map(({ value }) => value),
    scenario,
  };
}
