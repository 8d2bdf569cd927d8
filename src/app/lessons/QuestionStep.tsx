import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { questionPageOf } from '../../document/links/questionPage.ts';
import type { Step } from '../../teaching/lessons/lesson.ts';
import shippedCurves from '../../teaching/lessons/curves.json';
import type { ShippedCurves } from '../../findings/points/shipped.ts';
import { resultStore } from '../results/workers.ts';
import { presentingStore } from '../common/store/presentation.ts';
import { FittedText } from '../playground/frame/present/FittedText.tsx';
import type { PlaygroundController } from '../playground/store/controller.ts';
import { QuestionReport, QuestionStage } from '../share/QuestionStage.tsx';
import { questionHost } from './lessonHost.ts';
import { TextStep } from './TextStep.tsx';

// The questions of the built-in lessons have their points here.
resultStore.addShipped(shippedCurves as unknown as ShippedCurves);

interface QuestionStepProps {
  controller: PlaygroundController;
  step: Step;
  /** True until the step's prediction is answered. The question's title and setup could give it away. */
  isConcealed: boolean;
  /** True from the answer until its verdict. */
  isWaiting: boolean;
  /** The step's text. */
  children: ReactNode;
}

/** A lesson step that shows a question beside its text. */
export function QuestionStep(props: QuestionStepProps): ReactNode {
  const { controller, step, isConcealed, isWaiting, children } = props;
  const isPresenting = useStore(presentingStore);
  const { question: link = '' } = step;
  const panel = <div className="lesson-panel">{children}</div>;
  if (isConcealed) return <TextStep>{children}</TextStep>;
  if (questionPageOf(link) === 'playground')
    return (
      <QuestionStage host={questionHost(step, isWaiting)} controller={controller} stage={step} text={panel} />
    );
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
