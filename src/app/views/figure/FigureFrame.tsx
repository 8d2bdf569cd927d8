import {
  type ComponentType,
  type ReactNode,
  type Ref,
  use,
  useImperativeHandle,
  useRef,
  useState,
} from 'react';
import { createPortal } from 'react-dom';
import type { LegendItem } from '../drawing/draw/legend.ts';
import type { GetFigure } from '../export/draw/figure.ts';
import type { RunHeader } from '../export/draw/header.ts';
import { ExportMenu } from '../export/ExportMenu.tsx';
import { FigureGroupContext } from '../export/figureGroup.ts';
import { mountedFigures } from '../export/mountedFigures.ts';
import { figureChanges } from '../drawing/figureChanges.ts';
import { ViewLegend } from '../drawing/SharedLegend.tsx';
import { FigureCornerContext, FigureToolsContext } from '../drawing/ToolbarControls.tsx';
import { ViewMenuContext } from '../../common/ViewMenuItems.tsx';
import { useLatest } from '../drawing/useLatest.ts';
import '../drawing/drawing.css';
import '../drawing/figureTools.css';

/** Props that every view accepts. A view fills its parent, so give the parent a height. */
export interface FigureProps {
  /** Printed under exported figures: what was simulated, and with which seed. */
  caption?: string;
  /** Opens the heading, to tell the figure from another of the same quantity. */
  lead?: string;
  /** Extra controls beside the view's own. */
  actions?: ReactNode;
  /** Renders the toolbar into this element, such as the end of a tab row, instead of above the picture. */
  toolbarTarget?: HTMLElement | null;
  /** Distinguishes this figure from other runs' figures of the same name in the View menu. */
  runName?: string;
  /** The index of that run. 0 is the current one. */
  run?: number;
  /** The header of a run that is shown alone. Exports repeat what it gives its `ref`. */
  Header?: ComponentType<{ ref: Ref<RunHeader> }>;
  /** False hides the toolbar and the export menu. */
  toolbar?: boolean;
  /** Receives the view's export. The view is then part of another's figure, and is not exported by itself. */
  exportRef?: Ref<GetFigure>;
  /** Turns the view's export into that of a larger figure, of which it is the main part. */
  extendExport?(getFigure: GetFigure): GetFigure;
}

interface FigureFrameProps extends FigureProps {
  className: string;
  /** The accessible name. */
  name: string;
  heading?: string;
  /** Stands on screen in place of the heading's text, for a menu that chooses what is shown. */
  headingMenu?: ReactNode;
  subheading?: string;
  controls?: ReactNode;
  /** Goes between the toolbar and the picture. */
  banner?: ReactNode;
  /** A bar between the header and the picture. */
  tools?: ReactNode;
  legend: readonly LegendItem[];
  /** A caveat about the picture, such as sampling. */
  note?: string;
  /** For pictures too small to have a free corner. */
  noteInLegend?: boolean;
  /** What a tap does, for the legend. */
  hint?: string;
  /** Read out by screen readers when it changes. */
  announcement?: string;
  plotRef: Ref<HTMLDivElement>;
  getFigure: GetFigure;
  /** Offers video recording. */
  animated?: boolean;
  children: ReactNode;
}

/** The heading, toolbar, legend and export menu around a picture. */
export function FigureFrame(props: FigureFrameProps): ReactNode {
  const { name, run = 0, runName, Header, heading, note, noteInLegend, toolbarTarget, plotRef } = props;
  // Figures of runs that are shown side by side register with a group, so that they can be exported together.
  const group = use(FigureGroupContext);
  const ownHeader = useRef<RunHeader>(null);
  const figure = useLatest<GetFigure>((size) => {
    const own = (props.extendExport?.(props.getFigure) ?? props.getFigure)(size);
    const captionWithFullStop = props.caption?.replace(/[^.!?]$/, '$&.');
    const remarks = [own.caption, own.note ?? note].filter(Boolean).join(' ');
    const runHeader = group && runName ? { run, runName, header: group.readHeader(run) } : ownHeader.current;
    return {
      ...own,
      heading: {
        title: [props.lead, heading ?? name].filter(Boolean).join(': '),
        subtitle: props.subheading,
      },
      note: own.note ?? note,
      runHeader,
      arrange: group?.arrange,
      remarks,
      caption: [captionWithFullStop, remarks].filter(Boolean).join(' '),
    };
  });
  useImperativeHandle(props.exportRef, () => props.getFigure);
  const joinGroup = (element: HTMLElement): (() => void) => {
    if (!props.exportRef) mountedFigures.set(element, figure);
    figureChanges.notify();
    if (runName !== undefined) group?.figures.set(element, { runName, figure });
    return () => group?.figures.delete(element);
  };
  const [corner, setCorner] = useState<HTMLElement | null>(null);
  // If a View menu also offers zoom and export, their buttons move from the toolbar to the picture's corner.
  const hasTools = use(FigureToolsContext);
  const hasCorner = use(ViewMenuContext) !== null && toolbarTarget !== undefined && hasTools;
  const exportMenu = <ExportMenu name={name} runName={runName} animated={props.animated} figure={figure} />;
  const toolbar = hasTools && props.toolbar !== false && (
    <div className="viz-toolbar">
      <FigureCornerContext value={corner}>{props.controls}</FigureCornerContext>
      {props.actions}
      {!hasCorner && exportMenu}
    </div>
  );
  return (
    <figure ref={joinGroup} className={`viz ${props.className}`} aria-label={name}>
      <div className="viz-header">
        {Header && <Header ref={ownHeader} />}
        {heading && (
          <span className="viz-heading" role="heading" aria-level={2}>
            {props.lead && <b>{props.lead}: </b>}
            {props.headingMenu ?? heading}{' '}
            <span className="viz-subheading">
              {props.subheading?.split(/(?<=; )/).map((note) => (
                <small key={note} className="muted">
                  {note}
                </small>
              ))}
            </span>
          </span>
        )}
        {toolbarTarget ? createPortal(toolbar, toolbarTarget) : toolbar}
      </div>
      {props.tools}
      {props.banner}
      <div className="viz-plot" ref={plotRef}>
        {props.children}
        {hasCorner && (
          <div className="viz-toolbar viz-corner">
            <span ref={setCorner} />
            {exportMenu}
          </div>
        )}
        {note && !noteInLegend && <p className="viz-note">{note}</p>}
      </div>
      <ViewLegend items={props.legend} note={noteInLegend ? note : undefined} hint={props.hint} />
      <span className="viz-announcement" aria-live="polite">
        {props.announcement}
      </span>
    </figure>
  );
}
