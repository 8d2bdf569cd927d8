/** Linked runs share an action on an agent, but each design may have its own name for that agent. */
import type { Command } from '../../../engine/contract/command.ts';
import type { LiveCommand } from '../../../engine/contract/session.ts';
import { withAgentName } from '../../session/genericCommands.ts';
import type { PlaygroundState } from './state.ts';

/** A command with the names that the linked runs on screen give its agent, by which they find it at another size. */
export function withAliases({ document, runs }: PlaygroundState, command: LiveCommand): LiveCommand {
  const nameIn = (run: number): string | undefined => {
    const data = runs[run]?.session?.data;
    return data && data.n === runs[0]?.session?.data.n
      ? withAgentName(data.recording, command).target
      : undefined;
  };
  const names = document.pinned.flatMap(({ linked }, index) => (linked ? (nameIn(index + 1) ?? []) : []));
  const aliases = [...new Set(names)].filter((name) => name !== nameIn(0));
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
  return names
    .flatMap((name, run) => (name && name !== names[0] ? `${labels[run]}: ${name}` : []))
    .join(', ');
}
