import { RotateCcw } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { sliderOf, type StepAction } from '../../../teaching/lessons/lesson.ts';
import { Slider } from '../../common/controls/Slider.tsx';
import type { PlaygroundController } from '../../playground/store/controller.ts';
import { findParameter } from '../../../document/parameters.ts';
import { currentSettings } from '../../playground/store/state.ts';
import { useReadyRuns } from '../../playground/useReadyRuns.ts';
import { ActionButton } from '../ActionPanel.tsx';
import { dragAction, isFarEnough, listStops, startOfAction, swapsRuns } from '../store/action.ts';
import type { ActionState } from '../useStepAction.ts';

interface TourControlProps {
  controller: PlaygroundController;
  document: PlaygroundDocument;
  action: StepAction;
  state: ActionState;
  /** Starts the step again. */
  onUndo(): void;
}

/**
 * An action as a slider, a switch or a button. It reaches only from the step's own value to the action's, so that no
 * setting contradicts the step's text.
 */
export function TourControl({ controller, document, action, state, onUndo }: TourControlProps): ReactNode {
  const playground = useStore(controller.store);
  const { catalog, opened, edits, dragged } = playground;
  // While the worker applies a change, the switch shows the position that was asked for.
  const [isWanted, setWanted] = useState(false);
  const slider = sliderOf(action);
  const own = slider && findParameter(catalog, document.scenario, slider.path);
  const stops = slider && listStops(document, slider, Number(own?.value));
  const isPrepared = slider && stops && swapsRuns(action);
  useReadyRuns(
    controller,
    isPrepared ? { path: slider.path, stops, isLeading: true, alwaysSwaps: true } : undefined,
  );
  if (action.crash) return <ActionButton action={action} state={state} />;

  if (slider) {
    const { path, target } = slider;
    if (own?.param.kind !== 'number') return null;
    const current = opened === document ? findParameter(catalog, currentSettings(playground), path) : own;
    const release = (): void => {
      const value = controller.state.dragged?.value;
      if (value !== undefined) state.perform({ [path]: value });
    };
    const reached = Number(current?.value);
    const hasStoppedShort = !dragged && reached !== own.value && !isFarEnough(action, reached);
    return (
      <>
        <Slider
          {...own.param}
          label={action.label}
          min={Math.min(Number(own.value), target)}
          max={Math.max(Number(own.value), target)}
          stops={stops}
          value={dragged?.path === path ? dragged.value : reached}
          drag={{ move: (value) => dragAction(controller, action, path, value), release }}
          onChange={(value) => {
            dragAction(controller, action, path, value);
            release();
          }}
        />
        <span className="tour-hint" aria-live="polite">
          {hasStoppedShort && (target > reached ? 'Keep going →' : '← Keep going')}
        </span>
        {state.hasEffect && swapsRuns(action) && (
          <button
            type="button"
            className="tour-replay"
            aria-label="Watch again"
            title="Watch again"
            onClick={() => controller.replay.start(startOfAction(document, action))}
          >
            <RotateCcw />
          </button>
        )}
      </>
    );
  }
  const isOn = edits.length > 0 ? isWanted : state.isApplied;
  function flip(): void {
    setWanted(!isOn);
    if (isOn) onUndo();
    else state.perform();
  }
  return (
    <label>
      <input type="checkbox" role="switch" checked={isOn} aria-checked={isOn} onChange={flip} />
      {action.label}
    </label>
  );
}
