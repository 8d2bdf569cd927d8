/**
 * Gives compared modules equal conditions. Two modules share a setting if their parameters have the same `role`, or,
 * without a role, the same key and label.
 */
import type { PartDescription } from '../engine/contract/description.ts';
import type { Value } from '../engine/contract/params.ts';
import { type FindModule, profileOf } from '../engine/contract/profile.ts';
import type { Choice, Scenario } from '../engine/contract/scenario.ts';
import { checkValue } from '../engine/contract/values.ts';
import {
  type Catalog,
  findParameter,
  isSameParam,
  modulesOf,
  ownerOf,
  type Parameter,
  parametersOf,
  type ScenarioModule,
} from './parameters.ts';

const findByRole = (module: ScenarioModule, role: string): Parameter | undefined =>
  parametersOf(module).find(({ param }) => param.role === role);

/** The parameter of `scenario` that means the same as the one at `path` in `other`. */
export function findCounterpart(
  catalog: Catalog,
  scenario: Scenario,
  other: Scenario,
  path: string,
): Parameter | undefined {
  const wanted = findParameter(catalog, other, path)?.param;
  if (wanted?.role) {
    const module = modulesOf(catalog, scenario).find((one) => one.path === ownerOf(path));
    return module && findByRole(module, wanted.role);
  }
  const found = findParameter(catalog, scenario, path);
  return wanted && !found?.param.role && isSameParam(found?.param, wanted) ? found : undefined;
}

/** The upper end of a range that starts at `path` in `scenario`, if `other` has no setting for that end. */
export function findUnsharedEnd(
  catalog: Catalog,
  scenario: Scenario,
  other: Scenario,
  { path, param }: Parameter,
): Parameter | undefined {
  if (param.kind !== 'number' || !param.role || !param.atMost) return undefined;
  const endPath = `${ownerOf(path)}.${param.atMost}`;
  return findCounterpart(catalog, other, scenario, endPath)
    ? undefined
    : findParameter(catalog, scenario, endPath);
}

/**
 * New values of `other`, by the paths at which `scenario` takes them over. A range keeps its proportions if `other` has
 * only its lower end. Otherwise a single timeout of 2 s would turn a range of 0.15 to 0.3 s upside down.
 */
export function translateValues(
  catalog: Catalog,
  scenario: Scenario,
  other: Scenario,
  values: Readonly<Record<string, Value>>,
): Record<string, Value> {
  const translated: Record<string, Value> = {};
  for (const [path, value] of Object.entries(values)) {
    const counterpart = findCounterpart(catalog, scenario, other, path);
    const end = counterpart && findUnsharedEnd(catalog, scenario, other, counterpart);
    translated[counterpart?.path ?? path] = value;
    if (end) translated[end.path] = scaleEnd(end, value, counterpart.value);
  }
  return translated;
}

/** The upper end of a range whose lower end moves from `before` to `after`. */
function scaleEnd({ param, value }: Pick<Parameter, 'param' | 'value'>, after: Value, before: Value): number {
  const scaled = Number(((Number(value) * Number(after)) / Number(before)).toPrecision(6));
  return param.kind === 'number' ? Math.min(scaled, param.max) : scaled;
}

/**
 * The value that the first of the `sources` with the same parameter was given. A default is not carried over, since it
 * suits only its own module.
 */
function findGivenValue(
  sources: readonly ScenarioModule[],
  part: PartDescription,
  key: string,
): Value | undefined {
  const source = sources.find(({ family, description: { params } }) => {
    if (!Object.hasOwn(params, key) || params[key].role) return false;
    // All networks have the same settings, although one words its latency differently.
    return family === 'network' || params[key].label === part.params[key].label;
  });
  return source?.choice[key];
}

/** The value in the first of the `sources` that has a role. A default counts too, so that all rows get one value. */
const findRoleValue = (sources: readonly ScenarioModule[], role: string): Value | undefined =>
  sources.flatMap((module) => findByRole(module, role) ?? []).at(0)?.value;

export interface SettingSources {
  /** The modules whose given values are carried over, the most important first. */
  given: readonly ScenarioModule[];
  /** The modules that decide the value of a role, the most important first. */
  roles: readonly ScenarioModule[];
}

/** A scenario's entry for a module, with the values that it shares with the `sources`. Menus and Compare both use it. */
export function shareSettings(part: PartDescription, sources: SettingSources): Choice {
  const choice: Choice = { id: part.id };
  const shared = new Set<string>();
  for (const [key, param] of Object.entries(part.params)) {
    const value = param.role
      ? findRoleValue(sources.roles, param.role)
      : findGivenValue(sources.given, part, key);
    if (value === undefined || checkValue(param, value, key) !== null) continue;
    shared.add(key);
    if (!param.role || value !== param.default) choice[key] = value;
  }
  for (const [key, param] of Object.entries(part.params)) {
    if (param.kind !== 'number' || !param.role || !param.atMost || !(key in choice)) continue;
    const end = part.params[param.atMost];
    const isInOrder =
      shared.has(param.atMost) && Number(choice[param.atMost] ?? end.default) > Number(choice[key]);
    if (!isInOrder)
      choice[param.atMost] = scaleEnd({ param: end, value: end.default }, choice[key], param.default);
  }
  return choice;
}

/** Whether the learners tell each other what they learn, in their module's own way or by its setting Sharing. */
export function learnersShare(find: FindModule, scenario: Scenario): boolean {
  const { learner } = scenario;
  if (!learner) return false;
  const shares = learner.shares ?? find('learner', learner.id)?.params.shares?.default ?? 'nothing';
  return shares !== 'nothing' || profileOf(find, scenario, 'learner').sendsMessages === true;
}
