/** Reads the switches that a document declares: its obstacles and their remedies. */
import type { DisplaySettings, NamedSwitch, Obstacle } from '../content/schema/display.ts';
import type { Command } from '../engine/contract/command.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { type Catalog, findParameter, withValue } from './parameters.ts';

/** A remedy that several obstacles share is listed once. */
export const switchesOf = (display?: DisplaySettings): NamedSwitch[] =>
  (display?.obstacles ?? [])
    .flatMap((obstacle) => [obstacle].concat(obstacle.remedy ?? []))
    .filter((one, i, all) => all.findIndex(({ path }) => path === one.path) === i);

export const switchPaths = (display?: DisplaySettings): string[] =>
  switchesOf(display).map(({ path }) => path);

/** The value of a switch's parameter in one of its positions. */
export const switchValue = ({ on = true }: NamedSwitch, isOn: boolean): boolean => (isOn ? on : !on);

export const isSwitchedOn = (catalog: Catalog, scenario: Scenario, one: NamedSwitch): boolean =>
  findParameter(catalog, scenario, one.path)?.value === switchValue(one, true);

/** Names a command after the document's own control that gave it, if one did: "Liars: on". */
export function describeSwitching(
  display: DisplaySettings | undefined,
  { path, value }: Command,
): string | undefined {
  if (path !== undefined && path === display?.drawing) return value ? 'Your drawing' : 'Built-in pictures';
  const flipped = switchesOf(display).find((one) => one.path === path);
  return flipped && `${flipped.label}: ${value === switchValue(flipped, true) ? 'on' : 'off'}`;
}

/** Whether a command is the action that came with the switching before it, and so needs no marker of its own. */
export function followsSwitch(
  display: DisplaySettings | undefined,
  command: Command,
  previous?: Command,
): boolean {
  if (command.action === undefined || previous?.time !== command.time) return false;
  return switchesOf(display).some(
    ({ path, action }) => path === previous.path && action?.action === command.action,
  );
}

/** The commands that the switches and the drawing gave. */
export function switchCommands(
  display: DisplaySettings | undefined,
  commands: readonly Command[],
): Command[] {
  return commands.filter(
    (command, index) =>
      describeSwitching(display, command) !== undefined ||
      followsSwitch(display, command, commands[index - 1]),
  );
}

/** The scenario with this obstacle on, and every other switch off. */
export const withOnly = (scenario: Scenario, obstacles: readonly Obstacle[], only: NamedSwitch): Scenario =>
  switchesOf({ obstacles }).reduce(
    (changed, one) => withValue(changed, one.path, switchValue(one, one === only)),
    scenario,
  );

/** The remedies that are off although their obstacles are on. */
export const listUnusedRemedies = (
  catalog: Catalog,
  scenario: Scenario,
  obstacles: readonly Obstacle[],
): NamedSwitch[] =>
  obstacles
    .filter((obstacle) => isSwitchedOn(catalog, scenario, obstacle))
    .flatMap(({ remedy }) => (remedy && !isSwitchedOn(catalog, scenario, remedy) ? remedy : []));

/**
 * What to try next: the remedy of an obstacle that is on, or else the obstacle after it, which `replaces` it. A
 * `suggested` one comes first. Undefined after the last.
 */
export function nextSwitch(
  catalog: Catalog,
  scenario: Scenario,
  obstacles: readonly Obstacle[],
  suggested: Readonly<Record<string, unknown>> = {},
): { one: NamedSwitch; replaces?: boolean } | undefined {
  const isOn = (one: NamedSwitch): boolean => isSwitchedOn(catalog, scenario, one);
  const unused = listUnusedRemedies(catalog, scenario, obstacles).at(0);
  if (unused) return { one: unused };
  const ordered = obstacles.toSorted((a, b) => Number(b.path in suggested) - Number(a.path in suggested));
  const latest = ordered.findLastIndex(isOn);
  const one = ordered.at(latest + 1);
  return one && { one, replaces: latest >= 0 };
}
