import type { FullName } from '../../engine/contract/metric.ts';
import { metricValues, verdictOf } from '../../engine/kernel/outcome.ts';
import { openWorld } from '../../engine/open.ts';

const MAX_SECONDS = 1e7;

/** Runs a scenario until its verdict, and reads one metric. */
export function finalMetric(scenario: Record<string, unknown>, metric: FullName): number {
  const world = openWorld(scenario, [], { checks: false });
  world.advance(MAX_SECONDS, Infinity, () => verdictOf(world).state !== 'running');
  return metricValues(world)[metric];
}
