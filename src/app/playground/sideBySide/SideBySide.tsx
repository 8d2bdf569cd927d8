/** Runs side by side under one legend. */
import { type CSSProperties, createContext, type ReactNode, use, useMemo, useState } from 'react';
import { ViewMenuItems } from '../../common/ViewMenuItems.tsx';
import { createLegendStore, LegendStoreContext, SharedLegend } from '../../views/drawing/SharedLegend.tsx';
import { useRunStyle } from '../../views/drawing/useRunStyle.ts';
import { useLatest } from '../../views/drawing/useLatest.ts';
import { usePlotSize } from '../../views/drawing/usePlotSize.ts';
import type { PictureShape } from '../../views/drawing/draw/pictureShape.ts';
import { StackedRunsContext } from '../../views/environment/stackedRuns.ts';
import { GroupExport } from '../../views/export/ExportMenu.tsx';
import { type FigureGroup, FigureGroupContext } from '../../views/export/figureGroup.ts';
import type { PaneLayout } from '../../views/export/draw/figure.ts';
import type { Size } from '../../views/drawing/draw/surface.ts';
import { useHeaders } from '../picture/PaneFigures.tsx';
import type { Picture } from '../store/views.ts';
import { findSharedMeasure } from '../picture/scoreFigure.ts';
import { type Arrangement, arrangePanes, arrangeTicked } from './draw/arrangement.ts';
import { comparesTopologies, type Subject } from './store/subject.ts';
import { useRunTabs } from './useRunTabs.tsx';
import { usePending } from '../../common/pending.ts';
import './compare.css';

/** The one run in sight, where there is no room for all. */
const ShownRunContext = createContext<number | undefined>(undefined);

/** The measure that the heading above the panes has said, as it would follow a run's figure. */
export const SaidMeasureContext = createContext<string | undefined>(undefined);
/** Whether a pane has room for a scene under its network. If not, the network stays, since it is what differs. */
export const InsetRoomContext = createContext(true);
const MIN_HEIGHT_FOR_INSET = 190;

const EXPORTED_TITLES: Partial<Record<Arrangement['title'], PaneLayout['titles']>> = {
  centred: 'centred',
  beside: 'beside',
};

interface PaneProps {
  /** The accessible name. */
  label: string;
  /** 0 is the current run. */
  run: number;
  /** The run's name and its number. */
  header: ReactNode;
  error?: string | null;
  /** The picture is of an earlier setting, and is dimmed. */
  isOutdated?: boolean;
  /** Stands at the foot of the picture. */
  caption?: ReactNode;
  /** The picture, once the run has started. */
  children: ReactNode;
}

export function Pane({
  label,
  run,
  header,
  caption,
  error,
  isOutdated = false,
  children,
}: PaneProps): ReactNode {
  const shown = use(ShownRunContext) ?? run;
  const runStyle = useRunStyle();
  usePending(!error && (isOutdated || !children));
  return (
    <section className="playground-pane" style={runStyle(run)} aria-label={label} inert={shown !== run}>
      <header>
        {header}
        {error && <p className="control-error">{error}</p>}
      </header>
      <div className="playground-pane-picture" data-stale={isOutdated}>
        {children || (!error && <p className="playground-hint">Starting…</p>)}
        {caption}
      </div>
    </section>
  );
}

interface SideBySideProps {
  /** The runs that have a pane, in order. */
  runs: readonly number[];
  picture: Picture;
  shape: PictureShape;
  subject?: Subject;
  hasChartCell?: boolean;
  /** Printed under the exported comparison. */
  caption: string;
  /** A `Pane` for each run. */
  children: ReactNode;
}

export function SideBySide({
  runs,
  picture,
  shape,
  subject,
  hasChartCell,
  caption,
  children,
}: SideBySideProps): ReactNode {
  const [legends] = useState(createLegendStore);
  const [figures] = useState((): FigureGroup['figures'] => new Map());
  const readHeader = useHeaders();
  const hasHeading = comparesTopologies(subject) && runs.length > 1;
  const measure = hasHeading ? findSharedMeasure(runs.map(readHeader)) : undefined;
  const arrange = (size: Size): Arrangement =>
    arrangeTicked(runs.length, subject, size) ?? arrangePanes(runs.length, shape, size, hasChartCell);
  const [box, room] = usePlotSize(true);
  const { columns, title, legend, maxAspect, picture: pictureSize } = arrange(room);
  const hasInsetRoom = room.height === 0 || pictureSize.height >= MIN_HEIGHT_FOR_INSET;
  const hasBriefLegend = subject !== undefined && (subject !== 'topologiesWithScenes' || !hasInsetRoom);
  function arrangeExport(size: Size): PaneLayout {
    const arranged = arrange(size);
    return { ...arranged, titles: EXPORTED_TITLES[arranged.title], measure, hasBriefLegend };
  }
  const latest = useLatest({ readHeader, arrangeExport });
  const group = useMemo(
    (): FigureGroup => ({
      figures,
      runs,
      caption,
      readHeader: (run) => latest.current.readHeader(run),
      arrange: subject && ((size) => latest.current.arrangeExport(size)),
    }),
    [figures, runs, caption, subject, latest],
  );
  const maxHeight = maxAspect && `${maxAspect * pictureSize.width * room.scale}px`;
  const { shown, tabs } = useRunTabs(runs, title === 'tabs');
  return (
    <div
      ref={box}
      className="playground-compare"
      style={{ '--columns': columns, '--max-picture-height': maxHeight } as CSSProperties}
      data-chart-cell={hasChartCell}
      data-columns={columns}
      data-title={title}
      data-capped={maxHeight !== undefined}
      data-legend={legend}
    >
      {tabs}
      {hasHeading && (
        // A screen reader hears the measure after each run's figure instead.
        <p className="playground-measure" aria-hidden="true">
          <b>{measure?.title}</b>
          <span className="playground-average">{measure?.basis}</span>
        </p>
      )}
      <FigureGroupContext value={group}>
        <div className="playground-panes" data-runs={runs.length} data-picture={picture}>
          <LegendStoreContext value={legends}>
            <StackedRunsContext value={columns === 1 && title !== 'tabs' ? runs : undefined}>
              <ShownRunContext value={shown}>
                <SaidMeasureContext value={measure?.said}>
                  <InsetRoomContext value={hasInsetRoom}>{children}</InsetRoomContext>
                </SaidMeasureContext>
              </ShownRunContext>
            </StackedRunsContext>
          </LegendStoreContext>
        </div>
        <ViewMenuItems slot="exports">
          <GroupExport />
        </ViewMenuItems>
      </FigureGroupContext>
      <div className="playground-legend">
        <SharedLegend store={legends} lineWidth={hasBriefLegend ? room.width : undefined} />
      </div>
    </div>
  );
}
