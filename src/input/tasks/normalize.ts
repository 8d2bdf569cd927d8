/**
 * Converts a user's file of tasks to the JSON that the engine reads. A task has steps, which may need other steps:
 *
 *   {"tasks": [{"name": "Report", "steps": [{"id": "search"}, {"id": "write", "needs": ["search"]}]}]}
 */
import { atOnce } from '../../engine/contract/resumable.ts';
import { isObject, type JsonObject, rejectValue } from '../../engine/contract/values.ts';
import { givenTasks } from '../../engine/modules/tasks/given.ts';
import { STEP_KEYS } from '../../engine/modules/tasks/read/taskList.ts';
import { columnKey } from '../delimited.ts';
import { expectList, expectObject, parseJson } from '../json.ts';
import { type ImportReport, listSome, quote } from '../report.ts';
import { readPlanCraft } from './planCraft.ts';
import { readWfCommons } from './wfCommons.ts';

const NEEDS_ALIASES = ['dependson', 'dependencies', 'deps', 'requires', 'parents', 'after'];
const MAX_REPORTED_KEYS = 20;

/** Recognizes the task formats in parsed JSON. */
export function detectTaskFormat(json: unknown): 'Task list' | 'PlanCraft' | 'WfCommons' | null {
  if (Array.isArray(json) && isObject(json[0])) {
    if ('optimal_path' in json[0]) return 'PlanCraft';
    return Array.isArray(json[0].steps) ? 'Task list' : null;
  }
  if (!isObject(json)) return null;
  if ('tasks' in json) return 'Task list';
  if ('instances' in json) return 'PlanCraft';
  return isObject(json.workflow) ? 'WfCommons' : null;
}

/** Adds a warning, unless one about the same subject was added before. */
type WarnOnce = (subject: string, warning: string) => void;

/** The known keys of an object, in the engine's spelling. Other keys get a warning. */
function pickKeys(value: unknown, path: string, known: readonly string[], warnOfKey: WarnOnce): JsonObject {
  const object = expectObject(value, path);
  const picked: JsonObject = {};
  for (const [written, item] of Object.entries(object)) {
    // `columnKey` normalizes the spelling, so that "depends_on" becomes "dependson".
    const key = NEEDS_ALIASES.includes(columnKey(written)) ? 'needs' : columnKey(written);
    const isSecondSpelling = key !== written && (key in object || key in picked);
    if (known.includes(key) && !isSecondSpelling) picked[key] = item;
    else
      warnOfKey(
        written,
        `Ignored unknown key ${quote(written)} (first in ${path}); expected ${known.join(', ')}.`,
      );
  }
  return picked;
}

/** Replaces the ids and names of steps in each list of `needs` with their positions. */
function resolveNeeds(steps: readonly JsonObject[], path: string): void {
  const positions = new Map<string, number>();
  for (const key of ['name', 'id'])
    for (const [k, { [key]: label }] of steps.entries())
      if (typeof label === 'string' || typeof label === 'number') positions.set(String(label), k);
  const isNumbered = steps.some(
    ({ id }) => typeof id === 'number' || (typeof id === 'string' && /^\d+$/.test(id)),
  );
  // Where the ids start from 1, only a position can be 0.
  const needsPosition =
    !positions.has('0') && steps.some(({ needs }) => Array.isArray(needs) && needs.includes(0));
  for (const [k, step] of steps.entries()) {
    if (!Array.isArray(step.needs)) continue;
    step.needs = step.needs.map((need: unknown) => {
      if (typeof need === 'string') return positions.get(need) ?? need;
      if (typeof need !== 'number' || !isNumbered || needsPosition) return need;
      return positions.get(String(need)) ?? rejectValue(`${path}[${k}].needs`, need, 'the id of a step');
    });
  }
}

function readTaskList(json: unknown, report: ImportReport): JsonObject[] {
  const reported = new Set<string>();
  const warnOfKey: WarnOnce = (key, warning) => {
    if (!reported.has(key) && reported.size < MAX_REPORTED_KEYS) report.warnings.push(warning);
    reported.add(key);
  };
  const tasks = Array.isArray(json) ? json : pickKeys(json, 'the file', ['tasks'], warnOfKey).tasks;
  return expectList(tasks, 'tasks').map((value, i) => {
    const task = pickKeys(value, `tasks[${i}]`, ['name', 'steps'], warnOfKey);
    const path = `tasks[${i}].steps`;
    if (task.steps === undefined) {
      const keys = listSome(Object.keys(value as JsonObject).map(quote)) || 'none';
      throw new RangeError(`${path}: missing; expected a list under "steps" (keys found: ${keys})`);
    }
    const steps = expectList(task.steps, path).map((step, k) =>
      pickKeys(step, `${path}[${k}]`, [...STEP_KEYS, 'id', 'name'], warnOfKey),
    );
    resolveNeeds(steps, path);
    return { ...task, steps };
  });
}

function readTasks(json: unknown, report: ImportReport): JsonObject[] {
  if (report.format === 'PlanCraft') return readPlanCraft(isObject(json) ? json.instances : json);
  if (report.format === 'WfCommons') return [readWfCommons(expectObject(json, 'the file'))];
  return readTaskList(json, report);
}

/** Converts a task list, PlanCraft file or WfCommons workflow to the engine's task list. */
export function normalizeTasks(text: string, report: ImportReport): string {
  const json = parseJson(text);
  report.format = detectTaskFormat(json) ?? 'Task list';
  const normalized = JSON.stringify({ tasks: readTasks(json, report) });
  const tasks = atOnce(givenTasks.read(normalized));
  report.counts = { tasks: tasks.length, steps: tasks.reduce((sum, { steps }) => sum + steps.length, 0) };
  return normalized;
}
