/** Reads the switches that an example declares: its obstacles and their remedies. */
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import type { Example, ExampleSwitch } from '../../../content/examples/example.ts';
import type { Command } from '../../../engine/contract/command.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { type Catalog, findParameter, withLiveValues, withValue } from './parameters.ts';

export const switchesOf = (example?: Example): ExampleSwitch[] =>
  (example?.obstacles ?? []).flatMap((obstacle) => [obstacle, obstacle.remedy]);

export const switchPaths = (example?: Example): string[] => switchesOf(example).map(({ path }) => path);

/** The value of a switch's parameter in one of its positions. */
export const switchValue = ({ on = true }: ExampleSwitch, isOn: boolean): boolean => (isOn ? on : !on);

export const isSwitchedOn = (catalog: Catalog, scenario: Scenario, one: ExampleSwitch): boolean =>
  findParameter(catalog, scenario, one.path)?.value === switchValue(one, true);

/** Names a command after the example's control that gave it, if one did: "Liars on". */
export function describeSwitching(
  example: Example | undefined,
  { path, value }: Command,
): string | undefined {
  if (path !== undefined && path === example?.drawing) return value ? 'Your drawing' : 'Built-in pictures';
  const flipped = switchesOf(example).find((one) => one.path === path);
  return flipped && `${flipped.label} ${value === switchValue(flipped, true) ? 'on' : 'off'}`;
}

/** Whether a command is the action that came with the switching before it, and so needs no marker of its own. */
export function followsSwitch(example: Example | undefined, command: Command, previous?: Command): boolean {
  if (command.action === undefined || previous?.time !== command.time) return false;
  return switchesOf(example).some(
    ({ path, action }) => path === previous.path && action?.action === command.action,
  );
}

/** The commands that the example's switches and its drawing gave. */
export function switchCommands(example: Example | undefined, commands: readonly Command[]): Command[] {
  return commands.filter(
    (command, index) =>
      describeSwitching(example, command) !== undefined ||
      followsSwitch(example, command, commands[index - 1]),
  );
}

/** The document with every switch off and no drawing. Its other live changes become starting values. */
export function withoutSwitches(
  example: Example | undefined,
  document: PlaygroundDocument,
): PlaygroundDocument {
  if (!example?.obstacles) return document;
  let scenario = withLiveValues(document.scenario, document.commands);
  for (const one of switchesOf(example)) scenario = withValue(scenario, one.path, switchValue(one, false));
  if (example.drawing) scenario = withValue(scenario, example.drawing, '');
  return { ...document, scenario, commands: [] };
}

/** What to try next: the remedy of an obstacle that is on, or else another obstacle, the example's suggestion first. */
export function nextSwitch(
  catalog: Catalog,
  scenario: Scenario,
  example: Example,
): ExampleSwitch | undefined {
  const { obstacles = [], action } = example;
  const isOff = (one: ExampleSwitch): boolean => !isSwitchedOn(catalog, scenario, one);
  const unchecked = obstacles.find((obstacle) => !isOff(obstacle) && isOff(obstacle.remedy));
  const untried = obstacles.filter(isOff);
  return unchecked?.remedy ?? untried.find(({ path }) => path in (action?.set ?? {})) ?? untried.at(0);
}
