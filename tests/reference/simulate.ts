import type { Command } from '../../src/engine/contract/command.ts';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { metricValues } from '../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../src/engine/open.ts';

/** The digest and metrics of a run that ends at a time or at a work limit. */
export function simulate(
  scenario: Scenario,
  seconds: number,
  work: number,
  commands: readonly Command[] = [],
) {
  const world = openWorld(scenario, commands, { digest: true });
  world.advance(seconds, work);
  return {
    digest: world.digest.toString(),
    events: world.events,
    seconds: world.now,
    ...metricValues(world),
  };
}
