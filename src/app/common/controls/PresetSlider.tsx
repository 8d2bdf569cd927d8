import { type HTMLAttributes, type ReactNode, useId, useRef } from 'react';
import { ControlLabel } from './ControlLabel.tsx';
import { RangeInput } from './RangeInput.tsx';

interface PresetSliderProps<T> {
  label: string;
  /** In the order of the track. */
  options: readonly { value: T; label: string }[];
  value: T;
  onChange(value: T): void;
  /** Is told of a drag in place of `onChange`. */
  drag: { move(value: T): void; release(): void };
  /** Handlers that notice when the user turns to it. */
  attention?: HTMLAttributes<HTMLElement>;
}

/** A slider that stops only at the given values. */
export function PresetSlider<T>({
  label,
  options,
  value,
  onChange,
  drag,
  attention,
}: PresetSliderProps<T>): ReactNode {
  const id = useId();
  const isHeld = useRef(false);
  const index = options.findIndex((option) => option.value === value);
  return (
    <div className="control" {...attention}>
      <ControlLabel id={id} label={label} />
      <strong className="control-preset">{options[index]?.label}</strong>
      <RangeInput
        id={id}
        className="control-range control-wide"
        max={options.length - 1}
        value={index}
        aria-valuetext={options[index]?.label}
        onSlide={(position) =>
          isHeld.current ? drag.move(options[position].value) : onChange(options[position].value)
        }
        onGrab={() => {
          isHeld.current = true;
        }}
        onRelease={() => {
          if (isHeld.current) drag.release();
          isHeld.current = false;
        }}
      />
    </div>
  );
}
