/** What the timeline shows in advance: a run's commands, and its faults with fixed times. */
import type { RunSpec } from '../../../../../content/schema/document.ts';
import type { DisplaySettings } from '../../../../../content/schema/display.ts';
import { type Command, namesMessage } from '../../../../../engine/contract/command.ts';
import { describeCommand, type FailureOf, withSliderLabel } from '../../../../../document/markers.ts';
import { type Catalog, modulesOf, ownerOf, type ScenarioModule } from '../../../../../document/parameters.ts';
import { describeSwitching, followsSwitch, switchPaths } from '../../../../../document/switches.ts';
import { listFaultPeriods } from './faultTimes.ts';

/** The commands of one drag, over a slider or a grid, are less than this share of the timeline apart. */
const DRAG_GAP = 0.04;

export interface ScheduledItem {
  /** Stays the same when the item is moved. */
  key: string;
  time: number;
  /** When the effect ends, if it is one that can. Infinity if it never does. */
  end?: number;
  /** In the present tense: "Agent 2 crashes". */
  label: string;
  /** The label once it has happened. */
  pastLabel: string;
  /** The run has reached it, and it did nothing. `pastLabel` then says why. */
  hasFailed?: boolean;
  /** One command, or those of one drag. Empty for a fault. */
  commands: readonly Command[];
  /** The command that ends the effect, such as the restart after a crash. */
  closing?: Command;
  fault?: ScenarioModule;
}

/** The command that would end the effect of another, or undefined if none does. */
export function closingCommand(
  { do: name, agent, target, aliases, from, to }: Command,
  time: number,
): Command | undefined {
  const aim = { agent, ...(target && { target }), ...(aliases && { aliases }) };
  if (name === 'crash') return { time, do: 'restart', ...aim };
  if (name === 'partition') return { time, do: 'heal' };
  if (name !== 'isolate' && name !== 'slow' && name !== 'cut') return undefined;
  return from === undefined ? { time, do: 'heal', ...aim } : { time, do: 'heal', from, to };
}

/** A message is identified by its arrival time, so a command that names one cannot move. */
export const isMovable = ({ commands }: ScheduledItem): boolean => !commands.some(namesMessage);

/** Equal for commands of the same kind on the same agent or link. A link's direction does not count. */
const targetKey = ({ do: name, agent, from = -1, to = -1 }: Command): string =>
  [name, agent, Math.min(from, to), Math.max(from, to)].join();

const HEAL_ALL_KEY = targetKey({ time: 0, do: 'heal' });

/** The commands of one item. */
type Group = Pick<ScheduledItem, 'end' | 'closing'> & { commands: Command[] };

/** The effects that have not ended yet, by the `targetKey` of the command that would end each. */
type OpenEffects = Map<string, Group>;

/** Ends the effects that a command undoes. Returns whether it is the closing command of one, and so no item itself. */
function endEffects(open: OpenEffects, command: Command): boolean {
  const key = targetKey(command);
  const closed = open.get(key);
  if (closed) {
    closed.end = command.time;
    closed.closing = command;
    open.delete(key);
  }
  // Healing the whole network also ends every cut, isolation and slowdown.
  if (key === HEAL_ALL_KEY)
    for (const [otherKey, group] of open) {
      if (group.commands[0].do === 'crash') continue;
      group.end = command.time;
      open.delete(otherKey);
    }
  return closed !== undefined;
}

/** Starts a group. If the command's effect lasts, such as a crash, it is added to the open ones. */
function startGroup(open: OpenEffects, command: Command): Group {
  const closing = closingCommand(command, Infinity);
  const group: Group = { commands: [command], end: closing?.time };
  if (!closing) return group;
  // A partition or slowdown replaces an earlier one.
  const earlier = open.get(targetKey(closing));
  const canReplace = command.do === 'partition' || command.do === 'slow';
  if (canReplace && earlier?.commands[0].do === command.do) earlier.end = command.time;
  open.set(targetKey(closing), group);
  return group;
}

/** Whether a command comes from the same drag, over a slider or a grid, as the last one of a group. */
function continuesDrag({ commands }: Group, command: Command, gap: number): boolean {
  if (command.do !== 'set' && command.do !== 'place') return false;
  const previous = commands[commands.length - 1];
  return previous.do === command.do && previous.path === command.path && command.time - previous.time <= gap;
}

/** Merges the commands of a drag, and pairs each lasting command with the one that ends it. */
function groupCommands(commands: readonly Command[], gap: number, display?: DisplaySettings): Group[] {
  const groups: Group[] = [];
  const open: OpenEffects = new Map();
  for (const command of commands) {
    const isClosing = endEffects(open, command);
    if (isClosing) continue;
    const latest = groups.at(-1);
    const isPartOfSwitch = followsSwitch(display, command, latest?.commands.at(-1));
    if (latest && (isPartOfSwitch || continuesDrag(latest, command, gap))) latest.commands.push(command);
    else groups.push(startGroup(open, command));
  }
  return groups;
}

export interface Schedule {
  /** In order of time. */
  items: ScheduledItem[];
  /** The labels of faults whose times are random, and so cannot be shown in advance. */
  randomFaults: string[];
}

/** Lists a run's items. `horizon` is the length of the timeline in seconds. */
export function readSchedule(
  catalog: Catalog,
  run: RunSpec,
  horizon: number,
  name: (agent: number) => string,
  display?: DisplaySettings,
  failureOf?: FailureOf,
): Schedule {
  const sorted = run.commands.toSorted((a, b) => a.time - b.time);
  const items: Omit<ScheduledItem, 'key'>[] = groupCommands(sorted, DRAG_GAP * horizon, display).map(
    (group) => {
      const command = group.commands[group.commands.length - 1];
      const switching = describeSwitching(display, group.commands.findLast(({ path }) => path) ?? command);
      const describe = (tense: 'past' | 'present'): string =>
        switching ??
        withSliderLabel(describeCommand(catalog, run.scenario, command, name, tense), command, display);
      const failure = failureOf?.(command);
      return {
        ...group,
        time: command.time,
        label: describe('present'),
        pastLabel: failure ?? describe('past'),
        ...(failure && { hasFailed: true }),
      };
    },
  );
  const randomFaults: string[] = [];
  for (const fault of modulesOf(catalog, run.scenario)) {
    // A fault behind a switch is marked by the commands that switch it.
    if (switchPaths(display).some((path) => ownerOf(path) === fault.path)) continue;
    const { label } = fault.description;
    // Null if the times are random, and empty for a module that is not a scheduled fault.
    const periods = listFaultPeriods(fault, run, horizon);
    if (!periods) randomFaults.push(label);
    for (const period of periods ?? [])
      items.push({ ...period, label, pastLabel: label, commands: [], fault });
  }
  // A key is the label and its number among the items with that label.
  const counts = new Map<string, number>();
  const keyed = items.map((item) => {
    counts.set(item.label, (counts.get(item.label) ?? 0) + 1);
    return { ...item, key: `${item.label} ${counts.get(item.label)}` };
  });
  return { items: keyed.sort((a, b) => a.time - b.time), randomFaults };
}

/** Groups the items that are less than `gap` seconds after the first of their group. */
export function clusterItems(items: readonly ScheduledItem[], gap: number): ScheduledItem[][] {
  const clusters: ScheduledItem[][] = [];
  for (const item of items) {
    const latest = clusters.at(-1);
    if (latest && item.time - latest[0].time < gap) latest.push(item);
    else clusters.push([item]);
  }
  return clusters;
}
