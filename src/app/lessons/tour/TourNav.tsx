import type { ReactNode } from 'react';
import type { Step } from '../../../content/lessons/lesson.ts';
import { openHelp } from '../../common/store/dialogs.ts';

interface TourNavProps {
  steps: readonly Step[];
  index: number;
  /** The last step has nothing left to do, so links take the place of Next. */
  isFinished: boolean;
  /** The action's effect has yet to show. */
  isWaiting: boolean;
  onBack(): void;
  onNext(): void;
  onGoTo(index: number): void;
  onLeave(): void;
}

/** A dot per step, grouped by chapter, and the ways back, onward and out. */
export function TourNav(props: TourNavProps): ReactNode {
  const { steps, index, isFinished } = props;
  return (
    <nav className="tour-nav" aria-label="Tour">
      {isFinished && (
        <div className="tour-onward">
          <a href="#playground?example=hidden-picture">Draw your own picture</a>
          <a href="#lessons">Go deeper: the lessons</a>
          <button
            type="button"
            onClick={() => openHelp({ page: 'introduction', anchor: 'how-far-to-trust-it' })}
          >
            How far can you trust this?
          </button>
        </div>
      )}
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
        className={props.isWaiting || isFinished ? 'button' : 'button primary'}
        title="Next (Page Down)"
        disabled={isFinished}
        onClick={props.onNext}
      >
        Next
      </button>
      <button type="button" className="link tour-leave" aria-label="Leave the tour" onClick={props.onLeave}>
        Leave <span>the tour</span>
      </button>
    </nav>
  );
}
