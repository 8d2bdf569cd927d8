import type { ReactNode } from 'react';
import { parseTypedNumber } from '../store/typedNumber.ts';
import { DraftInput } from './DraftInput.tsx';

interface NumberInputProps {
  /** Accessible name. */
  name: string;
  id?: string;
  className?: string;
  value: number | undefined;
  /** An empty field gives undefined. Throw to reject the number. */
  onChange(value: number | undefined): void;
}

/** A field for a number that may be left out. The browser's own would change under the wheel, and misread "1.000". */
export function NumberInput({ value, onChange, ...attributes }: NumberInputProps): ReactNode {
  function commit(text: string): void {
    if (text.trim() === '') return onChange(undefined);
    const number = parseTypedNumber(text);
    if (!Number.isFinite(number)) throw new RangeError(`${attributes.name}: "${text}"; expected a number.`);
    onChange(number);
  }
  return <DraftInput className="input" {...attributes} text={String(value ?? '')} onCommit={commit} />;
}
