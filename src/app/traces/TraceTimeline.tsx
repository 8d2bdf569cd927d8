import { type ReactNode, type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import type { PlaybackClock } from '../session/clock.ts';
import type { RunData } from '../session/runData.ts';
import type { TraceTarget } from '../../traces/replay/inspect.ts';
import type { Replay } from '../../traces/replay/replay.ts';
import { CanvasSurface } from '../views/drawing/draw/canvasSurface.ts';
import { clamp, type Point, type Rect, type Size, type Surface } from '../views/drawing/draw/surface.ts';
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
  type TimelineFrame,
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
  /** The trace, prepared for playback. Each agent has rows of bars, and a bar shows a span (a call) or a wait. */
  replay: Replay;
  /** The run that sets the time scale: the longer one in a comparison. */
  scaleOf: RunData;
  /** The width of the longest agent name, which is shared so that timelines line up. */
  nameWidth: number;
  clock: PlaybackClock;
  selection: TraceTarget | null;
  highlightedSpans?: readonly number[];
  heading?: string;
  subheading?: string;
  /** Renders a what-if timeline (this trace with some calls changed) under this one. Both zoom and pan together. */
  renderWhatIf?(timeWindow: TimeWindow): ReactNode;
  /** Set if this is a what-if timeline: the recorded one's window, its end in playback time, and the seconds saved. */
  whatIfOf?: { timeWindow: TimeWindow; end: number; saved: number };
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

const NONE = -1;

/** The indices of what is selected, each of which can be `NONE`. A selected span also has a bar. */
function locateSelection(
  replay: Replay,
  selection: TraceTarget | null,
): { span: number; agent: number; bar: number } {
  const span = selection?.kind === 'span' ? selection.span : NONE;
  return {
    span,
    agent: selection?.kind === 'agent' ? selection.agent : NONE,
    bar: span < 0 ? NONE : replay.bars.span.lastIndexOf(span),
  };
}

interface NameScrollerProps {
  ref: RefObject<HTMLDivElement | null>;
  label: string;
  size: Size & { scale: number };
  /** The area of the bars. The names are to its left. */
  plot: Rect;
  rowCount: number;
  scrolls: boolean;
  onScroll(): void;
  /** `y` is measured from the top of row 0. */
  onPick(y: number): void;
}

/** A transparent scrolling area over the agents' names. The canvas is painted at its scroll position. */
function NameScroller({
  ref,
  label,
  size,
  plot,
  rowCount,
  scrolls,
  onScroll,
  onPick,
}: NameScrollerProps): ReactNode {
  const { scale } = size;
  return (
    <div
      ref={ref}
      className="traces-rows"
      role="group"
      aria-label={label}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling area must be reachable by keyboard
      tabIndex={scrolls ? 0 : undefined}
      style={{ top: plot.y * scale, width: plot.x * scale, height: plot.height * scale }}
      onScroll={onScroll}
    >
      <div
        style={{ height: scrolls ? rowCount * (MIN_ROW_HEIGHT * scale) : '100%' }}
        onPointerUp={(event) => onPick(pointerPosition(event, size).y)}
      />
    </div>
  );
}

/** Scrolls as little as is needed to show a row, unless that is `NONE`. */
function useScrollToRow(scroller: RefObject<HTMLElement | null>, row: number, rowPixels: number): void {
  useEffect(() => {
    const element = scroller.current;
    if (!element || row < 0) return;
    const rowAtBottom = (row + 1) * rowPixels - element.clientHeight;
    const rowAtTop = row * rowPixels;
    element.scrollTo({ top: clamp(element.scrollTop, rowAtBottom, rowAtTop) });
  }, [scroller, row, rowPixels]);
}

/** What each agent did over time. The column of names scrolls; the plot zooms and pans. */
export function TraceTimeline(props: TraceTimelineProps): ReactNode {
  const { replay, scaleOf, nameWidth, clock, highlightedSpans, renderWhatIf, whatIfOf, onSelect } = props;
  const { heading = 'Timeline', subheading } = props;
  const { bars, rows, totals } = replay;
  const name = whatIfOf ? 'Replayed timeline' : 'Timeline';
  const selected = locateSelection(replay, props.selection);
  const palette = usePalette();
  const legend = useMemo(() => timelineLegend(replay, palette), [replay, palette]);
  const highlighted = useMemo(() => markBars(bars, highlightedSpans), [bars, highlightedSpans]);

  // The visible part: the whole run until the user zooms, and the rows to which the names are scrolled.
  const [plotRef, size] = usePlotSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const ownWindow = useTimeWindow({ data: scaleOf, clock }, canvas, Infinity, !whatIfOf);
  const timeWindow = whatIfOf?.timeWindow ?? ownWindow;
  function getFrame(frameSize: Size = size): TimelineFrame {
    const scroll = (scroller.current?.scrollTop ?? 0) / size.scale;
    return timelineFrame(replay, frameSize, timeWindow.read().range, nameWidth, scroll);
  }

  // The screen and exported images are painted by the same function.
  function draw(surface: Surface, frameSize: Size): void {
    const { span, agent } = selected;
    const marks = { palette, time: clock.time, span, agent, highlighted, recorded: whatIfOf };
    drawTimeline(surface, getFrame(frameSize), marks);
  }
  const [scheduler] = useState(() => new PaintScheduler());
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
  const getFigure = (): ExportableFigure => ({
    title: heading,
    caption: totals.name,
    palette,
    legend,
    size: exportSize(size),
    draw: (surface) => draw(surface, exportSize(size)),
    tables: { Activities: () => barTable(replay) },
  });

  // Selection and the tooltip.
  useScrollToRow(scroller, rowOfBar(replay, selected.bar), MIN_ROW_HEIGHT * size.scale);
  const [hover, setHover] = useState<{ lines: string[]; at: Point } | null>(null);
  const selectBar = (bar: number): void => onSelect(bar < 0 ? null : { kind: 'span', span: bars.span[bar] });
  function selectAgentAt(y: number): void {
    const frame = getFrame();
    const row = rowAt(frame, frame.top + y);
    if (row) onSelect({ kind: 'agent', agent: row.participant });
  }
  /** Returns whether the key was used. */
  function onKey(key: string): boolean {
    const bar = key === 'Escape' ? NONE : barByKey(replay, selected.bar, key);
    if (bar === undefined) return timeWindow.onKey(key);
    selectBar(bar);
    return true;
  }
  function onHover(at: Point | null): void {
    const bar = at ? pickBar(getFrame(), at) : NONE;
    setHover(at && bar >= 0 ? { lines: describeBar(replay, bar), at } : null);
  }

  const { plot } = timelineFrame(replay, size, timeWindow.read().range, nameWidth);
  const scrolls = rows.length * MIN_ROW_HEIGHT > plot.height + 1;
  // With a what-if timeline, the upper one announces the selection and the lower one has the legend.
  const announces = selected.bar >= 0 && !whatIfOf;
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
      legend={renderWhatIf ? [] : legend}
      announcement={announces ? describeBar(replay, selected.bar).join('. ') : ''}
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
      <NameScroller
        {...{ size, plot, scrolls }}
        ref={scroller}
        label={`${name} rows`}
        rowCount={rows.length}
        onScroll={scheduler.request}
        onPick={selectAgentAt}
      />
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
      {renderWhatIf?.(timeWindow)}
    </>
  );
}
