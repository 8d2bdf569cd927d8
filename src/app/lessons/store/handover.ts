import { isLessonText, RESULT_FORMAT } from '../../../content/lessons/lesson.ts';
import { navigate, sectionOf } from '../../common/store/route.ts';

/** Lessons are at most a few megabytes, and "format" may be their last key. */
const MAX_SNIFFED_BYTES = 4e6;
/** A result file starts with its format. */
const RESULT_HEAD_BYTES = 400;

/** Dropping zero bytes is enough to find ASCII text in UTF-16. */
const readHead = async (file: File, bytes: number): Promise<string> =>
  (await file.slice(0, bytes).text()).replaceAll('\0', '');

/** Whether any of the files is a student's result. In the Lessons section, a zip archive counts as one. */
export async function includesResults(files: readonly File[], isInLessons: boolean): Promise<boolean> {
  if (isInLessons && files.some(({ name }) => /\.zip$/i.test(name))) return true;
  // Elsewhere only the first is read, so that a large folder of traces does not wait.
  for (const file of isInLessons ? files : files.slice(0, 1))
    if ((await readHead(file, RESULT_HEAD_BYTES)).includes(`"${RESULT_FORMAT}"`)) return true;
  return false;
}

/** Opens a lesson, or students' result files, in the Lessons section. Returns whether it did. */
export async function offerToLessons(files: readonly File[]): Promise<boolean> {
  const { lessonLink, packLesson, RESULTS_ID } = await import('../../../content/lessons/links.ts');
  const resultsLink = lessonLink(RESULTS_ID);
  const isInLessons = sectionOf(location.hash) === 'lessons';
  if (location.hash === `#${resultsLink}` || (await includesResults(files, isInLessons))) {
    await (await import('../results/store/classResults.ts')).addResultFiles(files);
    navigate(resultsLink);
    return true;
  }
  if (files.length !== 1 || !isLessonText(await readHead(files[0], MAX_SNIFFED_BYTES))) return false;
  const { openLessonFile } = await import('./openLesson.ts');
  navigate(lessonLink(packLesson(await openLessonFile(files[0]))));
  return true;
}
