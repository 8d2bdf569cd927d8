/**
 * Keeps old links and files working: replaces the parameters of earlier releases by their successors, by the
 * rules in `parameterRules.ts`. A choice is a scenario's entry for one module, such as `{ id: 'raft', … }`.
 * The input is not yet validated, and anything invalid is left for the parser to report.
 */
import type { RunSpec } from '../../../content/schema/document.ts';
import { catalog } from '../../../engine/catalog.ts';
import type { Command } from '../../../engine/contract/command.ts';
import type { Entry } from '../../../engine/contract/entry.ts';
import type { Params, Value } from '../../../engine/contract/params.ts';
import { several, single } from '../../../engine/contract/scenario.ts';
import { checkValue, isObject, type JsonObject, show } from '../../../engine/contract/values.ts';
import { legacyParameters, renamedModules, renamedParameters } from './parameterRules.ts';

type Family = keyof typeof catalog;

/** A module by its present or former id. */
export const findModule = (family: Family, id: unknown): Entry | undefined =>
  typeof id === 'string' ? catalog[family].get(renamedModules[`${family}.${id}`] ?? id) : undefined;

/** The present name of a parameter that may have been renamed. */
function currentKey(params: Params, key: string): string {
  const successor = renamedParameters.get(key);
  return successor !== undefined && Object.hasOwn(params, successor) ? successor : key;
}

export const acceptsValue = (params: Params, key: string, value: unknown): boolean =>
  Object.hasOwn(params, key) && checkValue(params[key], value, key) === null;

/** Upgrades the module choice at `path`, adding a notice for each change that is more than a new name. */
export function upgradeChoice(
  family: Family,
  path: string,
  choice: JsonObject,
  notices: string[],
): JsonObject {
  const module = findModule(family, choice.id);
  if (!module) return choice;
  let upgraded = choice;
  for (const [key, rule] of Object.entries(rulesFor(family, String(choice.id)))) {
    const value = choice[key];
    if (value === undefined || acceptsValue(module.params, key, value)) continue;
    // A rule gives the parameters and values that take the old one's place, or nothing if it does not know the value.
    const replacement = rule(value, choice);
    if (!replacement) continue;
    // Modules share rules, so a rule may name parameters that this module lacks.
    const successors = Object.entries(replacement).filter(([name, next]) =>
      acceptsValue(module.params, name, next),
    );
    const isReplaced = (name: string): boolean =>
      name === key || Object.hasOwn(replacement, currentKey(module.params, name));
    const kept = Object.entries(upgraded).filter(([name]) => !isReplaced(name));
    upgraded = Object.fromEntries([...kept, ...successors]);
    notices.push(`${path}.${key} = ${show(value)} ${describeReplacement(path, successors)}.`);
  }
  const renamed = Object.entries(upgraded).map(([key, value]) => [currentKey(module.params, key), value]);
  return { ...Object.fromEntries(renamed), id: module.id };
}

/** The rule for each outdated parameter of a module. */
const rulesFor = (family: Family, id: string) => legacyParameters[`${family}.${id}`] ?? {};

function describeReplacement(path: string, successors: readonly [string, Value][]): string {
  if (successors.length === 0) return 'is no longer part of the model and was ignored';
  const settings = successors.map(([name, value]) => `${path}.${name} = ${show(value)}`);
  return `was replaced by ${settings.join(' and ')}`;
}

/** Upgrades every module of a scenario, without filling in defaults. */
function upgradeScenario<T>(scenario: T, notices: string[]): T {
  if (!isObject(scenario)) return scenario;
  const upgraded: JsonObject = {};
  // A scenario has one module of each family in `single`, and a list for each in `several`.
  for (const family of single) {
    const choice = scenario[family];
    if (isObject(choice)) upgraded[family] = upgradeChoice(family, family, choice, notices);
  }
  for (const family of several) {
    const list = scenario[family];
    if (!Array.isArray(list)) continue;
    upgraded[family] = list.map((choice: unknown, i) =>
      isObject(choice) ? upgradeChoice(family, `${family}.${i}`, choice, notices) : choice,
    );
  }
  return { ...scenario, ...upgraded };
}

/** Matches "protocol.fanout", or "faults.0.returns" with an index into a list of modules. */
const PARAMETER_PATH = /^(?<owner>(?<familyName>\w+)(?:\.(?<index>\d+))?)\.(?<key>\w+)$/;

interface LocatedParameter {
  family: Family;
  module: Entry;
  /** The path of the module, such as "faults.0". */
  owner: string;
  /** The parameter's name as written, such as "returns". */
  key: string;
}

/** Finds the module of the scenario that a parameter path refers to. Null if there is none. */
function locateParameter(scenario: unknown, path: string): LocatedParameter | null {
  const parts = PARAMETER_PATH.exec(path)?.groups;
  if (!parts || !isObject(scenario)) return null;
  const { owner, familyName, index, key } = parts;
  const family = [...single, ...several].find((candidate) => candidate === familyName);
  if (!family) return null;
  const choiceOrList = scenario[family];
  const choice: unknown = Array.isArray(choiceOrList) ? choiceOrList[Number(index)] : choiceOrList;
  if (!isObject(choice)) return null;
  const module = findModule(family, choice.id);
  return module ? { family, module, owner, key } : null;
}

/** Upgrades the `set` commands, and leaves the others as they are. */
export function upgradeCommands(
  scenario: unknown,
  commands: readonly Command[],
  notices: string[],
): Command[] {
  return commands.flatMap((command) => {
    const parameter = command.do === 'set' ? locateParameter(scenario, command.path ?? '') : null;
    return parameter ? upgradeSetCommand(command, parameter, notices) : [command];
  });
}

/** One command for each successor that is live, which means that it may change during a run. */
function upgradeSetCommand(
  command: Command,
  { family, module, owner, key }: LocatedParameter,
  notices: string[],
): Command[] {
  // The command is upgraded like a choice that sets only this parameter.
  const choice = { id: module.id, [key]: command.value };
  const replacements: string[] = [];
  const upgraded = upgradeChoice(family, owner, choice, replacements);
  if (replacements.length === 0) return [{ ...command, path: `${owner}.${currentKey(module.params, key)}` }];
  notices.push(...replacements);
  const liveKeys = Object.keys(upgraded).filter((name) => module.params[name]?.live);
  if (liveKeys.length === 0) notices.push(`Commands that set ${command.path} during the run were removed.`);
  return liveKeys.map((name) => ({ ...command, path: `${owner}.${name}`, value: upgraded[name] as Value }));
}

export function withPresentParameters(run: RunSpec, notices: string[]): RunSpec {
  const scenario = upgradeScenario(run.scenario, notices);
  return { scenario, commands: upgradeCommands(scenario, run.commands, notices) };
}
