import { X } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { focusRequestStore } from '../drawing/focusRequest.ts';
import './inspector.css';

export interface InspectorRow {
  label: string;
  value: ReactNode;
}

export interface InspectorAction {
  label: string;
  /** Tooltip. */
  help?: string;
  run(): void;
}

interface InspectorProps {
  title: string;
  /** Follows the title, and is not announced when it changes. */
  subtitle?: string;
  /** It has so few buttons that a phone puts them beside the title. */
  isCompact?: boolean;
  rows?: readonly InspectorRow[];
  /** Shown between the title and the actions. */
  lead?: ReactNode;
  actions?: readonly InspectorAction[];
  /** Keeps all but the first actions behind a button, on a phone or everywhere. */
  fold?: { when: 'narrow' | 'always'; isUnfolded: boolean; setUnfolded(isUnfolded: boolean): void };
  /** Ends the row of actions. */
  more?: ReactNode;
  onClose?(): void;
  /** Shown under the rows: tables, long text, further controls. */
  children?: ReactNode;
}

export function InspectorRows({ rows = [] }: Pick<InspectorProps, 'rows'>): ReactNode {
  if (rows.length === 0) return null;
  return (
    <dl>
      {rows.map(({ label, value }, index) => (
        <div key={index}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Focuses the heading when a picture asks for that. `returnFocus` tells whether there was a picture to return to. */
function useFocusFromPicture() {
  const heading = useRef<HTMLHeadingElement>(null);
  const picture = useRef<HTMLElement>(null);
  const requester = useStore(focusRequestStore);
  useEffect(() => {
    if (!(requester instanceof HTMLElement)) return;
    focusRequestStore.setState(null, true);
    // The user may have moved on while the inspector was loading.
    if (requester !== document.activeElement) return;
    // A button of the inspector itself is no place to return to.
    if (!requester.closest('.inspector')) picture.current = requester;
    heading.current?.focus();
  }, [requester]);
  function returnFocus(): boolean {
    const target = picture.current;
    picture.current = null;
    target?.focus();
    return target === document.activeElement;
  }
  return { heading, returnFocus };
}

/** The state of the selected agent, link or message, and what can be done to it. */
export function Inspector(props: InspectorProps): ReactNode {
  const { title, subtitle, rows, lead, actions = [], fold, more, onClose, children } = props;
  const { heading, returnFocus } = useFocusFromPicture();
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- Escape bubbles up from its controls
    <section
      className="inspector"
      aria-label="Inspector"
      data-compact={props.isCompact}
      onKeyDown={(event) => event.key === 'Escape' && returnFocus() && event.stopPropagation()}
    >
      <div className="inspector-title">
        <h2 ref={heading} tabIndex={-1} aria-live="polite">
          {title}
        </h2>
        {subtitle && (
          <span className="muted" title={subtitle}>
            {subtitle}
          </span>
        )}
        {onClose && (
          <button
            type="button"
            className="icon-button"
            aria-label="Close inspector"
            onClick={() => onClose()}
          >
            <X />
          </button>
        )}
      </div>
      {lead}
      {(actions.length > 0 || more) && (
        <div className="inspector-actions" data-folded={fold && !fold.isUnfolded ? fold.when : undefined}>
          {actions.map(({ label, help, run }, index) => (
            // Keyed by position, so that the focus stays when "Crash" turns into "Recover".
            <button key={index} type="button" className="button" title={help} onClick={() => run()}>
              {label}
            </button>
          ))}
          {fold && (
            <button
              type="button"
              className="button inspector-more"
              aria-expanded={fold.isUnfolded}
              onClick={() => fold.setUnfolded(!fold.isUnfolded)}
            >
              {fold.isUnfolded ? 'Fewer' : 'More…'}
            </button>
          )}
          {more}
        </div>
      )}

      <InspectorRows rows={rows} />
      {children}
    </section>
  );
}
