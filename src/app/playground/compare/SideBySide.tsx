/** Runs side by side under one legend. */
import { type ReactNode, useState } from 'react';
import { createLegendStore, LegendStoreContext, SharedLegend } from '../../views/drawing/SharedLegend.tsx';
import type { Picture } from '../store/views.ts';
import './compare.css';

interface PaneProps {
  /** The accessible name. */
  label: string;
  /** The run's name and its number. */
  header: ReactNode;
  error?: string | null;
  /** The picture, once the run has started. */
  children: ReactNode;
}

export function Pane({ label, header, error, children }: PaneProps): ReactNode {
  return (
    <section className="playground-pane" aria-label={label}>
      <header>{header}</header>
      {error && <p className="control-error">{error}</p>}
      <div className="playground-pane-picture">
        {children || (!error && <p className="playground-hint">Starting…</p>)}
      </div>
    </section>
  );
}

interface SideBySideProps {
  count: number;
  picture: Picture;
  /** Shown under the legend. */
  note?: ReactNode;
  /** A `Pane` for each run. */
  children: ReactNode;
}

export function SideBySide({ count, picture, note, children }: SideBySideProps): ReactNode {
  const [legends] = useState(createLegendStore);
  return (
    <>
      <div className="playground-panes" data-runs={count} data-picture={picture}>
        <LegendStoreContext value={legends}>{children}</LegendStoreContext>
      </div>
      <div className="playground-legend">
        <SharedLegend store={legends} />
        {note && <p className="muted">{note}</p>}
      </div>
    </>
  );
}
