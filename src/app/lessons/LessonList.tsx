import { Check, Trash2 } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { describeLesson } from '../../teaching/gallery/chapters.ts';
import { type BuiltInLesson, notesLabel } from '../../teaching/lessons/lesson.ts';
import { listedLessons } from '../../teaching/lessons/library/index.ts';
import { editorLink, lessonLink, RESULTS_ID, TOUR_ID } from '../../teaching/lessons/links.ts';
import { errorText } from '../../engine/contract/values.ts';
import { deleteDraft, draftOf, draftStore, emptyLesson } from './store/drafts.ts';
import { packLessonFile } from './store/openLesson.ts';
import { progressStore } from './store/storedProgress.ts';
import { openOwnFiles } from '../common/store/handover.ts';
import { navigate } from '../common/store/route.ts';
import { formatCount } from '../common/format.ts';
import { Thumbnail } from '../gallery/Thumbnail.tsx';
import { usePageTitle } from '../common/usePageTitle.ts';

function LessonCard({ id, lesson }: BuiltInLesson): ReactNode {
  const { title, goal, minutes, steps } = lesson;
  const step = useStore(progressStore, (all) => all.get(id)?.step ?? 0);
  const isFinished = step >= steps.length;
  const { chapter, picture } = describeLesson(id);
  const progress =
    step > 0 ? `Continue at step ${step + 1}` : `${minutes} min · ${formatCount(steps.length, 'step')}`;
  return (
    <li className="lesson-card">
      <Thumbnail example={picture} />
      <small className="muted">{lesson.tour ? 'Start here' : chapter}</small>
      <h2>
        <a href={`#${lessonLink(id, isFinished ? 1 : undefined)}`}>{title}</a>
      </h2>
      <p>{goal}</p>
      <p className="lesson-card-footer muted">
        {isFinished ? (
          <span className="lesson-success">
            <Check /> Finished
          </span>
        ) : (
          progress
        )}
        <a href={`#${lessonLink(id, 'notes')}`} aria-label={`${notesLabel(lesson)}: ${title}`}>
          {notesLabel(lesson)}
        </a>
      </p>
    </li>
  );
}

function Drafts(): ReactNode {
  const drafts = useStore(draftStore);
  if (drafts.size === 0)
    return (
      <p className="muted">
        To make your own, press Add to lesson in the Playground or in a question, or open a lesson and press
        Edit.
      </p>
    );
  return (
    <ul className="lesson-cards" aria-label="Your drafts">
      {[...drafts].map(([id, draft]) => (
        <li key={id} className="lesson-card">
          <h2>
            <a href={`#${editorLink(id)}`}>{draft.title || 'Untitled'}</a>
          </h2>
          <p className="lesson-card-footer muted">
            Your draft · {formatCount(draft.steps.length, 'step')}
            <button
              type="button"
              className="icon-button"
              aria-label={`Delete ${draft.title}`}
              onClick={() => deleteDraft(id, draft)}
            >
              <Trash2 />
            </button>
          </p>
        </li>
      ))}
    </ul>
  );
}

/** The Lessons section's front page: the built-in lessons and the user's drafts. `problem` is shown as an error. */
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
    <div className="lesson-page">
      <div className="lesson-page-heading">
        <div>
          <h1>Lessons</h1>
          <p className="muted">
            Predict what a system will do, watch it run, then solve a challenge that the simulation checks.
          </p>
        </div>
        <a className="button primary" href={`#${lessonLink(TOUR_ID, 1)}`}>
          Take the tour
        </a>
        <a className="button" href={`#${lessonLink(RESULTS_ID)}`}>
          Class results
        </a>
        <button type="button" className="button" onClick={() => fileInput.current?.click()}>
          Open lesson file
        </button>
        <button type="button" className="button" onClick={() => navigate(editorLink(draftOf(emptyLesson)))}>
          New lesson
        </button>
        <input ref={fileInput} type="file" hidden onChange={(event) => openFile(event.target.files?.[0])} />
      </div>
      {error && (
        <p className="lesson-error" role="alert">
          {error}
        </p>
      )}
      <ol className="lesson-cards" aria-label="Lessons">
        {listedLessons.map((entry) => (
          <LessonCard key={entry.id} {...entry} />
        ))}
      </ol>
      <Drafts />
    </div>
  );
}
