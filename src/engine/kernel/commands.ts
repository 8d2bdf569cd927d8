import type { Command, LearnerCommand } from '../contract/command.ts';
import { checkValue, show } from '../contract/values.ts';
import { dropMessage, resendMessage } from './transport/inFlight.ts';
import { adjacent } from '../contract/graph.ts';
import { applyAction, validateAction } from './actions.ts';
import type { WorldContext } from './worldContext.ts';

/** Validates a `place` command. The module decides later whether that cell may change. */
function validatePlace(world: WorldContext, { cell, cells, value: kind }: Command): string | null {
  const layer = world.layer('environment');
  const board = layer?.module.place && layer.module.board?.(layer.state, layer.host, layer.values);
  if (!board) return 'command.do: place; this scenario has no editable grid';
  const { placeable } = board;
  const count = board.cells.length;
  const isCell = (index = -1): boolean => Number.isInteger(index) && index >= 0 && index < count;
  if (cells === undefined) {
    if (!isCell(cell)) return `command.cell: ${show(cell)}; expected the number of a cell, 0 to ${count - 1}`;
  } else if (!Array.isArray(cells) || cells.length === 0 || cells.length > count || !cells.every(isCell))
    return `command.cells: ${show(cells)}; expected 1 to ${count} numbers of cells, each 0 to ${count - 1}`;
  return typeof kind === 'string' && placeable.includes(kind)
    ? null
    : `command.value: ${show(kind)}; expected ${placeable.join(', ')}`;
}

/** Applies a valid `place` command. */
function place(world: WorldContext, { cell = 0, cells = [cell], value }: Command): void {
  const layer = world.layer('environment');
  for (const index of cells)
    layer?.module.place?.(layer.state, layer.host, layer.values, index, String(value));
}

/** Returns null if a command is valid here, or a message with the field, its value and what was expected. */
export function validateCommand(world: WorldContext, command: Command): string | null {
  if (typeof command !== 'object' || command === null) return `command: ${show(command)}; expected an object`;
  if (typeof command.time !== 'number' || !(command.time >= 0) || command.time === Infinity)
    return `command.time: ${show(command.time)}; expected simulated seconds, 0 or more`;
  switch (command.do) {
    case 'crash':
    case 'restart':
    case 'inject':
    case 'isolate':
      return validateAgent(world, command);
    case 'act':
      return validateAgent(world, command) ?? validateAction(world, command);
    case 'heal':
      return validateHeal(world, command);
    case 'slow':
      return validateSlow(world, command);
    case 'cut':
      return validateLink(world, command);
    case 'partition':
      return validatePartition(world, command);
    case 'delay':
    case 'duplicate':
      return validateResend(world, command);
    case 'drop':
      return validateDrop(world, command);
    case 'freeze':
    case 'exploit':
    case 'forget':
      return validateLearnerCommand(world, command);
    case 'place':
      return validatePlace(world, command);
    case 'set':
      return validateSet(world, command);
    default:
      return `command.do: ${show(command.do)}; expected set, crash, restart, inject, act, cut, isolate, heal, slow, partition, drop, delay, duplicate, place, freeze, exploit or forget`;
  }
}

function validateAgent(
  world: WorldContext,
  command: Command,
  key: 'agent' | 'from' | 'to' = 'agent',
): string | null {
  const value = command[key];
  return value !== undefined && Number.isInteger(value) && value >= 0 && value < world.n
    ? null
    : `command.${key}: ${show(value)}; expected the number of an agent, 0 to ${world.n - 1}`;
}

const validateEnds = (world: WorldContext, command: Command): string | null =>
  validateAgent(world, command, 'from') ?? validateAgent(world, command, 'to');

/** `heal` and `slow` apply to a link if they have `from`. */
const targetsAgent = ({ from, agent }: Command): boolean => from === undefined && agent !== undefined;

function validateHeal(world: WorldContext, command: Command): string | null {
  if (targetsAgent(command)) return validateAgent(world, command);
  const healsAll = command.from === undefined && command.to === undefined;
  return healsAll ? null : validateEnds(world, command);
}

function validateSlow(world: WorldContext, command: Command): string | null {
  if (typeof command.value !== 'number' || !(command.value > 0) || command.value > 1e6)
    return `command.value: ${show(command.value)}; expected a latency factor above 0 and at most 1000000`;
  return targetsAgent(command) ? validateAgent(world, command) : validateLink(world, command);
}

function validatePartition(world: WorldContext, { groups }: Command): string | null {
  const isGroup = (group: number): boolean => Number.isInteger(group) && group >= 0 && group < 65536;
  return Array.isArray(groups) && groups.length === world.n && groups.every(isGroup)
    ? null
    : `command.groups: expected ${world.n} whole numbers, one group per agent`;
}

function validateResend(world: WorldContext, command: Command): string | null {
  if (!Number.isFinite(command.until) || Number(command.until) < command.time)
    return `command.until: ${show(command.until)}; expected an arrival time of at least ${command.time} s`;
  return validateArrival(command) ?? validateEnds(world, command);
}

