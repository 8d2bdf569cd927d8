import type { RunSpec } from '../../../../../content/schema/document.ts';
import { defaultsOf } from '../../../../../engine/contract/params.ts';
import { type ScenarioModule, ownerOf } from '../../../../../document/parameters.ts';

/** A denser schedule is no longer legible on a timeline. */
const MAX_OCCURRENCES = 100;

export interface Period {
  time: number;
  /** Infinity if the fault is permanent. */
  end: number;
}

/** A period in which a fault's parameters do not change. */
interface Setting extends Period {
  values: Record<string, unknown>;
}

function listSettings({ path, choice, description }: ScenarioModule, { commands }: RunSpec): Setting[] {
  const settings: Setting[] = [
    { time: 0, end: Infinity, values: { ...defaultsOf(description.params), ...choice } },
  ];
  for (const { time, path: changed = '', value } of commands) {
    if (ownerOf(changed) !== path) continue;
    const last = settings[settings.length - 1];
    last.end = time;
    settings.push({
      time,
      end: Infinity,
      values: { ...last.values, [changed.slice(path.length + 1)]: value },
    });
  }
  return settings;
}

/** When a timer that is set at `from` fires, if each setting moves it to `dueAt`. */
function firingTime(settings: Setting[], from: number, dueAt: (setting: Setting) => number): number {
  const setting = settings.find((one) => from < one.end && dueAt(one) <= one.end);
  return setting ? Math.max(from, setting.time, dueAt(setting)) : Infinity;
}

/** The parts of a period in which the fault is enabled. */
function enabledParts(settings: Setting[], period: Period): Period[] {
  const parts: Period[] = [];
  for (const setting of settings) {
    const time = Math.max(period.time, setting.time);
    const end = Math.min(period.end, setting.end);
    if (setting.values.enabled === false || time >= end) continue;
    const last = parts.at(-1);
    if (last?.end === time) last.end = end;
    else parts.push({ time, end });
  }
  return parts;
}

/** For `untilSeconds` and `lastsSeconds`, 0 means no limit. */
const limitOf = (seconds: unknown): number => Number(seconds) || Infinity;

/**
 * When a fault will occur: its first occurrence, and later ones up to `until`. Returns null if its times are
 * random, and an empty list if it has no schedule. This mirrors engine/modules/faults/schedule/timing.ts.
 */
export function listFaultPeriods(fault: ScenarioModule, run: RunSpec, until: number): Period[] | null {
  const { timing } = fault.description;
  if (!timing) return [];
  const settings = listSettings(fault, run);
  const { law: schedule, withinSeconds, atSeconds, each } = settings[0].values;
  const hasRandomStart = schedule === 'once' && Number(withinSeconds) > 0;
  if (schedule === 'random' || hasRandomStart) return null;
  // With `each`, the interval holds for each agent, so the whole system has faults more often.
  const rate = each ? run.scenario.agents : 1;
  const nextStart = (from: number, intervals: number): number =>
    firingTime(settings, from, ({ time, values }) => {
      const due = Math.max(time, from + (intervals * Number(values.betweenSeconds)) / rate);
      return due < limitOf(values.untilSeconds) ? due : Infinity;
    });
  const endOf = (start: number): number =>
    firingTime(settings, start, ({ values }) =>
      Math.min(limitOf(values.untilSeconds), start + limitOf(values.lastsSeconds)),
    );
  const periods: Period[] = [];
  let time = nextStart(Number(atSeconds), 0);
  do {
    const end = endOf(time);
    periods.push({ time, end });
    if (schedule === 'once') break;
    time = nextStart(timing === 'start-to-start' ? time : end, 1);
  } while (time <= until && periods.length < MAX_OCCURRENCES);
  return periods.flatMap((period) => enabledParts(settings, period));
}
