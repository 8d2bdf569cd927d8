/** Small scenarios in which each built-in module with hooks is at work. */
import { catalog, findInCatalog } from '../../../src/engine/catalog.ts';
import { demoFamilies, demoScenario, plainScenario } from '../../../src/engine/contract/demo.ts';
import { type Scenario, several } from '../../../src/engine/contract/scenario.ts';
import type { AnyModule } from '../../../src/engine/kernel/parts.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { unmetPrerequisite } from '../../../src/engine/contract/prerequisites.ts';

export interface Subject {
  name: string;
  module: AnyModule;
  path: string;
  scenario: Scenario;
}

const MAX_AGENTS = 16;

const crashes = { id: 'crash', betweenSeconds: 20, lastsSeconds: 20 };
const small = { ...plainScenario, agents: 6 };

/** Faults and mitigations have no demo, and run in the first of these that meets their needs. */
const carriers: Scenario[] = [
  {
    ...small,
    topology: { id: 'ring' },
    network: { id: 'constant', loss: 0.2 },
    protocol: { id: 'gossip', timing: 'poisson' },
    environment: { id: 'facts' },
  },
  { ...small, environment: { id: 'requests' }, architecture: { id: 'microservices', timeoutSeconds: 2 } },
  { ...small, environment: { id: 'tasks' }, architecture: { id: 'centralized' }, faults: [crashes] },
];

/** The module's own values, and one variant for each other option of a choice that decides how it is timed. */
function listVariants({ params }: AnyModule, values: Record<string, unknown> = {}): [string, object][] {
  const others = ['timing', 'arrivals', 'law', 'patience'].flatMap((key) => {
    const param = params[key];
    if (param?.kind !== 'choice') return [];
    return param.options
      .filter(({ value }) => value !== (values[key] ?? param.default))
      .map(({ value }): [string, object] => [` (${value})`, { ...values, [key]: value }]);
  });
  return [['', values], ...others];
}

const modulesOf = (family: keyof typeof catalog): AnyModule[] => [...catalog[family].values()] as AnyModule[];

const inDemos = demoFamilies.flatMap((path) =>
  modulesOf(path).flatMap((module) => {
    const { id, demo } = module;
    if (!demo) return [];
    const agents = Math.min(MAX_AGENTS, demo.scenario.agents);
    return listVariants(module, demo.values).map(([suffix, values]) => {
      const scenario = { ...demoScenario(path, id, demo), agents, [path]: { id, ...values } };
      return { name: id + suffix, module, path, scenario };
    });
  }),
);

const inCarriers = several.flatMap((family) =>
  modulesOf(family).flatMap((module) => {
    const { id } = module;
    const carrier = carriers.find((scenario) => !unmetPrerequisite(findInCatalog, scenario, family, id));
    if (!carrier) throw new Error(`${id}: no carrier meets its needs`);
    const frequent = module.timing && { betweenSeconds: 0.5, lastsSeconds: 0.25 };
    return listVariants(module, frequent).map(([suffix, values]) => {
      const scenario = { ...carrier, [family]: [{ id, ...values }] };
      return { name: id + suffix, module, path: `${family}.0`, scenario };
    });
  }),
);

export const subjects: Subject[] = [...inDemos, ...inCarriers];

/** The simulated seconds that some units of work last: a time scale that suits any scenario. */
export function secondsOfWork(scenario: Scenario, work: number): number {
  const world = openWorld(scenario);
  do world.advance(Infinity, work);
  while (world.now === 0 && !world.isIdle);
  return world.now;
}
