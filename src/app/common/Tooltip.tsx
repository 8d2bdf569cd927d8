import { type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { loadPlacement, placeOnDemand } from './placeOnDemand.ts';

const SHOW_DELAY_MS = 300;

interface TooltipProps {
  text: string;
  /** Marks plain text as a term: underlined and focusable. Leave it off around a control. */
  term?: boolean;
  className?: string;
  /** Called on hover and on focus, for a text that is not loaded before. */
  onActivate?: () => void;
  children: ReactNode;
}

/** Shows a tooltip above `anchor` after a short delay. Returns a function that removes it. */
function showTooltip(anchor: HTMLElement, id: string, text: string): () => void {
  // Created outside the anchor so that it never becomes part of a label's or heading's accessible name.
  const tooltip = Object.assign(document.createElement('div'), {
    id,
    className: 'tooltip',
    role: 'tooltip',
    popover: 'manual',
    textContent: text,
  });
  (anchor.closest('dialog, main') ?? document.body).append(tooltip);
  void loadPlacement();
  let stopTracking: (() => void) | undefined;
  const timer = setTimeout(() => {
    if (!tooltip.isConnected) return;
    tooltip.showPopover();
    stopTracking = placeOnDemand(anchor, tooltip, 'top-start');
  }, SHOW_DELAY_MS);
  return () => {
    clearTimeout(timer);
    stopTracking?.();
    tooltip.remove();
  };
}

/** Explains its children on hover and on keyboard focus. */
export function Tooltip({
  text,
  term = false,
  className = '',
  onActivate,
  children,
}: TooltipProps): ReactNode {
  const anchorRef = useRef<HTMLSpanElement>(null);
  const id = useId();
  const [isActive, setActive] = useState(false);
  const activate = (): void => {
    onActivate?.();
    setActive(true);
  };
  const deactivate = (): void => setActive(false);
  useEffect(() => {
    const anchor = anchorRef.current;
    if (!isActive || !anchor || text === '') return;
    return showTooltip(anchor, id, text);
  }, [id, isActive, text]);
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- it only follows the pointer and the focus
    <span
      ref={anchorRef}
      className={term ? `term ${className}` : className}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard users reach a definition by focusing its term
      tabIndex={term ? 0 : undefined}
      aria-describedby={isActive ? id : undefined}
      // A term waits for the pointer to move, because `pointerenter` also fires if it appears under a resting pointer.
      // A control that is in use needs no explanation.
      onPointerEnter={({ currentTarget }) => !term && !currentTarget.matches(':focus-within') && activate()}
      onPointerMove={term && !isActive ? activate : undefined}
      onPointerLeave={deactivate}
      // A tap asks for a term's definition. A control is being used, so its tooltip gets out of the way.
      onPointerDown={term ? activate : deactivate}
      onFocus={(event) => (term || event.target.matches(':focus-visible') ? activate() : deactivate())}
      onBlur={deactivate}
      onKeyDown={deactivate}
    >
      {children}
    </span>
  );
}
