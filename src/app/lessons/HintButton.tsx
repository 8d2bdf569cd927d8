import type { ReactNode } from 'react';
import type { WorkEvent } from './store/work.ts';

interface HintButtonProps {
  isOpen: boolean;
  onToggle(isOpen: boolean): void;
  onWork(event: WorkEvent): void;
}

export function HintButton({ isOpen, onToggle, onWork }: HintButtonProps): ReactNode {
  function toggle(): void {
    onWork({ kind: 'sawHint' });
    onToggle(!isOpen);
  }
  return (
    <button
      type="button"
      className="button"
      title="A result file notes that you used the hint"
      aria-expanded={isOpen}
      onClick={toggle}
    >
      Hint
    </button>
  );
}
