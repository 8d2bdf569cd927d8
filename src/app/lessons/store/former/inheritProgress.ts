import { greatest, sort } from 'd3';
import { type Lesson, toStudentCopy } from '../../../../teaching/lessons/lesson.ts';
import { packLesson, unpackLesson } from '../../../../teaching/lessons/links.ts';
import {
  currentLearner,
  lessonKeyOf,
  type OpenedLesson,
  progressWork,
  switchLearner,
  updateProgress,
} from '../storedProgress.ts';
import { countWork, workOf } from '../work.ts';
import { formerProgressKey } from './upgrade.ts';

/** The link that release 0.14 made of a draft, which has gained ids since. */
function withoutIds(id: string): string {
  const lesson = unpackLesson(id);
  const steps = lesson.steps.map((step) => ({
    ...step,
    id: undefined,
    ...(step.prediction && { prediction: { ...step.prediction, id: undefined } }),
  }));
  return packLesson({ ...lesson, id: undefined, steps });
}

/**
 * Up to release 0.14, a shared lesson's progress was stored under a hash of its link. The file, the student's copy and
 * each of the `versions` of its examples had another. Each becomes a learner's, and the fullest is continued.
 */
export function inheritProgress(opened: OpenedLesson, versions: readonly Lesson[] = []): void {
  const { id, progressKey, lesson } = opened;
  const stored = progressWork.store.getState();
  if ([...stored.values()].every((progress) => progress.opened)) return;
  const copies = [lesson, ...versions].flatMap((version) => [version, toStudentCopy(version)]);
  const versionByKey = new Map(copies.map((version) => [formerProgressKey(packLesson(version)), version]));
  for (const link of [id, withoutIds(id)]) versionByKey.set(formerProgressKey(link), lesson);
  const found = [...versionByKey].flatMap(([key, version]) =>
    [...stored]
      .filter(([learner, one]) => !one.opened && lessonKeyOf(learner) === key)
      .map(([learner]) => [learner, version] as const),
  );
  if (found.length === 0) return;

  function fullness(learner: string): number {
    const progress = stored.get(learner);
    return progress ? countWork(progress) : -1;
  }
  const fullest = greatest([currentLearner(progressKey), ...found.map(([key]) => key)], fullness);
  for (const [key, version] of sort(found, ([one]) => -fullness(one)))
    updateProgress(opened, (progress) => ({ work: workOf(version, progress) }), key);
  switchLearner(progressKey, fullest);
}
