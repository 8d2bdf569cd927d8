import { type ReactNode, useEffect, useRef } from 'react';
import type { Comparison } from '../../analysis/studies/sweep/comparison.ts';
import { axisPhrase, formatResult, inSentence } from '../../analysis/studies/sweep/format.ts';
import type { Headline } from '../../analysis/studies/sweep/headlineParts.ts';
import { headlineScope } from '../../content/questions/answers.ts';
import { selectedDesign } from '../../content/questions/setting.ts';
import { applicableGuess } from './store/model.ts';
import { guessFeedback } from './store/guesses.ts';
import type { Measuring } from '../views/sweep/useMeasurements.ts';
import { useQuestion } from './context.ts';

function pendingText({ progress, isStopped }: Measuring): string {
  if (progress === 1) return 'This scenario could not be measured.';
  return isStopped ? 'Stopped before all seeds had run.' : 'Simulating…';
}

/** The headline, the value at the selected point, and how the reader's guess fared. */
export function Answer({
  comparison,
  headline,
  measuring,
}: {
  comparison: Comparison;
  headline: Headline | null;
  measuring: Measuring;
}): ReactNode {
  const [state] = useQuestion();
  const { question, setting } = state;
  const column = comparison.columns[question.axis.values.indexOf(setting.at)];
  const selected = column.results.find(({ design }) => design === selectedDesign(question, setting));
  const guess = applicableGuess(state);
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Revealing removes the focused button.
    if (document.hasFocus() && document.activeElement === document.body)
      ref.current?.focus({ preventScroll: true });
  }, []);
  return (
    <div
      ref={ref}
      className="question-answer"
      role="status"
      aria-label="Answer"
      aria-busy={measuring.progress < 1}
      tabIndex={-1}
    >
      <p className="question-headline">{headline?.answer ?? pendingText(measuring)}</p>
      {headline && (
        <p>
          <span className="muted">
            {headlineScope(question, setting)}
            {headline.details ? ',' : '.'}
          </span>{' '}
          {inSentence(headline.details ?? '')}
        </p>
      )}
      {guess && <p className="question-feedback">{guessFeedback(question, guess, comparison)}</p>}
      {selected && (
        <p className="question-summary">
          Selected: {selected.design.label} with {axisPhrase(question.axis, column.at)},{' '}
          {formatResult(question.metric, selected)}.
        </p>
      )}
    </div>
  );
}
