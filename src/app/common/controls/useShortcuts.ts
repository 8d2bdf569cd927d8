import { useEffect, useEffectEvent } from 'react';
import { readKey, readModifiers } from '../store/keys.ts';
import { presentingStore } from '../store/presentation.ts';
import { allowsSingleKeys } from '../store/singleKeys.ts';

const TAKES_TEXT = 'textarea, input:not([type=range], [type=checkbox])';
/**
 * A `DraftInput` without unapplied text. The browser's undo would restore its text but not the setting, so ours
 * applies.
 */
const HAS_NO_DRAFT = '[data-draft=false]';
const TAKES_SPACE = 'button, select, summary, input[type=checkbox]';

const hasModifier = (event: KeyboardEvent): boolean => readModifiers(event).hasMod;

function shortcutName(event: KeyboardEvent): string {
  const key = readKey(event).toLowerCase();
  if (!hasModifier(event)) return key;
  return event.shiftKey ? `mod+shift+${key}` : `mod+${key}`;
}

/** Whether the focused control, or an open dialog or menu, has its own use for the key. */
function isNeededElsewhere(event: KeyboardEvent): boolean {
  const name = shortcutName(event);
  const isInside = (selector: string): boolean =>
    event.target instanceof Element && event.target.closest(selector) !== null;
  // A list keeps the focus once a presenter has picked a step from it, and must not swallow Q, B or F5.
  const list = presentingStore.getState() ? 'option' : 'select';
  if (isInside('dialog') || (!hasModifier(event) && isInside(list))) return true;
  // A text field has no use for Ctrl+O and Ctrl+S, and the browser would apply them to the web page.
  const isFileKey = name === 'mod+o' || name === 'mod+s';
  const isUndoKey = name === 'mod+z' || name === 'mod+shift+z';
  const isPageKey = isFileKey || (isUndoKey && isInside(HAS_NO_DRAFT));
  if (isInside(TAKES_TEXT) && !isPageKey) return true;
  if (event.key === ' ') return isInside(TAKES_SPACE);
  // Escape closes an open menu, and does nothing else.
  return event.key === 'Escape' && document.querySelector('.menu:popover-open') !== null;
}

/**
 * Page-wide shortcuts by lower-case key: "r", "mod+z" (Ctrl or Command), "mod+shift+z".
 * A key that the focused control or an open dialog needs is left to it. The user can switch off those of one character.
 */
export function useShortcuts(shortcuts: Readonly<Record<string, () => void>> | null): void {
  const handleKey = useEffectEvent((event: KeyboardEvent) => {
    const name = shortcutName(event);
    const run = name.length > 1 || allowsSingleKeys() ? shortcuts?.[name] : undefined;
    if (!run || event.defaultPrevented || readModifiers(event).hasAlt || isNeededElsewhere(event)) return;
    if (event.key !== 'Escape') event.preventDefault();
    run();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => handleKey(event);
    addEventListener('keydown', listener);
    return () => removeEventListener('keydown', listener);
  }, []);
}
