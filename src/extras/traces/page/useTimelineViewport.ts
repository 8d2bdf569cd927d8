import { type ReactNode, type Ref, type RefObject, useRef } from 'react';
import type { Replay } from '../replay/replay.ts';
import type { PlaybackClock } from '../../../app/session/clock.ts';
import type { RunData } from '../../../app/session/runData.ts';
import type { Rect, Size } from '../../../app/views/drawing/draw/surface.ts';
import { type PlotSize, usePlotSize } from '../../../app/views/drawing/usePlotSize.ts';
import { type TimeWindowControl, useTimeWindow } from '../../../app/views/timeline/useTimeWindow.tsx';
import { MIN_ROW_HEIGHT, type TimelineFrame, timelineFrame } from './draw/frame.ts';

/** As the length of a time window, this shows the whole run. */
const WHOLE_RUN = Infinity;

export interface TimelineViewportOptions {
  /** The trace, prepared for playback. */
  replay: Replay;
  /** The run that sets the time scale: the longer one in a comparison. */
  scaleOf: RunData;
  /** The width of the longest agent name, which is shared so that timelines line up. */
  nameWidth: number;
  clock: PlaybackClock;
  /** The time window of another timeline, which this one follows instead of having its own. */
  sharedWindow?: TimeWindowControl;
}

export interface TimelineViewport {
  /** For the element whose `size` is measured. */
  plotRef: Ref<HTMLDivElement>;
  size: PlotSize;
  /** For the canvas, on which gestures zoom and pan. */
  canvas: RefObject<HTMLCanvasElement | null>;
  /** For the element that scrolls the rows. */
  scroller: RefObject<HTMLDivElement | null>;
  /** The area of the bars. */
  plot: Rect;
  /** Whether there are more rows than fit. */
  scrolls: boolean;
  timeWindow: TimeWindowControl;
  /** Empty if the time window is another timeline's. */
  zoomControls: ReactNode;
  /** The layout at the current zoom and scroll position, by default for the size on screen. */
  getFrame(frameSize?: Size): TimelineFrame;
}

/** The visible part of a trace's timeline: the whole run until the user zooms, and the rows scrolled into view. */
export function useTimelineViewport(options: TimelineViewportOptions): TimelineViewport {
  const { replay, scaleOf, nameWidth, clock, sharedWindow } = options;
  const [plotRef, size] = usePlotSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const usesOwnWindow = !sharedWindow;
  const ownWindow = useTimeWindow({ data: scaleOf, clock }, canvas, WHOLE_RUN, usesOwnWindow);
  const timeWindow = sharedWindow ?? ownWindow;
  const { plot } = timelineFrame(replay, size, timeWindow.read().range, nameWidth);
  return {
    plotRef,
    size,
    canvas,
    scroller,
    plot,
    scrolls: replay.rows.length * MIN_ROW_HEIGHT > plot.height + 1,
    timeWindow,
    zoomControls: ownWindow.controls,
    getFrame(frameSize = size) {
      const scroll = (scroller.current?.scrollTop ?? 0) / size.scale;
      return timelineFrame(replay, frameSize, timeWindow.read().range, nameWidth, scroll);
    },
  };
}
