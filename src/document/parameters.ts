/**
 * Reads and changes a scenario's modules and parameters by path, such as "protocol.fanout", using the catalog's
 * descriptions.
 */
import type { Command } from '../engine/contract/command.ts';
import {
  type FamilyDescription,
  findDescription,
  finderOf,
  type PartDescription,
} from '../engine/contract/description.ts';
import { integer, type Param, type Value } from '../engine/contract/params.ts';
import { type FindModule, profileOf } from '../engine/contract/profile.ts';
import type { Choice, Scenario, SingleFamily } from '../engine/contract/scenario.ts';
import { workflowFactsOf } from './customWorkflow.ts';
import { type Family, isListFamily } from './family.ts';
import { withRoleOptions } from './roleOptions.ts';

export { type Family, isListFamily } from './family.ts';

export type Catalog = readonly FamilyDescription[];

/** A module in its place in a scenario. */
export interface ScenarioModule {
  family: Family;
  /** "protocol", "faults.0". */
  path: string;
  /** The scenario's entry: the module's id, and the parameter values that it sets. */
  choice: Choice;
  /** The catalog's entry, with every parameter and its default. */
  description: PartDescription;
}

export interface Parameter {
  /** "agents", "protocol.fanout", "faults.0.many". */
  path: string;
  param: Param;
  value: Value;
}

const DEFAULT_LIMIT = 1000;
/** For learners that share nothing, on a sparse graph. */
const LOCAL_LEARNING_LIMIT = 10_000;

/** The end of the Agents slider. Where state or traffic grows with the square of the count, more would exhaust the tab. */
export function agentLimit(find: FindModule, scenario: Scenario): number {
  const { topology, learner } = scenario;
  const { maxAgents = Infinity, maxAgentsIfComplete = Infinity } = profileOf(find, scenario, 'protocol');
  const isComplete = topology.id === 'complete' || topology.links === 'all';
  const isLocalLearning = learner && !isComplete && (learner.shares ?? 'nothing') === 'nothing';
  return Math.min(
    profileOf(find, scenario, 'environment').maxAgents ??
      (isLocalLearning ? LOCAL_LEARNING_LIMIT : DEFAULT_LIMIT),
    maxAgents,
    isComplete ? maxAgentsIfComplete : Infinity,
  );
}

export function agentsParameter(catalog: Catalog, scenario: Scenario): Parameter {
  const { size } = profileOf(finderOf(catalog), scenario, 'environment');
  const param = integer({
    label: size?.label ?? 'Agents',
    help:
      size?.help ??
      'Number of agents. The range depends on the modules, and some topologies round it to fit their shape.',
    default: scenario.agents,
    min: 1,
    max: Math.max(scenario.agents, agentLimit(finderOf(catalog), scenario)),
    scale: 'log',
  });
  return { path: 'agents', param, value: scenario.agents };
}

export const isSameValue = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b));

/** The path of the module that has a parameter or metric: "faults.0" for "faults.0.many". */
export const ownerOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('.')));

/** A parameter with a `shareLabel` is a count from 1 on. Below 1 it is a share, which is shown in percent. */
export const isShare = (param: Param, value: unknown): boolean =>
  param.kind === 'number' &&
  param.shareLabel !== undefined &&
  Number(value) < 1 &&
  (Number(value) > 0 || !param.integer);

/** Every control, label and key asks for a scenario's modules, thousands of times after one change. */
const listedModules = new WeakMap<Scenario, { catalog: Catalog; modules: readonly ScenarioModule[] }>();

export function modulesOf(catalog: Catalog, scenario: Scenario): readonly ScenarioModule[] {
  const known = listedModules.get(scenario);
  if (known?.catalog === catalog) return known.modules;
  const modules = listModules(catalog, scenario);
  listedModules.set(scenario, { catalog, modules });
  return modules;
}

function listModules(catalog: Catalog, scenario: Scenario): ScenarioModule[] {
  return catalog.flatMap((section) =>
    // A family holds one choice, a list of them or none.
    [scenario[section.family] ?? []].flat().flatMap((choice, index) => {
      const { family } = section;
      const description = findDescription(section, choice);
      const path = isListFamily(family) ? `${family}.${index}` : family;
      return description ? [{ family, path, choice, description }] : [];
    }),
  );
}

/** The latest named copy of each parameter, so that it stays the same object until its item is renamed. */
const namedParams = new WeakMap<Param, Param>();

/** A field of an item, such as a step's limit, takes the user's name for the item into its label. */
function withItemName(key: string, param: Param, choice: Choice): Param {
  const { item } = param;
  const name = item && key !== item.nameKey ? String(choice[item.nameKey] ?? '').trim() : '';
  if (!item || name === '') return param;
  const label = `${name}: ${item.label}`;
  const known = namedParams.get(param);
  const named = known?.label === label ? known : { ...param, label };
  namedParams.set(param, named);
  return named;
}

