import { MAX_FILE_BYTES } from '../../../document/links/savedFile.ts';
import { readFileText } from '../../../input/decode.ts';
import { withContext } from '../../../input/report.ts';
import { builtInLessons } from '../../../teaching/lessons/library/index.ts';
import { editorLink, lessonLink } from '../../../teaching/lessons/links.ts';
import { readLessonFields } from '../../../teaching/lessons/schema.ts';
import { parseObject } from '../../common/store/work/items.ts';
import { keepLesson } from './drafts.ts';
import { openLesson, packLessonFile } from './openLesson.ts';

/** Keeps a teacher's copy in Your work, and returns the address that opens the file's lesson. */
export async function takeLessonFile(file: File): Promise<string> {
  const json = parseObject(await readFileText(file, MAX_FILE_BYTES));
  // A lesson without steps cannot be played, so it opens in the editor. Its other fields are checked as usual.
  if (Array.isArray(json?.steps) && json.steps.length === 0) {
    const fields = withContext(file.name, () => readLessonFields({ ...json, steps: [{}] }));
    return editorLink(keepLesson({ ...fields, steps: [] }, file.name));
  }
  const address = await packLessonFile(file);
  const { lesson, progressKey } = await openLesson(address);
  const isBuiltIn = builtInLessons.some(({ id }) => id === progressKey);
  if (lesson.teacherNotes !== false && !isBuiltIn) keepLesson(lesson, file.name, json);
  return lessonLink(address);
}
