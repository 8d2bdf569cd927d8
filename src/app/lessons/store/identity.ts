/** What makes a lesson, a step, a question and a task the same one after an edit. */
import { sortedJson } from '../../../document/links/sortedJson.ts';
import { type Lesson, type Prediction, type Step, stepIdOf } from '../../../teaching/lessons/lesson.ts';

/** One version of a lesson. Its copy for students has the same identity. */
export interface LessonIdentity {
  id?: string;
  revision?: number;
  title: string;
  /** A hash of the predictions, the goals and what may be changed. */
  tasks: string;
  /** A hash of the scenarios of challenges and exercises, which a new model revision may migrate. */
  runs: string;
}

export type Version = LessonIdentity & { lesson: Lesson };

/** Progress and result files store this hash, so it must not change. */
export function hashLessonText(text: string): string {
  let hash = 0;
  for (let index = 0; index < text.length; index++)
    hash = (Math.imul(hash, 31) + text.charCodeAt(index)) >>> 0;
  return `${text.length}-${hash}`;
}

// Result files store these hashes, so the form of what is hashed must not change.
const hashJson = (value: unknown): string => hashLessonText(sortedJson(value));

export const hasTask = ({ challenge, exercise }: Step): boolean => Boolean(challenge ?? exercise);

export const isGraded = (step: Step): boolean => Boolean(step.prediction ?? step.mystery) || hasTask(step);

const runOf = ({ playground }: Step): unknown[] => [
  playground?.scenario,
  playground?.commands,
  playground?.view.check,
];

export function identifyLesson({ id, revision, title, steps }: Lesson): LessonIdentity {
  const tasks = steps.map(({ prediction, challenge, exercise, mystery, controls, actions }) => [
    prediction && [prediction.prompt, prediction.options, prediction.answer],
    challenge && [challenge.seconds, challenge.goals, controls, actions !== false],
    exercise !== undefined,
    ...(mystery ? [mystery] : []),
  ]);
  const runs = steps.map((step) => (hasTask(step) ? runOf(step) : undefined));
  return { id, revision, title, tasks: hashJson(tasks), runs: hashJson(runs) };
}

export const lessonIdOf = ({ id, title, tasks }: LessonIdentity): string => id ?? hashJson([title, tasks]);

export const hashWording = ({ prompt, options }: Prediction): string => hashJson([prompt, options]);

export const questionIdOf = (prediction: Prediction): string => prediction.id ?? hashWording(prediction);

/** Two hashes of a step's challenge or exercise, joined by a space: of its rules, and of its scenario. */
export function hashTask(step: Step): string {
  const { challenge, controls, actions } = step;
  const bounds = challenge?.goals.map(({ kind, id, atLeast, atMost, since }) => [
    kind,
    id,
    atLeast,
    atMost,
    since,
  ]);
  const rules = challenge ? [challenge.seconds, bounds, controls, actions !== false] : 'exercise';
  return `${hashJson(rules)} ${hashJson(runOf(step))}`;
}

/** Writes down the ids that follow from a lesson's content and order, so that an edit no longer changes them. */
export const withFrozenIds = (lesson: Lesson): Lesson => ({
  ...lesson,
  id: lessonIdOf(identifyLesson(lesson)),
  // The fields keep their order, on which `formerProgressKey` depends.
  steps: lesson.steps.map((step, index) => ({
    ...step,
    id: stepIdOf(step, index),
    ...(step.prediction && { prediction: { ...step.prediction, id: questionIdOf(step.prediction) } }),
  })),
});
