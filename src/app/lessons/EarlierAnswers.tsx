import type { ReactNode } from 'react';
import { findItem } from '../common/store/work/items.ts';
import type { Progress } from './store/progress.ts';
import type { Learner } from './useLearner.ts';

const dateFormat = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

/** A learner's name is known only once they have handed in. */
export function describeAnswers(learner: string, { name }: Progress): string {
  if (name) return `the answers of ${name}`;
  const time = findItem('progress', learner)?.updatedAt;
  return time ? `the answers from ${dateFormat.format(time)}` : 'earlier answers';
}

/** The choice between continuing with the current learner's answers and starting afresh. */
export function EarlierAnswers({ learner, onChoose }: { learner: Learner; onChoose?(): void }): ReactNode {
  const { name } = learner.progress;
  const choice = (label: string, act: () => void): ReactNode => (
    <button
      type="button"
      className="button"
      onClick={() => {
        act();
        onChoose?.();
      }}
    >
      {label}
    </button>
  );
  return (
    <div className="lesson-earlier" role="group" aria-label="Earlier answers">
      <p>
        This browser has {describeAnswers(learner.id, learner.progress)}. Starting afresh sets them aside.
      </p>
      <div className="share-row">
        {choice(name ? `Continue as ${name}` : 'Continue', learner.confirm)}
        {choice('Start afresh', learner.startAfresh)}
      </div>
    </div>
  );
}
