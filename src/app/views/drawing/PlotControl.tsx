import { type ReactNode, use, useState } from 'react';
import { useStore } from 'zustand';
import { readKey, readModifiers } from '../../common/store/keys.ts';
import { SceneSummaryContext } from './sceneSummary.ts';

interface PlotControlProps {
  /** What a screen reader calls it, in place of its role. */
  kind: 'picture' | 'chart';
  name: string;
  /** Spoken on focus. A picture also shows it. */
  keyboardHelp: string;
  /** Returns whether the key was handled. */
  onKey(key: string): boolean;
  onBlur(): void;
  /** The drawing, which has the role `img` and takes the pointer. */
  children: ReactNode;
}

/** The element that takes the focus and the keys for a drawing. */
export const controlOf = (drawing: Element | null): HTMLElement | null =>
  drawing?.closest('.viz-control') ?? null;

/**
 * Takes the focus and the keys for a picture or chart. On an image, a screen reader would keep the arrow keys for
 * reading. Orca passes them to a `toolbar`, but not to an `application`, and a `slider` would hide the image inside.
 */
export function PlotControl({
  kind,
  name,
  keyboardHelp,
  onKey,
  onBlur,
  children,
}: PlotControlProps): ReactNode {
  const summary = useStore(use(SceneSummaryContext), (text) => (kind === 'picture' ? text : ''));
  // The summary is part of the name, because Orca repeats a description that has changed just before the focus came.
  const label = summary ? `${name}. ${summary}` : name;
  // A playing run changes these words, and a screen reader would speak each change while it has the focus.
  const [labelAtFocus, hold] = useState<string>();
  return (
    <>
      <div
        className="viz-control"
        role="toolbar"
        aria-roledescription={kind}
        aria-label={labelAtFocus ?? label}
        // oxlint-disable-next-line jsx-a11y/role-supports-aria-props -- every role has it since ARIA 1.3
        aria-description={keyboardHelp}
        tabIndex={0}
        onFocus={() => hold(label)}
        onBlur={() => {
          hold(undefined);
          onBlur();
        }}
        onKeyDown={(event) => {
          const { hasMod, hasAlt } = readModifiers(event);
          if (hasMod || hasAlt || !onKey(readKey(event))) return;
          event.preventDefault();
          event.stopPropagation();
        }}
      >
        {children}
      </div>
      <p className="viz-note viz-keys" aria-hidden>
        {keyboardHelp}
      </p>
    </>
  );
}
