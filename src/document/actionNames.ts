/** Names a run after its actions, such as a crash, where no setting tells it from the others. */
import type { RunSpec } from '../content/schema/document.ts';
import type { Command } from '../engine/contract/command.ts';
import { formatNumber } from '../engine/contract/format.ts';
import { closes } from '../engine/contract/lasting.ts';
import { commandsWithout, describeRunCommand } from './differences.ts';
import type { Catalog } from './parameters.ts';
import { joinNames } from './shortNames.ts';

const actionsOf = ({ commands }: RunSpec): Command[] => commands.filter((one) => one.do !== 'set');

/** The actions that only `run` has. The end of one of them is no further action. */
function listFurther(run: RunSpec, other: RunSpec): Command[] {
  const further = commandsWithout(actionsOf(run), other.commands);
  return further.filter((one) => !further.some((start) => start.time <= one.time && closes(one, start)));
}

/** "Agent 2 crashes", "Agent 2 crashes at 3 s" or "No action". Undefined if the `others` have the same actions. */
export function nameByActions(
  catalog: Catalog,
  run: RunSpec,
  others: readonly RunSpec[],
): string | undefined {
  // An action may still lie ahead, so the tense is the present.
  const describe = (owner: RunSpec, command: Command): string =>
    describeRunCommand(catalog, owner, command, 'present');
  const lacking = others.flatMap((other) => listFurther(other, run).map((one) => describe(other, one)));
  const own = others
    .flatMap((other) => listFurther(run, other))
    .map((command) => {
      const name = describe(run, command);
      return lacking.includes(name) ? `${name} at ${formatNumber(command.time)} s` : name;
    });
  if (own.length > 0) return joinNames([...new Set(own)]);
  if (lacking.length === 0) return undefined;
  if (actionsOf(run).length === 0) return 'No action';
  return joinNames([...new Set(lacking)].map((name) => `Without “${name}”`));
}
