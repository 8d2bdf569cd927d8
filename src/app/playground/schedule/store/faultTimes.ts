import type { RunSpec } from '../../../../content/documents/document.ts';
import { type ScenarioModule, ownerOf } from '../../store/parameters.ts';

/** A denser schedule is no longer legible on a timeline. */
const MAX_OCCURRENCES = 100;

export interface Period {
  time: number;
  /** Infinity if the fault is permanent. */
  end: number;
}

/** Reads a fault's parameter at a time, with the live changes made before it. */
function createReader({ path, choice, description }: ScenarioModule, { commands }: RunSpec) {
  const changes = commands.filter((command) => ownerOf(command.path ?? '') === path);
  return (key: string, time = 0): unknown => {
    const latest = changes.findLast((command) => command.path === `${path}.${key}` && command.time < time);
    return latest?.value ?? choice[key] ?? description.params[key]?.default;
  };
}

/**
 * When a fault will occur: its first occurrence, and later ones up to `until`. Returns null if its times are
 * random, and an empty list if it has no schedule. This mirrors engine/modules/faults/schedule/timing.ts.
 */
export function listFaultPeriods(fault: ScenarioModule, run: RunSpec, until: number): Period[] | null {
  const { timing } = fault.description;
  if (!timing) return [];
  const read = createReader(fault, run);
  const schedule = read('law');
  const hasRandomStart = schedule === 'once' && Number(read('withinSeconds')) > 0;
  if (schedule === 'random' || hasRandomStart) return null;
  const periods: Period[] = [];
  let time = Number(read('atSeconds'));
  do {
    // For `untilSeconds` and `lastsSeconds`, 0 means no limit.
    const stopTime = Number(read('untilSeconds', time)) || Infinity;
    if (time >= stopTime) break;
    const duration = Number(read('lastsSeconds', time)) || Infinity;
    const end = Math.min(stopTime, time + duration);
    periods.push({ time, end });
    if (schedule === 'once') break;
    const from = timing === 'start-to-start' ? time : end;
    const interval = Number(read('betweenSeconds', from));
    // With `each`, the interval holds for each agent, so the whole system has faults more often.
    time = from + (read('each') ? interval / run.scenario.agents : interval);
  } while (time <= until && periods.length < MAX_OCCURRENCES);
  return periods;
}
