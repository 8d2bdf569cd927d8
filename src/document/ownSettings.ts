/**
 * Decides what two designs share. A design is the current run or a linked one. Each lists the settings that it has for
 * itself in `own`, and two designs share every setting that neither lists, whatever their values are at present.
 */
import type { PinnedRun } from '../content/schema/document.ts';
import { finderOf } from '../engine/contract/description.ts';
import {
  type Choice,
  type Scenario,
  several,
  type SeveralFamily,
  single,
  type SingleFamily,
} from '../engine/contract/scenario.ts';
import { checkValue } from '../engine/contract/values.ts';
import { scenarioDifferences } from './differences.ts';
import { fitsSystem } from './fit.ts';
import { worksAlone } from './options.ts';
import {
  type Catalog,
  findParameter,
  isListFamily,
  isSameValue,
  modulesOf,
  type Parameter,
  parametersOf,
  withLiveValues,
  withValue,
} from './parameters.ts';
import { findCounterpart, translateValues } from './sharedSettings.ts';

export type Design = Pick<PinnedRun, 'scenario' | 'own'>;

export const familyOf = (path: string): string => path.split('.')[0];

/**
 * How `own` lists the setting at a path. A fault or mitigation goes by its id, as in "faults.crash.many" for
 * "faults.0.many", because its index changes when another one is removed.
 */
export function nameSettingAt(scenario: Scenario, path: string): string {
  const [family, index, ...key] = path.split('.');
  const id = isListFamily(family) && scenario[family]?.[Number(index)]?.id;
  return id ? [family, id, ...key].join('.') : path;
}

export const owns = ({ scenario, own = [] }: Design, path: string): boolean =>
  own.includes(nameSettingAt(scenario, path));

/** Whether either design owns a module of a family, or one of its parameters. */
export const differInFamily = (a: Design, b: Design, family: string): boolean =>
  [a, b].some(({ own = [] }) => own.some((path) => familyOf(path) === family));

/** Whether `run` shares the setting that `source` has at a path. A lone agent and a team never share their size. */
export function shares(catalog: Catalog, run: Design, source: Design, path: string): boolean {
  if (path === 'agents' && worksAlone(catalog, run.scenario) !== worksAlone(catalog, source.scenario))
    return false;
  const counterpart = findCounterpart(catalog, run.scenario, source.scenario, path);
  return !owns(run, counterpart?.path ?? path) && !owns(source, path);
}

/**
 * Whether `run` can move to the new environment of `source`. Its modules must fit, and what sets it apart must not be
 * in the old environment. Of larger groups than that of `source`, nothing says that the environment has room for them.
 */
export const canTakeEnvironment = (catalog: Catalog, run: Design, source: Design): boolean =>
  !differInFamily(run, source, 'environment') &&
  fitsSystem(finderOf(catalog), run.scenario, 'environment', source.scenario.environment.id) &&
  (run.scenario.agents <= source.scenario.agents || shares(catalog, run, source, 'agents'));

/** Whether a scenario has a parameter that its other settings have put out of effect. */
export const isHidden = (catalog: Catalog, scenario: Scenario, path: string): boolean =>
  path !== 'agents' &&
  findParameter(catalog, scenario, path) !== undefined &&
  !modulesOf(catalog, scenario).some((module) => parametersOf(module).some((one) => one.path === path));

/**
 * The run's scenario with the module that `source` has now in a family, and the run's own values in it. Undefined if the
 * two differ in that module itself, or if the new one lacks a parameter that sets them apart.
 */
export function takeModule(
  catalog: Catalog,
  run: Design,
  source: Design,
  family: SingleFamily,
): Scenario | undefined {
  let scenario: Scenario = { ...run.scenario, [family]: source.scenario[family] };
  for (const path of [run, source].flatMap(({ own = [] }) => own).filter((one) => familyOf(one) === family)) {
    const mine = findParameter(catalog, run.scenario, path);
    const theirs = findCounterpart(catalog, source.scenario, run.scenario, path);
    if (!mine || theirs?.path !== path || checkValue(theirs.param, mine.value, path) !== null)
      return undefined;
    scenario = withValue(scenario, path, mine.value);
    if (isHidden(catalog, scenario, path) && !isHidden(catalog, run.scenario, path)) return undefined;
  }
  return scenario;
}

/** Includes the parameters that `when` hides in this scenario, since they may apply in another design. */
const listAllParameters = (catalog: Catalog, scenario: Scenario): Parameter[] =>
  modulesOf(catalog, scenario).flatMap(({ path, description }) =>
    Object.keys(description.params).flatMap(
      (key) => findParameter(catalog, scenario, `${path}.${key}`) ?? [],
    ),
  );