/** The message is identified by its ends and its arrival time, or else by its serial number. */
function validateDrop(world: WorldContext, command: Command): string | null {
  if (command.from !== undefined) return validateArrival(command) ?? validateEnds(world, command);
  return Number.isSafeInteger(command.message)
    ? null
    : `command.message: ${show(command.message)}; expected the serial number of a message`;
}

function validateArrival({ value, message = 0 }: Command): string | null {
  if (typeof value !== 'number')
    return `command.value: ${show(value)}; expected the arrival time of a message`;
  return Number.isInteger(message) ? null : `command.message: ${show(message)}; expected a whole number`;
}

function validateLearnerCommand(world: WorldContext, command: Command): string | null {
  if (!world.layers.some(({ module }) => module.hand))
    return `command.do: ${command.do}; this scenario has no reinforcement learner`;
  if (command.value !== undefined && typeof command.value !== 'boolean')
    return `command.value: ${show(command.value)}; expected true or false`;
  return command.agent === undefined ? null : validateAgent(world, command);
}

function validateLink(world: WorldContext, command: Command): string | null {
  const problem = validateEnds(world, command);
  if (problem !== null) return problem;
  const { from = 0, to = 0 } = command;
  return adjacent(world.graph, from, to)
    ? null
    : `command.to: ${to} is not a neighbour of ${from}; expected a link of the topology`;
}

function validateSet(world: WorldContext, { path, value }: Command): string | null {
  const dot = typeof path === 'string' ? path.lastIndexOf('.') : -1;
  if (typeof path !== 'string' || dot < 0)
    return `command.path: ${show(path)}; expected a parameter such as "protocol.fanout"`;
  const owner = path.slice(0, dot);
  const key = path.slice(dot + 1);
  const entry = owner === 'network' ? world.wire.network : world.layer(owner)?.module;
  if (!entry) return `command.path: ${path}; this scenario has no ${owner}`;
  const param = Object.hasOwn(entry.params, key) ? entry.params[key] : undefined;
  if (!param) return `command.path: ${path}; ${entry.id} has no parameter "${key}"`;
  if (!param.live)
    return `command.path: ${path} takes effect only from the next restart; expected a live parameter`;
  return checkValue(param, value, `command.value (${path})`);
}

/** Applies a command that passed `validateCommand`, and marks it on the timeline. */
export function applyCommand(world: WorldContext, command: Command): void {
  const { agent = -1, from = -1, to = -1, value } = command;
  const mark = (text: string, subject = -1): void =>
    world.note(command.do, text, subject < 0 ? undefined : subject, 'command');
  switch (command.do) {
    case 'set':
      world.set(command.path as string, value ?? 0);
      return mark(`${command.path} = ${String(value)}.`);
    case 'crash':
      return world.crash(agent);
    case 'restart':
      return world.restart(agent);
    case 'inject':
      if (world.alive[agent]) inject(world, agent);
      return mark(`Injected at agent ${agent}.`, agent);
    case 'act':
      return applyAction(world, command);
    case 'cut':
      setLinkFactor(world, from, to, 0);
      return mark(`${describeLink(from, to)} was cut.`, from);
    case 'isolate':
      world.links.setIsolated(agent, true);
      return mark(`Agent ${agent} was isolated.`, agent);
    case 'slow':
      if (from < 0) {
        slowAgent(world, agent, Number(value));
        return mark(`Agent ${agent} was slowed ${Number(value)}×.`, agent);
      }
      setLinkFactor(world, from, to, Number(value));
      return mark(`${describeLink(from, to)} was slowed.`, from);
    case 'heal':
      return mark(heal(world, agent, from, to), agent);
    case 'partition':
      world.links.partition(Int32Array.from(command.groups ?? []));
      return mark('The network was partitioned.');
    case 'freeze':
    case 'exploit':
    case 'forget':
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
      if (command.do === 'duplicate') world.wire.duplicated += 1;
      const effect = command.do === 'delay' ? 'is delayed until' : 'will arrive again at';
      return mark(
        `A message from agent ${from} to agent ${to} ${effect} ${command.until?.toFixed(3)} s.`,
        to,
      );
    }
  }
}

const describeLink = (from: number, to: number): string => `The link between agent ${from} and agent ${to}`;

function inject({ layers }: WorldContext, agent: number): void {
  for (const { module, state, host, values } of layers) module.inject?.(state, host, values, agent);
}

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
  for (const { module, state, host, values } of world.layers)
    for (let one = first; one <= last; one++) module.hand?.(state, host, values, command, one, on);
  return `${agent < 0 ? 'All agents' : `Agent ${agent}`}: ${learnerEffect(command, on)}.`;
}

function learnerEffect(command: LearnerCommand, on: boolean): string {
  if (command === 'forget') return 'learned values reset';
  if (command === 'freeze') return on ? 'learning paused' : 'learning resumed';
  return on ? 'exploration off' : 'exploration on';
}
