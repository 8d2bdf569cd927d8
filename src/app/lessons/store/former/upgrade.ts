/**
 * The door for lessons of releases up to 0.14, which had no ids: their drafts, progress and result files. Everything
 * that passes it names its lesson, steps, questions and tasks as the present release does.
 */
import { toFormerForm } from '../../../../document/links/migrations/formerForm.ts';
import { packJson, unpackJson } from '../../../../document/links/packedJson.ts';
import { MODEL_REVISION } from '../../../../document/links/savedFile.ts';
import { isObject } from '../../../../engine/contract/values.ts';
import { type Lesson, type Step, stepIdOf } from '../../../../teaching/lessons/lesson.ts';
import { originalId, PACKED_PREFIX } from '../../../../teaching/lessons/links.ts';
import { attemptOf } from '../challenge.ts';
import { changesOf, programOf } from '../changes.ts';
import {
  hashLessonText,
  hashTask,
  hasTask,
  identifyLesson,
  isGraded,
  lessonIdOf,
  questionIdOf,
  type Version,
  withFrozenIds,
} from '../identity.ts';
import { readRows } from '../../../../document/links/storedRows.ts';
import type { Progress, StepWork } from '../progress.ts';
import type { StudentResult } from '../resultFile.ts';

/** The revision of the models that stored keys were hashed with, whatever the present one. */
const KEY_REVISION = 2;

/** Steps gain their runs' ids and their example's display settings on opening, which must not change a lesson's key. */
const withoutAdditions = (lesson: object): object =>
  JSON.parse(
    JSON.stringify(lesson, (key, value) => {
      if (key === 'playground') return toFormerForm(value);
      return key === 'display' && isObject(value) ? undefined : value;
    }),
  );

/** A draft's steps are previewed and graded without being loaded, so their rows may still have a stored form. */
export const withRowsRead = (lesson: Lesson): Lesson => ({
  ...lesson,
  steps: lesson.steps.map((step) =>
    step.playground?.display
      ? { ...step, playground: { ...step.playground, display: readRows(step.playground.display) } }
      : step,
  ),
});

/** The key under which a lesson's progress was stored. `id` must be valid. */
export function formerProgressKey(id: string): string {
  if (!id.startsWith(PACKED_PREFIX)) return originalId(id);
  const json = unpackJson(id.slice(PACKED_PREFIX.length));
  const isLater = isObject(json) && Number(json.models) > KEY_REVISION;
  return hashLessonText(
    isLater ? PACKED_PREFIX + packJson({ ...withoutAdditions(json), models: KEY_REVISION }) : id,
  );
}

/** Whether a key is the hash of a shared lesson's link. Its progress has no address until that lesson is opened again. */
export const isHashedKey = (key: string): boolean => /^\d+-\d+$/.test(key);

/** A draft may have been handed out as it is, unless nothing in it is graded. `id` is the draft's. */
export function upgradeDraft(id: string, lesson: Lesson): { lesson: Lesson; handedOut: Lesson[] } {
  const frozen = withFrozenIds(lesson);
  return lesson.steps.some(isGraded)
    ? { lesson: frozen, handedOut: [frozen] }
    : { lesson: { ...frozen, id }, handedOut: [] };
}

const findStep = ({ steps }: Lesson, id?: string): Step | undefined =>
  steps.find((step, index) => stepIdOf(step, index) === id);

/**
 * Work that names no step, question or task was done on those at its position in `lesson`. A solution whose `runs` are
 * not the lesson's keeps them, since only grading has the version that it solved.
 */
export function upgradeSteps(lesson: Lesson, steps: readonly StepWork[]): StepWork[] {
  const { runs } = identifyLesson(lesson);
  return steps.map((stored, index) => {
    const work = { ...stored, id: stored?.id ?? String(index) };
    const step = findStep(lesson, work.id);
    if (step?.prediction) {
      work.question ??= questionIdOf(step.prediction);
      work.options ??= step.prediction.options;
    }
    const isOfThisTask =
      step && hasTask(step) && work.task === undefined && (!work.isSolved || (work.runs ?? runs) === runs);
    return isOfThisTask ? { ...work, task: hashTask(step), runs: undefined } : work;
  });
}

/** Progress from before result files has no work, but only each step's latest answer and solution. */
export const rebuildSteps = ({ steps }: Lesson, progress: Progress): StepWork[] =>
  steps.map((step, index) => {
    const { playground, challenge, exercise } = step;
    const id = stepIdOf(step, index);
    const run = progress.solutions?.[id];
    return {
      id,
      answer: progress.answers[id],
      attempts: progress.attempts?.[id],
      isSolved: progress.solved?.[id],
      solution: challenge && playground && run && changesOf(step, playground, attemptOf(playground, run)),
      program: exercise && run && programOf(run.scenario),
    };
  });

/** The steps of a result file, named from the `versions` that the hashes of its whole lesson point to. */
export function upgradeResult(result: StudentResult, versions: readonly Version[]): readonly StepWork[] {
  const { lesson: stated, models } = result;
  const alike = versions.filter(({ tasks }) => tasks === stated.tasks);
  let { steps } = result;
  if (steps.every(({ id }) => id === undefined)) {
    const own = alike.filter((one) => lessonIdOf(one) === lessonIdOf(stated));
    const version = own.find(({ runs }) => runs === stated.runs) ?? own.at(0);
    const withRuns = steps.map((step) => ({ runs: stated.runs, ...step }));
    steps = version ? upgradeSteps(version.lesson, withRuns) : [];
  }
  return steps.map((work) => {
    if (!work.isSolved || work.task !== undefined) return work;
    // Loading a lesson may migrate its scenarios, so a file from another model revision need not match them.
    const version =
      [...alike, ...versions].find(({ runs }) => runs === work.runs) ??
      alike.find(({ runs }) => models !== MODEL_REVISION || runs === stated.runs);
    const step = version && findStep(version.lesson, work.id);
    return { ...work, task: step && hashTask(step) };
  });
}
