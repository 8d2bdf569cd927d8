import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { showError } from '../../common/store/errors.ts';
import { findItem } from '../../common/store/work/items.ts';
import { editorLink } from '../../../teaching/lessons/links.ts';
import { titleOfDraft } from '../store/drafts.ts';
import { ADDED_FILES } from './store/answerKeys.ts';
import { chooseKey, classStore } from './store/classResults.ts';

const timeFormat = new Intl.DateTimeFormat([], { dateStyle: 'medium', timeStyle: 'short' });

function DraftName({ id }: { id: string }): ReactNode {
  const updatedAt = findItem('lesson', id)?.updatedAt;
  return (
    <span>
      <strong>{titleOfDraft(id)}</strong>
      {Boolean(updatedAt) && `, changed ${timeFormat.format(updatedAt)}`}.{' '}
      <a href={`#${editorLink(id)}`}>See its answers</a>
    </span>
  );
}

/** Asks which copy of the lesson counts, if its copies would mark this class differently. */
export function KeyChoice(): ReactNode {
  const { rivals, chosenKey } = useStore(classStore);
  if (rivals.length === 0) return null;
  return (
    <div className="share-field share-warning" role="radiogroup" aria-label="Which copy counts?">
      <p>
        <strong>Which copy counts?</strong> These copies of the lesson would give different marks.
      </p>
      {rivals.map((id) => (
        <label key={id} className="share-check">
          <input
            type="radio"
            name="answer-key"
            checked={id === chosenKey}
            onChange={() => chooseKey(id).catch(showError)}
          />
          {id === ADDED_FILES ? <strong>The lesson file that you added</strong> : <DraftName id={id} />}
        </label>
      ))}
    </div>
  );
}
