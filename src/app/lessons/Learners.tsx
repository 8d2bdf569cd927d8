/** The ways to say whose answers a lesson shows, where several people use one browser. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { findItem } from '../common/store/work/items.ts';
import type { Progress } from './store/progress.ts';
import { listLearners, progressWork } from './store/storedProgress.ts';
import type { Learner } from './useLearner.ts';

const dateFormat = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

/** A learner's name is known only once they have handed in. */
function describeAnswers(learner: string, { name }: Progress): string {
  if (name) return `the answers of ${name}`;
  const time = findItem('progress', learner)?.updatedAt;
  return time ? `the answers from ${dateFormat.format(time)}` : 'earlier answers';
}

/** Asks whether to continue with the answers on screen. It blocks nothing. */
export function ContinueBar({ learner }: { learner: Learner }): ReactNode {
  const { name } = learner.progress;
  return (
    <div className="lesson-doubt" aria-live="polite">
      {learner.isInDoubt && (
        <div className="lesson-continue" role="group" aria-label="Earlier answers">
          <strong>This browser has earlier answers.</strong>
          <button type="button" className="button" onClick={learner.confirm}>
            <span>{name ? `Continue as ${name}` : 'Continue'}</span>
          </button>
          <button type="button" className="button" onClick={learner.startAfresh}>
            Start afresh
          </button>
        </div>
      )}
    </div>
  );
}

/** Offers the other learners who have answered in this browser. */
export function EarlierLearners({
  progressKey,
  learner,
}: {
  progressKey: string;
  learner: Learner;
}): ReactNode {
  const others = listLearners(progressKey, useStore(progressWork.store)).filter(([id]) => id !== learner.id);
  if (others.length === 0) return null;
  return (
    <select
      className="select lesson-learners"
      aria-label="Go back to"
      value=""
      onChange={({ target }) => learner.goBackTo(target.value)}
    >
      <option value="">Go back to…</option>
      {others.map(([id, progress]) => (
        <option key={id} value={id}>
          {describeAnswers(id, progress)}
        </option>
      ))}
    </select>
  );
}
