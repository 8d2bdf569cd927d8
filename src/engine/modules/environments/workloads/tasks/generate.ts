/** Generates the steps and the value of each task that is offered to a team. */
import type { ValuesOf } from '../../../../contract/params.ts';
import { Chance } from '../../../../math/chance.ts';
import type { Host } from '../../../../contract/host.ts';
import { givenTasks } from '../../../tasks/given.ts';
import { MAX_STEPS, shapes } from '../../../tasks/shapes.ts';
import type { Step } from '../../../../contract/task.ts';
import type { params } from './params.ts';
import { atOnce } from '../../../../contract/resumable.ts';

export type Values = ValuesOf<typeof params>;

/** The steps depend only on the seed and the serial number, so every architecture gets the same tasks. */
export function drawSteps(host: Host, values: Values, serial: number): readonly Step[] {
  if (values.shape === 'given') return stepsFromFile(values, serial);
  const random = new Chance(host.seed, `task ${serial}`);
  // All steps of a task share one difficulty, so different agents tend to fail on the same tasks.
  const difficulty = Math.max(0, values.difficulty + values.spread * (2 * random.uniform() - 1));
  // Not `map`: its result changes layout once V8 optimizes the caller, and all code that reads steps is recompiled.
  const steps: Step[] = [];
  for (const needs of drawDependencies(host, values, values.shape, random))
    steps.push({
      needs,
      skill: random.below(host.traits.skills),
      difficulty,
      work: values.workLaw === 'equal' ? values.work : random.exponential(values.work),
      tools: values.tools,
      evidence: values.evidence,
    });
  return steps;
}

/** For each step, the earlier steps that it needs. A relay is a chain with one step per agent. */
function drawDependencies(
  { n }: Host,
  values: Values,
  shape: Exclude<Values['shape'], 'given'>,
  random: Chance,
) {
  if (shape === 'relay') return shapes.chain({ ...values, steps: Math.min(n, MAX_STEPS) }, random);
  return shapes[shape](values, random);
}

/** Cycles through the file's tasks. */
function stepsFromFile(values: Values, serial: number): readonly Step[] {
  const tasks = atOnce(givenTasks.read(values.given, values));
  return tasks[serial % tasks.length].steps;
}

/** With this exponent, the most valuable fifth of the tasks holds about 58% of the value. */
const PARETO_EXPONENT = 1.5;
/** The lowest value, chosen so that the mean is 1. */
const PARETO_MINIMUM = (PARETO_EXPONENT - 1) / PARETO_EXPONENT;

/** The value of solving a task. The mean is 1. */
export function drawValue(host: Host, { valueLaw }: Values, serial: number): number {
  if (valueLaw === 'equal') return 1;
  const random = new Chance(host.seed, `value ${serial}`);
  return valueLaw === 'exponential' ? random.exponential(1) : random.pareto(PARETO_EXPONENT, PARETO_MINIMUM);
}
