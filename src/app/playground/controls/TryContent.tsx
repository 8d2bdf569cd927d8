import { Check, Play } from 'lucide-react';
import type { ReactNode } from 'react';

export interface TryProps {
  text: string;
  isDone?: boolean;
  /** The change to offer is not known yet. */
  isBusy?: boolean;
  /** The id of the row that it changes, beside whose label it then stands. */
  row?: string;
  /** Absent if the visitor has to make the change by hand. */
  onClick?: () => void;
}

/** The CSS anchor name of a row's label. */
export const anchorOfRow = (id: string): string => `--row-${CSS.escape(id)}`;

export const SEARCHING: TryProps = { text: 'Trying changes…', isBusy: true };

export function TryContent({ text, isDone = false, isBusy = false, row, onClick }: TryProps): ReactNode {
  if (!onClick && !isDone && !isBusy) return <p className="playground-try muted">{text}</p>;
  // It stays a button, so that it keeps the focus.
  return (
    <button
      type="button"
      className="playground-try"
      data-beside-row={row !== undefined}
      style={{ positionAnchor: row && anchorOfRow(row) }}
      aria-disabled={isDone}
      aria-busy={isBusy}
      onClick={isDone ? undefined : onClick}
    >
      {isDone ? <Check /> : <Play />} {text}
    </button>
  );
}
