/** What the menu of a family lists. It reads only the catalog's description, so no module's code need be loaded. */
import { finderOf, type PartDescription } from '../../../../engine/contract/description.ts';
import { DEFAULT_ENVIRONMENT } from '../../../../engine/contract/demo.ts';
import { type ModuleTopic, moduleTopics } from '../../../../engine/contract/listing.ts';
import type { Scenario, SeveralFamily } from '../../../../engine/contract/scenario.ts';
import type { DisplaySettings } from '../../../../content/schema/display.ts';
import { listingOf, partsOf } from '../../../../document/options.ts';
import { switchesOf } from '../../../../document/switches.ts';
import { fitsSystem } from '../../../../document/fit.ts';
import { unavailableReason } from '../../../../document/availability.ts';
import { type Catalog, type Family, isListFamily } from '../../../../document/parameters.ts';
import { whyProtocolIsFutile } from '../../../../worker/playground/noEffect.ts';

export interface MenuGroup {
  /** Absent for modules without a topic. */
  label?: string;
  modules: PartDescription[];
}

/** What a menu says under a module's name. By default, that is the first clause of its summary. */
export const taglineOf = (module: PartDescription): string =>
  listingOf(module)?.tagline ?? module.summary.split(/[.;:](?: |$)/)[0];

/** Says that the scenario has this fault or mitigation already, or else is null. */
export function describePresent(
  scenario: Scenario,
  display: DisplaySettings | undefined,
  family: SeveralFamily,
  id: string,
): string | null {
  const listed = scenario[family] ?? [];
  const index = listed.findIndex((one) => one.id === id);
  const ownSwitch = switchesOf(display).find(({ path }) => path === `${family}.${index}.enabled`);
  if (ownSwitch) return `use the switch “${ownSwitch.label}”`;
  return listed.some((one) => one.id === id && one.enabled !== false) ? 'already added' : null;
}

/** The topic of the present module comes first, and then those whose demos have the scenario's environment. */
function rateFit(family: Family, scenario: Scenario, module: PartDescription): number {
  if (isListFamily(family)) return 0;
  if (module.id === scenario[family]?.id && listingOf(module)?.topic) return 2;
  const environment = module.demo && (module.demo.scenario.environment?.id ?? DEFAULT_ENVIRONMENT);
  return Number(environment === scenario.environment.id);
}

/** Whether choosing a module keeps the rest of the system, and can have an effect on it. */
function isOffered(catalog: Catalog, scenario: Scenario, family: Family, id: string): boolean {
  const find = finderOf(catalog);
  if (!isListFamily(family) && id === scenario[family]?.id) return true;
  if (unavailableReason(find, scenario, family, id) !== null) return false;
  if (family === 'protocol' && whyProtocolIsFutile(find, scenario, id) !== null) return false;
  return isListFamily(family) || fitsSystem(find, scenario, family, id);
}

/** The modules of a family that fit the scenario, by topic. The usual topics come first, and in each the usual modules. */
export function menuOf(catalog: Catalog, scenario: Scenario, family: Family): MenuGroup[] {
  const isUnusual = (module: PartDescription): number => Number(listingOf(module)?.inCompare !== undefined);
  const offered = partsOf(catalog, family)
    .filter(({ id }) => isOffered(catalog, scenario, family, id))
    .sort((a, b) => isUnusual(a) - isUnusual(b));
  const bestFit = ({ modules }: MenuGroup): number =>
    Math.max(...modules.map((module) => rateFit(family, scenario, module)));
  return [...(Object.keys(moduleTopics) as ModuleTopic[]), undefined]
    .map((topic) => ({
      label: topic && moduleTopics[topic],
      modules: offered.filter((module) => listingOf(module)?.topic === topic),
    }))
    .filter(({ modules }) => modules.length > 0)
    .sort((a, b) => bestFit(b) - bestFit(a));
}
