/** Takes a learner from a frame to a tab of its own, inside a link. Browsers give the two separate storage. */
import { finite, optional, recordOf, requireObject } from '../../../document/links/fields.ts';
import { packJson, unpackJson } from '../../../document/links/packedJson.ts';
import { programsOf, sourceOf } from '../../../engine/contract/program.ts';
import { object, readFields, title } from '../../../teaching/lessons/schema.ts';
import { newWorkId } from '../../common/store/work/items.ts';
import { saveDraft } from '../../playground/code/store/drafts.ts';
import { hashLessonText, identifyLesson } from './identity.ts';
import { collectWork, exerciseDraftId, hasAnswers, keepLearner } from './learner.ts';
import type { Progress, Signature, StepWork } from './progress.ts';
import { encodeResultFile, readResult, signatureFields } from './resultFile.ts';
import {
  currentProgress,
  type OpenedLesson,
  progressWork,
  switchLearner,
  updateProgress,
} from './storedProgress.ts';
import { workOf } from './work.ts';

interface Carried extends Partial<Signature>, Pick<Progress, 'answers'> {
  /** As in a result file, whose rules check it. */
  result: unknown;
}

/** Otherwise a student could try every cause in the tab, and then answer in the frame. */
function withoutOpenCases({ cases, ...step }: StepWork): StepWork {
  const answered = Object.entries(cases ?? {}).map(([id, work]) => [id, work?.first ? work : {}]);
  return { ...step, cases: cases && Object.fromEntries(answered) };
}

/** The current learner as text for a link. Undefined if they have no answers. */
export function packAnswers(opened: OpenedLesson): string | undefined {
  if (!hasAnswers(opened)) return undefined;
  const { name, studentId, formerNames, answers } = currentProgress(opened.progressKey);
  const work = collectWork(opened);
  const steps = work.steps.map(withoutOpenCases);
  const result = JSON.parse(encodeResultFile('Unnamed', identifyLesson(opened.lesson), { ...work, steps }));
  return packJson({ name, studentId, formerNames, answers, result } satisfies Carried);
}

/** Makes the learner of `packAnswers` the current one. It changes no other, and the same text adds only one. */
export function adoptAnswers(opened: OpenedLesson, packed: string): void {
  const { progressKey, lesson } = opened;
  // A frame on the app's own site shares its storage.
  if (packAnswers(opened) === packed) return;
  keepLearner(opened);
  const carriedIn = hashLessonText(packed);
  const known = [...progressWork.store.getState()].find(
    ([, progress]) => progress.carriedIn === carriedIn && progress.opened?.progressKey === progressKey,
  );
  if (known) return switchLearner(progressKey, known[0]);
  const { result, ...rest } = readFields<Carried>(requireObject(unpackJson(packed), 'answers'), '', {
    name: optional(title),
    ...signatureFields,
    answers: recordOf(finite, 'an object of numbers'),
    result: object,
  });
  const { steps, restarts, models, start } = readResult(result);
  const learner = newWorkId();
  updateProgress(opened, () => ({ ...rest, carriedIn, work: { steps, restarts, models, start } }), learner);
  switchLearner(progressKey, learner);
  const work = workOf(lesson, currentProgress(progressKey)).steps;
  for (const [index, { exercise, playground }] of lesson.steps.entries()) {
    const { program } = work[index];
    if (!exercise || !playground || !program) continue;
    const [{ family, source: base }] = programsOf(playground.scenario);
    saveDraft(exerciseDraftId(learner, work[index]), { family, base, source: sourceOf(program) }, learner);
  }
}
