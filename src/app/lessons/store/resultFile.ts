/** Writes and validates the JSON file in which a student hands in their work on a lesson. */
import { readCommands } from '../../../document/links/commands.ts';
import {
  type FieldRule,
  invalidField,
  listOf,
  oneOf,
  optional,
  optionalList,
  requireObject,
  shortText,
  wholeNumber,
} from '../../../document/links/fields.ts';
import { MODEL_REVISION } from '../../../document/links/savedFile.ts';
import { type Lesson, MAX_STEPS, RESULT_FORMAT } from '../../../teaching/lessons/lesson.ts';
import { flag, object, readFields, readObject, title } from '../../../teaching/lessons/schema.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { type CheckedAttempt, MAX_ATTEMPTS } from './attempts.ts';
import type { Changes } from './changes.ts';
import { hashText, SKIPPED } from './progress.ts';
import type { StepWork, Work } from './work.ts';

const RESULT_VERSION = 1;

/** A lesson and its copy for students have the same identity. */
export interface LessonIdentity {
  title: string;
  /** A hash of the predictions, the goals and what may be changed. */
  tasks: string;
  /** A hash of the scenarios of challenges and exercises, which a new model revision may migrate. */
  runs: string;
}

export interface StudentResult {
  format: string;
  version: number;
  /** The revision of the simulation's models with which the student worked. */
  models: number;
  name: string;
  lesson: LessonIdentity;
  /** How often Start over was pressed. */
  restarts: number;
  /** One per step. */
  steps: readonly StepWork[];
}

/** A replacer for `JSON.stringify`, so that a hash does not depend on the order of keys. */
const sortKeys = (_: string, value: unknown): unknown =>
  isObject(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;

const hashJson = (value: unknown): string => hashText(JSON.stringify(value, sortKeys));

/** Texts, hints and notes are left out, so that correcting them does not orphan the files of a class. */
export function identifyLesson(lesson: Lesson): LessonIdentity {
  // Result files store these hashes, so the form of what is hashed must not change.
  const tasks = lesson.steps.map(({ prediction, challenge, exercise, controls, actions }) => [
    prediction && [prediction.prompt, prediction.options, prediction.answer],
    challenge && [challenge.seconds, challenge.goals, controls, actions !== false],
    exercise !== undefined,
  ]);
  const runs = lesson.steps.map(
    ({ playground, challenge, exercise }) =>
      (challenge ?? exercise) && [playground?.scenario, playground?.commands, playground?.view.check],
  );
  return { title: lesson.title, tasks: hashJson(tasks), runs: hashJson(runs) };
}

export function encodeResultFile(name: string, lesson: Lesson, { restarts, steps, models }: Work): string {
  const identity = identifyLesson(lesson);
  const result: StudentResult = {
    format: RESULT_FORMAT,
    version: RESULT_VERSION,
    models: models ?? MODEL_REVISION,
    name: name.trim(),
    lesson: identity,
    restarts,
    steps: steps.map((step) => (step.runs === identity.runs ? { ...step, runs: undefined } : step)),
  };
  return `${JSON.stringify(result, null, 2)}\n`;
}

const list: FieldRule = { accepts: Array.isArray, expected: 'a list' };
const text: FieldRule = { accepts: (value) => typeof value === 'string', expected: 'text' };
const measured: FieldRule = {
  accepts: (value) => value === null || Number.isFinite(value),
  expected: 'a number or null',
};

function checkStep(json: unknown, path: string): void {
  const { attempts, solution } = readObject<StepWork>(json, path, {
    answer: optional({
      accepts: (value) => value === SKIPPED || wholeNumber.accepts(value),
      expected: `the index of an option, or ${SKIPPED}`,
    }),
    attempts: optional(list),
    isSolved: flag,
    runs: optional(shortText),
    solution: object,
    program: optional({
      accepts: (value) => isObject(value) && text.accepts(value.source),
      expected: 'an object with a source',
    }),
    sawHint: flag,
    sawSolution: optional(oneOf(['before solving', 'after solving'])),
  });
  for (const [index, attempt] of optionalList(attempts, `${path}.attempts`, MAX_ATTEMPTS).entries())
    readObject<CheckedAttempt>(attempt, `${path}.attempts.${index}`, {
      number: wholeNumber,
      settings: text,
      values: listOf(measured, 'a list of numbers'),
      isSolved: flag,
    });
  if (!solution) return;
  const { actions } = readObject<Changes>(solution, `${path}.solution`, {
    set: { accepts: isObject, expected: 'an object' },
    actions: list,
  });
  readCommands(actions, `${path}.solution.actions`);
}

/** Throws a RangeError that names the invalid field. */
export function readResult(json: unknown): StudentResult {
  const fields = requireObject(json, 'file');
  if (fields.format !== RESULT_FORMAT) throw invalidField('format', fields.format, `"${RESULT_FORMAT}"`);
  if (fields.version !== RESULT_VERSION)
    throw invalidField('version', fields.version, `${RESULT_VERSION}. A later version needs a newer app`);
  const result = readFields<StudentResult>(fields, '', {
    format: shortText,
    version: wholeNumber,
    models: wholeNumber,
    name: title,
    lesson: object,
    restarts: wholeNumber,
    steps: list,
  });
  readObject<LessonIdentity>(result.lesson, 'lesson', { title, tasks: shortText, runs: shortText });
  for (const [index, step] of optionalList(result.steps, 'steps', MAX_STEPS).entries())
    checkStep(step, `steps.${index}`);
  return result;
}
