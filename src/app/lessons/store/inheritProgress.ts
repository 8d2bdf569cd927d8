import { greatest, sort } from 'd3';
import { type Lesson, toStudentCopy } from '../../../teaching/lessons/lesson.ts';
import { packLesson } from '../../../teaching/lessons/links.ts';
import { formerProgressKey } from './progress.ts';
import {
  currentLearner,
  type OpenedLesson,
  progressWork,
  switchLearner,
  updateProgress,
} from './storedProgress.ts';
import { countWork, workOf } from './work.ts';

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
  versionByKey.set(formerProgressKey(id), lesson);
  const found = [...versionByKey].filter(([key]) => stored.has(key) && !stored.get(key)?.opened);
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
