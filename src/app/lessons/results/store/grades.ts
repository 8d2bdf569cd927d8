/** Scores from result files, for the table of students and the gradebook. */
import { type Challenge, type Lesson, letterOf, type Step } from '../../../../teaching/lessons/lesson.ts';
import type { CsvCell } from '../../../../input/csv.ts';
import type { CheckedAttempt } from '../../store/attempts.ts';
import { meetsGoal } from '../../store/challenge.ts';
import { SKIPPED } from '../../store/progress.ts';
import type { StudentResult } from '../../store/resultFile.ts';
import type { StepWork } from '../../store/work.ts';
import type { ResultFile } from './readFiles.ts';

export interface Verification {
  outcome: 'verified' | 'failed' | 'not verified';
  reason?: string;
}

/** By `solutionKey`. */
export type Verifications = ReadonlyMap<string, Verification>;

/** Students who hand in the same solution share one run. */
export function solutionKey({ models, lesson, steps }: StudentResult, index: number): string {
  return JSON.stringify([
    models,
    lesson,
    index,
    steps[index].runs,
    steps[index].solution,
    steps[index].program,
  ]);
}

export const hasTask = ({ challenge, exercise }: Step): boolean => Boolean(challenge ?? exercise);

/** Only the latest attempts are stored, so the last one's number counts them all. */
export const countAttempts = ({ attempts }: StepWork): number => attempts?.at(-1)?.number ?? 0;

const outcomeLabels = {
  verified: 'Solved',
  failed: 'Fails when run again',
  'not verified': 'Not verified',
} as const;

export interface TaskGrade {
  label: string;
  isVerified: boolean;
  reason?: string;
}

export function gradeTask(result: StudentResult, index: number, verifications: Verifications): TaskGrade {
  const work = result.steps[index];
  if (!work.isSolved)
    return { label: work.attempts?.length || work.program ? 'Not solved' : 'Not tried', isVerified: false };
  const { outcome = 'not verified', reason } = verifications.get(solutionKey(result, index)) ?? {};
  return { label: outcomeLabels[outcome], isVerified: outcome === 'verified', reason };
}

/** The attempts for the class's chart. One that claims to meet the goals needs a verified solution. */
export function listCredibleAttempts(
  { goals }: Challenge,
  result: StudentResult,
  index: number,
  verifications: Verifications,
): readonly CheckedAttempt[] {
  const { attempts = [] } = result.steps[index];
  if (gradeTask(result, index, verifications).isVerified) return attempts;
  return attempts.filter(
    ({ isSolved, values }) =>
      !isSolved && !goals.every((goal, at) => meetsGoal(goal, values[at] ?? Number.NaN)),
  );
}

export interface Score {
  correct: number;
  /** Verified solutions, without those that followed Hint or Show a solution. */
  solved: number;
}

export function scoreOf({ steps }: Lesson, result: StudentResult, verifications: Verifications): Score {
  const isCorrect = ({ prediction }: Step, index: number): boolean =>
    prediction !== undefined && result.steps[index].answer === prediction.answer;
  const isSolved = (step: Step, index: number): boolean =>
    hasTask(step) &&
    gradeTask(result, index, verifications).isVerified &&
    !result.steps[index].sawHint &&
    result.steps[index].sawSolution !== 'before solving';
  return { correct: steps.filter(isCorrect).length, solved: steps.filter(isSolved).length };
}

export function describeAnswer({ answer }: StepWork): string {
  if (answer === undefined) return '';
  return answer === SKIPPED ? 'Revealed' : letterOf(answer);
}

type Column = [header: string, read: (result: StudentResult) => CsvCell];

function stepColumns(
  { prediction, challenge, exercise }: Step,
  at: number,
  verifications: Verifications,
): Column[] {
  const columns: Column[] = [];
  if (prediction)
    columns.push(
      ['answer', ({ steps }) => describeAnswer(steps[at])],
      ['correct', ({ steps }) => Number(steps[at].answer === prediction.answer)],
    );
  if (challenge ?? exercise)
    columns.push(
      ['result', (result) => gradeTask(result, at, verifications).label],
      ['saw the solution', ({ steps }) => steps[at].sawSolution],
    );
  if (challenge) columns.push(['attempts', ({ steps }) => countAttempts(steps[at])]);
  return columns.map(([header, read]) => [`Step ${at + 1} ${header}`, read]);
}

/** A header, then one row per student. */
export function toGradebook(
  lesson: Lesson,
  students: readonly ResultFile[],
  verifications: Verifications,
): CsvCell[][] {
  const { steps } = lesson;
  const predictions = steps.filter(({ prediction }) => prediction).length;
  const columns: Column[] = [
    ['Name', ({ name }) => name],
    [`Correct predictions (of ${predictions})`, (result) => scoreOf(lesson, result, verifications).correct],
    [
      `Solved unaided (of ${steps.filter(hasTask).length})`,
      (result) => scoreOf(lesson, result, verifications).solved,
    ],
    ['Times started over', ({ restarts }) => restarts],
    ...steps.flatMap((step, index) => stepColumns(step, index, verifications)),
  ];
  return [
    [...columns.map(([header]) => header), 'File', 'Hints used'],
    ...students.map(({ result, fileName }) => [
      ...columns.map(([, read]) => read(result)),
      fileName,
      result.steps.filter(({ sawHint }) => sawHint).length,
    ]),
  ];
}
