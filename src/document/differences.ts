/** Lists how two scenarios or runs differ, each difference with a short text such as "Fanout = 3". */
import type { PlaygroundDocument, RunSpec } from '../content/schema/document.ts';
import type { Command } from '../engine/contract/command.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { formatCount } from './format.ts';
import { formatParamValue } from './quantity.ts';
import { nameInScenario } from './agentNames.ts';
import { describeCommand, mergeDrags, type Tense } from './markers.ts';
import {
  type Catalog,
  findParameter,
  isListFamily,
  isSameValue,
  modulesOf,
  type Parameter,
  parametersOf,
  type ScenarioModule,
  isSameParam,
} from './parameters.ts';
import { switchPaths } from './switches.ts';
import { findRow, findRowSetting, presetPaths, rowLimits, setsOneParameter } from '../content/schema/rows.ts';
import { findOption, findOptionAt } from './rows.ts';
import type { DisplaySettings } from '../content/schema/display.ts';

export interface Difference {
  /** A module path, a parameter path, "agents", "seed" or "commands". */
  path: string;
  text: string;
  /** The label of a module that only the other scenario has. */
  missing?: string;
}

export const countAgents = (count: number): string => formatCount(count, 'agent');

function describeParameter(scenario: Scenario, { path, param, value }: Parameter): Difference {
  const nameOf = (index: string): string =>
    Number(index) < 0 ? 'none' : nameInScenario(scenario, Number(index));
  // Such a value is one agent index or a list of them, such as "0, 3". A negative index means no agent.
  const listsAgents = param.refersToAgents && param.kind !== 'table' && /^[-\d\s,]+$/.test(String(value));
  const text = listsAgents ? String(value).replace(/-?\d+/g, nameOf) : formatParamValue(param, value);
  return { path, text: `${param.label} = ${text}` };
}

export const describeRunCommand = (
  catalog: Catalog,
  { scenario }: RunSpec,
  command: Command,
  tense?: Tense,
): string =>
  describeCommand(
    catalog,
    scenario,
    command,
    (agent) => command.target ?? nameInScenario(scenario, agent),
    tense,
  );

const countLike = ({ description }: ScenarioModule, modules: readonly ScenarioModule[]): number =>
  modules.filter((one) => one.description === description).length;

/** The same module among `others`. Of several, such as two faults of one kind, the one at the same path. */
export function counterpart(
  module: ScenarioModule,
  others: readonly ScenarioModule[],
): ScenarioModule | undefined {
  const matches = others.filter(({ description }) => description === module.description);
  return matches.find(({ path }) => path === module.path) ?? matches[0];
}

/** The same, unless it is that of another of the module's `siblings`. A second fault of a kind is then a new one. */
function ownCounterpart(
  module: ScenarioModule,
  siblings: readonly ScenarioModule[],
  others: readonly ScenarioModule[],
): ScenarioModule | undefined {
  const same = counterpart(module, others);
  const isSurplus = same && counterpart(same, siblings) !== module;
  return isSurplus && countLike(module, siblings) > countLike(module, others) ? undefined : same;
}

/** The parameters of `module` that `base` has too, with another value. */
function changedParameters(module: ScenarioModule, base: ScenarioModule): Parameter[] {
  if (module.description === base.description && isSameValue(module.choice, base.choice)) return [];
  const baseParameters = new Map(parametersOf({ ...base, path: module.path }).map((one) => [one.path, one]));
  const isDefault = ({ param, value }: Parameter): boolean => isSameValue(value, param.default);
  return parametersOf(module).filter((parameter) => {
    const old = baseParameters.get(parameter.path);
    if (!old || !isSameParam(old.param, parameter.param)) return false;
    // Where two modules each leave a parameter at their own default, naming the module is enough.
    if (isDefault(parameter) && isDefault(old)) return false;
    return !isSameValue(parameter.value, old.value);
  });
}

