import { type ReactNode, useState } from 'react';
import { MAX_TITLE_LENGTH } from '../../teaching/lessons/lesson.ts';
import { downloadFile, fileNameOf } from '../common/download.ts';
import { handIn } from './store/learner.ts';
import type { OpenedLesson } from './store/storedProgress.ts';
import type { Learner } from './useLearner.ts';

/** Saves the reader's results as a file for the teacher. Answers that were handed in get another name only on request. */
export function HandIn({ opened, learner }: { opened: OpenedLesson; learner: Learner }): ReactNode {
  const owner = learner.progress.name;
  const [typed, setTyped] = useState(owner ?? '');
  const [asksToRename, setAsksToRename] = useState(false);
  const name = typed.trim();
  function save(): void {
    setAsksToRename(false);
    learner.confirm();
    const fileName = `${fileNameOf(`${name} ${opened.lesson.title}`)}.result.json`;
    downloadFile(fileName, 'application/json', handIn(opened, name));
  }
  return (
    <section aria-label="Hand in">
      <h2>Hand in</h2>
      <form
        className="share-row"
        onSubmit={(event) => {
          event.preventDefault();
          if (owner && owner !== name) setAsksToRename(true);
          else save();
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
          value={typed}
          onChange={({ target }) => {
            setTyped(target.value);
            setAsksToRename(false);
          }}
        />
        <button type="submit" className="button">
          Download result file
        </button>
      </form>
      {asksToRename && (
        <div className="share-field share-warning" role="alert">
          <p>
            These answers were handed in as <strong>{owner}</strong>. Are they yours?
          </p>
          <div className="share-row">
            <button type="button" className="button" onClick={save}>
              Yes, change the name
            </button>
            <button type="button" className="button" onClick={learner.startAfresh}>
              No, start afresh
            </button>
          </div>
        </div>
      )}
      <p className="muted">
        The file holds your name, your first answer to each prediction and mystery, your attempts and code,
        and any use of Hint or Show a solution. It also has a random id for this browser, and how many people
        had begun the lesson in it. Nothing is uploaded: send it to your teacher yourself.
      </p>
    </section>
  );
}
