import { type ReactNode, useId, useState } from 'react';
import { readKey, readModifiers } from '../../common/store/keys.ts';

interface PlotControlProps {
  /** What a screen reader calls it, in place of its role. */
  kind: 'picture' | 'chart';
  name: string;
  /** Shown and spoken while it has the keyboard's focus. */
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
  const helpId = useId();
  // A playing run changes the name, and a screen reader would speak each change while it has the focus.
  const [nameAtFocus, holdName] = useState<string>();
  return (
    <>
      <div
        className="viz-control"
        role="toolbar"
        aria-roledescription={kind}
        aria-label={nameAtFocus ?? name}
        aria-describedby={helpId}
        tabIndex={0}
        onFocus={() => holdName(name)}
        onBlur={() => {
          holdName(undefined);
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
      <p id={helpId} className="viz-note viz-keys">
        {keyboardHelp}
      </p>
    </>
  );
}
