import type { ComponentProps, ReactNode } from 'react';

export interface SelectChoice<T> {
  value: T;
  options: readonly { value: T; label: string }[];
  onChange(value: T): void;
}

type SelectProps<T> = SelectChoice<T> & Omit<ComponentProps<'select'>, 'value' | 'onChange'>;

/** A drop-down over values of any type. */
export function Select<T>({ value, options, onChange, ...attributes }: SelectProps<T>): ReactNode {
  return (
    <select
      className="select"
      {...attributes}
      value={String(value)}
      onChange={(event) => onChange(options[event.target.selectedIndex].value)}
    >
      {options.map((option) => (
        <option key={String(option.value)} value={String(option.value)}>
          {option.label}
        </option>
      ))}
    </select>
  );
}
