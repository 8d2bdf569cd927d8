/** Carries out the commands with which a user intervenes in a run. */
import type { Command, LearnerCommand } from '../contract/command.ts';
import { listLastingAfter } from '../contract/lasting.ts';
import { dropMessage, resendMessage } from './transport/inFlight.ts';
import { applyAction } from './actions.ts';
import type { WorldContext } from './worldContext.ts';

/** Applies a command that passed `validateCommand`, and marks it on the timeline. */
export function applyCommand(world: WorldContext, command: Command): void {
  // -1 stands for an agent that the command leaves out.
  const { agent = -1, from = -1, to = -1, value } = command;
  const mark = (text: string, subject = -1): void =>
    world.note(command.do, text, subject < 0 ? undefined : subject, 'command');
  const markNoEffect = (state: string): void =>
    world.note('no effect', `Agent ${agent} was ${state}.`, agent);
  const { lasting } = world;
  world.lasting = listLastingAfter(lasting, command);
  switch (command.do) {
    case 'set':
      world.set(command.path as string, value ?? 0);
      return mark(`${command.path} = ${String(value)}.`);
    case 'crash':
      return world.alive[agent] ? world.crash(agent) : markNoEffect('already down');
    case 'restart':
      if (world.alive[agent]) return markNoEffect('already running');
      if (command.since !== undefined && world.isKeptDown(agent))
        return markNoEffect('kept down by another crash');
      return world.restart(agent);
    case 'inject':
      if (!world.alive[agent]) return markNoEffect('down, and took no input');
      inject(world, agent);
      return mark(`Injected at agent ${agent}.`, agent);
    case 'act':
      return applyAction(world, command);
    case 'cut':
    case 'isolate':
    case 'slow':
    case 'partition':
      return mark(disrupt(world, command), from < 0 ? agent : from);
    case 'heal':
      if (command.since === undefined) return mark(heal(world, agent, from, to), agent);
      if (world.lasting.length === lasting.length)
        return world.note('no effect', 'It had been restored already.', command.agent);
      return mark(endDisruption(world, command), agent);
    case 'freeze':
    case 'exploit':
    case 'forget':
      // `freeze` and `exploit` are switches, which a value of false turns off.
      return mark(commandLearners(world, command.do, agent, value !== false), agent);
    case 'place':
      return place(world, command);
    case 'drop':
      if (dropMessage(world.queue, command)) return mark('A message was dropped.');
      return world.note('no effect', 'The message to drop was not in flight.');
    case 'delay':
    case 'duplicate': {
      if (!resendMessage(world.queue, command))
        return world.note('no effect', `The message to ${command.do} was not in flight.`);
      if (command.do === 'duplicate') world.transport.duplicated += 1;
      const effect = command.do === 'delay' ? 'is delayed until' : 'will arrive again at';
      return mark(
        `A message from agent ${from} to agent ${to} ${effect} ${command.until?.toFixed(3)} s.`,
        to,
      );
    }
  }
}

/** Cuts, isolates, slows or partitions, and returns the text for the timeline. Doing it twice changes nothing. */
function disrupt(
  world: WorldContext,
  { do: name, agent = -1, from = -1, to = -1, value, groups = [] }: Command,
): string {
  if (name === 'partition') {
    world.links.partition(Int32Array.from(groups));
    return 'The network was partitioned.';
  }
  if (name === 'isolate') {
    world.links.setIsolated(agent, true);
    return `Agent ${agent} was isolated.`;
  }
  // `slow` names either an agent or a link.
  if (from < 0) {
    slowAgent(world, agent, Number(value));
    return `Agent ${agent} was slowed ${Number(value)}×.`;
  }
  setLinkFactor(world, from, to, name === 'cut' ? 0 : Number(value));
  return `${describeLink(from, to)} was ${name === 'cut' ? 'cut' : 'slowed'}.`;
}

/** Ends one disruption. Healing clears more than that, so those that go on are applied again. */
function endDisruption(world: WorldContext, { agent = -1, from = -1, to = -1, since }: Command): string {
  if (agent < 0 && from < 0) world.links.partition(null);
  else heal(world, agent, from, to);
  for (const other of world.lasting) if (other.do !== 'crash') disrupt(world, other);
  return `The disruption from ${since} s ended.`;
}

const describeLink = (from: number, to: number): string => `The link between agent ${from} and agent ${to}`;

function inject({ layers }: WorldContext, agent: number): void {
  for (const { module, state, host, values } of layers) module.inject?.(state, host, values, agent);
}

/** Sets the latency factor in both directions. 0 cuts the link, and 1 restores it. */
function setLinkFactor({ links }: WorldContext, from: number, to: number, factor: number): void {
  links.setFactor(from, to, factor);
  links.setFactor(to, from, factor);
}

/** Slows an agent's links and its work. The factor replaces an earlier one. */
function slowAgent(world: WorldContext, agent: number, factor: number): void {
  const previous = world.links.agentFactors.get(agent) ?? 1;
  if (factor === previous) return;
  world.traits.speed[agent] *= previous / factor;
  world.links.setAgentFactor(agent, factor);
}

/** Restores a link, an agent or the whole network, and returns the text for the timeline. */
function heal(world: WorldContext, agent: number, from: number, to: number): string {
  if (from >= 0) {
    setLinkFactor(world, from, to, 1);
    return `${describeLink(from, to)} was restored.`;
  }
  if (agent >= 0) {
    slowAgent(world, agent, 1);
    world.links.setIsolated(agent, false);
    return `Agent ${agent} is connected and at normal speed again.`;
  }
  for (const slowed of world.links.agentFactors.keys()) slowAgent(world, slowed, 1);
  world.links.healAll();
  return 'All links were restored.';
}

/** Passes a command to one agent's learner, or to all if `agent` is -1. Returns the text for the timeline. */
function commandLearners(world: WorldContext, command: LearnerCommand, agent: number, on: boolean): string {
  const [first, last] = agent < 0 ? [0, world.n - 1] : [agent, agent];
  // `hand` is the hook through which a learner receives these commands.
  for (const { module, state, host, values } of world.layers)
    for (let one = first; one <= last; one++) module.hand?.(state, host, values, command, one, on);
  return `${agent < 0 ? 'All agents' : `Agent ${agent}`}: ${learnerEffect(command, on)}.`;
}

function learnerEffect(command: LearnerCommand, on: boolean): string {
  if (command === 'forget') return 'learned values reset';
  if (command === 'freeze') return on ? 'learning paused' : 'learning resumed';
  return on ? 'exploration off' : 'exploration on';
}

/** Paints one cell of the environment's grid, or several, with the kind in `value`, such as "wall". */
function place(world: WorldContext, { cell = 0, cells = [cell], value }: Command): void {
  const layer = world.layer('environment');
  for (const index of cells)
    layer?.module.place?.(layer.state, layer.host, layer.values, index, String(value));
}
