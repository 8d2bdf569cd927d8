/** Takes a learner from a frame to a tab of its own, inside a link. Browsers give the two separate storage. */
import { finite, optional, recordOf, requireObject } from '../../../document/links/fields.ts';
import { packJson, unpackJson } from '../../../document/links/packedJson.ts';
import { programsOf, sourceOf } from '../../../engine/contract/program.ts';
import { object, readFields, title } from '../../../teaching/lessons/schema.ts';
import { saveDraft } from '../../playground/code/store/drafts.ts';
import { hashLessonText, identifyLesson } from './identity.ts';
import { collectWork, exerciseDraftId, hasAnswers, keepLearner } from './learner.ts';
import type { Progress } from './progress.ts';
import { encodeResultFile, readResult } from './resultFile.ts';
import {
  currentProgress,
  type OpenedLesson,
  progressWork,
  switchLearner,
  updateProgress,
} from './storedProgress.ts';
import { workOf } from './work.ts';

interface Carried extends Pick<Progress, 'name' | 'answers'> {
  /** As in a result file, whose rules check it. */
  result: unknown;
}

/** The current learner as text for a link. Undefined if they have no answers. */
export function packAnswers(opened: OpenedLesson): string | undefined {
  if (!hasAnswers(opened)) return undefined;
  const { name, answers } = currentProgress(opened.progressKey);
  const result = JSON.parse(encodeResultFile('Unnamed', identifyLesson(opened.lesson), collectWork(opened)));
  return packJson({ name, answers, result } satisfies Carried);
}

/** Makes the learner of `packAnswers` the current one. It changes no other, and the same text adds only one. */
export function adoptAnswers(opened: OpenedLesson, packed: string): void {
  const { progressKey, lesson } = opened;
  // A frame on the app's own site shares its storage.
  if (packAnswers(opened) === packed) return;
  keepLearner(opened);
  const learner = `${progressKey}.${hashLessonText(packed)}`;
  if (progressWork.store.getState().has(learner)) return switchLearner(progressKey, learner);
  const { result, ...rest } = readFields<Carried>(requireObject(unpackJson(packed), 'answers'), '', {
    name: optional(title),
    answers: recordOf(finite, 'an object of numbers'),
    result: object,
  });
  const { steps, restarts, models, start } = readResult(result);
  updateProgress(opened, () => ({ ...rest, work: { steps, restarts, models, start } }), learner);
  switchLearner(progressKey, learner);
  const work = workOf(lesson, currentProgress(progressKey)).steps;
  for (const [index, { exercise, playground }] of lesson.steps.entries()) {
    const { program } = work[index];
    if (!exercise || !playground || !program) continue;
    const [{ family, source: base }] = programsOf(playground.scenario);
    saveDraft(exerciseDraftId(learner, work[index]), { family, base, source: sourceOf(program) });
  }
}
