import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { type PageCommand, useCommand } from './commands.ts';
import { loadPlacement, placeOnDemand } from './placeOnDemand.ts';

interface MenuProps {
  /** Content of the button. */
  label: ReactNode;
  /** Accessible name, required when the label is an icon. */
  name?: string;
  className?: string;
  /** Lets Search open the menu. */
  command?: Omit<PageCommand, 'run'>;
  /** Rows that stay mounted while the menu is closed, so that Search finds them. */
  rows?: ReactNode;
  /** Any content, mounted while the menu is open. */
  children?: ReactNode;
}

/**
 * A button that opens a panel of actions or settings. The browser handles Escape, outside clicks and focus.
 * Clicking an element with the class `menu-item` closes it.
 */
export function Menu({ label, name, className = 'button', command, rows, children }: MenuProps): ReactNode {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const panel = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  function openFromSearch(): void {
    // Search closes first, and returns the focus to where it was.
    requestAnimationFrame(() => {
      button.current?.focus();
      button.current?.click();
    });
  }
  useCommand(command ? { ...command, run: openFromSearch } : null);
  useLayoutEffect(() => {
    if (isOpen && button.current && panel.current)
      return placeOnDemand(button.current, panel.current, 'bottom-end');
  }, [isOpen]);
  // Safari on iOS before 18.3 does not close a popover at a tap outside it (WebKit bug 267688).
  useEffect(() => {
    if (!isOpen) return;
    const closeOnTapOutside = (event: PointerEvent): void => {
      const isInside = event.composedPath().some((one) => one === panel.current || one === button.current);
      if (event.pointerType === 'touch' && !isInside) panel.current?.togglePopover(false);
    };
    document.addEventListener('pointerup', closeOnTapOutside);
    return () => document.removeEventListener('pointerup', closeOnTapOutside);
  }, [isOpen]);
  // React would not report clicks on rows that arrive through a portal.
  useEffect(() => {
    const menu = panel.current;
    const closeOnChoice = ({ target }: MouseEvent): void => {
      if (target instanceof Element && target.closest('.menu-item')) menu?.hidePopover();
    };
    menu?.addEventListener('click', closeOnChoice);
    return () => menu?.removeEventListener('click', closeOnChoice);
  }, []);
  return (
    <>
      <button
        ref={button}
        type="button"
        className={className}
        aria-label={name}
        aria-expanded={isOpen}
        title={name}
        popoverTarget={id}
        onPointerEnter={() => void loadPlacement()}
        onFocus={() => void loadPlacement()}
      >
        {label}
      </button>
      <div
        ref={panel}
        id={id}
        className="menu"
        popover="auto"
        onToggle={(event) => event.target === panel.current && setOpen(event.newState === 'open')}
      >
        {rows}
        {isOpen && children}
      </div>
    </>
  );
}
