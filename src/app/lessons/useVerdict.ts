import { useCallback, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isTextOnly, type Step } from '../../teaching/lessons/lesson.ts';
import { questionControls } from '../../teaching/lessons/questionControls.ts';
import { findVerdictTime, isResultMeasured, skipToTime, watchForTime } from './store/verdict.ts';
import type { PlaygroundController } from '../playground/store/controller.ts';
import { showError } from '../common/store/errors.ts';
import { prefersReducedMotion } from '../common/store/motion.ts';

export interface Verdict {
  /** True from the reader's answer until the picture shows the result. */
  isPending: boolean;
  /** What to watch while it is pending. */
  waitingText: string;
  /** Call it when the reader answers. */
  withhold(): void;
  /** Goes straight to the result. */
  skip(): void;
  /** For a step whose result is a measured curve, which calls it when it is complete. */
  onMeasured: (() => void) | null;
}

/**
 * Delays telling the reader whether a prediction was right (the verdict) until the run has shown the result. `key`
 * identifies the step on screen.
 */
export function useVerdict(controller: PlaygroundController, step: Step | undefined, key: string): Verdict {
  // The step whose verdict is being withheld.
  const [pendingKey, setPendingKey] = useState<string | null>(null);
  const release = useCallback(() => setPendingKey(null), []);
  const isPending = pendingKey === key;
  const isMeasured = step === undefined || isResultMeasured(step);
  // The simulated time at which the verdict is due. It is known once the step's own run is open.
  const seconds = useStore(controller.store, ({ horizon, opened }) =>
    step && !isMeasured && opened === step.playground ? findVerdictTime(step, horizon) : undefined,
  );
  useEffect(() => {
    if (isPending && seconds !== undefined) return watchForTime(controller, seconds, release);
  }, [controller, isPending, seconds, release]);
  // A question with a page of its own shows its results as soon as it opens, and a text has none to wait for.
  const hasOwnPage = step?.question !== undefined && questionControls(step.question) === null;
  const isImmediate = hasOwnPage || (step !== undefined && isTextOnly(step));
  const isPlaying = useStore(controller.clock.status, ({ playing }) => playing);
  const runText = isPlaying ? 'Watch the run for the answer.' : 'Press Play to find out.';
  return {
    isPending,
    waitingText: isMeasured ? 'The answer follows once the curve is complete.' : runText,
    withhold: () => setPendingKey(isImmediate ? null : key),
    skip() {
      if (seconds === undefined) return release();
      const { session } = controller.state;
      skipToTime(controller, seconds).then(() => {
        setPendingKey((current) => (current === key ? null : current));
        const playsOn = controller.state.session === session && !controller.isAtEnd;
        if (playsOn && !prefersReducedMotion()) controller.clock.play();
      }, showError);
    },
    onMeasured: isPending && isMeasured ? release : null,
  };
}
