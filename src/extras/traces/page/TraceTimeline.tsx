/**
 * A Gantt chart of an imported trace. Each agent has rows of bars, and a bar shows a span (a call) or a wait. The
 * what-if view shows a pair of these charts, which zoom and pan together: the recorded trace, and under it the
 * same trace with some calls changed.
 */
import { type ReactNode, useMemo, useState } from 'react';
import type { TraceTarget } from '../replay/inspect.ts';
import type { Replay } from '../replay/replay.ts';
import { CanvasSurface } from '../../../app/views/drawing/draw/canvasSurface.ts';
import type { Size, Surface } from '../../../app/views/drawing/draw/surface.ts';
import { type ExportableFigure, exportSize } from '../../../app/views/export/draw/figure.ts';
import { formatCount } from '../../../app/common/format.ts';
import { barTable, describeBar } from './draw/frame.ts';
import { drawTimeline, timelineLegend } from './draw/timeline.ts';
import { FigureFrame } from '../../../app/views/figure/FigureFrame.tsx';
import { PlotCanvas } from '../../../app/views/drawing/PlotCanvas.tsx';
import { PlotTooltip, TooltipLines } from '../../../app/views/drawing/PlotTooltip.tsx';
import { usePalette } from '../../../app/views/drawing/usePalette.ts';
import { PaintScheduler, useRunCanvas } from '../../../app/views/drawing/useRunCanvas.ts';
import { NameScroller } from './NameScroller.tsx';
import { locateSelection, useTimelineInput } from './useTimelineInput.ts';
import type { TimeWindowControl } from '../../../app/views/timeline/useTimeWindow.tsx';
import { type TimelineViewportOptions, useTimelineViewport } from './useTimelineViewport.ts';

interface TraceTimelineProps extends Omit<TimelineViewportOptions, 'sharedWindow'> {
  selection: TraceTarget | null;
  /** If there are any, the bars of all other spans are dimmed. */
  highlightedSpans?: readonly number[];
  heading?: string;
  subheading?: string;
  /** For the recorded timeline of a pair: renders the what-if timeline, which is given this one's time window. */
  renderWhatIf?(timeWindow: TimeWindowControl): ReactNode;
  /** For the what-if timeline of a pair: the recorded timeline that it is compared with. */
  recorded?: {
    timeWindow: TimeWindowControl;
    /** When the recorded trace ends, in playback time. */
    end: number;
    /** The seconds by which the what-if trace is shorter. */
    saved: number;
  };
  onSelect(target: TraceTarget | null): void;
}

export function TraceTimeline(props: TraceTimelineProps): ReactNode {
  const { replay, clock, highlightedSpans, heading = 'Timeline', renderWhatIf, recorded } = props;
  const name = recorded ? 'Replayed timeline' : 'Timeline';
  const selected = locateSelection(replay, props.selection);
  const palette = usePalette();
  const legend = useMemo(() => timelineLegend(replay, palette), [replay, palette]);
  const highlighted = useMemo(() => markBars(replay.bars, highlightedSpans), [replay.bars, highlightedSpans]);
  const viewport = useTimelineViewport({ ...props, sharedWindow: recorded?.timeWindow });
  const { plotRef, canvas, scroller, size, plot, scrolls } = viewport;

  /** Paints both the screen and exported images. */
  function draw(surface: Surface, frameSize: Size): void {
    const { span, agent } = selected;
    const marks = { palette, time: clock.time, span, agent, highlighted, recorded };
    drawTimeline(surface, viewport.getFrame(frameSize), marks);
  }
  const [scheduler] = useState(() => new PaintScheduler());
  const { description } = useRunCanvas({
    canvas,
    clock,
    size,
    scheduler,
    paint(element, ratio) {
      draw(new CanvasSurface(element, size, ratio), size);
      return () => ({ legend: [], description: describeTimeline(name, replay.totals) });
    },
  });
  const getFigure = (): ExportableFigure => ({
    title: heading,
    caption: replay.totals.name,
    palette,
    legend,
    size: exportSize(size),
    draw: (surface) => draw(surface, exportSize(size)),
    tables: { Activities: () => barTable(replay) },
  });
  const input = useTimelineInput(replay, viewport, selected.bar, props.onSelect);

  // Of a pair of timelines, the upper one announces the selection and the lower one has the legend.
  const announcesSelection = selected.bar >= 0 && !recorded;
  return (
    <>
      <FigureFrame
        className="traces-timeline"
        name={name}
        heading={heading}
        subheading={props.subheading}
        controls={
          <>
            {scrolls && <span className="muted traces-hint">Scroll the names for more</span>}
            {viewport.zoomControls}
          </>
        }
        legend={renderWhatIf ? [] : legend}
        announcement={announcesSelection ? describeBar(replay, selected.bar).join('. ') : ''}
        plotRef={plotRef}
        getFigure={getFigure}
      >
        <PlotCanvas
          ref={canvas}
          size={size}
          description={description}
          keyboardHelp="Arrow keys: calls and agents. +, − and 0: zoom. [ and ]: pan."
          clickable={input.tooltip !== null}
          onHover={input.onHover}
          onPick={input.selectBarAt}
          onKey={input.onKey}
        />
        <NameScroller
          ref={scroller}
          label={`${name} rows`}
          size={size}
          plot={plot}
          rowCount={replay.rows.length}
          scrolls={scrolls}
          onScroll={scheduler.request}
          onPick={input.selectAgentAt}
        />
        {input.tooltip && (
          <PlotTooltip at={input.tooltip.at} size={size}>
            <TooltipLines lines={input.tooltip.lines} />
          </PlotTooltip>
        )}
      </FigureFrame>
      {renderWhatIf?.(viewport.timeWindow)}
    </>
  );
}

/** The text alternative of the picture. */
function describeTimeline(name: string, { agents, llmCalls, toolCalls }: Replay['totals']): string {
  const tools = toolCalls === null ? 'an unknown number of tool calls' : formatCount(toolCalls, 'tool call');
  return `${name} of ${formatCount(agents, 'agent')} with ${formatCount(llmCalls, 'model call')} and ${tools}.`;
}

/** One flag for each bar: 1 if it belongs to one of the spans. Null if no spans are given. */
function markBars({ span }: Replay['bars'], spans: readonly number[] = []): Uint8Array | null {
  const marked = new Set(spans);
  return marked.size > 0 ? Uint8Array.from(span, (index) => Number(marked.has(index))) : null;
}
