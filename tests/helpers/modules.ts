/** Looks up what the built-in modules declare. */
import { findWorkload, fitsSystem } from '../../src/document/fit.ts';
import type { Family } from '../../src/document/family.ts';
import { findInCatalog } from '../../src/engine/catalog.ts';
import { type DemoFamily, demoScenario } from '../../src/engine/contract/demo.ts';
import type { Scenario, SingleFamily } from '../../src/engine/contract/scenario.ts';
import { moduleOf } from '../../src/worker/playground/chooseModule.ts';

export { moduleOf };

export const moduleProfile = (family: Family, id: string) => moduleOf(family, id).profile ?? {};

export const workloadOf = (environment: string) => findWorkload(findInCatalog, environment);

export const fits = (scenario: Scenario, family: SingleFamily, id: string) =>
  fitsSystem(findInCatalog, scenario, family, id);

export function usualScenario(family: DemoFamily, id: string) {
  const { demo } = moduleOf(family, id);
  return demo && demoScenario(family, id, demo);
}
