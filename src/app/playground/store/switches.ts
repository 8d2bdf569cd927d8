/** Reads the switches that a document declares: its obstacles and their remedies. */
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import type { DisplaySettings, NamedSwitch, Obstacle } from '../../../content/documents/display.ts';
import type { Command } from '../../../engine/contract/command.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { type Catalog, findParameter, withLiveValues, withValue } from './parameters.ts';

export const switchesOf = (display?: DisplaySettings): NamedSwitch[] =>
  (display?.obstacles ?? []).flatMap((obstacle) => [obstacle, obstacle.remedy]);

export const switchPaths = (display?: DisplaySettings): string[] =>
  switchesOf(display).map(({ path }) => path);

/** The value of a switch's parameter in one of its positions. */
export const switchValue = ({ on = true }: NamedSwitch, isOn: boolean): boolean => (isOn ? on : !on);

export const isSwitchedOn = (catalog: Catalog, scenario: Scenario, one: NamedSwitch): boolean =>
  findParameter(catalog, scenario, one.path)?.value === switchValue(one, true);

/** Names a command after the document's own control that gave it, if one did: "Liars on". */
export function describeSwitching(
  display: DisplaySettings | undefined,
  { path, value }: Command,
): string | undefined {
  if (path !== undefined && path === display?.drawing) return value ? 'Your drawing' : 'Built-in pictures';
  const flipped = switchesOf(display).find((one) => one.path === path);
  return flipped && `${flipped.label} ${value === switchValue(flipped, true) ? 'on' : 'off'}`;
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

/** The document with every switch off and no drawing. Its other live changes become starting values. */
export function withoutSwitches(document: PlaygroundDocument): PlaygroundDocument {
  const { display } = document;
  if (!display?.obstacles) return document;
  let scenario = withLiveValues(document.scenario, document.commands);
  for (const one of switchesOf(display)) scenario = withValue(scenario, one.path, switchValue(one, false));
  if (display.drawing) scenario = withValue(scenario, display.drawing, '');
  return { ...document, scenario, commands: [] };
}

/** What to try next: the remedy of an obstacle that is on, or else another obstacle, a `suggested` one first. */
export function nextSwitch(
  catalog: Catalog,
  scenario: Scenario,
  obstacles: readonly Obstacle[],
  suggested: Readonly<Record<string, unknown>> = {},
): NamedSwitch | undefined {
  const isOff = (one: NamedSwitch): boolean => !isSwitchedOn(catalog, scenario, one);
  const unchecked = obstacles.find((obstacle) => !isOff(obstacle) && isOff(obstacle.remedy));
  const untried = obstacles.filter(isOff);
  return unchecked?.remedy ?? untried.find(({ path }) => path in suggested) ?? untried.at(0);
}
