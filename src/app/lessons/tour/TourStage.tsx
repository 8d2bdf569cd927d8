/** The tour's pictures. The next step is prepared out of sight, and the last stays until the new one is ready. */
import { type ReactNode, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import shippedCurves from '../../../teaching/lessons/curves.json';
import type { Step } from '../../../teaching/lessons/lesson.ts';
import { ErrorBoundary } from '../../common/ErrorBoundary.tsx';
import { showError } from '../../common/store/errors.ts';
import { prefersReducedMotion } from '../../common/store/motion.ts';
import type { OverviewSettings } from '../../overview/Systems.tsx';
import { Playground } from '../../playground/Playground.tsx';
import type { PlaygroundController } from '../../playground/store/controller.ts';
import type { ShippedCurves } from '../../../findings/points/shipped.ts';
import { resultStore } from '../../results/workers.ts';
import { StepOverview } from '../OverviewStep.tsx';
import { timeBeforeAction } from '../store/action.ts';
import { tourHost } from './tourHost.ts';

/** The step on screen has the worker to itself for this long. */
const PREPARE_DELAY_MS = 400;

// Points are known by what they simulate, so an edited copy of a built-in tour finds them too.
resultStore.addShipped(shippedCurves as unknown as ShippedCurves);

/** Opens a step's run, paused. With reduced motion, it is at the moment that the text describes. */
export function openStep(controller: PlaygroundController, { playground, action }: Step): void {
  if (!playground) return;
  const time = action && prefersReducedMotion() ? timeBeforeAction(playground, action) : undefined;
  controller.open(playground, { undo: false, play: false, time }).catch(showError);
}

export function playStep(controller: PlaygroundController, { playground }: Step): void {
  if (playground?.view.time === undefined && !prefersReducedMotion())
    controller.afterEdits(() => controller.clock.play());
}

interface RunProps {
  controller: PlaygroundController;
  step: Step;
  isCurrent: boolean;
  isUpcoming: boolean;
}

function Run({ controller, step, isCurrent, isUpcoming }: RunProps): ReactNode {
  useLayoutEffect(() => {
    // A step that was prepared is already open. One that Back has left must start afresh.
    if (isUpcoming || !controller.state.session) openStep(controller, step);
  }, [controller, step, isUpcoming]);
  useLayoutEffect(
    () => (isCurrent ? playStep(controller, step) : controller.clock.pause()),
    [controller, step, isCurrent],
  );
  useLayoutEffect(() => () => controller.close(), [controller]);
  const host = useMemo(() => tourHost(step, isCurrent), [step, isCurrent]);
  return <Playground host={host} controller={controller} isInBackground={!isCurrent} />;
}

interface TourStageProps {
  steps: readonly Step[];
  /** One per step. */
  controllers: readonly PlaygroundController[];
  index: number;
  /** Those of the current step, if it shows the Overview. */
  overview: OverviewSettings;
  onGoTo(index: number): void;
}

export function TourStage({ steps, controllers, index, overview, onGoTo }: TourStageProps): ReactNode {
  const { store, clock } = controllers[index];
  const isOpening = useStore(store, ({ session, edits }) => session === null && edits.length > 0);
  const isOpen = useStore(store, ({ session }) => session !== null);
  const isCatchingUp = useStore(clock.status, ({ caughtUp }) => caughtUp !== null);
  const [shown, setShown] = useState(index);
  // A run that fails to open must not leave the picture of another step.
  const [opening, setOpening] = useState<number>();
  if (isOpening && opening !== index) setOpening(index);
  const isReady = !steps[index].playground || (isOpen ? !isCatchingUp : opening === index && !isOpening);
  if (isReady && shown !== index) {
    setShown(index);
    setOpening(undefined);
  }
  const [prepared, setPrepared] = useState(index);
  useEffect(() => {
    const timer = setTimeout(() => setPrepared(shown + 1), PREPARE_DELAY_MS);
    return () => clearTimeout(timer);
  }, [shown]);
  function linkToCause(system: string): ReactNode {
    const at = steps.findIndex(({ causes }) => causes?.includes(system));
    return (
      at >= 0 && (
        <button type="button" className="link" onClick={() => onGoTo(at)}>
          Step {at + 1}: {steps[at].title}
        </button>
      )
    );
  }
  const isMounted = (at: number): boolean =>
    at === shown || at === index || (at === prepared && at === index + 1);
  return steps.map(
    (step, at) =>
      isMounted(at) && (
        <div key={at} className="tour-stage" data-step={at + 1} data-curve={step.curve} inert={at !== shown}>
          <ErrorBoundary name="This step">
            {step.overview ? (
              <StepOverview
                recall={linkToCause}
                settings={
                  at === index ? overview : { ...step.overview, showsRemedies: false, isPaused: true }
                }
              />
            ) : (
              <Run
                controller={controllers[at]}
                step={step}
                isCurrent={at === index}
                isUpcoming={at > index}
              />
            )}
          </ErrorBoundary>
        </div>
      ),
  );
}
