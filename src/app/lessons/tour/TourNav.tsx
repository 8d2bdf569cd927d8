import { type KeyboardEvent, type ReactNode, useEffect, useState } from 'react';
import type { Step } from '../../../teaching/lessons/lesson.ts';
import type { ActionState } from '../useStepAction.ts';

/** Longer than it takes to notice that a button has changed. */
const HOLD_MS = 1200;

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

/** True for a moment after the result has appeared, so that a click meant for Skip to result does not leave it. */
function useIsHeld({ index, remaining }: TourNavProps): boolean {
  const [seen, setSeen] = useState({ index, remaining, isHeld: false });
  if (seen.index !== index || seen.remaining !== remaining)
    setSeen({ index, remaining, isHeld: seen.index === index && !remaining });
  const { isHeld } = seen;
  useEffect(() => {
    if (!isHeld) return undefined;
    const timer = setTimeout(() => setSeen((latest) => ({ ...latest, isHeld: false })), HOLD_MS);
    return () => clearTimeout(timer);
  }, [isHeld]);
  return isHeld;
}

function moveAmongDots(event: KeyboardEvent): void {
  const dots = [...(event.currentTarget.parentElement?.querySelectorAll('button') ?? [])];
  const at = dots.findIndex((dot) => dot === event.target);
  const targets: Partial<Record<string, number>> = {
    ArrowLeft: at - 1,
    ArrowRight: at + 1,
    Home: 0,
    End: -1,
  };
  const target = targets[event.key];
  if (target === undefined) return;
  event.preventDefault();
  dots.at(target % dots.length)?.focus();
}

/** A dot per step, grouped by chapter, and the ways back, onward and out. The dots are one stop of the Tab key. */
export function TourNav(props: TourNavProps): ReactNode {
  const { steps, index, remaining } = props;
  const isFinished = index === steps.length - 1 && !remaining;
  const isHeld = useIsHeld(props);
  return (
    <nav className="tour-nav" aria-label="Tour">
      <div className="tour-dots" role="toolbar" aria-label="Steps">
        {steps.map(({ title, chapter }, at) => (
          <button
            key={at}
            type="button"
            title={title}
            tabIndex={at === index ? 0 : -1}
            aria-label={`Step ${at + 1}: ${title}`}
            aria-current={at === index && 'step'}
            data-chapter={chapter}
            onKeyDown={moveAmongDots}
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
        className={remaining || isFinished || isHeld ? 'button' : 'button primary'}
        title="Next (Page Down)"
        disabled={isFinished}
        aria-disabled={isHeld || undefined}
        onClick={isHeld ? undefined : props.onNext}
      >
        {nameNext(props)}
      </button>
      <button type="button" className="link tour-leave" aria-label="Leave the tour" onClick={props.onLeave}>
        Leave <span>the tour</span>
      </button>
    </nav>
  );
}
