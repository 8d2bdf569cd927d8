import { useEffect } from 'react';
import { createStore } from 'zustand/vanilla';
import type { Question } from '../../content/examples/question.ts';
import type { Stage } from '../../teaching/lessons/lesson.ts';

/** What Ask first asks, if the run has a clear verdict, and the headline that answers it. */
export interface Asked {
  question?: Question;
  headline?: string;
}

/** The state of a page at the moment that Share or Add to lesson was pressed. */
export interface Capture {
  title: string;
  stage: Stage;
  /** The Playground's simulated time. */
  time?: number;
  /** The labels of the stage's parameters that hold the user's records. */
  records?: readonly string[];
  /** The audience is still guessing. */
  isAnswerHidden?: boolean;
  /** Present with Ask first or a hidden answer. */
  ask?: () => Promise<Asked>;
}

export interface CaptureProps {
  capture: Capture;
  onClose(): void;
}

/** How to capture the page on screen, if it can be shared. */
export const captureStore = createStore<{ capture: (() => Capture) | null }>(() => ({ capture: null }));

/** Enables Share, Present and Add to lesson while the component is mounted. `capture` must keep its identity. */
export function useCapture(capture: (() => Capture) | null): void {
  useEffect(() => {
    captureStore.setState({ capture });
    return () => captureStore.setState({ capture: null });
  }, [capture]);
}
