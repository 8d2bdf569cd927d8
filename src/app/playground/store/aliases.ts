/** Linked runs share an action on an agent, but each design may have its own name for that agent. */
import { isDesign, runsOf } from '../../../document/designs.ts';
import { nameAsChosen } from '../../../document/markers.ts';
import type { Command } from '../../../engine/contract/command.ts';
import type { LiveCommand } from '../../../engine/contract/session.ts';
import { withAgentName } from '../../session/genericCommands.ts';
import type { PlaygroundState } from './state.ts';

/** A command with the name that its agent has in one of the runs on screen. */
export function withNameIn({ runs }: PlaygroundState, run: number, command: LiveCommand): LiveCommand {
  const data = runs[run]?.session?.data;
  return data && data.n === runs[0]?.session?.data.n ? withAgentName(data.recording, command) : command;
}

/** A command with the other names that the designs on screen give its agent, by which they find it at another size. */
export function withAliases(state: PlaygroundState, command: LiveCommand): LiveCommand {
  const { document } = state;
  const names = runsOf(document).map((one, run) =>
    isDesign(document, one) ? withNameIn(state, run, command).target : undefined,
  );
  const aliases = [...new Set(names)]
    .filter((name) => name !== undefined)
    .filter((name) => name !== (command.target ?? names[0]));
  return aliases.length > 0 ? { ...command, aliases } : command;
}

/** "Microservices: Inventory #2", for each compared run in which a command acts on an agent of another name. */
export function describeOtherTargets(
  runs: PlaygroundState['runs'],
  labels: readonly string[],
  command?: Command,
): string {
  if (!command || command.role) return '';
  const isSame = ({ time, do: name, target, agent }: Command): boolean =>
    time === command.time && name === command.do && (target ?? agent) === (command.target ?? command.agent);
  const names = runs.map((run) => {
    const agent = run?.session?.data.commands.find(isSame)?.agent;
    return agent === undefined ? undefined : run?.session?.data.agentName(agent);
  });
  const shown = names[0] && nameAsChosen(command, names[0]);
  return names.flatMap((name, run) => (name && name !== shown ? `${labels[run]}: ${name}` : [])).join(', ');
}
