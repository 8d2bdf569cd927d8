import { type ReactNode, useLayoutEffect, useState } from 'react';
import { useStore } from 'zustand';
import { questionPageOf } from '../../content/documents/questionPage.ts';
import type { Step } from '../../content/lessons/lesson.ts';
import { presentingStore } from '../common/store/presentation.ts';
import { FittedText } from '../playground/present/FittedText.tsx';
import { revealAnswer } from '../playground/question/store/document.ts';
import { awaitsGuess } from '../playground/question/store/experiment.ts';
import { PlaygroundController } from '../playground/store/controller.ts';
import { QuestionReport, QuestionStage } from '../share/QuestionStage.tsx';

export interface PendingGuess {
  reveal(): void;
}

interface QuestionStepProps {
  step: Step;
  /** True until the step's prediction is answered. The question's title and setup could give it away. */
  isConcealed: boolean;
  /** Called while the question waits for a guess, so that Next reveals the answer first. */
  onPendingGuess: (pending: PendingGuess | null) => void;
  /** The step's text. */
  children: ReactNode;
}

/** A lesson step that shows a question beside its text. */
export function QuestionStep({ step, isConcealed, onPendingGuess, children }: QuestionStepProps): ReactNode {
  const isPresenting = useStore(presentingStore);
  const [controller] = useState(() => new PlaygroundController());
  const isGuessing = useStore(
    controller.store,
    ({ document, session }) => session !== null && awaitsGuess(document),
  );
  useLayoutEffect(() => {
    if (!isGuessing) return;
    onPendingGuess({ reveal: () => revealAnswer(controller) });
    return () => onPendingGuess(null);
  }, [controller, isGuessing, onPendingGuess]);
  const { question: link = '' } = step;
  const panel = <div className="lesson-panel">{children}</div>;
  if (isConcealed) return <div className="lesson-slide">{panel}</div>;
  if (questionPageOf(link) === 'playground')
    return <QuestionStage controller={controller} stage={step} sidebar={panel} />;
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
        <QuestionReport link={link} />
      </div>
    </div>
  );
}
