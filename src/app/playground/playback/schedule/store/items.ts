/** What the timeline shows in advance: a run's commands, and its faults with fixed times. */
import type { RunSpec } from '../../../../../content/schema/document.ts';
import type { DisplaySettings } from '../../../../../content/schema/display.ts';
import { type Command, namesMessage } from '../../../../../engine/contract/command.ts';
import { aimOf, CLOSED_BY, closes, locateEnded } from '../../../../../engine/contract/lasting.ts';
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
  { do: name, time: since, agent, target, aliases, role, from, to }: Command,
  time: number,
): Command | undefined {
  const closing = CLOSED_BY[name];
  const aim =
    from === undefined
      ? agent !== undefined && {
          agent,
          ...(target && { target }),
          ...(aliases && { aliases }),
          ...(role && { role }),
        }
      : { from, to };
  return closing && { time, do: closing, ...aim, since, ends: name };
}

/** A message is identified by its arrival time, so a command that names one cannot move. */
export const isMovable = ({ commands }: ScheduledItem): boolean => !commands.some(namesMessage);

/** The commands of one item. */
type Group = Pick<ScheduledItem, 'end' | 'closing'> & { commands: Command[] };

/** Ends the `open` groups that a command undoes, and returns them. */
function endEffects(open: Set<Group>, command: Command): Group[] {
  const groups = [...open];
  const ended = locateEnded(
    groups.map(({ commands }) => commands[0]),
    command,
  ).map((index) => groups[index]);
  for (const group of ended) {
    group.end = command.time;
    open.delete(group);
  }
  return ended;
}

/**
 * The group with which a command is moved and removed. A scheduled end belongs to its start, even if that effect was ended
 * earlier. A Recover that ends several effects, or one with a scheduled end, belongs to none.
 */
function findClosed(
  groups: readonly Group[],
  ended: readonly Group[],
  scheduledEnds: readonly Command[],
  command: Command,
): Group | undefined {
  const isClosed = ({ commands, closing }: Group): boolean => !closing && closes(command, commands[0]);
  if (command.since !== undefined) return groups.findLast(isClosed);
  const [only, ...others] = ended.filter(isClosed);
  if (!only || others.length > 0) return undefined;
  return scheduledEnds.some((end) => closes(end, only.commands[0])) ? undefined : only;
}

/** A partition or slowdown replaces an earlier one, which comes back only if the later one has an end of its own. */
function endReplaced(groups: readonly Group[]): void {
  const nextStarts = new Map<string, number>();
  for (const group of groups.toReversed()) {
    const [command] = group.commands;
    if (command.do !== 'partition' && command.do !== 'slow') continue;
    const key = `${command.do} ${aimOf(command)}`;
    group.end = Math.min(group.end ?? Infinity, nextStarts.get(key) ?? Infinity);
    if (group.closing?.since === undefined) nextStarts.set(key, command.time);
  }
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
  const open = new Set<Group>();
  const scheduledEnds = commands.filter(({ since }) => since !== undefined);
  for (const command of commands) {
    const closed = findClosed(groups, endEffects(open, command), scheduledEnds, command);
    if (closed) {
      closed.closing = command;
      continue;
    }
    const latest = groups.at(-1);
    const isPartOfSwitch = followsSwitch(display, command, latest?.commands.at(-1));
    if (latest && (isPartOfSwitch || continuesDrag(latest, command, gap))) latest.commands.push(command);
    else if (CLOSED_BY[command.do]) {
      const group = { commands: [command], end: Infinity };
      groups.push(group);
      open.add(group);
    } else groups.push({ commands: [command] });
  }
  endReplaced(groups);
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
