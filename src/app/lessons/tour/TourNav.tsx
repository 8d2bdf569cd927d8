import type { ReactNode } from 'react';
import type { Step } from '../../../content/lessons/lesson.ts';
import type { ActionState } from '../useStepAction.ts';

interface TourNavProps {
  steps: readonly Step[];
  index: number;
  remaining: ActionState['remaining'];
  onBack(): void;
  onNext(): void;
  onGoTo(index: number): void;
  onLeave(): void;
}

/** What Next will do. */
function nameNext({ steps, index, remaining }: TourNavProps): string {
  if (remaining === 'effect') return 'Skip to result';
  if (remaining === 'action') return steps[index].action?.guesses ? 'Show answer' : 'Do it for me';
  return index < steps.length - 1 ? 'Next step' : 'The end';
}

/** A dot per step, grouped by chapter, and the ways back, onward and out. */
export function TourNav(props: TourNavProps): ReactNode {
  const { steps, index, remaining } = props;
  const isFinished = index === steps.length - 1 && !remaining;
  return (
    <nav className="tour-nav" aria-label="Tour">
      <div className="tour-dots">
        {steps.map(({ title, chapter }, at) => (
          <button
            key={at}
            type="button"
            title={title}
            aria-label={`Step ${at + 1}: ${title}`}
            aria-current={at === index && 'step'}
            data-chapter={chapter}
            onClick={() => props.onGoTo(at)}
          />
        ))}
      </div>
      <button
        type="button"
        className="button"
        title="Back (Page Up)"
        disabled={index === 0}
        onClick={props.onBack}
      >
        Back
      </button>
      <button
        type="button"
        className={remaining || isFinished ? 'button' : 'button primary'}
        title="Next (Page Down)"
        disabled={isFinished}
        onClick={props.onNext}
      >
        {nameNext(props)}
      </button>
      <button type="button" className="link tour-leave" aria-label="Leave the tour" onClick={props.onLeave}>
        Leave <span>the tour</span>
      </button>
    </nav>
  );
}
