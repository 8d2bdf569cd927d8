import { type ReactNode, useEffect, useRef } from 'react';

interface PageHeadingProps {
  /** Takes the focus even from a button that is still there. */
  alwaysTakesFocus?: boolean;
  children: ReactNode;
}

/** A heading that takes the focus if the link or button that led to it is gone. An embed leaves its host page alone. */
export function PageHeading({ alwaysTakesFocus, children }: PageHeadingProps): ReactNode {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (document.hasFocus() && (alwaysTakesFocus || document.activeElement === document.body))
      heading.current?.focus({ preventScroll: true });
  }, [alwaysTakesFocus]);
  return (
    <h1 ref={heading} className="lesson-heading" tabIndex={-1}>
      {children}
    </h1>
  );
}
