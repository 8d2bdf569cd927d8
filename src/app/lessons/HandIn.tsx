import { type ReactNode, useState } from 'react';
import { type Lesson, MAX_TITLE_LENGTH } from '../../teaching/lessons/lesson.ts';
import { PROGRAM_ID } from '../../engine/contract/program.ts';
import { downloadFile } from '../common/download.ts';
import { draftStore, EXERCISE_PREFIX } from '../playground/code/store/drafts.ts';
import { encodeResultFile } from './store/resultFile.ts';
import type { Work } from './store/work.ts';

const MAX_FILE_NAME_LENGTH = 80;

interface HandInProps {
  lesson: Lesson;
  /** The lesson's key in the stored progress. */
  progressKey: string;
  work: Work;
}

/** Adds the latest code of each exercise that has no passing program. */
function withDrafts({ progressKey, work }: HandInProps): Work {
  const steps = work.steps.map((step, index) => {
    const draft = draftStore.getState().get(`${EXERCISE_PREFIX}${progressKey}-${index}`);
    return draft && !step.program ? { ...step, program: { id: PROGRAM_ID, source: draft.source } } : step;
  });
  return { ...work, steps };
}

/** Saves the reader's results as a file for the teacher. */
export function HandIn(props: HandInProps): ReactNode {
  const { lesson } = props;
  const [name, setName] = useState('');
  function save(): void {
    const words = `${name} ${lesson.title}`.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
    downloadFile(
      `${words.join('-').slice(0, MAX_FILE_NAME_LENGTH)}.result.json`,
      'application/json',
      encodeResultFile(name, lesson, withDrafts(props)),
    );
  }
  return (
    <section aria-label="Hand in">
      <h2>Hand in</h2>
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
        Show a solution or Start over. Nothing is uploaded: send it to your teacher yourself.
      </p>
    </section>
  );
}
