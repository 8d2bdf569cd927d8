import type { KeyboardEvent, ReactNode } from 'react';
import { capitalize } from '../format.ts';

interface ViewTabsProps<ViewName> {
  /** Accessible name. */
  name?: string;
  className?: string;
  views: readonly ViewName[];
  current: ViewName;
  onChange(view: ViewName): void;
}

/** A row of tabs. The left and right arrow keys move through them and wrap around. */
export function ViewTabs<ViewName extends string>({
  name = 'View',
  className = 'tabs',
  views,
  current,
  onChange,
}: ViewTabsProps<ViewName>): ReactNode {
  function move(event: KeyboardEvent<HTMLElement>): void {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
    const index =
      (views.indexOf(current) + (event.key === 'ArrowLeft' ? views.length - 1 : 1)) % views.length;
    event.preventDefault();
    event.currentTarget.parentElement?.querySelectorAll('button')[index].focus();
    onChange(views[index]);
  }
  return (
    <div className={className} role="tablist" aria-label={name}>
      {views.map((view) => (
        <button
          key={view}
          type="button"
          role="tab"
          aria-selected={view === current}
          tabIndex={view === current ? 0 : -1}
          onClick={() => onChange(view)}
          onKeyDown={move}
        >
          {capitalize(view)}
        </button>
      ))}
    </div>
  );
}
