/**
 * Keeps a command aimed at the same agent when its run is repeated with other settings. An agent's number does not
 * last: with more servers, "Inventory #2" has another number, and with more voters, another agent is the leader.
 */
import type { Command } from '../contract/command.ts';
import { closes } from '../contract/lasting.ts';
import type { WorldContext } from './worldContext.ts';

/** The names that the last module to name agents gives them. Undefined if none does. */
export function listModuleNames({ layers, n }: WorldContext): readonly string[] | undefined {
  for (const { module, state, host, values } of layers.toReversed()) {
    if (!module.agentName) continue;
    const names = Array.from({ length: n }, (_, agent) => module.agentName?.(state, host, values, agent));
    if (names.some(Boolean)) return names.map((name, agent) => name ?? `Agent ${agent}`);
  }
  return undefined;
}

const listLeaders = ({ layers, alive }: WorldContext): number[] =>
  layers[0].host.inRole('leader').filter((agent) => alive[agent]);

/** A user's command with what its agent stands for at this instant. */
export function withTarget(world: WorldContext, command: Command): Command {
  const { agent } = command;
  if (agent === undefined) return command;
  const isFault = command.do === 'crash' || command.do === 'isolate' || command.do === 'slow';
  if (isFault && listLeaders(world).includes(agent)) return { ...command, role: 'leader' };
  // The user chose the agent in the picture of a compared design.
  if (command.target !== undefined) return renumberCommand(world, command);
  const target = listModuleNames(world)?.[agent];
  return target === undefined ? command : { ...command, target };
}

/** The number of the agent that a command names in this run, or -1. */
export function findNamedAgent(world: WorldContext, { target, aliases = [], role }: Command): number {
  const wanted = [...(target === undefined ? [] : [target]), ...(role ? [] : aliases)];
  const names = wanted.length > 0 ? (listModuleNames(world) ?? []) : [];
  return wanted.map((name) => names.indexOf(name)).find((agent) => agent >= 0) ?? -1;
}

/**
 * A stored command with the number that its agent has in this run. A compared design may have no agent of that name, and
 * the number then stays. The leader is not known yet, so any valid number stands in for it.
 */
export function renumberCommand(world: WorldContext, command: Command): Command {
  if (command.role && Number(command.agent) >= world.n) return { ...command, agent: world.n - 1 };
  const agent = findNamedAgent(world, command);
  return agent < 0 ? command : { ...command, agent };
}

/**
 * Aims the command at `index` at the present leader, together with the later command that ends its effect. Returns false
 * if the place is vacant, as during an election. In a run without leaders, the command keeps its agent.
 */
export function aimAtLeader(world: WorldContext, commands: Command[], index: number): boolean {
  const { agent: former = -1, since } = commands[index];
  // A scheduled end was aimed together with its start.
  if (since !== undefined) return true;
  const leaders = listLeaders(world);
  if (leaders.includes(former) || !world.layers[0].host.knowsRole?.('leader')) return true;
  if (leaders.length === 0) return false;
  const ending = commands.findIndex((one, at) => at > index && closes(one, commands[index]));
  for (const at of ending < 0 ? [index] : [index, ending])
    commands[at] = { ...commands[at], agent: leaders[0] };
  return true;
}
