import { lessonLink, RESULTS_ID } from '../../../teaching/lessons/links.ts';
import { readOwnFormat } from '../../common/store/handover.ts';
import { requireSamePage } from '../../common/store/openingFile.ts';
import { navigate, sectionOf } from '../../common/store/route.ts';

/** Whether any of the files is a student's result. In the Lessons section, a zip archive counts as one. */
export async function includesResults(files: readonly File[], isInLessons: boolean): Promise<boolean> {
  if (isInLessons && files.some(({ name }) => /\.zip$/i.test(name))) return true;
  if (files.length === 0) return false;
  // Elsewhere the first must be one of the app's own, so that a large folder of traces does not wait.
  if (!isInLessons && !(await readOwnFormat(files[0]))) return false;
  for (const file of files) if ((await readOwnFormat(file)) === 'murmuration-result') return true;
  return false;
}

/** Opens a lesson, or students' result files, in the Lessons section. Returns whether it did. */
export async function offerToLessons(files: readonly File[]): Promise<boolean> {
  const resultsLink = lessonLink(RESULTS_ID);
  const isInLessons = sectionOf(location.hash) === 'lessons';
  if (location.hash === `#${resultsLink}` || (await includesResults(files, isInLessons))) {
    await (await import('../results/store/classResults.ts')).addResultFiles(files);
    requireSamePage(files[0]);
    navigate(resultsLink);
    return true;
  }
  if (files.length !== 1 || (await readOwnFormat(files[0])) !== 'murmuration-lesson') return false;
  const address = await (await import('./lessonFile.ts')).takeLessonFile(files[0]);
  requireSamePage(files[0]);
  navigate(address);
  return true;
}
