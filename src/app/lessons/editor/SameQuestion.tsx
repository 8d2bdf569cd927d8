import type { ReactNode } from 'react';
import type { Prediction } from '../../../teaching/lessons/lesson.ts';
import { haveOptionsMoved } from '../store/identity.ts';

interface SameQuestionProps {
  /** The question as it was handed out. */
  earlier: Prediction;
  present: Prediction;
  onSettle(isSame: boolean): void;
}

/** Asks the author whether students' answers still apply to a question whose words have changed. */
export function SameQuestion({ earlier, present, onSettle }: SameQuestionProps): ReactNode {
  const canBeSame = !haveOptionsMoved(earlier.options, present.options);
  return (
    <div className="share-field share-warning" role="group" aria-label="Same question?">
      <p>
        <strong>Same question?</strong> Students may have answered “{earlier.prompt}”{' '}
        {!canBeSame && 'Its options have moved, so those answers are graded on the earlier version.'}
      </p>
      <div className="share-row">
        {canBeSame && (
          <button type="button" className="button" onClick={() => onSettle(true)}>
            Yes, keep their answers
          </button>
        )}
        <button type="button" className="button" onClick={() => onSettle(false)}>
          No, ask it afresh
        </button>
      </div>
    </div>
  );
}
