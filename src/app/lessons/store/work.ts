/** What a reader did in a lesson, as it is handed in. Unlike the rest of the progress, it survives Start over. */
import { MODEL_REVISION } from '../../../document/links/savedFile.ts';
import type { Lesson, Step } from '../../../teaching/lessons/lesson.ts';
import { programsOf } from '../../../engine/contract/program.ts';
import type { Choice, Scenario } from '../../../engine/contract/scenario.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { type CheckedAttempt, readAttempts, withAttempt } from './attempts.ts';
import { attemptOf, type ChallengeResult } from './challenge.ts';
import { type Changes, changesOf } from './changes.ts';
import { MAX_SOLUTION_LENGTH, type Progress } from './progress.ts';

export interface StepWork {
  /** The first answer to the prediction. */
  answer?: number;
  /** The reader's own presses of Check. */
  attempts?: readonly CheckedAttempt[];
  isSolved?: boolean;
  /** The hash of the lesson's scenarios when it was solved. A result file has it only if they have changed since. */
  runs?: string;
  /** The changes with which the challenge was first solved. */
  solution?: Changes;
  /** The program that first solved the exercise, with its sliders, or else the latest one. */
  program?: Choice;
  /** Whether the hint was opened before solving. */
  sawHint?: boolean;
  /** When Show a solution was first pressed. */
  sawSolution?: 'before solving' | 'after solving';
}

export interface Work {
  /** One per step. */
  steps: readonly StepWork[];
  /** How often Start over was pressed. */
  restarts: number;
  /** The revision of the models when the first task was solved, which may be before an upgrade. */
  models?: number;
}

/** Solutions that were stored without a revision are from this one at the latest. */
const UNRECORDED_REVISION = 2;

const hasSolution = (steps: readonly StepWork[]): boolean => steps.some(({ isSolved }) => isSolved);

export type WorkEvent =
  | { kind: 'answered'; answer: number }
  | { kind: 'checked'; settings: string; result: ChallengeResult; changes: Changes }
  | { kind: 'passed'; program?: Choice }
  | { kind: 'sawHint' }
  | { kind: 'sawSolution' };

/** An exercise's program with the values of its sliders. */
export function programOf(scenario: Scenario): Choice | undefined {
  const program = programsOf(scenario).at(0);
  return program && scenario[program.family];
}

/** Rebuilds the work from progress that was stored without any, and so has only the latest answer and solution. */
function migrateStep(step: Step, index: number, progress: Progress): StepWork {
  const { playground, challenge, exercise } = step;
  const run = progress.solutions?.[index];
  return {
    answer: progress.answers[index],
    attempts: progress.attempts?.[index],
    isSolved: progress.solved[index],
    solution: challenge && playground && run && changesOf(step, playground, attemptOf(playground, run)),
    program: exercise && run && programOf(run.scenario),
  };
}

const isWork = (json: unknown): json is Work =>
  isObject(json) && Array.isArray(json.steps) && Number.isInteger(json.restarts);

/** The reader's work, without what does not fit the lesson. Storage may be damaged, or older than the lesson. */
export function workOf(lesson: Lesson, progress: Progress): Work {
  const stored = isWork(progress.work) ? progress.work : undefined;
  const steps = lesson.steps.map((step, index): StepWork => {
    const work = stored ? stored.steps.at(index) : migrateStep(step, index, progress);
    // The stored answer must still be one of the prediction's options, or else `SKIPPED`, which is negative.
    const { prediction } = step;
    const isValid = prediction && work?.answer !== undefined && work.answer < prediction.options.length;
    return {
      ...work,
      answer: isValid ? work.answer : undefined,
      attempts: step.challenge && readAttempts(work?.attempts, step.challenge),
    };
  });
  const models = hasSolution(steps) ? (stored?.models ?? UNRECORDED_REVISION) : undefined;
  return { steps, restarts: stored?.restarts ?? 0, models };
}

function afterEvent(step: StepWork, event: WorkEvent): StepWork {
  switch (event.kind) {
    case 'answered':
      return { ...step, answer: step.answer ?? event.answer };
    case 'checked': {
      const attempts = withAttempt(step.attempts ?? [], event.settings, event.result);
      if (step.isSolved || !event.result.isSolved) return { ...step, attempts };
      const fits = JSON.stringify(event.changes).length <= MAX_SOLUTION_LENGTH;
      return { ...step, attempts, isSolved: true, solution: fits ? event.changes : undefined };
    }
    case 'passed':
      return step.isSolved ? step : { ...step, isSolved: true, program: event.program };
    case 'sawHint':
      return step.isSolved ? step : { ...step, sawHint: true };
    case 'sawSolution':
      return {
        ...step,
        sawSolution: step.sawSolution ?? (step.isSolved ? 'after solving' : 'before solving'),
      };
  }
}

export function withEvent(work: Work, index: number, event: WorkEvent): Work {
  const steps = work.steps.with(index, afterEvent(work.steps[index], event));
  return { ...work, steps, models: hasSolution(steps) ? (work.models ?? MODEL_REVISION) : undefined };
}

/** Notes the hash of the lesson's scenarios on the solved steps that have none yet. */
export const withSolvedRuns = (work: Work, runs: string): Work => ({
  ...work,
  steps: work.steps.map((step) => (step.isSolved ? { runs, ...step } : step)),
});
