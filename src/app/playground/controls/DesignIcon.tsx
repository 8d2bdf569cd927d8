import type { ReactNode } from 'react';
import { designIcons } from '../../../document/links/designIcons.ts';

/** Who talks to whom in a team design. */
export function DesignIcon({ id }: { id: string }): ReactNode {
  const icon = designIcons[id];
  if (!icon) return null;
  return (
    <svg className="design-icon" viewBox="0 0 24 24" fill="none" strokeLinecap="round" aria-hidden>
      <path d={icon.links} stroke="var(--soft)" strokeWidth={0.8} />
      <path d={icon.agents} stroke="var(--first)" strokeWidth={6} />
      <path d={icon.hub} stroke="var(--ink)" strokeWidth={6} />
    </svg>
  );
}
