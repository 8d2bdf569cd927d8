/** The rows of a menu. Search finds each one while it is mounted, so pass them as a `Menu`'s `rows`. */
import { Check, ChevronDown, ChevronRight } from 'lucide-react';
import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import { type PageCommand, useCommand } from './commands.ts';
import { Select, type SelectChoice } from './controls/Select.tsx';
import './menuItems.css';

type RowText = Omit<PageCommand, 'run'>;

/** Opens the menu that holds a control, and focuses the control. */
function revealInMenu({ current: control }: RefObject<HTMLElement | null>): void {
  // Search closes first, and returns the focus to where it was.
  requestAnimationFrame(() => {
    const menu = control?.closest('.menu:not(:popover-open)');
    if (menu) document.querySelector<HTMLElement>(`[popovertarget="${menu.id}"]`)?.click();
    requestAnimationFrame(() => control?.focus());
  });
}

interface MenuItemProps extends RowText {
  /** Follows the label, in smaller type. */
  detail?: string;
  /** For a choice or a switch. */
  checked?: boolean;
  onSelect(): void;
}

/** An action, which closes the menu. */
export function MenuItem({ detail, checked, onSelect, ...text }: MenuItemProps): ReactNode {
  useCommand({ ...text, run: onSelect });
  return (
    <button
      type="button"
      className="menu-item menu-row"
      title={text.help}
      aria-pressed={checked}
      onClick={() => onSelect()}
    >
      {text.label}
      {detail && <small> {detail}</small>}
      {checked && <Check />}
    </button>
  );
}

/** A setting with its current choice. */
export function MenuSelect<T>({ value, options, onChange, ...text }: RowText & SelectChoice<T>): ReactNode {
  const select = useRef<HTMLSelectElement>(null);
  useCommand({ ...text, run: () => revealInMenu(select) });
  return (
    <label className="menu-row" title={text.help}>
      {text.label}
      <Select ref={select} className={undefined} aria-label={text.label} {...{ value, options, onChange }} />
      <ChevronRight />
    </label>
  );
}

/** A row that unfolds further controls, which are mounted only while it is open. */
export function MenuGroup({ children, ...text }: RowText & { children: ReactNode }): ReactNode {
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const menu = button.current?.closest<HTMLElement>('.menu');
    const foldOnClose = ({ newState }: ToggleEvent): void => {
      if (newState === 'closed') setOpen(false);
    };
    menu?.addEventListener('toggle', foldOnClose);
    return () => menu?.removeEventListener('toggle', foldOnClose);
  }, []);
  useCommand({
    ...text,
    run() {
      setOpen(true);
      revealInMenu(button);
    },
  });
  // Groups arrive through portals, where only a common parent keeps the controls under their own row.
  return (
    <div>
      <button
        ref={button}
        type="button"
        className="menu-row"
        title={text.help}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {text.label}
        {isOpen ? <ChevronDown /> : <ChevronRight />}
      </button>
      {isOpen && <div className="menu-group">{children}</div>}
    </div>
  );
}
