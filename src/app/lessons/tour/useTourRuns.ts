import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Step } from '../../../teaching/lessons/lesson.ts';
import { PlaygroundController } from '../../playground/store/controller.ts';

/** The step on screen has the worker to itself for this long. */
const PREPARE_DELAY_MS = 400;

/** A replay would show the run's beginning under a closing sentence about its end, so a step only offers one. */
function createController(): PlaygroundController {
  const controller = new PlaygroundController({ hasGivenStart: true });
  controller.replay.isAutomatic = false;
  return controller;
}

export interface TourRuns {
  /** One per step. */
  controllers: readonly PlaygroundController[];
  /** The step whose picture is in sight. The last one stays until that of the current step is ready. */
  shown: number;
  /** The steps whose runs are open: the current one, the one in sight, and the next, which is prepared out of sight. */
  isOpen(index: number): boolean;
}

export function useTourRuns(steps: readonly Step[], index: number): TourRuns {
  const [controllers, setControllers] = useState(() => steps.map(createController));
  const { store, clock } = controllers[index];
  const isOpening = useStore(store, ({ session, edits }) => session === null && edits.length > 0);
  const isOpen = useStore(store, ({ session }) => session !== null);
  const isCatchingUp = useStore(clock.status, ({ caughtUp }) => caughtUp !== null);
  const [shown, setShown] = useState(index);
  const [prepared, setPrepared] = useState(index);
  // A run that fails to open must not leave the picture of another step.
  const [opening, setOpening] = useState<number>();
  if (isOpening && opening !== index) setOpening(index);
  const isReady = !steps[index].playground || (isOpen ? !isCatchingUp : opening === index && !isOpening);
  if (isReady && shown !== index) {
    // A used controller still has the action's settings, so on the next visit the curve would show the answer.
    setControllers(controllers.with(shown, createController()));
    setShown(index);
    setPrepared(index);
    setOpening(undefined);
  }
  useEffect(() => {
    const timer = setTimeout(() => setPrepared(shown + 1), PREPARE_DELAY_MS);
    return () => clearTimeout(timer);
  }, [shown]);
  return {
    controllers,
    shown,
    isOpen: (at) => at === shown || at === index || (at === prepared && at === index + 1),
  };
}
