import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { findItem } from '../common/store/work/items.ts';
import type { Progress } from './store/progress.ts';
import { currentLearner, listLearners, progressWork } from './store/storedProgress.ts';

const dateFormat = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

/** A learner's name is known only once they have handed in. */
function describeAnswers(learner: string, { name }: Progress): string {
  if (name) return `the answers of ${name}`;
  const time = findItem('progress', learner)?.updatedAt;
  return time ? `the answers from ${dateFormat.format(time)}` : 'earlier answers';
}

interface LearnersProps {
  progressKey: string;
  /** Gets the id of an earlier learner's progress, or none for a new learner. */
  onSwitch(learner?: string): void;
}

/** Says whose answers the lesson shows, and lets another learner use this browser. */
export function Learners({ progressKey, onSwitch }: LearnersProps): ReactNode {
  const current = currentLearner(progressKey);
  const learners = listLearners(progressKey, useStore(progressWork.store));
  const own = learners.find(([id]) => id === current);
  const others = learners.filter((learner) => learner !== own);
  if (learners.length === 0) return null;
  return (
    <div className="lesson-learners muted" role="group" aria-label="Learner">
      {own && (
        <>
          <span>These are {describeAnswers(...own)}.</span>
          <button type="button" className="link" onClick={() => onSwitch()}>
            Start as someone else
          </button>
        </>
      )}
      {others.length > 0 && (
        <select
          className="select"
          aria-label="Go back to"
          value=""
          onChange={({ target }) => onSwitch(target.value)}
        >
          <option value="">Go back to…</option>
          {others.map(([id, progress]) => (
            <option key={id} value={id}>
              {describeAnswers(id, progress)}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}