/** What `scenario` has where it differs from `base`: modules first, then numbers. */
export function scenarioDifferences(catalog: Catalog, scenario: Scenario, base: Scenario): Difference[] {
  const own = modulesOf(catalog, scenario);
  const others = modulesOf(catalog, base);
  const modules: Difference[] = [];
  const values: Difference[] = [];
  if (scenario.agents !== base.agents) values.push({ path: 'agents', text: countAgents(scenario.agents) });
  for (const module of own) {
    const same = ownCounterpart(module, own, others);
    if (!same) modules.push({ path: module.path, text: module.description.label });
    // A module that replaces another is compared on the parameters that both have.
    const other = same ?? others.find(({ path }) => path === module.family);
    if (!other) continue;
    for (const parameter of changedParameters(module, other))
      values.push(describeParameter(scenario, parameter));
  }
  for (const other of others) {
    const isMissing = isListFamily(other.family)
      ? !ownCounterpart(other, others, own)
      : !scenario[other.family];
    const { label } = other.description;
    if (isMissing) modules.push({ path: other.path, text: `without ${label}`, missing: label });
  }
  if (scenario.seed !== base.seed) values.push({ path: 'seed', text: `seed ${scenario.seed}` });
  return [...modules, ...values];
}

/** How a scenario differs from its example, apart from the seed and what the example's own controls set. */
export function changesBeyondControls(
  catalog: Catalog,
  original: PlaygroundDocument | undefined,
  scenario: Scenario,
): Difference[] {
  if (!original) return [];
  const { view, display } = original;
  const amounts = display?.obstacles?.map(({ amount }) => amount?.path) ?? [];
  const named = [display?.drawing, ...rowLimits(display).map(({ path }) => path), ...amounts];
  const own = ['seed', ...named, ...(view.controls ?? []), ...switchPaths(display), ...presetPaths(display)];
  if (display?.designs?.includes(scenario.architecture?.id ?? '')) own.push('architecture');
  return scenarioDifferences(catalog, scenario, original.scenario).filter(
    ({ path }) => !own.includes(path) && !findOptionAt(catalog, display, scenario, path),
  );
}

/** Joins the differences that come from one row into one, as in "Communication = Hub". */
export function joinRowDifferences(
  catalog: Catalog,
  display: DisplaySettings | undefined,
  scenario: Scenario,
  differences: readonly Difference[],
): Difference[] {
  const named = differences.map((difference) => {
    const row = findRowSetting(display, difference.path);
    const option = row && !setsOneParameter(row) && findOption(catalog, scenario, row);
    return option ? { path: row.id, text: `${row.label} = ${option.label}` } : difference;
  });
  return named.filter(
    ({ path }, i) => !findRow(display, path) || named.findIndex((one) => one.path === path) === i,
  );
}

/** The list of keys fixes their order in the JSON. */
const keyOf = (command: Command): string => JSON.stringify(command, Object.keys(command).sort());

export const isSameCommand = (a: Command, b: Command): boolean => a.time === b.time && keyOf(a) === keyOf(b);

/** The commands that `others` does not contain. */
export function commandsWithout(commands: readonly Command[], others: readonly Command[]): Command[] {
  const known = new Set(others.map(keyOf));
  return commands.filter((command) => !known.has(keyOf(command)));
}

/** The differences between the scenarios, then the commands that only `run` has, then those that only `base` has. */
export function runDifferences(catalog: Catalog, run: RunSpec, base: RunSpec): Difference[] {
  const found = scenarioDifferences(catalog, run.scenario, base.scenario);
  for (const command of mergeDrags(commandsWithout(run.commands, base.commands), Infinity))
    found.push({ path: command.path ?? 'commands', text: describeRunCommand(catalog, run, command) });
  // For a parameter that only `base` changes in this way, the value with which `run` ends is named.
  for (const command of commandsWithout(base.commands, run.commands)) {
    const { path = 'commands' } = command;
    if (found.some((difference) => difference.path === path)) continue;
    const parameter = findParameter(catalog, run.scenario, path);
    const value = run.commands.findLast((own) => own.path === path)?.value;
    if (parameter)
      found.push(describeParameter(run.scenario, { ...parameter, value: value ?? parameter.value }));
    else found.push({ path, text: `without “${describeRunCommand(catalog, base, command)}”` });
  }
  return found;
}
