/** The labelled form fields of the lesson editor. */
import type { LucideIcon } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { NumberInput } from '../../common/controls/NumberInput.tsx';
import { MAX_TEXT_LENGTH, MAX_TITLE_LENGTH } from '../../../teaching/lessons/lesson.ts';

interface FieldProps<T> {
  label: string;
  value: T | undefined;
  onChange(value: T): void;
}

function Labelled({ label, render }: { label: string; render(id: string): ReactNode }): ReactNode {
  const id = useId();
  return (
    <div className="share-field">
      <label htmlFor={id}>{label}</label>
      {render(id)}
    </div>
  );
}

/** One required line. */
export function LineField({ label, value = '', onChange }: FieldProps<string>): ReactNode {
  return (
    <Labelled
      label={label}
      render={(id) => (
        <input
          id={id}
          className="input"
          required
          maxLength={MAX_TITLE_LENGTH}
          value={value}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
    />
  );
}

export function TextField({
  label,
  value = '',
  rows = 3,
  onChange,
}: FieldProps<string> & { rows?: number }): ReactNode {
  return (
    <Labelled
      label={label}
      render={(id) => (
        <textarea
          id={id}
          className="input"
          rows={rows}
          maxLength={MAX_TEXT_LENGTH}
          value={value}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
    />
  );
}

export function NumberField({ label, value, onChange }: FieldProps<number | undefined>): ReactNode {
  return (
    <Labelled
      label={label}
      render={(id) => (
        <NumberInput id={id} name={label} className="input control-wide" value={value} onChange={onChange} />
      )}
    />
  );
}

export function SelectField({
  label,
  value,
  onChange,
  children,
}: FieldProps<string> & { children: ReactNode }): ReactNode {
  return (
    <Labelled
      label={label}
      render={(id) => (
        <select id={id} className="select" value={value} onChange={(event) => onChange(event.target.value)}>
          {children}
        </select>
      )}
    />
  );
}

interface IconButtonProps {
  icon: LucideIcon;
  label: string;
  disabled?: boolean;
  onClick(): void;
}

export function IconButton({ icon: Icon, label, ...button }: IconButtonProps): ReactNode {
  return (
    <button type="button" className="icon-button" aria-label={label} title={label} {...button}>
      <Icon />
    </button>
  );
}
