import type { ReactNode } from 'react';

/** A step's text alone, in the middle of the page. */
export const TextStep = ({ children }: { children: ReactNode }): ReactNode => (
  <div className="lesson-slide">
    <div className="lesson-panel">{children}</div>
  </div>
);
