import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { PlaybackClock } from '../session/clock.ts';
import type { RunData } from '../session/runData.ts';
import type { TraceTarget } from '../../traces/replay/inspect.ts';
import type { Replay } from '../../traces/replay/replay.ts';
import { CanvasSurface } from '../views/drawing/draw/canvasSurface.ts';
import { clamp, type Point, type Size, type Surface } from '../views/drawing/draw/surface.ts';
import { type ExportableFigure, exportSize } from '../views/export/draw/figure.ts';
import { formatCount } from '../common/format.ts';
import {
  barByKey,
  barTable,
  describeBar,
  MIN_ROW_HEIGHT,
  pickBar,
  rowAt,
  rowOfBar,
  timelineFrame,
} from './draw/frame.ts';
import { drawTimeline, timelineLegend } from './draw/timeline.ts';
import { FigureFrame } from '../views/drawing/FigureFrame.tsx';
import { PlotCanvas } from '../views/drawing/PlotCanvas.tsx';
import { PlotTooltip, TooltipLines } from '../views/drawing/PlotTooltip.tsx';
import { usePalette } from '../views/drawing/usePalette.ts';
import { pointerPosition, usePlotSize } from '../views/drawing/usePlotSize.ts';
import { PaintScheduler, useRunCanvas } from '../views/drawing/useRunCanvas.ts';
import { useTimeWindow } from '../views/drawing/useTimeWindow.tsx';

type TimeWindow = ReturnType<typeof useTimeWindow>;

interface TraceTimelineProps {
  replay: Replay;
  /** The run that sets the time scale: the longer one in a comparison. */
  scaleOf: RunData;
  nameWidth: number;
  clock: PlaybackClock;
  selection: TraceTarget | null;
  highlightedSpans?: readonly number[];
  heading?: string;
  subheading?: string;
  /** Renders the timeline of a what-if replay under this one. Both zoom and pan together. */
  renderReplay?(timeWindow: TimeWindow): ReactNode;
  /** Set if this is a what-if timeline: the recorded one's window, its end in playback time, and the seconds saved. */
  replayOf?: { timeWindow: TimeWindow; end: number; saved: number };
  onSelect(target: TraceTarget | null): void;
}

/** The text alternative of the picture. */
function describeTimeline(name: string, { agents, llmCalls, toolCalls }: Replay['totals']): string {
  const tools = toolCalls === null ? 'an unknown number of tool calls' : formatCount(toolCalls, 'tool call');
  return `${name} of ${formatCount(agents, 'agent')} with ${formatCount(llmCalls, 'model call')} and ${tools}.`;
}

/** By bar: 1 if it belongs to one of the spans. Null without any spans. */
function markBars({ span }: Replay['bars'], spans: readonly number[] = []): Uint8Array | null {
  const marked = new Set(spans);
  return marked.size > 0 ? Uint8Array.from(span, (index) => Number(marked.has(index))) : null;
}

/** The nearest scroll position at which a row is visible. */
function scrollTopToShow({ scrollTop, clientHeight }: HTMLElement, row: number, rowPixels: number): number {
  return clamp(scrollTop, (row + 1) * rowPixels - clientHeight, row * rowPixels);
}

