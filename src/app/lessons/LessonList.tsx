import { Trash2 } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { builtInLessons } from '../../teaching/lessons/library/index.ts';
import { editorLink, lessonLink, RESULTS_ID } from '../../teaching/lessons/links.ts';
import { errorText } from '../../engine/contract/values.ts';
import { createDraft, emptyLesson, lessonWork, listDrafts, titleOfDraft } from './store/drafts.ts';
import { packLessonFile } from './store/openLesson.ts';
import { noProgress, type Progress } from './store/progress.ts';
import { currentProgress, progressWork } from './store/storedProgress.ts';
import { Course, CourseButton, isOnLessonsPage } from './Course.tsx';
import { openOwnFiles } from '../common/store/handover.ts';
import { navigate } from '../common/store/route.ts';
import { formatCount } from '../common/format.ts';
import { usePageTitle } from '../common/usePageTitle.ts';

function listBegun(
  stored: ReadonlyMap<string, Progress>,
): { id: string; progressKey: string; title: string }[] {
  const opened = [...stored.values()].flatMap((progress) =>
    progress.opened && currentProgress(progress.opened.progressKey) === progress
      ? { ...progress.opened, title: progress.opened.identity.title }
      : [],
  );
  // Progress from before lessons had ids does not say what opened it.
  const earlier = builtInLessons
    .filter(({ id }) => currentProgress(id) !== noProgress && !currentProgress(id).opened)
    .map(({ id, lesson }) => ({ id, progressKey: id, title: lesson.title }));
  return [...opened, ...earlier];
}

/** The user's drafts, and the lessons that they have begun. */
function OwnLessons(): ReactNode {
  const drafts = listDrafts(useStore(lessonWork.store));
  const begun = listBegun(useStore(progressWork.store)).filter(
    ({ progressKey }) =>
      !isOnLessonsPage(progressKey) && !drafts.some(([, { lesson }]) => lesson.id === progressKey),
  );
  if (drafts.length + begun.length === 0) return null;
  return (
    <ul className="lesson-cards" aria-label="Your lessons">
      {drafts.map(([id, { lesson }]) => (
        <li key={id} className="lesson-card">
          <h2>
            <a href={`#${editorLink(id)}`}>{titleOfDraft(id)}</a>
          </h2>
          <p className="lesson-card-footer muted">
            Your draft · {formatCount(lesson.steps.length, 'step')}
            <button
              type="button"
              className="icon-button"
              aria-label={`Delete ${titleOfDraft(id)}`}
              onClick={() => lessonWork.remove(id)}
            >
              <Trash2 />
            </button>
          </p>
        </li>
      ))}
      {begun.map(({ id, progressKey, title }) => (
        <li key={progressKey} className="lesson-card">
          <h2>
            <a href={`#${lessonLink(id)}`}>{title}</a>
          </h2>
          <p className="lesson-card-footer muted">Begun in this browser</p>
        </li>
      ))}
    </ul>
  );
}

/** The Lessons section's front page: the user's own lessons, then the course. `problem` is shown as an error. */
export function LessonList({ problem }: { problem?: string }): ReactNode {
  const [error, setError] = useState(problem);
  const fileInput = useRef<HTMLInputElement>(null);
  usePageTitle('Lessons');
  async function openFile(file: File | undefined): Promise<void> {
    if (!file) return;
    try {
      if (!(await openOwnFiles([file]))) navigate(lessonLink(await packLessonFile(file)));
    } catch (cause) {
      setError(errorText(cause));
    }
    // Choosing the same file again, once it is corrected, must count as a change.
    if (fileInput.current) fileInput.current.value = '';
  }
  return (
    <div className="lesson-page lesson-list">
      <div className="lesson-page-heading">
        <div>
          <h1>Lessons</h1>
          <p className="muted">Six 50-minute classes, to teach or to take alone. Each tests one claim.</p>
        </div>
        <CourseButton />
        <a className="button" href={`#${lessonLink(RESULTS_ID)}`}>
          Class results
        </a>
        <button type="button" className="button" onClick={() => fileInput.current?.click()}>
          Open lesson file
        </button>
        <button
          type="button"
          className="button"
          onClick={() => navigate(editorLink(createDraft(emptyLesson)))}
        >
          New lesson
        </button>
        <input ref={fileInput} type="file" hidden onChange={(event) => openFile(event.target.files?.[0])} />
      </div>
      {error && (
        <p className="lesson-error" role="alert">
          {error}
        </p>
      )}
      <OwnLessons />
      <Course />
    </div>
  );
}
