/**
 * Groups a family's modules by topic for their drop-down menu, with the topics that suit the scenario first. A module's
 * demo is the scenario in which it is first shown, and also states its topic.
 */
import {
  type FamilyDescription,
  finderOf,
  type PartDescription,
} from '../../../../engine/contract/description.ts';
import { DEFAULT_ENVIRONMENT, type Demo } from '../../../../engine/contract/demo.ts';
import { type ModuleTopic, moduleTopics } from '../../../../engine/contract/listing.ts';
import type { Scenario, SeveralFamily } from '../../../../engine/contract/scenario.ts';
import type { DisplaySettings } from '../../../../content/schema/display.ts';
import { listingOf } from '../../../../document/options.ts';
import { switchesOf } from '../../../../document/switches.ts';
import { fitsSystem } from '../../../../document/fit.ts';
import { unavailableReason } from '../../../../document/availability.ts';
import { type Catalog, type Family, isListFamily, sortedModules } from '../../../../document/parameters.ts';
import { findDemo, mainFamilyOf } from '../../../../document/presentation.ts';

export interface MenuGroup {
  /** Absent for modules without a topic. */
  label?: string;
  modules: PartDescription[];
  replacesSystem?: boolean;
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

/** How well a module suits a scenario. */
const FIT = { best: 2, related: 1, none: 0 };

/** The id of the scenario's module of a family, or of the first if it has several. */
const currentId = (scenario: Scenario, family: Family): string | undefined =>
  [scenario[family] ?? []].flat().at(0)?.id;

const topicOf = (catalog: Catalog, scenario: Scenario, family: Family): ModuleTopic | undefined =>
  findDemo(catalog, family, currentId(scenario, family))?.topic;

/** The current environment fits best. Another is related if its demo has the same kind of agents as the scenario. */
function rateEnvironment(catalog: Catalog, scenario: Scenario, demo: Demo): number {
  if (findDemo(catalog, 'environment', scenario.environment.id) === demo) return FIT.best;
  // The subject is the family that the scenario is about, such as its learner.
  const subject = mainFamilyOf(scenario);
  const ownTopic = topicOf(catalog, scenario, subject);
  if (subject === 'environment') return ownTopic === demo.topic ? FIT.related : FIT.none;
  const demoTopic = findDemo(catalog, subject, demo.scenario[subject]?.id)?.topic;
  return ownTopic !== undefined && ownTopic === demoTopic ? FIT.related : FIT.none;
}

function rateFit(
  catalog: Catalog,
  { family }: FamilyDescription,
  scenario: Scenario,
  { id, demo, listing }: PartDescription,
): number {
  if (!demo) {
    const isCurrent = !isListFamily(family) && id === currentId(scenario, family);
    return isCurrent && listing?.topic !== undefined ? FIT.related : FIT.none;
  }
  if (family === 'environment') return rateEnvironment(catalog, scenario, demo);
  const isAlternative =
    family === mainFamilyOf(scenario) && topicOf(catalog, scenario, family) === demo.topic;
  if (isAlternative) return FIT.best;
  const demoEnvironment = demo.scenario.environment?.id ?? DEFAULT_ENVIRONMENT;
  return demoEnvironment === scenario.environment.id ? FIT.related : FIT.none;
}

/** A family's modules by topic. The topics that suit the scenario come first, and what cannot be chosen comes last. */
export function groupModules(catalog: Catalog, section: FamilyDescription, scenario: Scenario): MenuGroup[] {
  const isOffered = ({ id }: PartDescription): boolean =>
    unavailableReason(finderOf(catalog), scenario, section.family, id) === null;
  const fit = (module: PartDescription): number => rateFit(catalog, section, scenario, module);
  const bestFit = ({ modules }: MenuGroup): number => Math.max(...modules.map(fit));
  const offeredShare = ({ modules }: MenuGroup): number => modules.filter(isOffered).length / modules.length;
  const sorted = sortedModules(section).sort((a, b) => Number(isOffered(b)) - Number(isOffered(a)));
  return [...(Object.keys(moduleTopics) as ModuleTopic[]), undefined]
    .map((topic) => ({
      label: topic && moduleTopics[topic],
      modules: sorted.filter((module) => listingOf(module)?.topic === topic),
    }))
    .filter(({ modules }) => modules.length > 0)
    .sort((a, b) => bestFit(b) - bestFit(a) || offeredShare(b) - offeredShare(a));
}

/** The same groups, with the modules that would replace the system moved to groups of their own, which come last. */
export function separateReplacing(
  catalog: Catalog,
  section: FamilyDescription,
  scenario: Scenario,
): MenuGroup[] {
  const { family } = section;
  const fits = ({ id }: PartDescription): boolean =>
    isListFamily(family) ||
    id === scenario[family]?.id ||
    fitsSystem(finderOf(catalog), scenario, family, id);
  const groups = groupModules(catalog, section, scenario);
  return [
    ...groups.map(({ label, modules }) => ({ label, modules: modules.filter(fits) })),
    ...groups.map(({ label, modules }) => ({
      label,
      modules: modules.filter((one) => !fits(one)),
      replacesSystem: true,
    })),
  ].filter(({ modules }) => modules.length > 0);
}
