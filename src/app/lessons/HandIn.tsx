import { type ReactNode, useState } from 'react';
import { MAX_TITLE_LENGTH } from '../../teaching/lessons/lesson.ts';
import { PROGRAM_ID } from '../../engine/contract/program.ts';
import { downloadFile, fileNameOf } from '../common/download.ts';
import { draftStore, EXERCISE_PREFIX } from '../playground/code/store/drafts.ts';
import { identifyLesson } from './store/identity.ts';
import type { Progress } from './store/progress.ts';
import { encodeResultFile } from './store/resultFile.ts';
import {
  currentLearner,
  currentProgress,
  type OpenedLesson,
  updateProgress,
} from './store/storedProgress.ts';
import { type Work, workOf } from './store/work.ts';

interface HandInProps extends OpenedLesson {
  progress: Progress;
  /** Says whose answers they are. */
  children: ReactNode;
}

/** The current learner's work, with the latest code of each exercise that has no passing program. */
function collectWork({ progressKey, lesson }: OpenedLesson): Work {
  const work = workOf(lesson, currentProgress(progressKey));
  const steps = work.steps.map((step) => {
    const draft = draftStore.getState().get(`${EXERCISE_PREFIX}${currentLearner(progressKey)}-${step.id}`);
    return draft && !step.program ? { ...step, program: { id: PROGRAM_ID, source: draft.source } } : step;
  });
  return { ...work, steps };
}

/** Saves the reader's results as a file for the teacher. */
export function HandIn(props: HandInProps): ReactNode {
  const { lesson, progress, children } = props;
  const [name, setName] = useState(progress.name ?? '');
  function save(): void {
    updateProgress(props, () => ({ name: name.trim() }));
    downloadFile(
      `${fileNameOf(`${name} ${lesson.title}`)}.result.json`,
      'application/json',
      encodeResultFile(name, identifyLesson(lesson), collectWork(props)),
    );
  }
  return (
    <section aria-label="Hand in">
      <h2>Hand in</h2>
      {children}
      <form
        className="share-row"
        onSubmit={(event) => {
          event.preventDefault();
          save();
        }}
      >
        <input
          className="input"
          aria-label="Your name"
          placeholder="Your name"
          autoComplete="name"
          required
          pattern=".*\S.*"
          maxLength={MAX_TITLE_LENGTH}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
        <button type="submit" className="button">
          Download result file
        </button>
      </form>
      <p className="muted">
        The file holds your name, your first answer to each prediction, your attempts and code, and any use of
        Hint, Show a solution or Start over. It also has a random id for this browser, and how many people had
        begun the lesson in it. Nothing is uploaded: send it to your teacher yourself.
      </p>
    </section>
  );
}
