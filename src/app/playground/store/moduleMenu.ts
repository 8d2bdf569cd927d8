/** The order and grouping of a module menu. */
import {
  type FamilyDescription,
  finderOf,
  type PartDescription,
} from '../../../engine/contract/description.ts';
import { type Listing, type ModuleTopic, moduleTopics } from '../../../engine/contract/listing.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { type Catalog, isListFamily, sortedModules, unavailableReason } from './parameters.ts';
import { findDemo, subjectOf } from './presentation.ts';

export interface MenuGroup {
  /** Absent for modules without a topic. */
  label?: string;
  modules: PartDescription[];
}

/** A module's topic, and what a menu says under its name. */
export const listingOf = ({ demo, listing, summary }: PartDescription): Listing =>
  demo ?? listing ?? { tagline: summary.split(/[.;:](?: |$)/)[0] };

/**
 * How well a module suits a scenario: 2 for an alternative to its module, on the same topic; 1 if the module is
 * shown on the scenario's problem, or is a problem for the scenario's kind of agents; otherwise 0. Without a
 * demo, only the scenario's own module rates 1.
 */
function rateFit(
  catalog: Catalog,
  { family }: FamilyDescription,
  scenario: Scenario,
  { id, demo, listing }: PartDescription,
): number {
  const current = [scenario[family] ?? []].flat().at(0);
  if (!demo) return Number(listing?.topic !== undefined && !isListFamily(family) && id === current?.id);
  const subject = subjectOf(scenario);
  const isRelevant = family === subject || family === 'environment';
  if (family !== 'environment') {
    if (isRelevant && findDemo(catalog, family, current?.id)?.topic === demo.topic) return 2;
    return Number((demo.scenario.environment?.id ?? 'facts') === scenario.environment.id);
  }
  if (findDemo(catalog, family, current?.id) === demo) return 2;
  if (subject === 'environment') return Number(findDemo(catalog, family, current?.id)?.topic === demo.topic);
  const [own, usual] = [scenario, demo.scenario].map(
    (one) => findDemo(catalog, subject, one[subject]?.id)?.topic,
  );
  return Number(own !== undefined && own === usual);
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
      modules: sorted.filter((module) => listingOf(module).topic === topic),
    }))
    .filter(({ modules }) => modules.length > 0)
    .sort((a, b) => bestFit(b) - bestFit(a) || offeredShare(b) - offeredShare(a));
}
