import type { Lesson } from '../../../teaching/lessons/lesson.ts';
import { packLesson } from '../../../teaching/lessons/links.ts';
import { progressKey } from './progress.ts';
import { identifyLesson } from './resultFile.ts';
import { progressStore, updateProgress } from './storedProgress.ts';
import { withSolvedRuns, workOf } from './work.ts';

/**
 * Up to release 0.8, a lesson's progress was stored under a key that changed with the examples that it names. If it has
 * none under its own key, it takes that of the first of its `versions` that has any.
 */
export function inheritProgress(id: string, versions: readonly Lesson[]): void {
  const stored = progressStore.getState();
  const key = progressKey(id);
  if (stored.has(key)) return;
  for (const version of versions) {
    const progress = stored.get(progressKey(packLesson(version)));
    if (!progress) continue;
    const work = withSolvedRuns(workOf(version, progress), identifyLesson(version).runs);
    return updateProgress(key, () => ({ ...progress, work }));
  }
}
