import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import type { StepAction } from '../../../content/lessons/lesson.ts';
import { Slider } from '../../common/controls/Slider.tsx';
import type { PlaygroundController } from '../../playground/store/controller.ts';
import { findParameter } from '../../playground/store/document/parameters.ts';
import { currentSettings } from '../../playground/store/state.ts';
import { ActionButton } from '../ActionPanel.tsx';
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
  const { catalog, opened, edits } = playground;
  // While the worker applies a change, the switch shows the position that was asked for.
  const [isWanted, setWanted] = useState(false);
  const values = Object.entries(action.set ?? {});
  if (values.length === 0) return <ActionButton action={action} state={state} />;

  const [[path, target]] = values;
  if (values.length === 1 && typeof target === 'number') {
    const own = findParameter(catalog, document.scenario, path);
    if (own?.param.kind !== 'number') return null;
    const current = opened === document ? findParameter(catalog, currentSettings(playground), path) : own;
    return (
      <Slider
        {...own.param}
        label={action.label}
        min={Math.min(Number(own.value), target)}
        max={Math.max(Number(own.value), target)}
        value={Number(current?.value)}
        commitOnRelease
        onChange={(value) => state.perform({ [path]: value })}
      />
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
