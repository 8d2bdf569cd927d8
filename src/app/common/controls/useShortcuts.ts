import { useEffect, useEffectEvent } from 'react';

const TAKES_TEXT = 'textarea, input:not([type=range], [type=checkbox])';
/** Undo in such a field would restore its text, but not the setting. */
const HAS_NO_DRAFT = '[data-draft=false]';
const TAKES_SPACE = 'button, summary, input[type=checkbox]';

/**
 * Page-wide shortcuts by lower-case key: "r", "mod+z" (Ctrl or Command), "mod+shift+z".
 * A key that the focused control or an open dialog needs is left to it.
 */
export function useShortcuts(shortcuts: Readonly<Record<string, () => void>> | null): void {
  const handleKey = useEffectEvent((event: KeyboardEvent) => {
    const hasModifier = event.ctrlKey || event.metaKey;
    const prefix = hasModifier ? `mod+${event.shiftKey ? 'shift+' : ''}` : '';
    const name = prefix + event.key.toLowerCase();
    const run = shortcuts?.[name];
    if (!run || event.defaultPrevented || event.altKey) return;
    const isInside = (selector: string): boolean =>
      event.target instanceof Element && event.target.closest(selector) !== null;
    if (isInside('dialog') || (!hasModifier && isInside('select'))) return;
    // A text field has no use for Ctrl+O and Ctrl+S, and the browser would apply them to the web page.
    const isPageKey = /^mod\+[os]$/.test(name) || (/^mod\+(shift\+)?z$/.test(name) && isInside(HAS_NO_DRAFT));
    if (isInside(TAKES_TEXT) && !isPageKey) return;
    if (event.key === ' ' && isInside(TAKES_SPACE)) return;
    // Escape closes an open menu, and does nothing else.
    if (event.key === 'Escape' && document.querySelector('.menu:popover-open')) return;
    if (event.key !== 'Escape') event.preventDefault();
    run();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => handleKey(event);
    addEventListener('keydown', listener);
    return () => removeEventListener('keydown', listener);
  }, []);
}
