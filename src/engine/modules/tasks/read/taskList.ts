import { errorText, show } from '../../../contract/values.ts';
import type { Step } from '../../../contract/task.ts';
import { isPauseDue, type Resumable } from '../../../contract/resumable.ts';
import { readJson } from '../../../parsing/json.ts';

/** A task read from a file. */
export interface WrittenTask {
  name: string;
  steps: readonly Step[];
}

const MAX_TASKS = 10_000;
const MAX_STEPS = 5_000;

const STEP_DEFAULTS = { skill: 0, difficulty: 0.45, work: 1, tools: 4, evidence: 1 };

/** The keys that a step may have. */
export const STEP_KEYS: readonly string[] = ['needs', ...Object.keys(STEP_DEFAULTS)];

/** The minimum and maximum of each numeric field. */
const STEP_RANGES: Record<keyof typeof STEP_DEFAULTS, readonly [number, number]> = {
  skill: [0, 1000],
  difficulty: [0, 10],
  work: [0.001, 1e6],
  tools: [1, 1000],
  evidence: [0, 1e6],
};

/**
 * Reads tasks from JSON: `{"tasks": [{"name": "soup", "steps": [{}, {"needs": [0], "difficulty": 0.6}]}]}`. A
 * step may set `needs` (step indices, in any order), `skill`, `difficulty`, `work` (in turns), `tools` and
 * `evidence`. Steps are returned in topological order. Throws a RangeError that names the task, step and
 * field, the value and what was expected.
 */
export function* readTaskList(text: string): Resumable<WrittenTask[]> {
  let json: unknown;
  try {
    json = yield* readJson(text);
  } catch (error) {
    throw new RangeError(`tasks: no JSON: ${errorText(error)}`, { cause: error });
  }
  const list = (json as { tasks?: unknown } | null)?.tasks;
  if (!Array.isArray(list))
    throw new RangeError('tasks: absent; expected {"tasks": [{"steps": [{"needs": []}, …]}, …]}');
  if (list.length === 0 || list.length > MAX_TASKS)
    throw new RangeError(`tasks: ${list.length} tasks; expected 1 to ${MAX_TASKS}`);
  const tasks: WrittenTask[] = [];
  for (const [i, raw] of list.entries()) {
    tasks.push(yield* readTask(raw, `tasks[${i}]`, i));
    yield;
  }
  return tasks;
}

function* readTask(raw: unknown, path: string, i: number): Resumable<WrittenTask> {
  if (typeof raw !== 'object' || raw === null)
    throw new RangeError(`${path}: ${show(raw)}; expected an object`);
  const { name = `task ${i}`, steps } = raw as Record<string, unknown>;
  if (typeof name !== 'string') throw new RangeError(`${path}.name: ${show(name)}; expected text`);
  if (!Array.isArray(steps) || steps.length === 0 || steps.length > MAX_STEPS)
    throw new RangeError(
      `${path}.steps: ${Array.isArray(steps) ? `${steps.length} steps` : show(steps)}; expected 1 to ${MAX_STEPS}`,
    );
  const parsed: Step[] = [];
  for (const [k, step] of steps.entries()) {
    parsed.push(readStep(step, `${path}.steps[${k}]`, steps.length));
    if (isPauseDue(k)) yield;
  }
  return { name, steps: yield* sortTopologically(parsed, path) };
}

function readStep(raw: unknown, path: string, stepCount: number): Step {
  if (typeof raw !== 'object' || raw === null)
    throw new RangeError(`${path}: ${show(raw)}; expected an object`);
  const fields = raw as Record<string, unknown>;
  const { needs = [] } = fields;
  if (!Array.isArray(needs))
    throw new RangeError(`${path}.needs: ${show(needs)}; expected a list of step numbers`);
  for (const need of needs as unknown[])
    if (typeof need !== 'number' || !Number.isInteger(need) || need < 0 || need >= stepCount)
      throw new RangeError(
        `${path}.needs: ${show(need)}; expected a step of the same task, 0 to ${stepCount - 1}`,
      );
  const step = { needs: [...new Set(needs as number[])].sort((a, b) => a - b), ...STEP_DEFAULTS };
  for (const key of Object.keys(STEP_DEFAULTS) as (keyof typeof STEP_DEFAULTS)[]) {
    const value = fields[key] ?? STEP_DEFAULTS[key];
    const [min, max] = STEP_RANGES[key];
    const isInteger = key === 'skill' || key === 'tools';
    const isInRange = typeof value === 'number' && value >= min && value <= max;
    if (!isInRange || (isInteger && !Number.isInteger(value)))
      throw new RangeError(
        `${path}.${key}: ${show(value)}; expected a ${isInteger ? 'whole ' : ''}number from ${min} to ${max}`,
      );
    step[key] = value;
  }
  return step;
}

/** Sorts steps with Kahn's algorithm and renumbers `needs` to match. Throws an error that names any cycle. */
function* sortTopologically(steps: readonly Step[], path: string): Resumable<Step[]> {
  // Each step's position in the sorted order. It stays -1 for a step that is in a cycle or depends on one.
  const newIndex = new Int32Array(steps.length).fill(-1);
  const unmetCount = steps.map(({ needs }) => needs.length);
  const dependents: number[][] = steps.map(() => []);
  for (const [k, { needs }] of steps.entries()) {
    for (const need of needs) dependents[need].push(k);
    if (isPauseDue(k)) yield;
  }
  const ready = steps.flatMap((_, k) => (unmetCount[k] === 0 ? [k] : []));
  const order: number[] = [];
  for (let k = ready.shift(); k !== undefined; k = ready.shift()) {
    if (isPauseDue(order.length)) yield;
    newIndex[k] = order.length;
    order.push(k);
    for (const next of dependents[k]) {
      unmetCount[next] -= 1;
      if (unmetCount[next] === 0) ready.push(next);
    }
  }
  if (order.length < steps.length)
    throw new RangeError(
      `${path}.steps: ${describeCycle(steps, newIndex)} need each other; expected steps without a cycle`,
    );
  const ordered: Step[] = [];
  for (const k of order) {
    const needs = steps[k].needs.map((need) => newIndex[need]).sort((a, b) => a - b);
    // Avoid spread syntax: each frozen copy would get its own hidden class, which slows reads and GC.
    const { skill, difficulty, work, tools, evidence } = steps[k];
    ordered.push(Object.freeze({ needs, skill, difficulty, work, tools, evidence }));
    if (isPauseDue(newIndex[k])) yield;
  }
  return ordered;
}

/** Describes one cycle among the steps that the sort could not reach. */
function describeCycle(steps: readonly Step[], newIndex: Int32Array): string {
  // Every unsorted step needs another unsorted one, so following those needs must come back to a step.
  const visited: number[] = [];
  let current = newIndex.indexOf(-1);
  while (!visited.includes(current)) {
    visited.push(current);
    current = steps[current].needs.find((need) => newIndex[need] < 0) ?? current;
  }
  const cycle = visited.slice(visited.indexOf(current));
  return cycle.length === 1
    ? `step ${current} and itself`
    : `steps ${cycle.slice(0, 6).join(', ')}${cycle.length > 6 ? ', …' : ''}`;
}
