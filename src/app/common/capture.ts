import { useEffect } from 'react';
import { createStore } from 'zustand/vanilla';
import type { Stage } from '../../teaching/lessons/lesson.ts';

/** The state of a page at the moment that Share or Add to lesson was pressed. */
export interface Capture {
  title: string;
  stage: Stage;
  /** The Playground's simulated time. */
  time?: number;
  /** The labels of the stage's parameters that hold the user's records. */
  records?: readonly string[];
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
