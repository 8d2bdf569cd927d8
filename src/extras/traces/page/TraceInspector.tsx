import { type ReactNode, useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { bringIntoView } from '../../../app/common/hostPage.ts';
import { Dialog } from '../../../app/common/Dialog.tsx';
import type { PlaybackClock } from '../../../app/session/clock.ts';
import { reportError } from './store/library.ts';
import { setFollowing } from './store/live.ts';
import { formatInteger } from '../display.ts';
import { toPlaybackTime } from '../replay/folding.ts';
import type { TraceInspection } from '../replay/inspect.ts';
import { Inspector } from '../../../app/views/inspector/Inspector.tsx';
import type { Focus } from './focus.ts';

/** A prompt or result, which can be enlarged into a dialog. */
function SpanText({ label, text }: { label: string; text: string | null }): ReactNode {
  const [isEnlarged, setEnlarged] = useState(false);
  const content = (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling area must be reachable by keyboard
    <pre className="traces-text" tabIndex={0}>
      {text}
    </pre>
  );
  return (
    <div role="group" aria-label={label}>
      <div className="traces-text-heading">
        <h3>{label}</h3>
        {text && (
          <button type="button" className="link" onClick={() => setEnlarged(true)}>
            Enlarge
          </button>
        )}
      </div>
      {text === null ? <p className="muted">Not recorded</p> : content}
      {isEnlarged &&
        createPortal(
          <Dialog title={label} size="large" onClose={() => setEnlarged(false)}>
            {content}
          </Dialog>,
          document.body,
        )}
    </div>
  );
}

interface TraceInspectorProps {
  focus: Focus;
  /** False after a live update: the text stays readable, but its links are out of date. */
  isCurrent: boolean;
  clock: PlaybackClock;
  onFocus(focus: Focus | null): void;
}

/** Asks the trace's worker for the details of the selection, and pauses the clock at its time. */
function useInspection({ trace, target }: Focus, clock: PlaybackClock): TraceInspection | null {
  const [inspection, setInspection] = useState<TraceInspection | null>(null);
  useEffect(() => {
    let isWanted = true;
    const { connection } = trace.source;
    const show = (result: TraceInspection | null): void => {
      if (!isWanted) return;
      setInspection(result);
      if (result?.time === undefined) return;
      clock.pause();
      void clock.seek(toPlaybackTime(trace.replay.folds, result.time));
    };
    // New live data must not replace the trace while the user reads it.
    setFollowing(false);
    connection.guard(connection.remote.inspect(trace.id, target)).then(show, reportError);
    return () => {
      isWanted = false;
    };
  }, [trace, target, clock]);
  return inspection;
}

/**
 * The details of what is selected in a trace. If that came from a finding of the summary, such as the critical path,
 * buttons step through the finding's spans.
 */
export function TraceInspector({ focus, isCurrent, clock, onFocus }: TraceInspectorProps): ReactNode {
  const { trace, target, finding } = focus;
  const ref = useRef<HTMLDivElement>(null);
  const inspection = useInspection(focus, clock);
  useEffect(() => {
    if (inspection) bringIntoView(ref.current?.querySelector('h2'));
  }, [inspection]);
  if (!inspection) return null;

  const spans = isCurrent && finding ? finding.spans : [];
  const position = target.kind === 'span' ? spans.indexOf(target.span) : -1;
  function step(direction: 1 | -1): void {
    const span = spans[(position + direction + spans.length) % spans.length];
    onFocus({ ...focus, target: { kind: 'span', span } });
  }
  const stepActions = [
    { label: 'Previous span', run: () => step(-1) },
    { label: 'Next span', run: () => step(1) },
  ];
  const rows = [...inspection.rows];
  if (finding && position >= 0)
    rows.unshift({
      label: finding.label,
      value: `span ${formatInteger(position + 1)} of ${formatInteger(spans.length)}`,
    });
  return (
    <div ref={ref}>
      <Inspector
        title={inspection.title}
        rows={rows}
        actions={spans.length > 1 ? stepActions : []}
        onClose={() => onFocus(null)}
      >
        {inspection.texts.map(({ label, text }) => (
          <SpanText key={label} label={label} text={text} />
        ))}
        {isCurrent &&
          inspection.links.map((link, index) => (
            <button
              key={index}
              type="button"
              className="link"
              onClick={() => onFocus({ trace, target: link.target })}
            >
              {link.label}
            </button>
          ))}
      </Inspector>
    </div>
  );
}
