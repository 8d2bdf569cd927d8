import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import { metricValues } from '../../../../engine/kernel/outcome.ts';
import { meanOf } from '../../summary.ts';
import type { Outcome } from '../../types.ts';
import { defaultScenario, runFor } from '../../simulation.ts';

/** The smallest latency that a network allows. The closed forms assume that messages take no time. */
const LATENCY_SECONDS = 0.0001;
const REPLICATES = 8;

export const caseDefaults = { family: 'domains', kind: 'closed form', how: 'engine' } as const;

/** A scenario without an architecture, so that the environment's own agents do the work. */
export const industryScenario = (environment: JsonObject & { id: string }, agents: number, seed = 1) =>
  ({
    ...defaultScenario,
    seed,
    agents,
    network: { id: 'constant', meanSeconds: LATENCY_SECONDS },
    // These environments never call `share`, so the protocol sends nothing.
    protocol: { id: 'flooding' },
    environment,
  }) as Scenario;

/** The current value of one of the environment's metrics. */
export const readMetric = (world: World, id: string): number => metricValues(world)[`environment.${id}`];

/**
 * Averages metrics over runs with consecutive seeds, starting at the scenario's. With several metrics the
 * value is an array, and the other statistics are those of the first.
 */
export function averageMetrics(scenario: Scenario, seconds: number, ids: readonly string[]): Outcome {
  const runs = Array.from({ length: REPLICATES }, (_, i) =>
    runFor({ ...scenario, seed: scenario.seed + i }, seconds),
  );
  const outcomes = ids.map((id) => meanOf(runs.map((run) => readMetric(run, id))));
  return {
    ...outcomes[0],
    value: outcomes.length === 1 ? outcomes[0].value : outcomes.map(({ value }) => value),
    scenario,
  };
}
