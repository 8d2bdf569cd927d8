/** Detects tasks that no agent can solve, so that a run can end with a reason. */
import { formatFixed } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import type { Task } from '../../../../contract/task.ts';
import type { WrittenTask } from '../../../tasks/read/taskList.ts';
import { successProbability } from '../../../tasks/success.ts';

/** A step is unsolvable if the most skilled agent needs more attempts than this on average. */
const MAX_EXPECTED_ATTEMPTS = 1000;
/** A file is rejected if each of its tasks has a step with a lower success probability for every agent. */
const MIN_SUCCESS_PROBABILITY = 1e-6;
/** Steps are judged in the best case, in which the agent's context is not crowded at all. */
const EMPTY_CONTEXT = 0;

/** The population's mean and highest skill, by skill type. A step's `skill` is the type that it needs. */
export interface SkillSummary {
  mean: number[];
  best: number[];
}

export function summarizeSkills({ n, traits }: Host): SkillSummary {
  const mean = new Array<number>(traits.skills).fill(0);
  const best = new Array<number>(traits.skills).fill(0);
  for (let agent = 0; agent < n; agent++)
    for (let type = 0; type < traits.skills; type++) {
      const skill = traits.skill[agent * traits.skills + type];
      mean[type] += skill / n;
      best[type] = Math.max(best[type], skill);
    }
  return { mean, best };
}

/** Describes the task's first unsolvable step, or returns null if it has none. */
export function explainUnsolvable({ serial, steps }: Task, { best }: SkillSummary): string | null {
  for (let i = 0; i < steps.length; i++) {
    const highestSkill = best[steps[i].skill] ?? 0;
    if (successProbability(steps[i], highestSkill, EMPTY_CONTEXT) * MAX_EXPECTED_ATTEMPTS < 1)
      return `step ${i + 1} of task ${serial + 1} has difficulty ${formatFixed(steps[i].difficulty)} with ${steps[i].tools} tools, and the highest skill is ${formatFixed(highestSkill)}`;
  }
  return null;
}

/** Returns why the population cannot work on a task file at all, or '' if it can. */
export function* checkTaskFile(tasks: readonly WrittenTask[], skills: SkillSummary): Resumable<string> {
  return (yield* checkSkillTypes(tasks, skills)) || (yield* checkDifficulty(tasks, skills));
}

/** The reader numbers unnamed tasks from 0, but messages count from 1. */
const displayName = (name: string, index: number): string =>
  name === `task ${index}` ? `task ${index + 1}` : name;

function* checkSkillTypes(tasks: readonly WrittenTask[], { best }: SkillSummary): Resumable<string> {
  const available = best.length === 1 ? 'only skill 0' : `skills 0 to ${best.length - 1}`;
  for (const [index, { name, steps }] of tasks.entries()) {
    yield;
    const step = steps.findIndex(({ skill }) => skill >= best.length);
    if (step >= 0)
      return `Step ${step + 1} of ${displayName(name, index)} requires skill ${steps[step].skill}; the population has ${available}.`;
  }
  return '';
}

/** One feasible task is enough for the file to be accepted. */
function* checkDifficulty(tasks: readonly WrittenTask[], { best }: SkillSummary): Resumable<string> {
  let firstProblem = '';
  for (const [index, { name, steps }] of tasks.entries()) {
    yield;
    const hardStep = steps.findIndex(
      (step) => successProbability(step, best[step.skill], EMPTY_CONTEXT) < MIN_SUCCESS_PROBABILITY,
    );
    if (hardStep < 0) return '';
    const { difficulty, skill } = steps[hardStep];
    firstProblem ||= `No agent can solve step ${hardStep + 1} of ${displayName(name, index)}: its difficulty is ${formatFixed(difficulty)}, and the highest skill is ${formatFixed(best[skill])}.`;
  }
  return firstProblem;
}
