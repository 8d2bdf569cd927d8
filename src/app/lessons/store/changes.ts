/**
 * Expresses a learner's attempt as changes to the run with which the step starts (`start`), and rebuilds an attempt
 * from them. Changes that the step does not allow are left out, so they cannot be used to solve its challenge.
 */
import type { DisplaySettings } from '../../../content/schema/display.ts';
import type { Solution, Stage } from '../../../teaching/lessons/lesson.ts';
import type { Command } from '../../../engine/contract/command.ts';
import type { Value } from '../../../engine/contract/params.ts';
import { programsOf } from '../../../engine/contract/program.ts';
import { type Choice, type Scenario, several, single } from '../../../engine/contract/scenario.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { isSameValue, withValue } from '../../../document/parameters.ts';
import type { Attempt, Start } from './challenge.ts';
import { findRow, setsOneParameter } from '../../../content/schema/rows.ts';

export interface Changes {
  /** By parameter path, or by family for a whole module. Null removes a module. */
  set: Readonly<Record<string, unknown>>;
  /** What the learner did during the run, such as crashing an agent. */
  actions: readonly Command[];
}

type Settings = Changes['set'];
export type Permissions = Pick<Stage, 'controls' | 'actions'>;

/** `single` and `several` are the module families, of which a scenario has one or a list. */
export const ALL_CONTROLS = ['agents', 'seed', ...single, ...several];

export function readPath(scenario: Scenario, path: string): unknown {
  let value: unknown = scenario;
  for (const key of path.split('.'))
    value = isObject(value) || Array.isArray(value) ? Reflect.get(value, key) : undefined;
  return value;
}

export const withSettings = (start: Scenario, set: Settings): Scenario =>
  Object.entries(set).reduce(
    // The engine validates the values when it opens the run.
    (scenario, [path, value]) => withValue(scenario, path, (value ?? undefined) as Value),
    start,
  );

/** The paths of a step's controls, and of those that come with one: an obstacle's slider, and a row's limit. */
function listControlPaths({ controls = ALL_CONTROLS }: Permissions, display: DisplaySettings = {}): string[] {
  return controls.flatMap((path) => {
    const row = findRow(display, path);
    const amount = display.obstacles?.find((obstacle) => obstacle.path === path)?.amount;
    const isNamedSettings = row && !setsOneParameter(row);
    return [...(isNamedSettings ? [] : [path]), ...[amount, row?.limit].flatMap((one) => one?.path ?? [])];
  });
}

/** What the step's rows can set. */
function listOfferedSettings(
  { controls = [] }: Permissions,
  { rows = [] }: DisplaySettings = {},
): Settings[] {
  return rows
    .filter(({ id }) => controls.includes(id))
    .flatMap(({ options }) => options.map(({ set }) => set));
}

/** Whether a control of the step exchanges, adds or removes a whole module. */
export function choosesModules(step: Permissions, { display }: Start): boolean {
  const offered = listOfferedSettings(step, display).flatMap((set) => Object.keys(set));
  const paths = [...listControlPaths(step, display), ...offered];
  return [...single, ...several].some((family) => paths.includes(family));
}

/** Whether a control of the step sets a path to any value. */
function isControlled(step: Permissions, { display }: Start, path: string): boolean {
  const paths = listControlPaths(step, display);
  return paths.includes(path) || paths.includes(path.split('.')[0]);
}

/** The rows offer only their own values. */
const isAllowed = (step: Permissions, start: Start, path: string, value: unknown): boolean =>
  isControlled(step, start, path) ||
  listOfferedSettings(step, start.display).some((set) => isSameValue(set[path], value));

/** `adjustments` are what else these changes bring about. They count where the attempt has a change too. */
export function changesOf(
  step: Permissions,
  start: Start,
  attempt: Attempt,
  adjustments: Settings = {},
): Changes {
  const differs = (path: string): boolean =>
    !isSameValue(readPath(attempt.scenario, path), readPath(start.scenario, path));
  const offered = listOfferedSettings(step, start.display).flatMap((set) => Object.keys(set));
  const differing = [...offered, ...listControlPaths(step, start.display)].filter(differs);
  // The step's run may change a parameter midway. Removing that command is a change too, even if the parameter's
  // initial value stays the same.
  const overridden = start.commands
    .filter((command) => !attempt.commands.includes(command))
    .flatMap(({ path }) => path ?? []);
  const own = [...differing, ...overridden]
    .map((path) => [path, readPath(attempt.scenario, path) ?? null] as const)
    .filter(([path, value]) => isAllowed(step, start, path, value));
  const adjusted = Object.entries(adjustments).filter(
    ([path]) => differs(path) && !isControlled(step, start, path),
  );
  return { set: Object.fromEntries([...adjusted, ...own]), actions: attempt.actions };
}

/** Those of the changes that the step's controls can make by themselves. */
export const allowedSettings = (step: Permissions, start: Start, { set }: Changes): Settings =>
  Object.fromEntries(Object.entries(set).filter(([path, value]) => isAllowed(step, start, path, value)));

/** The step's own run with those of the changes that it allows, or that are among their `adjustments`. */
export function applyChanges(
  step: Permissions,
  start: Start,
  changes: Changes,
  adjustments: Settings = {},
): Attempt {
  const set = Object.entries(changes.set).filter(
    ([path, value]) =>
      isAllowed(step, start, path, value) ||
      (Object.hasOwn(adjustments, path) && isSameValue(adjustments[path], value)),
  );
  // A command with a path sets a parameter, and so is not an action.
  const actions = step.actions === false ? [] : changes.actions.filter(({ path }) => path === undefined);
  const kept = start.commands.filter((own) => !set.some(([path]) => path === own.path));
  return {
    scenario: withSettings(start.scenario, Object.fromEntries(set)),
    commands: [...kept, ...actions].toSorted((a, b) => a.time - b.time),
    actions,
  };
}

/** The changes as a lesson stores its own solution, which cannot remove a module. */
export function toSolution({ set, actions }: Changes): Solution | undefined {
  return Object.values(set).includes(null) ? undefined : { set: set as Solution['set'], commands: actions };
}

/** An exercise's program with the values of its sliders. */
export function programOf(scenario: Scenario): Choice | undefined {
  const program = programsOf(scenario).at(0);
  return program && scenario[program.family];
}
