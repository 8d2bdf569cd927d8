import type { ReactNode } from 'react';
import type { Prediction } from '../../../teaching/lessons/lesson.ts';

interface SameQuestionProps {
  /** The question as it was handed out. */
  earlier: Prediction;
  onSettle(isSame: boolean): void;
  /** Says more about the change. */
  children?: ReactNode;
}

/** Asks the author whether students' answers still apply to a question whose words have changed. */
export function SameQuestion({ earlier, onSettle, children }: SameQuestionProps): ReactNode {
  return (
    <div className="share-field share-warning" role="group" aria-label="Same question?">
      <p>
        <strong>Same question?</strong> Students may have answered “{earlier.prompt}” {children}
      </p>
      <div className="share-row">
        <button type="button" className="button" onClick={() => onSettle(true)}>
          Yes, keep their answers
        </button>
        <button type="button" className="button" onClick={() => onSettle(false)}>
          No, ask it afresh
        </button>
      </div>
    </div>
  );
}
