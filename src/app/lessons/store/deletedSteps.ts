/** Deleting a draft's steps, with Undo. */
import type { Lesson, Step } from '../../../teaching/lessons/lesson.ts';
import { dismissNotice, showNotice } from '../../common/store/notices.ts';
import { findDraft, saveDraft } from './drafts.ts';

/** The steps that Undo can bring back, the latest last. They last until their notice or the editor is closed. */
let deletedSteps: { draftId: string; index: number; step: Step }[] = [];

export function forgetDeletedSteps(): void {
  deletedSteps = [];
  dismissNotice('deleted-step');
}

function offerUndo(): void {
  const deleted = deletedSteps.at(-1);
  if (!deleted) return;
  const { draftId, index, step } = deleted;
  function restore(): void {
    deletedSteps.pop();
    const lesson = findDraft(draftId)?.lesson;
    if (lesson) saveDraft(draftId, { ...lesson, steps: lesson.steps.toSpliced(index, 0, step) });
    offerUndo();
  }
  const others = deletedSteps.length > 1 ? ` and ${deletedSteps.length - 1} more` : '';
  showNotice({
    id: 'deleted-step',
    text: `Deleted “${step.title}”${others}.`,
    action: { label: 'Undo', run: restore },
    onDismiss: forgetDeletedSteps,
  });
}

export function deleteStep(id: string, lesson: Lesson, index: number): void {
  saveDraft(id, { ...lesson, steps: lesson.steps.toSpliced(index, 1) });
  deletedSteps.push({ draftId: id, index, step: lesson.steps[index] });
  offerUndo();
}
