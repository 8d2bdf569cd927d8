import type { ReactNode } from 'react';
import { courseOrder, electives, lessonsCoveredBy } from '../../teaching/lessons/course.ts';
import { findLessons } from '../../teaching/lessons/library/index.ts';
import type { BuiltInLesson } from '../../teaching/lessons/lesson.ts';
import { builtInStudentId, isStudentId, lessonLink, originalId } from '../../teaching/lessons/links.ts';
import { listLessonExamples } from '../../teaching/gallery/chapters.ts';
import { EntryLinks } from '../gallery/EntryLinks.tsx';
import { HandIn } from './HandIn.tsx';
import { EarlierLearners } from './Learners.tsx';
import { PageHeading } from './PageHeading.tsx';
import { Sources } from './Sources.tsx';
import { describeScore, listOpenSteps } from './store/score.ts';
import type { OpenedLesson } from './store/storedProgress.ts';
import type { Learner } from './useLearner.ts';

/** The lesson that follows in the course, or among the electives. */
function findNextLesson(id: string): BuiltInLesson | undefined {
  const order = [courseOrder, electives].find((ids) => ids.includes(id)) ?? [];
  return findLessons(order).at(order.indexOf(id) + 1);
}

/** The last page of a lesson. */
export function Summary({ opened, learner }: { opened: OpenedLesson; learner: Learner }): ReactNode {
  const { id, progressKey, lesson } = opened;
  const ownId = originalId(id);
  const next = findNextLesson(ownId);
  const covered = findLessons(lessonsCoveredBy(ownId));
  // A student's copy leads only to other such copies.
  const linkTo = (other: string): string =>
    `#${lessonLink(isStudentId(id) ? builtInStudentId(other) : other, 1)}`;
  const openSteps = listOpenSteps(lesson, learner.progress);
  return (
    <div className="lesson-page lesson-document lesson-summary">
      <PageHeading>{lesson.takeaway ? 'Takeaway' : 'End of the lesson'}</PageHeading>
      <p className="lesson-text lesson-takeaway">{lesson.takeaway}</p>
      <p>{describeScore(lesson, learner.progress)}</p>
      {openSteps.length > 0 && (
        <div className="lesson-open" role="group" aria-label="Still open">
          <strong>Still open:</strong>
          {openSteps.map((index) => (
            <button key={index} type="button" className="link" onClick={() => learner.goTo(index)}>
              {index + 1}. {lesson.steps[index].title}
            </button>
          ))}
        </div>
      )}
      <div className="share-row">
        {next && (
          <a className="button primary" href={linkTo(next.id)}>
            Next: {next.lesson.title}
          </a>
        )}
        <a className="button" href="#lessons">
          All lessons
        </a>
        <button type="button" className="button" onClick={learner.startAfresh}>
          Start afresh
        </button>
        <EarlierLearners progressKey={progressKey} learner={learner} />
      </div>
      <HandIn opened={opened} learner={learner} />
      {covered.length > 0 && (
        <p className="lesson-links">
          <strong>More on this:</strong>
          {covered.map((other) => (
            <a key={other.id} href={linkTo(other.id)}>
              {other.lesson.title}
            </a>
          ))}
        </p>
      )}
      <EntryLinks label="Examples of this lesson" entries={listLessonExamples(ownId)} />
      <Sources sources={lesson.sources} />
    </div>
  );
}
