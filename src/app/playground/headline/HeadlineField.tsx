import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { useController } from '../context.ts';
import './headlineField.css';

/** What a slide holds in two lines. */
const MAX_LETTERS = 200;

interface HeadlineFieldProps {
  measured: string;
  /** The words that stand in its place. */
  own?: string;
  tab?: 'scaling';
  /** `hasFocus` is false if the user has already moved on to another control. */
  onClose(hasFocus: boolean): void;
}

/** Lies over the headline while the user types. Enter or leaving the field keeps the words, and Escape does not. */
export function HeadlineField({ measured, own, tab, onClose }: HeadlineFieldProps): ReactNode {
  const controller = useController();
  const [first] = useState(own ?? measured);
  const [typed, setTyped] = useState(first);
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);

  function save(hasFocus: boolean): void {
    const text = typed.replace(/\s+/g, ' ').trim();
    const words = text === '' || text === measured ? undefined : text;
    if (typed !== first && words !== own) {
      const all = { ...controller.state.document.view.headline, [tab ?? 'text']: words };
      const kept = Object.entries(all).filter(([, one]) => one);
      controller.setView({ headline: kept.length > 0 ? Object.fromEntries(kept) : undefined });
    }
    onClose(hasFocus);
  }

  function onKeyDown(event: KeyboardEvent): void {
    if (event.nativeEvent.isComposing || !['Enter', 'Escape'].includes(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'Enter') save(true);
    else onClose(true);
  }

  return (
    <textarea
      ref={field}
      className="headline-field"
      aria-label="Headline"
      maxLength={Math.max(MAX_LETTERS, first.length)}
      placeholder={measured}
      value={typed}
      onChange={({ target }) => setTyped(target.value)}
      onKeyDown={onKeyDown}
      onBlur={() => save(false)}
    />
  );
}
