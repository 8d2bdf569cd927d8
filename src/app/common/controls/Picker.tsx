import { type ReactNode, useId } from 'react';
import { Select, type SelectChoice } from './Select.tsx';
import './controls.css';

interface PickerProps<T> extends SelectChoice<T> {
  label: string;
  /** Puts the label beside the drop-down instead of above it. */
  inline?: boolean;
}

/** A labelled drop-down over values of any type. */
export function Picker<T>({ label, inline, ...choice }: PickerProps<T>): ReactNode {
  const id = useId();
  return (
    <div className={inline ? 'picker inline' : 'picker'}>
      <label htmlFor={id}>{label}</label>
      <Select id={id} {...choice} />
    </div>
  );
}
