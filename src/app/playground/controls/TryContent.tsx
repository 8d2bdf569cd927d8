import { Check, Play } from 'lucide-react';
import type { ReactNode } from 'react';

export interface TryProps {
  text: string;
  isDone?: boolean;
  /** The change to offer is not known yet. */
  isBusy?: boolean;
  /** Absent if the visitor has to make the change by hand. */
  onClick?: () => void;
}

export const SEARCHING: TryProps = { text: 'Trying changes…', isBusy: true };

export function TryContent({ text, isDone = false, isBusy = false, onClick }: TryProps): ReactNode {
  if (!onClick && !isDone && !isBusy) return <p className="playground-try muted">{text}</p>;
  // It stays a button, so that it keeps the focus.
  return (
    <button
      type="button"
      className="playground-try"
      aria-disabled={isDone}
      aria-busy={isBusy}
      onClick={isDone ? undefined : onClick}
    >
      {isDone ? <Check /> : <Play />} {text}
    </button>
  );
}
