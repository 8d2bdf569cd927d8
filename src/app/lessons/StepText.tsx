import { Check, X } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { bringIntoView, takeFocus } from '../common/hostPage.ts';
import { letterOf, type Prediction, type Step } from '../../teaching/lessons/lesson.ts';
import { findAnswer } from './store/options.ts';
import { type Answer, SKIPPED } from './store/progress.ts';
import { chosenText } from './store/work.ts';
import { WithTerms } from '../help/WithTerms.tsx';
import { PageHeading } from './PageHeading.tsx';
import { Passage } from './Passage.tsx';

interface StepTextProps {
  step: Step;
  /** The lesson's goal, on its first step. */
  goal?: string;
  isHomework?: boolean;
  answer: Answer;
  /** What to watch until the verdict is due. Absent once it is. */
  waitingText?: string;
  /** Next gives the answer without a choice, so the text needs no button for that. */
  revealsOnNext?: boolean;
  onAnswer(answer: number): void;
  onSkip(): void;
}

function Verdict({ prediction, answer }: { prediction: Prediction; answer: Answer }): ReactNode {
  const position = findAnswer(answer, prediction);
  const isCorrect = position === prediction.answer;
  return (
    <>
      {position === undefined && <p>You chose “{chosenText(answer)}”, which is no longer an option.</p>}
      {position !== undefined && position !== SKIPPED && !isCorrect && (
        <p className="lesson-miss">
          <X /> You chose: {chosenText(answer)}
        </p>
      )}
      <p ref={bringIntoView} className="lesson-success">
        <Check /> {isCorrect ? 'Correct' : 'Answer'}: {prediction.options[prediction.answer]}
      </p>
      <p className="lesson-text">
        <WithTerms text={prediction.explanation ?? ''} />
      </p>
    </>
  );
}

interface OutcomeProps {
  prediction: Prediction;
  answer: Answer;
  waitingText?: string;
}

function Outcome({ prediction, answer, waitingText }: OutcomeProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  // It replaces the button that had the focus.
  useEffect(() => {
    if (document.activeElement === document.body) takeFocus(box.current);
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- Skip disappears when the wait ends
  }, [waitingText]);
  return (
    <div ref={box} className="lesson-outcome" tabIndex={-1} aria-live="polite">
      {waitingText === undefined && <Verdict prediction={prediction} answer={answer} />}
      {waitingText !== undefined && (
        <>
          {answer.answer !== SKIPPED && <p>You chose: {chosenText(answer)}</p>}
          <p className="muted">{waitingText}</p>
        </>
      )}
    </div>
  );
}

/** A step's title, text and prediction. */
export function StepText({
  step: { title, text = '', prediction, inClass },
  goal,
  isHomework,
  answer,
  waitingText,
  revealsOnNext,
  onAnswer,
  onSkip,
}: StepTextProps): ReactNode {
  const isAnswered = prediction !== undefined && answer.answer !== undefined;
  const isWaiting = waitingText !== undefined;
  const isExplained = isAnswered && !isWaiting && Boolean(prediction.explanation);
  return (
    <>
      {goal && !isAnswered && (
        <div className="lesson-goal muted">
          <Passage label="Goal" text={goal} />
        </div>
      )}
      <PageHeading>{isHomework ? `Homework: ${title}` : title}</PageHeading>
      <p className={isExplained ? 'lesson-text lesson-setup' : 'lesson-text'}>
        <WithTerms text={text} />
      </p>
      {prediction && (
        <div className="lesson-prediction" role="group" aria-label="Prediction">
          <strong>{prediction.prompt}</strong>
          {isAnswered ? (
            <>
              <Outcome prediction={prediction} answer={answer} waitingText={waitingText} />
              {isWaiting && (
                <button type="button" className="link" onClick={onSkip}>
                  Skip to the result
                </button>
              )}
            </>
          ) : (
            prediction.options.map((option, index) => (
              <button key={index} type="button" className="button" onClick={() => onAnswer(index)}>
                <strong aria-hidden>{letterOf(index)}</strong> {option}
              </button>
            ))
          )}
          {!isAnswered && revealsOnNext && !inClass && (
            <p className="muted" role="status">
              <small>Reveal earns no mark.</small>
            </p>
          )}
          {!isAnswered && !revealsOnNext && (
            <p className="muted">
              <button type="button" className="link" onClick={() => onAnswer(SKIPPED)}>
                Reveal without answering
              </button>{' '}
              {!inClass && <small>(earns no mark)</small>}
            </p>
          )}
        </div>
      )}
    </>
  );
}
