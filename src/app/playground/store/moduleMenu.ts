/** The order and grouping of a module menu. */
import { type ModuleTopic, moduleTopics } from '../../../engine/contract/demo.ts';
import type { FamilyDescription, PartDescription } from '../../../engine/contract/description.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { type Catalog, sortedModules } from './parameters.ts';
import { findDemo, subjectOf } from './presentation.ts';

export interface MenuGroup {
  /** Absent for modules without a topic. */
  label?: string;
  modules: PartDescription[];
}

/** What a menu says under a module's name. */
export const taglineOf = ({ demo, summary }: PartDescription): string =>
  demo?.tagline ?? summary.split(/[.;:](?: |$)/)[0];

/**
 * How well a module suits a scenario: 2 for an alternative to its module, on the same topic; 1 if the module is
 * shown on the scenario's problem, or is a problem for the scenario's kind of agents; otherwise 0.
 */
function rateFit(
  catalog: Catalog,
  { family }: FamilyDescription,
  scenario: Scenario,
  { demo }: PartDescription,
): number {
  if (!demo) return 0;
  const current = [scenario[family] ?? []].flat().at(0);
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

/** A family's modules by topic. The topics that suit the scenario come first. */
export function groupModules(catalog: Catalog, section: FamilyDescription, scenario: Scenario): MenuGroup[] {
  const fit = (module: PartDescription): number => rateFit(catalog, section, scenario, module);
  const bestFit = ({ modules }: MenuGroup): number => Math.max(...modules.map(fit));
  const sorted = sortedModules(section);
  return [...(Object.keys(moduleTopics) as ModuleTopic[]), undefined]
    .map((topic) => ({
      label: topic && moduleTopics[topic],
      modules: sorted.filter(({ demo }) => demo?.topic === topic),
    }))
    .filter(({ modules }) => modules.length > 0)
    .sort((a, b) => bestFit(b) - bestFit(a));
}