/** The settings that `run` must own in order to keep its present differences from `other`. */
export function listSettingsToOwn(catalog: Catalog, run: PinnedRun, other: PinnedRun): string[] {
  const mine = { scenario: withLiveValues(run.scenario, run.commands) };
  const theirs = { scenario: withLiveValues(other.scenario, other.commands), own: other.own };
  const listDifferences = ({ scenario }: Design, base: Design): string[] =>
    scenarioDifferences(catalog, scenario, base.scenario).flatMap(({ path, missing }) =>
      missing || !shares(catalog, theirs, mine, path) ? [] : nameSettingAt(scenario, path),
    );
  // `scenarioDifferences` leaves out hidden parameters, and those for which two modules have different defaults.
  const values = listAllParameters(catalog, mine.scenario).filter(({ path, value }) => {
    const counterpart = findCounterpart(catalog, theirs.scenario, mine.scenario, path);
    return counterpart && !isSameValue(counterpart.value, value) && !owns(theirs, counterpart.path);
  });
  const paths = [
    ...listDifferences(mine, theirs),
    ...listDifferences(theirs, mine),
    ...values.map(({ path }) => nameSettingAt(mine.scenario, path)),
  ];
  return [...new Set(paths)].filter((path) => !other.own?.includes(path));
}

/** The run's faults or mitigations: those of `source` with the run's own values, and those that the run owns whole. */
function inheritList(run: Design, source: Design, family: SeveralFamily): Choice[] {
  const isOwned = (...parts: string[]): boolean =>
    [run, source].some(({ own }) => own?.includes([family, ...parts].join('.')));
  const unmatched = [...(run.scenario[family] ?? [])];
  const matched = (source.scenario[family] ?? []).flatMap((theirs): Choice[] => {
    const index = unmatched.findIndex(({ id }) => id === theirs.id);
    if (index < 0) return isOwned(theirs.id) ? [] : [theirs];
    const [mine] = unmatched.splice(index, 1);
    const values = Object.keys({ ...mine, ...theirs }).flatMap((key) => {
      const value = (isOwned(theirs.id, key) ? mine : theirs)[key];
      return value === undefined ? [] : [[key, value]];
    });
    return [{ ...Object.fromEntries(values), id: theirs.id }];
  });
  return [...matched, ...unmatched.filter(({ id }) => isOwned(id))];
}

/** A custom graph fixes the number of agents, so a run with a size of its own keeps the topology that it has. */
const cannotTakeGraph = (catalog: Catalog, run: Design, source: Design): boolean =>
  source.scenario.topology.id === 'given' &&
  run.scenario.topology.id !== 'given' &&
  run.scenario.agents !== source.scenario.agents &&
  !shares(catalog, run, source, 'agents');

/** The run's scenario with everything that it shares with `source`. It is the same object if nothing changes. */
export function inherit(catalog: Catalog, run: Design, source: Design): Scenario {
  let { scenario } = run;
  function take(field: keyof Scenario, value: unknown): void {
    if (!isSameValue(scenario[field], value)) scenario = { ...scenario, [field]: value };
  }
  for (const family of several)
    take(
      family,
      differInFamily(run, source, family) ? inheritList(run, source, family) : source.scenario[family],
    );
  const keepsOwnGraph = cannotTakeGraph(catalog, run, source);
  for (const family of single)
    if (!differInFamily(run, source, family) && !(family === 'topology' && keepsOwnGraph))
      take(family, source.scenario[family]);
  for (const field of ['agents', 'seed'] as const)
    if (shares(catalog, { scenario, own: run.own }, source, field)) take(field, source.scenario[field]);

  // Where the designs differ in a family, the run keeps its module, and takes over the shared parameters one by one.
  const ownFamilies: string[] = single.filter((family) => differInFamily(run, source, family));
  const changed = listAllParameters(catalog, source.scenario).filter(
    ({ path, value }) =>
      ownFamilies.includes(familyOf(path)) && wouldFollow(catalog, run, source, { path, value }),
  );
  const values = Object.fromEntries(changed.map(({ path, value }) => [path, value]));
  const translated = translateValues(catalog, run.scenario, source.scenario, values);
  return Object.entries(translated).reduce((all, [path, value]) => withValue(all, path, value), scenario);
}

/** Whether `run` shares a parameter of `source`, has another value than the given one, and accepts that one. */
export function wouldFollow(
  catalog: Catalog,
  run: Design,
  source: Design,
  { path, value }: Pick<Parameter, 'path' | 'value'>,
): boolean {
  const counterpart = findCounterpart(catalog, run.scenario, source.scenario, path);
  return (
    counterpart !== undefined &&
    !isSameValue(counterpart.value, value) &&
    shares(catalog, run, source, path) &&
    checkValue(counterpart.param, value, path) === null
  );
}
