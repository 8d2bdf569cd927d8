/**
 * Loads and validates lessons. A lesson's id either names a built-in one, or is the whole lesson packed into a
 * text.
 */
import { invalidField } from '../../../document/links/fields.ts';
import { containsProgram } from '../../../engine/contract/program.ts';
import { type Lesson, toStudentCopy } from '../../../teaching/lessons/lesson.ts';
import { builtInLessons } from '../../../teaching/lessons/library/index.ts';
import { isStudentId, originalId, PACKED_PREFIX, packLesson } from '../../../teaching/lessons/links.ts';
import type { LoadedLesson } from '../../../teaching/lessons/load.ts';
import { CODE_NOTICE } from '../../../programs/limits.ts';
import { callEditor } from '../../playground/store/editorClient.ts';
import { showNotice } from '../../common/store/notices.ts';
import { draftStore } from './drafts.ts';

function reportNotices({ lesson, notices }: LoadedLesson): Lesson {
  const hasCode = lesson.steps.some(({ playground }) => containsProgram(playground));
  const lines = hasCode ? [CODE_NOTICE, ...notices] : notices;
  if (lines.length > 0) showNotice({ id: 'lesson-notices', text: lines.join('\n') });
  return lesson;
}

/** Opens a built-in lesson by its id, or a packed one. */
export async function openLesson(id: string): Promise<Lesson> {
  if (id.startsWith(PACKED_PREFIX)) {
    const loaded = await callEditor((editor) => editor.loadPackedLesson(id));
    if (loaded.named) (await import('./inheritProgress.ts')).inheritProgress(id, loaded.named.versions);
    return reportNotices(loaded);
  }
  const builtIn = builtInLessons.find((entry) => entry.id === originalId(id));
  if (builtIn) return isStudentId(id) ? toStudentCopy(builtIn.lesson) : builtIn.lesson;
  throw invalidField('lesson', id, `one of ${builtInLessons.map((entry) => entry.id).join(', ')}`);
}

/** Validates a lesson's file, and returns the id that opens it. Examples that it names stay names. */
export async function packLessonFile(file: File): Promise<string> {
  const loaded = await callEditor((editor) => editor.loadLessonFile(file));
  reportNotices(loaded);
  return packLesson(loaded.named?.written ?? loaded.lesson);
}

/** Validates a draft and packs it for links. */
export async function publishDraft(draft: Lesson): Promise<string> {
  const id = packLesson(draft);
  await openLesson(id);
  return id;
}

/** The id of the draft that was published as this packed lesson. */
export function findSourceDraft(id: string, title: string): string | undefined {
  for (const [draftId, draft] of draftStore.getState())
    if (draft.title === title && packLesson(draft) === id) return draftId;
  return undefined;
}
