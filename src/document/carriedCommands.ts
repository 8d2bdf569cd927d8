/** When a change of settings restarts the run, decides which of its commands (actions and live changes) are kept. */
import type { RunSpec } from '../content/schema/document.ts';
import { listOf } from '../content/examples/resultPhrases.ts';
import { type Command, namesMessage } from '../engine/contract/command.ts';
import type { Choice, Scenario } from '../engine/contract/scenario.ts';
import { isListFamily, ownerOf } from './parameters.ts';
import { commandsWithoutResized, resizePartitions } from './resizing.ts';

/** The id of the module that owns the parameter at a path. */
function moduleAt(scenario: Scenario, path: string): string | undefined {
  const [family, index] = ownerOf(path).split('.');
  const choice = isListFamily(family)
    ? scenario[family]?.[Number(index)]
    : scenario[family as keyof Scenario];
  return (choice as Choice | undefined)?.id;
}

/**
 * The commands that still mean the same in another scenario. The engine then discards those that are invalid
 * there. Of the first `applied` commands, `set` is left out, because the new scenario starts with its value.
 */
export function carryCommands({ scenario, commands }: RunSpec, next: Scenario, applied: number): Command[] {
  if (next.environment.id !== scenario.environment.id) return [];
  return resizePartitions(commands, scenario.agents, next.agents).filter(({ do: name, path }, index) => {
    if (path === undefined) return !namesMessage({ do: name });
    return index >= applied && moduleAt(scenario, path) === moduleAt(next, path);
  });
}

/** A notice names this many actions, and counts the others. */
const MAX_NAMED = 3;

/** A notice about the actions that a restart has lost, if there are any. */
export function describeLostActions(
  before: readonly Command[],
  after: readonly Command[],
  describe: (command: Command) => string,
): string[] {
  const lost = commandsWithoutResized(before, after).filter((command) => command.do !== 'set');
  if (lost.length === 0) return [];
  const names = lost.slice(0, MAX_NAMED).map((command) => `“${describe(command)}”`);
  if (lost.length > MAX_NAMED) names.push(`${lost.length - MAX_NAMED} more`);
  return [
    lost.length === 1
      ? `${names[0]} no longer applies and was removed from the timeline.`
      : `${listOf(names)} no longer apply and were removed from the timeline.`,
  ];
}
