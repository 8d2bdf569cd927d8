/** What the pointer and the keyboard do on a trace's timeline. A bar on it shows a span (a call) or a wait. */
import { type RefObject, useEffect, useState } from 'react';
import type { TraceTarget } from '../replay/inspect.ts';
import type { Replay } from '../replay/replay.ts';
import { clamp, type Point } from '../../../app/views/drawing/draw/surface.ts';
import { barByKey, describeBar, MIN_ROW_HEIGHT, pickBar, rowAt, rowOfBar } from './draw/frame.ts';
import type { TimelineViewport } from './useTimelineViewport.ts';

/** In place of the index of a span, agent, bar or row. */
const NONE = -1;

/** The indices of what is selected, each of which can be `NONE`. A selected span also has a bar. */
export function locateSelection(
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

interface TimelineInput {
  /** Describes the bar under the pointer. */
  tooltip: { lines: string[]; at: Point } | null;
  onHover(at: Point | null): void;
  selectBarAt(at: Point): void;
  /** `y` is measured from the top of row 0. */
  selectAgentAt(y: number): void;
  /** Returns whether the key was used. */
  onKey(key: string): boolean;
}

/** Returns the timeline's event handlers, and keeps the selected bar's row in view. */
export function useTimelineInput(
  replay: Replay,
  { scroller, size, timeWindow, getFrame }: TimelineViewport,
  selectedBar: number,
  onSelect: (target: TraceTarget | null) => void,
): TimelineInput {
  useScrollToRow(scroller, rowOfBar(replay, selectedBar), MIN_ROW_HEIGHT * size.scale);
  const [tooltip, setTooltip] = useState<TimelineInput['tooltip']>(null);
  const selectBar = (bar: number): void =>
    onSelect(bar < 0 ? null : { kind: 'span', span: replay.bars.span[bar] });
  return {
    tooltip,
    onHover(at) {
      const bar = at ? pickBar(getFrame(), at) : NONE;
      setTooltip(at && bar >= 0 ? { lines: describeBar(replay, bar), at } : null);
    },
    selectBarAt: (at) => selectBar(pickBar(getFrame(), at)),
    selectAgentAt(y) {
      const frame = getFrame();
      const row = rowAt(frame, frame.top + y);
      if (row) onSelect({ kind: 'agent', agent: row.participant });
    },
    onKey(key) {
      const bar = key === 'Escape' ? NONE : barByKey(replay, selectedBar, key);
      if (bar === undefined) return timeWindow.onKey(key);
      selectBar(bar);
      return true;
    },
  };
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
