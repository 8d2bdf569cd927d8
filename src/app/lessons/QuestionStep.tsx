import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Step } from '../../content/lessons/lesson.ts';
import { presentingStore } from '../common/store/presentation.ts';
import { FittedText } from '../playground/present/FittedText.tsx';
import { type PendingGuess, PendingGuessContext } from '../questions/pendingGuess.ts';
import { QuestionStage } from '../share/QuestionStage.tsx';

interface QuestionStepProps {
  step: Step;
  /** True until the step's prediction is answered. The question's title and setup could give it away. */
  isConcealed: boolean;
  onPendingGuess(pending: PendingGuess | null): void;
  /** The step's text. */
  children: ReactNode;
}

/** A lesson step that shows a question's page beside its text. */
export function QuestionStep({ step, isConcealed, onPendingGuess, children }: QuestionStepProps): ReactNode {
  const isPresenting = useStore(presentingStore);
  const panel = <div className="lesson-panel">{children}</div>;
  if (isConcealed) return <div className="lesson-slide">{panel}</div>;
  return (
    <div className="lesson-split">
      {isPresenting ? (
        <div className="present-column">
          <FittedText>{panel}</FittedText>
        </div>
      ) : (
        panel
      )}
      <div className="lesson-question">
        <PendingGuessContext value={onPendingGuess}>
          <QuestionStage {...step} />
        </PendingGuessContext>
      </div>
    </div>
  );
}