/** What each agent did over time. The column of names scrolls; the plot zooms and pans. */
export function TraceTimeline({
  replay,
  scaleOf,
  nameWidth,
  clock,
  selection,
  highlightedSpans,
  heading = 'Timeline',
  subheading,
  renderReplay,
  replayOf,
  onSelect,
}: TraceTimelineProps): ReactNode {
  const { bars, rows, totals } = replay;
  const palette = usePalette();
  const [plotRef, size] = usePlotSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const [scheduler] = useState(() => new PaintScheduler());
  const [hover, setHover] = useState<{ lines: string[]; at: Point } | null>(null);
  const ownWindow = useTimeWindow({ data: scaleOf, clock }, canvas, Infinity, !replayOf);
  const timeWindow = replayOf?.timeWindow ?? ownWindow;
  const name = replayOf ? 'Replayed timeline' : 'Timeline';
  const legend = useMemo(() => timelineLegend(replay, palette), [replay, palette]);
  const highlighted = useMemo(() => markBars(bars, highlightedSpans), [bars, highlightedSpans]);
  // These four are indices, or -1 if there is no such selection.
  const span = selection?.kind === 'span' ? selection.span : -1;
  const agent = selection?.kind === 'agent' ? selection.agent : -1;
  const selectedBar = span < 0 ? -1 : bars.span.lastIndexOf(span);
  const selectedRow = rowOfBar(replay, selectedBar);

  const getFrame = (frameSize: Size = size) =>
    timelineFrame(
      replay,
      frameSize,
      timeWindow.read().range,
      nameWidth,
      (scroller.current?.scrollTop ?? 0) / size.scale,
    );
  const draw = (surface: Surface, frameSize: Size): void =>
    drawTimeline(surface, getFrame(frameSize), {
      palette,
      time: clock.time,
      span,
      agent,
      highlighted,
      recorded: replayOf,
    });
  const { description } = useRunCanvas({
    canvas,
    clock,
    size,
    scheduler,
    paint(element, ratio) {
      draw(new CanvasSurface(element, size, ratio), size);
      return () => ({ legend: [], description: describeTimeline(name, totals) });
    },
  });

  const rowPixels = MIN_ROW_HEIGHT * size.scale;
  useEffect(() => {
    const names = scroller.current;
    if (names && selectedRow >= 0) names.scrollTop = scrollTopToShow(names, selectedRow, rowPixels);
  }, [scroller, selectedRow, rowPixels]);

  const selectBar = (bar: number): void => onSelect(bar < 0 ? null : { kind: 'span', span: bars.span[bar] });
  const onKey = (key: string): boolean => {
    const bar = key === 'Escape' ? -1 : barByKey(replay, selectedBar, key);
    if (bar !== undefined) selectBar(bar);
    return bar !== undefined || timeWindow.onKey(key);
  };
  const onHover = (at: Point | null): void => {
    const bar = at ? pickBar(getFrame(), at) : -1;
    setHover(at && bar >= 0 ? { lines: describeBar(replay, bar), at } : null);
  };
  const getFigure = (): ExportableFigure => ({
    title: heading,
    caption: totals.name,
    palette,
    legend,
    size: exportSize(size),
    draw: (surface) => draw(surface, exportSize(size)),
    tables: { Activities: () => barTable(replay) },
  });

  const { plot } = timelineFrame(replay, size, timeWindow.read().range, nameWidth);
  const scrolls = rows.length * MIN_ROW_HEIGHT > plot.height + 1;
  const figure = (
    <FigureFrame
      className="traces-timeline"
      name={name}
      heading={heading}
      subheading={subheading}
      controls={
        <>
          {scrolls && <span className="muted traces-hint">Scroll the names for more</span>}
          {ownWindow.controls}
        </>
      }
      legend={renderReplay ? [] : legend}
      announcement={selectedBar < 0 || replayOf ? '' : describeBar(replay, selectedBar).join('. ')}
      plotRef={plotRef}
      getFigure={getFigure}
    >
      <PlotCanvas
        ref={canvas}
        size={size}
        description={description}
        keyboardHelp="Arrow keys: calls and agents. +, − and 0: zoom. [ and ]: pan."
        clickable={hover !== null}
        onHover={onHover}
        onPick={(at) => selectBar(pickBar(getFrame(), at))}
        onKey={onKey}
      />
      {/* A transparent scroller over the names. The canvas is painted at its scroll position. */}
      <div
        ref={scroller}
        className="traces-rows"
        role="group"
        aria-label={`${name} rows`}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling area must be reachable by keyboard
        tabIndex={scrolls ? 0 : undefined}
        style={{ top: plot.y * size.scale, width: plot.x * size.scale, height: plot.height * size.scale }}
        onScroll={scheduler.request}
      >
        <div
          style={{ height: scrolls ? rows.length * rowPixels : '100%' }}
          onPointerUp={(event) => {
            const frame = getFrame();
            const row = rowAt(frame, frame.top + pointerPosition(event, size).y);
            if (row) onSelect({ kind: 'agent', agent: row.participant });
          }}
        />
      </div>
      {hover && (
        <PlotTooltip at={hover.at} size={size}>
          <TooltipLines lines={hover.lines} />
        </PlotTooltip>
      )}
    </FigureFrame>
  );
  return (
    <>
      {figure}
      {renderReplay?.(timeWindow)}
    </>
  );
}
