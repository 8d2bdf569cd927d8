/** Runs side by side under one legend. */
import { type ReactNode, useState } from 'react';
import { Lazy } from '../../common/Lazy.tsx';
import { MenuGroup } from '../../common/MenuItems.tsx';
import { ViewMenuItems } from '../../common/ViewMenuItems.tsx';
import { createLegendStore, LegendStoreContext, SharedLegend } from '../../views/drawing/SharedLegend.tsx';
import { type FigureGroup, FigureGroupContext } from '../../views/export/figureGroup.ts';
import type { Picture } from '../store/views.ts';
import './compare.css';

const loadExport = async () => (await import('../../views/export/GroupExportItems.tsx')).GroupExportItems;

interface PaneProps {
  /** The accessible name. */
  label: string;
  /** The run's name and its number. */
  header: ReactNode;
  error?: string | null;
  /** The picture is of an earlier setting, and is dimmed. */
  isOutdated?: boolean;
  /** The picture, once the run has started. */
  children: ReactNode;
}

export function Pane({ label, header, error, isOutdated, children }: PaneProps): ReactNode {
  return (
    <section className="playground-pane" aria-label={label}>
      <header>{header}</header>
      {error && <p className="control-error">{error}</p>}
      <div className="playground-pane-picture" data-stale={isOutdated}>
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
  /** Printed under the exported comparison. */
  caption?: string;
  /** A `Pane` for each run. */
  children: ReactNode;
}

export function SideBySide({ count, picture, note, caption = '', children }: SideBySideProps): ReactNode {
  const [legends] = useState(createLegendStore);
  const [group] = useState((): FigureGroup => new Map());
  return (
    <>
      <div className="playground-panes" data-runs={count} data-picture={picture}>
        <LegendStoreContext value={legends}>
          <FigureGroupContext value={group}>{children}</FigureGroupContext>
        </LegendStoreContext>
      </div>
      <div className="playground-legend">
        <SharedLegend store={legends} />
        {note && <p className="muted">{note}</p>}
      </div>
      {count > 1 && (
        <ViewMenuItems slot="exports">
          <MenuGroup label="All runs in one figure">
            <Lazy load={loadExport} props={{ group, caption }} />
          </MenuGroup>
        </ViewMenuItems>
      )}
    </>
  );
}
