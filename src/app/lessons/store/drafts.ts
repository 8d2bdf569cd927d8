/** The lessons that the user is writing, which are saved in the browser on every change. */
import { createStore } from 'zustand/vanilla';
import { MODEL_REVISION } from '../../../document/links/savedFile.ts';
import type { Lesson } from '../../../teaching/lessons/lesson.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { isEditingLessonStore } from '../../common/store/handover.ts';
import { dismissNotice, showNotice } from '../../common/store/notices.ts';
import { storedRecords } from '../../common/store/storedRecords.ts';

const STORAGE_NOTICE = 'lesson-storage';

// A draft may be incomplete. It is validated when it is played, saved or shared.
const records = storedRecords<Lesson>(
  'murmuration.lesson-draft.',
  ({ title, steps }) => typeof title === 'string' && Array.isArray(steps) && steps.every(isObject),
  // `models` is the revision of the simulation's models. A draft without one dates from the first.
  { models: 1 },
);
const withRevision = (lesson: Lesson): Lesson => ({ models: MODEL_REVISION, ...lesson });
let lastEditedId = '';

/** Drafts by id, oldest first. */
export const draftStore = records.store;

/** Whether the latest save was refused by the browser, by draft id. */
export const unstoredDraftStore = createStore<Record<string, boolean | undefined>>(() => ({}));

export const emptyLesson: Lesson = { title: 'My lesson', steps: [] };

/** The draft that "Add to lesson" suggests. */
export function currentDraftId(): string | undefined {
  const drafts = draftStore.getState();
  return drafts.has(lastEditedId) ? lastEditedId : [...drafts.keys()].at(-1);
}

export function selectDraft(id: string): void {
  lastEditedId = id;
  isEditingLessonStore.setState(true);
}

export function saveDraft(id: string, lesson: Lesson): void {
  selectDraft(id);
  const isStored = records.write(id, withRevision(lesson));
  unstoredDraftStore.setState({ [id]: !isStored });
  if (isStored) return dismissNotice(STORAGE_NOTICE);
  showNotice({
    id: STORAGE_NOTICE,
    tone: 'error',
    text: 'The draft could not be stored, because browser storage is full or disabled. Use Save file in the lesson editor before you close this page.',
  });
}

/** Returns the id of the draft with this content, which is created if there is none. */
export function draftOf(lesson: Lesson): string {
  const text = JSON.stringify(withRevision(lesson));
  const existing = [...draftStore.getState()].find(([, draft]) => JSON.stringify(draft) === text);
  const id = existing?.[0] ?? Date.now().toString(36);
  saveDraft(id, lesson);
  return id;
}

export function deleteDraft(id: string, lesson: Lesson): void {
  records.write(id, null);
  showNotice({
    id: `deleted-${id}`,
    text: `Deleted “${lesson.title}”.`,
    action: { label: 'Undo', run: () => saveDraft(id, lesson) },
  });
}

export function deleteStep(id: string, lesson: Lesson, index: number): void {
  const step = lesson.steps[index];
  saveDraft(id, { ...lesson, steps: lesson.steps.toSpliced(index, 1) });
  function restore(): void {
    const latest = draftStore.getState().get(id);
    if (latest) saveDraft(id, { ...latest, steps: latest.steps.toSpliced(index, 0, step) });
  }
  showNotice({
    id: 'deleted-step',
    text: `Deleted “${step.title}”.`,
    action: { label: 'Undo', run: restore },
  });
}
