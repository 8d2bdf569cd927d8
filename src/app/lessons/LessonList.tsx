import { sort } from 'd3';
import { Check, Trash2 } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { describeLesson } from '../../teaching/gallery/chapters.ts';
import { type BuiltInLesson, notesLabel } from '../../teaching/lessons/lesson.ts';
import { listedLessons } from '../../teaching/lessons/library/index.ts';
import { editorLink, lessonLink, RESULTS_ID, TOUR_ID } from '../../teaching/lessons/links.ts';
import { errorText } from '../../engine/contract/values.ts';
import { createDraft, emptyLesson, lessonWork, listDrafts, titleOfDraft } from './store/drafts.ts';
import { packLessonFile } from './store/openLesson.ts';
import { findPlace } from './store/progress.ts';
import { currentProgress, progressWork } from './store/storedProgress.ts';
import { useProgress } from './useLearner.ts';
import { openOwnFiles } from '../common/store/handover.ts';
import { navigate } from '../common/store/route.ts';
import { formatCount } from '../common/format.ts';
import { Thumbnail } from '../gallery/Thumbnail.tsx';
import { usePageTitle } from '../common/usePageTitle.ts';

function isUnderWay({ id, lesson }: BuiltInLesson): boolean {
  const step = findPlace(lesson, currentProgress(id));
  return step > 0 && step < lesson.steps.length;
}

function LessonCard({ id, lesson }: BuiltInLesson): ReactNode {
  const { title, goal, minutes, steps } = lesson;
  const step = findPlace(lesson, useProgress(id));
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

/** The user's drafts, and the lessons that they have begun. */
function OwnLessons(): ReactNode {
  const drafts = listDrafts(useStore(lessonWork.store));
  const begun = [...useStore(progressWork.store).values()].flatMap((progress) => {
    const { opened } = progress;
    const isListed = opened && currentProgress(opened.progressKey) === progress;
    const isPreview = drafts.some(([, { lesson }]) => lesson.id === opened?.progressKey);
    const isBuiltIn = listedLessons.some(({ id }) => id === opened?.progressKey);
    return isListed && !isPreview && !isBuiltIn ? opened : [];
  });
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
      {begun.map(({ id, progressKey, identity }) => (
        <li key={progressKey} className="lesson-card">
          <h2>
            <a href={`#${lessonLink(id)}`}>{identity.title}</a>
          </h2>
          <p className="lesson-card-footer muted">Begun in this browser</p>
        </li>
      ))}
    </ul>
  );
}

/** The Lessons section's front page: the user's own lessons, then the built-in ones. `problem` is shown as an error. */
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
        <a className="button primary" href={`#${lessonLink(TOUR_ID)}`}>
          Take the tour
        </a>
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
      <ol className="lesson-cards" aria-label="Lessons">
        {sort(listedLessons, (entry) => !isUnderWay(entry)).map((entry) => (
          <LessonCard key={entry.id} {...entry} />
        ))}
      </ol>
    </div>
  );
}
