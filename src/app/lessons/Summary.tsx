import type { ReactNode } from 'react';
import type { Lesson } from '../../teaching/lessons/lesson.ts';
import { listedLessons } from '../../teaching/lessons/library/index.ts';
import { builtInStudentId, isStudentId, lessonLink, originalId } from '../../teaching/lessons/links.ts';
import { listLessonExamples } from '../../teaching/gallery/chapters.ts';
import { EntryLinks } from '../gallery/EntryLinks.tsx';
import { PageHeading } from './PageHeading.tsx';
import { Sources } from './Sources.tsx';

interface SummaryProps {
  id: string;
  lesson: Lesson;
  score: string;
  onRestart(): void;
  /** The form for handing in. */
  children?: ReactNode;
}

/** The last page of a lesson. */
export function Summary({ id, lesson, score, onRestart, children }: SummaryProps): ReactNode {
  const position = listedLessons.findIndex((entry) => entry.id === originalId(id));
  const next = position >= 0 ? listedLessons.at(position + 1) : undefined;
  return (
    <div className="lesson-page lesson-document lesson-summary">
      <PageHeading>{lesson.takeaway ? 'Takeaway' : 'End of the lesson'}</PageHeading>
      <p className="lesson-text lesson-takeaway">{lesson.takeaway}</p>
      <p>{score}</p>
      <div className="share-row">
        {next && (
          <a
            className="button primary"
            href={`#${lessonLink(isStudentId(id) ? builtInStudentId(next.id) : next.id, 1)}`}
          >
            Next: {next.lesson.title}
          </a>
        )}
        <a className="button" href="#lessons">
          All lessons
        </a>
        <button type="button" className="button" onClick={onRestart}>
          Start over
        </button>
      </div>
      {children}
      <EntryLinks label="Examples of this lesson" entries={listLessonExamples(originalId(id))} />
      <Sources sources={lesson.sources} />
    </div>
  );
}
