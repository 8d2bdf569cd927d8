import { isLessonText, RESULT_FORMAT } from '../../../content/lessons/lesson.ts';
import { navigate, sectionOf } from '../../common/store/route.ts';

/** Lessons are at most a few megabytes, and "format" may be their last key. */
const MAX_SNIFFED_BYTES = 4e6;
/** A result file starts with its format. */
const RESULT_HEAD_BYTES = 400;

/** Dropping zero bytes is enough to find ASCII text in UTF-16. */
const readHead = async (file: File, bytes: number): Promise<string> =>
  (await file.slice(0, bytes).text()).replaceAll('\0', '');

/** In the Lessons section, so are an archive and any set of files, since some of them may be damaged. */
async function looksLikeResults(files: readonly File[]): Promise<boolean> {
  const head = files.length > 0 ? await readHead(files[0], RESULT_HEAD_BYTES) : '';
  const isHere = sectionOf(location.hash) === 'lessons';
  return (
    head.includes(`"${RESULT_FORMAT}"`) || (isHere && (files.length > 1 || /\.zip$/i.test(files[0]?.name)))
  );
}

/** Opens a lesson, or students' result files, in the Lessons section. Returns whether it did. */
export async function offerToLessons(files: readonly File[]): Promise<boolean> {
  const { lessonLink, packLesson, RESULTS_ID } = await import('../../../content/lessons/links.ts');
  const resultsLink = lessonLink(RESULTS_ID);
  if (location.hash === `#${resultsLink}` || (await looksLikeResults(files))) {
    await (await import('../results/store/classResults.ts')).addResultFiles(files);
    navigate(resultsLink);
    return true;
  }
  if (files.length !== 1 || !isLessonText(await readHead(files[0], MAX_SNIFFED_BYTES))) return false;
  const { openLessonFile } = await import('./openLesson.ts');
  navigate(lessonLink(packLesson(await openLessonFile(files[0]))));
  return true;
}