const withUsersNames = (key: string, param: Param, choice: Choice): Param =>
  param.kind === 'choice' && param.namePrefix
    ? withRoleOptions(param, choice)
    : withItemName(key, param, choice);

/** Whether a path means the same in two scenarios. A field of an item does so whatever the item is called. */
export const isSameParam = (a: Param | undefined, b: Param | undefined): boolean =>
  a?.item ? a.item.label === b?.item?.label : a?.label === b?.label;

/** What a workflow's nodes give a parameter that the scenario does not set. */
export const impliedValue = (choice: Choice, key: string): Value | undefined =>
  workflowFactsOf(choice)?.impliedValues?.[key];

/** The parameters of a module that apply with its current settings. */
export function parametersOf({ path, choice, description: { params } }: ScenarioModule): Parameter[] {
  const valueOf = (key: string): Value => choice[key] ?? impliedValue(choice, key) ?? params[key]?.default;
  const overridden = workflowFactsOf(choice)?.overriddenKeys ?? [];
  function applies([key, param]: [string, Param]): boolean {
    if (overridden.includes(key)) return false;
    // A superseded parameter is shown only in a scenario that still uses it.
    if (param.superseded && valueOf(key) === param.default) return false;
    // `when` makes a parameter apply only while another one has one of some values.
    const { when } = param;
    if (!when || !(when.key in params)) return true;
    return when.is.some((value) => value === valueOf(when.key));
  }
  return Object.entries(params)
    .filter(applies)
    .map(([key, param]) => ({
      path: `${path}.${key}`,
      param: withUsersNames(key, param, choice),
      value: valueOf(key),
    }));
}

export function findParameter(catalog: Catalog, scenario: Scenario, path: string): Parameter | undefined {
  if (path === 'agents') return agentsParameter(catalog, scenario);
  const owner = ownerOf(path);
  const key = path.slice(owner.length + 1);
  const module = modulesOf(catalog, scenario).find((candidate) => candidate.path === owner);
  if (!module || !Object.hasOwn(module.description.params, key)) return undefined;
  const param = withUsersNames(key, module.description.params[key], module.choice);
  return { path, param, value: module.choice[key] ?? impliedValue(module.choice, key) ?? param.default };
}

/** A new value by its path, together with the other end of its range if it would pass that. */
export function keepRangeOrdered(
  catalog: Catalog,
  scenario: Scenario,
  path: string,
  value: Value,
): Record<string, Value> {
  const set = { [path]: value };
  const param = findParameter(catalog, scenario, path)?.param;
  const key = param?.kind === 'number' ? (param.atMost ?? param.atLeast) : undefined;
  const other = key === undefined ? undefined : findParameter(catalog, scenario, `${ownerOf(path)}.${key}`);
  if (!other || param?.kind !== 'number') return set;
  const passes = param.atMost ? Number(value) > Number(other.value) : Number(value) < Number(other.value);
  return passes ? { ...set, [other.path]: value } : set;
}

/** The scenario with a value at a path such as "agents", "protocol.fanout" or "faults.0.many", or a module at its family. */
export function withValue(scenario: Scenario, path: string, value: Value | Choice): Scenario {
  const [field, ...rest] = path.split('.');
  if (rest.length === 0) return { ...scenario, [field]: value };
  if (!isListFamily(field)) {
    const choice = { ...scenario[field as SingleFamily], [rest[0]]: value } as Choice;
    // A slider that returns to the workflow's own value gives the scenario that it left, and so finds its results.
    if (value === impliedValue(choice, rest[0])) delete choice[rest[0]];
    return { ...scenario, [field]: choice };
  }
  const choices = scenario[field]?.map((choice, index) =>
    index === Number(rest[0]) ? { ...choice, [rest[1]]: value } : choice,
  );
  return { ...scenario, [field]: choices };
}

/** A fault or remedy is switched off if it can be, so that the paths of the others' metrics stay valid. */
export function withoutModule(catalog: Catalog, scenario: Scenario, path: string): Scenario {
  if (findParameter(catalog, scenario, `${path}.enabled`))
    return withValue(scenario, `${path}.enabled`, false);
  const family = ownerOf(path);
  return isListFamily(family)
    ? { ...scenario, [family]: scenario[family]?.filter((_, i) => `${family}.${i}` !== path) }
    : scenario;
}

/** The scenario that starts with the values to which these commands set its parameters. */
export function withLiveValues(scenario: Scenario, commands: readonly Omit<Command, 'time'>[]): Scenario {
  return commands.reduce(
    (result, { path, value }) =>
      path === undefined || value === undefined ? result : withValue(result, path, value),
    scenario,
  );
}
