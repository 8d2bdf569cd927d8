import { type ReactNode, useEffect, useRef } from 'react';

/** The panes of a question above the inspector's card, which is scrolled to because a phone has no room for both. */
export function RunsFrame({ card, children }: { card: ReactNode; children: ReactNode }): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  const hasCard = Boolean(card);
  useEffect(() => {
    if (hasCard) ref.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }, [hasCard]);
  return (
    <div ref={ref} className="question-runs">
      {children}
      {card}
    </div>
  );
}
