import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { splitFragment } from '../../document/links/fragment.ts';
import { RESULTS_ID } from '../../teaching/lessons/links.ts';
import { openLesson } from './store/openLesson.ts';
import { presentingStore } from '../common/store/presentation.ts';
import type { Route } from '../common/store/route.ts';
import { PresenterBar } from '../share/PresenterTools.tsx';
import { Lazy } from '../common/Lazy.tsx';
import { useAsync } from '../common/useAsync.ts';
import { LessonList } from './LessonList.tsx';
import { TeacherNotes } from './TeacherNotes.tsx';
import './lessons.css';

const loadPlayer = async () => (await import('./Player.tsx')).Player;
const loadTour = async () => (await import('./tour/Tour.tsx')).Tour;
const loadEditor = async () => (await import('./editor/LessonEditor.tsx')).LessonEditor;
const loadResults = async () => (await import('./results/ResultsPage.tsx')).ResultsPage;

function OpenedLesson({ id, page }: { id: string; page?: string }): ReactNode {
  const { value: opened, error } = useAsync(id, () => openLesson(id));
  if (error !== undefined) return <LessonList problem={`The lesson could not be opened. ${error}`} />;
  if (!opened)
    return (
      <p className="lesson-page muted" role="status">
        Loading…
      </p>
    );
  const { lesson } = opened;
  return page === 'notes' && lesson.teacherNotes !== false ? (
    <TeacherNotes id={id} lesson={lesson} />
  ) : (
    <Lazy load={lesson.tour ? loadTour : loadPlayer} props={{ ...opened, page }} />
  );
}

/** The Lessons section. Its routes are formed in `lessons/links.ts`. */
export function LessonsPage({ hash }: Route): ReactNode {
  const isPresenting = useStore(presentingStore);
  // "lessons/ID/PAGE" plays a lesson. In "lessons/edit/DRAFT", the last part is the draft's id.
  const [, id, page] = splitFragment(hash).name.split('/');
  const isEditor = id === 'edit';
  const isLesson = Boolean(id) && !isEditor && id !== RESULTS_ID;
  const isPlayer = isLesson && page !== 'notes';
  return (
    <>
      {isPresenting && !isPlayer && <PresenterBar />}
      {!id && <LessonList />}
      {isEditor && <Lazy key={page} load={loadEditor} props={{ id: page }} />}
      {id === RESULTS_ID && <Lazy load={loadResults} props={{}} />}
      {isLesson && <OpenedLesson key={id} id={id} page={page} />}
    </>
  );
}
