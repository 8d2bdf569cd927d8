import { type CSSProperties, type KeyboardEvent, type ReactNode, useId, useState } from 'react';
import { formatSetting, parseQuantity, type Quantity } from '../store/quantity.ts';
import { createSliderScale, narrowRange, SLIDER_POSITIONS } from '../store/sliderScale.ts';
import { ControlLabel, type ControlText } from './ControlLabel.tsx';
import { DraftInput } from './DraftInput.tsx';

const positionsPerKey: Record<string, number> = {
  ArrowRight: 5,
  ArrowUp: 5,
  ArrowLeft: -5,
  ArrowDown: -5,
  PageUp: 100,
  PageDown: -100,
};

/** Darkens a range input's track up to a share of its length. */
export const filledTo = (share: number): CSSProperties =>
  ({ '--filled': `${100 * share}%` }) as CSSProperties;

export interface SliderProps extends Quantity, ControlText {
  value: number;
  /** Narrows the slider, but not what may be typed. It stretches to include the value. */
  range?: readonly [min: number, max: number];
  disabled?: boolean;
  /** Report only the value at which a drag ends, for changes that are expensive. */
  commitOnRelease?: boolean;
  onChange(value: number): void;
}

/** A continuous slider whose value can also be typed, with its unit. */
export function Slider(props: SliderProps): ReactNode {
  const { label, help, note, value, disabled, commitOnRelease, onChange } = props;
  const id = useId();
  const [dragged, setDragged] = useState<number | null>(null);
  const shown = dragged ?? value;
  // A drag keeps the range that it began with, so that the thumb does not jump.
  const [valueBeforeDrag, setValueBeforeDrag] = useState(value);
  if (dragged === null && !Object.is(valueBeforeDrag, value)) setValueBeforeDrag(value);
  const scale = createSliderScale(narrowRange(props, props.range, valueBeforeDrag));
  const text = formatSetting(shown, props);

  function slideTo(next: number): void {
    if (next === shown) return;
    if (dragged !== null) setDragged(next);
    if (dragged === null || !commitOnRelease) onChange(next);
  }

  function release(): void {
    if (commitOnRelease && shown !== value) onChange(shown);
    setDragged(null);
  }

  function moveByKey(event: KeyboardEvent): void {
    if (!(event.key in positionsPerKey) || event.altKey || event.metaKey) return;
    event.preventDefault();
    slideTo(scale.move(shown, positionsPerKey[event.key]));
  }

  function commitTyped(typed: string): void {
    try {
      onChange(parseQuantity(typed, props, value));
    } catch (error) {
      throw error instanceof RangeError ? new RangeError(`${label}: ${error.message}.`) : error;
    }
  }

  return (
    <div className="control">
      <ControlLabel id={id} label={label} help={help} note={note} />
      <DraftInput
        name={`${label} value`}
        className="control-value"
        text={text}
        disabled={disabled}
        onCommit={commitTyped}
      />
      <input
        id={id}
        type="range"
        className="control-range control-wide"
        style={filledTo(scale.positionOf(shown) / SLIDER_POSITIONS)}
        min={0}
        max={SLIDER_POSITIONS}
        value={scale.positionOf(shown)}
        disabled={disabled}
        aria-valuetext={text}
        aria-describedby={`${id}-help`}
        onChange={(event) => slideTo(scale.valueAt(event.target.valueAsNumber))}
        onKeyDown={moveByKey}
        onPointerDown={(event) => event.button === 0 && setDragged(value)}
        onPointerUp={release}
        onPointerCancel={release}
        onBlur={release}
      />
    </div>
  );
}
