import { type ReactNode, useMemo, useState } from 'react';
import type { Lesson } from '../../teaching/lessons/lesson.ts';
import {
  caseLink,
  encodeLessonFile,
  PACKED_PREFIX,
  toSharedCopy,
  toStudentId,
} from '../../teaching/lessons/links.ts';
import { Checkbox } from '../share/Checkbox.tsx';
import { ShareLinks } from '../share/ShareLinks.tsx';
import { Dialog } from '../common/Dialog.tsx';
import { downloadFile, fileNameOf } from '../common/download.ts';
import { useCaseChoice } from './mystery/useCaseChoice.tsx';
import type { ShownCase } from './mystery/useShownCase.ts';

export function saveLesson(lesson: Lesson): void {
  const extension = lesson.teacherNotes === false ? '.student.lesson.json' : '.lesson.json';
  downloadFile(fileNameOf(lesson.title) + extension, 'application/json', encodeLessonFile(lesson));
}

interface ShareLessonProps {
  id: string;
  lesson: Lesson;
  /** The number of the step on screen. */
  step?: number;
  shownCase?: ShownCase;
  onClose(): void;
}

/**
 * The dialog that shares a lesson as a link or a file: by default the students' copy, which has no teacher's
 * notes.
 */
export function ShareLesson({ id, lesson, step, shownCase, onClose }: ShareLessonProps): ReactNode {
  const [startsAtStep, setStartsAtStep] = useState(false);
  const [isForTeacher, setForTeacher] = useState(false);
  const { sharedCase, field } = useCaseChoice(shownCase);
  const isOneCase = typeof sharedCase === 'number';
  const isAtStep = startsAtStep || isOneCase;
  const shared = useMemo(
    () => (isForTeacher ? { id, lesson } : { id: toStudentId(id, lesson), lesson: toSharedCopy(id, lesson) }),
    [id, lesson, isForTeacher],
  );
  const isBuiltIn = !id.startsWith(PACKED_PREFIX);
  const hasTeacherCopy = lesson.teacherNotes !== false;
  return (
    <Dialog title="Share lesson" onClose={onClose}>
      <div className="share-form">
        {field}
        {step !== undefined && (
          <Checkbox
            label={`Open at step ${step}`}
            checked={isAtStep}
            disabled={isOneCase}
            onChange={setStartsAtStep}
          />
        )}
        {hasTeacherCopy && (
          <Checkbox
            label="Teacher’s copy, with notes and Edit"
            checked={isForTeacher}
            onChange={setForTeacher}
          />
        )}
        {!isForTeacher && isBuiltIn && (
          <p className="muted">
            Built-in lessons are public: anyone can find their notes and answers under Lessons.
          </p>
        )}
        {!isBuiltIn && hasTeacherCopy && (
          <p className="muted">
            For homework, download the lesson file and keep it: students’ results are verified against it.
          </p>
        )}
        <ShareLinks
          title={lesson.title}
          hash={caseLink(shared.id, isAtStep ? step : undefined, sharedCase)}
          documents={lesson.steps.map(({ playground }) => playground)}
        >
          <button type="button" className="button" onClick={() => saveLesson(shared.lesson)}>
            Download lesson file
          </button>
        </ShareLinks>
      </div>
    </Dialog>
  );
}
