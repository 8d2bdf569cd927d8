/** Names the actions, such as a crash, that tell a run from another. */
import type { RunSpec } from '../content/schema/document.ts';
import type { Command } from '../engine/contract/command.ts';
import { formatNumber } from '../engine/contract/format.ts';
import { closes } from '../engine/contract/lasting.ts';
import { commandsWithout, describeRunCommand } from './differences.ts';
import type { Catalog } from './parameters.ts';

const actionsOf = ({ commands }: RunSpec): Command[] => commands.filter((one) => one.do !== 'set');

/** The actions that only `run` has. The end of one of them is no further action. */
function listFurther(run: RunSpec, other: RunSpec): Command[] {
  const further = commandsWithout(actionsOf(run), other.commands);
  return further.filter((one) => !further.some((start) => start.time <= one.time && closes(one, start)));
}

/** "Agent 2 crashes" or "Agent 2 crashes at 3 s". With `namesLack`, a run that has no such action may get "No action". */
export function nameActions(catalog: Catalog, run: RunSpec, other: RunSpec, namesLack: boolean): string[] {
  // An action may still lie ahead, so the tense is the present.
  const describe = (owner: RunSpec, command: Command): string =>
    describeRunCommand(catalog, owner, command, 'present');
  const lacking = listFurther(other, run).map((command) => describe(other, command));
  const own = listFurther(run, other).map((command) => {
    const name = describe(run, command);
    return lacking.includes(name) ? `${name} at ${formatNumber(command.time)} s` : name;
  });
  if (own.length > 0 || !namesLack) return own;
  return lacking.map((name) => (actionsOf(run).length === 0 ? 'No action' : `Without “${name}”`));
}

/** "1 crash" or "3 actions", which is shorter. Empty if `other` has all of the run's actions too. */
export function countActions(run: RunSpec, other: RunSpec): string[] {
  if (listFurther(run, other).length === 0) return [];
  const all = listFurther(run, { ...run, commands: [] });
  const [one, several] = all.every((command) => command.do === 'crash')
    ? ['crash', 'crashes']
    : ['action', 'actions'];
  return [`${all.length} ${all.length === 1 ? one : several}`];
}
