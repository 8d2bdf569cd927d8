import { migrateScenario } from '../../src/document/links/migrations/index.ts';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import savedEntries from '../engine/oldLinks.json' with { type: 'json' };

/** Looks up a scenario that an earlier release saved. */
export function savedScenario(name: string): Scenario {
  const found = savedEntries.find((entry) => entry.name === name);
  if (!found || !('scenario' in found)) throw new Error(`${name}: no such scenario in oldLinks.json`);
  return migrateScenario(found.scenario) as Scenario;
}

/** The names of the saved scenarios that still open. Links are excluded. */
export const savedScenarioNames = savedEntries
  .filter((entry) => 'scenario' in entry && !('refused' in entry))
  .map(({ name }) => name);
