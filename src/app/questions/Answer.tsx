import { type ReactNode, useEffect, useRef } from 'react';
import type { Comparison } from '../../analysis/studies/sweep/comparison.ts';
import { axisPhrase, formatResult } from '../../analysis/studies/sweep/format.ts';
import { headlineScope } from '../../content/questions/answers.ts';
import { causes } from '../../content/questions/causes.ts';
import { settingNote } from '../../content/questions/counterparts.ts';
import { selectedDesign } from '../../content/questions/setting.ts';
import { hasChanges } from './store/changes.ts';
import { applicableGuess } from './store/model.ts';
import type { Measured } from './store/panes.ts';
import { guessFeedback } from './store/guesses.ts';
import type { Measuring } from '../views/sweep/useMeasurements.ts';
import { useQuestion } from './context.ts';
import { Finding, useIsNarrow } from './QuestionFrame.tsx';
import { useOwnPageId } from './QuestionLinks.tsx';

function pendingText({ progress, isStopped }: Measuring): string {
  if (progress === 1) return 'This scenario could not be measured.';
  return isStopped ? 'Stopped before all seeds had run.' : 'Simulating…';
}

/** The headline and how the reader's guess fared. A screen reader also gets the value at the selected point. */
export function Answer({
  comparison,
  measured: { headline, isStale },
  measuring,
}: {
  comparison: Comparison;
  measured: Measured;
  measuring: Measuring;
}): ReactNode {
  const [state] = useQuestion();
  const { question, setting } = state;
  const column = comparison.columns[question.axis.values.indexOf(setting.at)];
  const selected = column.results.find(({ design }) => design === selectedDesign(question, setting));
  const guess = applicableGuess(state);
  const isPending = measuring.progress < 1 && !measuring.isStopped;
  const shown = !isStale || isPending ? headline.answer : '';
  const place = axisPhrase(question.axis, column.at);
  const needsPlace = headline.statedAt !== column.at;
  const isPage = useOwnPageId() !== null;
  // A lesson gives its own explanation, and an edited scenario may work differently.
  const cause = isPage && !hasChanges(setting) ? causes[question.id] : undefined;
  const isNarrow = useIsNarrow();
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
      <Finding sentence={shown || pendingText(measuring)} isStale={isStale && shown !== ''} cause={cause}>
        {guess && <strong>{guessFeedback(question, guess, comparison)} </strong>}
        {state.view === 'run' && needsPlace && <strong>Shown below: {place}. </strong>}
        {question.condition && `${headlineScope(question, setting)} `}
        {isPage && isNarrow && settingNote(question, setting)}
      </Finding>
      {selected && (
        <p className="visually-hidden">
          Selected: {selected.design.label} with {place}, {formatResult(question.metric, selected)}.
        </p>
      )}
    </div>
  );
}
