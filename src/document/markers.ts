/** The labelled markers on the timeline and the charts, for the user's commands and for the events of a run. */
import { groups as groupBy } from 'd3';
import type { RunSpec } from '../content/schema/document.ts';
import type { DisplaySettings } from '../content/schema/display.ts';
import type { ActionInfo } from '../engine/contract/action.ts';
import type { Command } from '../engine/contract/command.ts';
import type { Note } from '../engine/contract/frame.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { formatParamValue } from './quantity.ts';
import { type Catalog, findParameter, modulesOf } from './parameters.ts';
import { describeSwitching, followsSwitch } from './switches.ts';
import { findGivenName } from './settingNames.ts';

export interface Marker {
  time: number;
  /** The end of a period, or Infinity while it lasts. */
  end?: number;
  label: string;
}

/** Why a command did nothing in the run on screen, if so. */
export type FailureOf = (command: Command) => string | undefined;

type AgentName = (agent: number) => string;
export type Tense = 'past' | 'present';

/** "times out", "gets skill 0.2". */
function describeModuleAction(catalog: Catalog, scenario: Scenario, command: Command): string | undefined {
  const matches = ({ id, injects }: ActionInfo): boolean =>
    command.do === 'inject' ? injects === true : id === command.action;
  const action = modulesOf(catalog, scenario)
    .flatMap(({ description }) => description.actions ?? [])
    .find(matches);
  if (!action?.value || command.value === undefined) return action?.event;
  return `${action.event} ${formatParamValue(action.value, command.value)}`;
}

/** Compared designs have their own names for a command's agent. It keeps the one under which the user chose it. */
export const nameAsChosen = ({ target, aliases }: Command, nameInRun: string): string =>
  target !== undefined && aliases?.includes(nameInRun) ? target : nameInRun;

/** A command's label on the timeline and the charts, such as "Agent 2 crashed" or "Fanout: 3". */
export function describeCommand(
  catalog: Catalog,
  scenario: Scenario,
  command: Command,
  name: AgentName = (agent) => command.target ?? `Agent ${agent}`,
  tense: Tense = 'past',
): string {
  const { agent, from, to = 0, path = '', value = '' } = command;
  const param = findParameter(catalog, scenario, path)?.param;
  const link = from === undefined ? undefined : `Link ${name(from)} – ${name(to)}`;
  const subject =
    agent === undefined
      ? (link ?? 'All agents')
      : command.role
        ? 'The leader'
        : nameAsChosen(command, name(agent));
  if (command.do === 'act' || command.do === 'inject')
    return `${subject} ${describeModuleAction(catalog, scenario, command) ?? command.action ?? 'gets new input'}`;
  const verb = (past: string, present: string): string => (tense === 'past' ? past : present);
  const labels: Record<string, string> = {
    set: param ? `${param.label}: ${formatParamValue(param, value)}` : path,
    crash: `${subject} ${verb('crashed', 'crashes')}`,
    restart: `${subject} ${verb('recovered', 'recovers')}`,
    cut: `${subject} ${verb('cut', 'is cut')}`,
    isolate: `${subject} ${verb('isolated', 'is isolated')}`,
    slow: `${subject} ${verb('slowed', 'slows down')}`,
    heal:
      agent === undefined && !link
        ? verb('Network healed', 'Network heals')
        : `${subject} ${verb('restored', 'is restored')}`,
    partition: verb('Network partitioned', 'Network is partitioned'),
    drop: 'Message dropped',
    delay: 'Message delayed',
    duplicate: 'Message duplicated',
    place: 'Grid edited',
    freeze: `${subject}: learning ${value === false ? 'on' : 'off'}`,
    exploit: `${subject}: exploration ${value === false ? 'on' : 'off'}`,
    forget: `${subject}: learning reset`,
  };
  return labels[command.do];
}

/** Names a parameter as its slider does, in a text such as "Fanout = 3" or "Fanout: 3". */
export function withSliderLabel(
  text: string,
  { path = '' }: { path?: string },
  display?: DisplaySettings,
): string {
  const label = findGivenName(display, path);
  const setting = text.replace(/^(\S+)\sagents?$/, 'Agents = $1');
  return label ? setting.replace(/^.+?(?= = |: (?!.* = ))/, () => label) : text;
}

/** Dragging a slider sends many commands. Those less than `gap` seconds apart are represented by the last. */
export function mergeDrags(commands: readonly Command[], gap: number): Command[] {
  return commands.filter(({ path, time }, index) => {
    const next = commands.at(index + 1);
    return path === undefined || next?.path !== path || next.time - time > gap;
  });
}

export function markersOf(
  catalog: Catalog,
  { scenario, commands }: RunSpec,
  gap: number,
  name?: AgentName,
  display?: DisplaySettings,
  failureOf?: FailureOf,
): Marker[] {
  const marked = commands.filter((command, i) => !followsSwitch(display, command, commands[i - 1]));
  return mergeDrags(marked, gap).map((command) => ({
    time: command.time,
    label:
      failureOf?.(command) ??
      describeSwitching(display, command) ??
      withSliderLabel(describeCommand(catalog, scenario, command, name), command, display),
  }));
}

/**
 * Markers for the events of some kinds. Simultaneous events of one kind share a marker ("20 agents crashed"),
 * and a period lasts until the next event of its kind.
 */
export function eventMarkers(notes: readonly Note[], kinds: readonly string[]): Marker[] {
  const groups = groupBy(
    notes.filter(({ kind }) => kinds.includes(kind)),
    ({ kind, time }) => `${kind} ${time}`,
  );
  const markers: Marker[] = [];
  const openPeriods = new Map<string, Marker>();
  for (const [, [{ kind, time, text, period: subject }, ...others]] of groups) {
    const period = openPeriods.get(kind);
    if (period) {
      period.end = time;
      openPeriods.delete(kind);
      continue;
    }
    // "Agent 3 crashed." stands for all of its group as "20 agents crashed".
    const label =
      others.length > 0 ? text.replace(/^Agent \d+(?= \w+ed\b)/, `${others.length + 1} agents`) : text;
    const marker = subject
      ? { time, end: Infinity, label: subject }
      : { time, label: label.replace(/\.$/, '') };
    if (subject) openPeriods.set(kind, marker);
    markers.push(marker);
  }
  return markers;
}

/** What the modules reported, without warnings and without the echoes of commands, which have their own markers. */
export function timelineNotes(notes: readonly Note[], commands: readonly Command[]): Note[] {
  const commandTimes = new Set(commands.map(({ time }) => time));
  // A note that a command had "no effect" stays, since the command's marker may be too narrow to say so.
  return notes.filter(
    ({ kind, tone, time }) =>
      kind === 'no effect' || (kind !== 'caution' && tone !== 'command' && !commandTimes.has(time)),
  );
}
