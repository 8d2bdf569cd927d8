/**
 * Loads and validates lessons. A lesson's id either names a built-in one, or is the whole lesson packed into a
 * text.
 */
import { invalidField } from '../../../document/links/fields.ts';
import { containsProgram } from '../../../engine/contract/program.ts';
import { type BuiltInLesson, type Lesson, toStudentCopy } from '../../../teaching/lessons/lesson.ts';
import { builtInLessons } from '../../../teaching/lessons/library/index.ts';
import { isStudentId, originalId, PACKED_PREFIX, packLesson } from '../../../teaching/lessons/links.ts';
import type { LoadedLesson } from '../../../teaching/lessons/load.ts';
import { CODE_NOTICE } from '../../../programs/limits.ts';
import { callEditor } from '../../playground/store/editorClient.ts';
import { showNotice } from '../../common/store/notices.ts';
import { identifyLesson, lessonIdOf } from './identity.ts';
import { inheritProgress } from './former/inheritProgress.ts';
import { loadLearner, type OpenedLesson } from './storedProgress.ts';

function reportNotices({ lesson, notices }: LoadedLesson): Lesson {
  const hasCode = lesson.steps.some(({ playground }) => containsProgram(playground));
  const lines = hasCode ? [CODE_NOTICE, ...notices] : notices;
  if (lines.length > 0) showNotice({ id: 'lesson-notices', text: lines.join('\n') });
  return lesson;
}

/** The file of a built-in lesson shares its progress with the lesson's address. */
function progressKeyOf(lesson: Lesson): string {
  const id = lessonIdOf(identifyLesson(lesson));
  const isSame = (entry: BuiltInLesson): boolean =>
    entry.lesson.title === lesson.title && lessonIdOf(identifyLesson(entry.lesson)) === id;
  return builtInLessons.find(isSame)?.id ?? id;
}

/** Opens a built-in lesson by its id, or a packed one. */
export async function openLesson(id: string): Promise<OpenedLesson> {
  if (id.startsWith(PACKED_PREFIX)) {
    const loaded = await callEditor((editor) => editor.loadPackedLesson(id));
    const opened = { id, progressKey: progressKeyOf(loaded.lesson), lesson: reportNotices(loaded) };
    await loadLearner(opened);
    inheritProgress(opened, loaded.named?.versions);
    return opened;
  }
  const progressKey = originalId(id);
  const lesson = builtInLessons.find((entry) => entry.id === progressKey)?.lesson;
  if (!lesson)
    throw invalidField('lesson', id, `one of ${builtInLessons.map((entry) => entry.id).join(', ')}`);
  const opened = { id, progressKey, lesson: isStudentId(id) ? toStudentCopy(lesson) : lesson };
  await loadLearner(opened);
  return opened;
}

/** Validates a lesson's file, and returns the id that opens it. Examples that it names stay names. */
export async function packLessonFile(file: File): Promise<string> {
  // `inheritProgress` looks for progress under a hash of this id, which a migrated view would change.
  const loaded = await callEditor((editor) => editor.loadLessonFile(file, { keepsView: true }));
  reportNotices(loaded);
  return packLesson(loaded.named?.written ?? loaded.lesson);
}

/** Validates a draft and packs it for links. */
export async function publishDraft(draft: Lesson): Promise<string> {
  const id = packLesson(draft);
  await openLesson(id);
  return id;
}
