import { type ReactNode, useState } from 'react';
import { MAX_TITLE_LENGTH } from '../../teaching/lessons/lesson.ts';
import { downloadFile, fileNameOf } from '../common/download.ts';
import { bringIntoView } from '../common/hostPage.ts';
import { showError } from '../common/store/errors.ts';
import { showNotice } from '../common/store/notices.ts';
import { eraseLearner, handIn } from './store/learner.ts';
import type { OpenedLesson } from './store/storedProgress.ts';
import type { Learner } from './useLearner.ts';

/** Saves the reader's results as a file for the teacher. Answers that were handed in get another name only on request. */
export function HandIn({ opened, learner }: { opened: OpenedLesson; learner: Learner }): ReactNode {
  const { name: owner, studentId = '' } = learner.progress;
  const [typed, setTyped] = useState({ name: owner ?? '', studentId });
  const [stage, setStage] = useState<'typing' | 'renaming' | 'saved'>('typing');
  const name = typed.name.trim();
  function save(): void {
    const fileName = `${fileNameOf(`${name} ${opened.lesson.title}`)}.result.json`;
    downloadFile(fileName, 'application/json', handIn(opened, name, typed.studentId.trim() || undefined));
    setStage('saved');
  }
  function remove(): void {
    const text = 'Your answers to this lesson and your name were removed from this browser.';
    eraseLearner(learner.id).then(() => showNotice({ id: 'learner-removed', text }), showError);
    learner.startAfresh();
  }
  const field = (key: keyof typeof typed, label: string) => ({
    className: 'input',
    'aria-label': label,
    placeholder: label,
    // The browser would otherwise remember what was typed, and suggest it to the next student.
    autoComplete: 'off',
    maxLength: MAX_TITLE_LENGTH,
    value: typed[key],
    onChange({ target }: { target: HTMLInputElement }): void {
      setTyped({ ...typed, [key]: target.value });
      setStage('typing');
    },
  });
  return (
    <section aria-label="Hand in">
      <h2>Hand in</h2>
      <form
        className="share-row lesson-hand-in"
        onSubmit={(event) => {
          event.preventDefault();
          if (owner && owner !== name) setStage('renaming');
          else save();
        }}
      >
        <input {...field('name', 'Your name')} required pattern=".*\S.*" />
        <input
          {...field('studentId', 'Email or student id (optional)')}
          autoCapitalize="none"
          spellCheck={false}
        />
        <button type="submit" className="button">
          Download result file
        </button>
      </form>
      {stage === 'renaming' && (
        <div ref={bringIntoView} className="share-field share-warning" role="alert">
          <p>
            These answers were handed in as <strong>{owner}</strong>. Is the new name a correction, or are you
            another student? Your teacher sees both names after a correction.
          </p>
          <div className="share-row">
            <button type="button" className="button" onClick={save}>
              Correct the name
            </button>
            <button type="button" className="button" onClick={learner.startAfresh}>
              I am another student
            </button>
          </div>
        </div>
      )}
      {name === owner && (
        <div
          ref={stage === 'saved' ? bringIntoView : undefined}
          className="share-field share-warning"
          role="status"
        >
          <p>
            Do others use this computer? Once you have sent the file, delete it from the downloads, and remove
            your answers here. That cannot be undone.
          </p>
          <div className="share-row">
            {/* It appears where Correct the name was, under the second click of a double click. */}
            <button type="button" className="button" onClick={({ detail }) => detail < 2 && remove()}>
              Remove my answers and name
            </button>
          </div>
        </div>
      )}
      <p className="muted">
        The file holds what you type here, your first answer to each prediction and mystery, your attempts,
        code and written reasons, and any use of Hint or Show a solution. It also has a random id for this
        browser, and how many people had begun the lesson in it. Nothing is uploaded: send it to your teacher
        yourself.
      </p>
    </section>
  );
}
