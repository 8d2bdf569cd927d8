import type { ReactNode } from 'react';
import { listedLessons } from '../../teaching/lessons/library/index.ts';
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

/** The last page of a lesson. */
export function Summary({ opened, learner }: { opened: OpenedLesson; learner: Learner }): ReactNode {
  const { id, progressKey, lesson } = opened;
  const position = listedLessons.findIndex((entry) => entry.id === originalId(id));
  const next = position >= 0 ? listedLessons.at(position + 1) : undefined;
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
        <button type="button" className="button" onClick={learner.startAfresh}>
          Start afresh
        </button>
        <EarlierLearners progressKey={progressKey} learner={learner} />
      </div>
      <HandIn opened={opened} learner={learner} />
      <EntryLinks label="Examples of this lesson" entries={listLessonExamples(originalId(id))} />
      <Sources sources={lesson.sources} />
    </div>
  );
}
