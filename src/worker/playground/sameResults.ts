/**
 * Two modules can coincide under particular settings, as SARSA and Q-learning do where an episode has one step. No
 * declaration lists all such cases, so a short trial finds them.
 */
import type { RunSpec } from '../../content/schema/document.ts';
import { metricValues } from '../../engine/kernel/outcome.ts';
import type { World } from '../../engine/kernel/world.ts';
import { openWorld } from '../../engine/open.ts';
import { normalizeScenario } from '../../input/scenario.ts';

/** Most runs part within their first events, so they are compared after growing amounts of work. */
const WORK_STEPS = [1000, 10_000, 100_000];

export type RunChange = readonly [before: RunSpec, after: RunSpec];

function haveSameMetrics(before: World, after: World): boolean {
  const current = new Map(Object.entries(metricValues(after)));
  return Object.entries(metricValues(before)).every(
    ([id, value]) => !current.has(id) || Object.is(value, current.get(id)),
  );
}

function secondsAlike(change: RunChange, seconds: number): number | undefined {
  const [before, after] = change.map(({ scenario, commands }) =>
    openWorld(normalizeScenario(scenario).scenario, commands, { checks: false }),
  );
  const areAlike = WORK_STEPS.every((work) => {
    for (const world of [before, after]) world.advance(seconds, work);
    return haveSameMetrics(before, after);
  });
  return areAlike ? before.now : undefined;
}

/** For how many of these `seconds` all the runs were seen to keep their results. Undefined if one of them changes. */
export function findSameResults(changes: readonly RunChange[], seconds: number): number | undefined {
  let shortest = seconds;
  for (const change of changes) {
    try {
      const alike = secondsAlike(change, seconds);
      if (alike === undefined) return undefined;
      shortest = Math.min(shortest, alike);
    } catch (error) {
      // The new module refuses one of the run's commands.
      if (error instanceof RangeError) return undefined;
      throw error;
    }
  }
  return shortest > 0 ? shortest : undefined;
}
