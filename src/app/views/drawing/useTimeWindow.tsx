import { type D3ZoomEvent, pointer, select, zoom, zoomTransform } from 'd3';
import { type ReactNode, type RefObject, use, useEffect, useState } from 'react';
import { panWindow, type TimeRange, type TimeWindow, visibleRange, zoomWindow } from '../timeline/window.ts';
import { type Zoomable, ZoomButtons, zoomByKey } from './ToolbarControls.tsx';
import { useLatest } from './useLatest.ts';
import type { RunViewProps } from './useRunCanvas.ts';
import { WholeRunContext } from './wholeRun.ts';

interface TimeWindowControl {
  /** The playhead, the latest time that may be drawn, and the visible range, at this moment. */
  read(): { time: number; until: number; range: TimeRange };
  /** Returns whether the key zoomed or panned. */
  onKey(key: string): boolean;
  controls: ReactNode;
}

/** Zoom and pan on a time axis that by default shows the last `playbackSeconds` of playback at 1× speed. */
export function useTimeWindow(
  { data, clock, compact }: RunViewProps,
  canvas: RefObject<HTMLCanvasElement | null>,
  playbackSeconds: number,
  enabled = true,
): TimeWindowControl {
  const [state, setState] = useState<{ data: unknown; window: TimeWindow }>({ data, window: {} });
  // A new run starts with the default window.
  if (state.data !== data) setState({ data, window: {} });
  // An imported trace is shown whole; a simulation only up to the playhead.
  const isTrace = data.recording.scenario === null;
  const showsWholeRun = use(WholeRunContext);
  const until = (): number =>
    isTrace ? data.end : Math.min(clock.time, data.finished ? data.end : Infinity);
  const rangeOf = (window: TimeWindow): TimeRange => {
    const span = isTrace || showsWholeRun ? Infinity : playbackSeconds * clock.status.getState().pace;
    return visibleRange(window, span, Math.min(clock.time, until()), until());
  };
  const update = (change: (window: TimeWindow) => TimeWindow): void =>
    setState(({ window }) => ({ data, window: change(window) }));
  const pan = (share: number): void => update((window) => panWindow(rangeOf(window), share, until()));
  // `anchor` is the place that stays fixed, as a share of the width. A window without an `end` follows the playhead.
  const zoomAt = (factor: number, anchor?: number): void =>
    update((window) => {
      const follows = window.end === undefined && (anchor === undefined || clock.status.getState().playing);
      return zoomWindow(rangeOf(window), factor, until(), follows ? undefined : (anchor ?? 0.5));
    });
  const gestures = useLatest({ pan, zoomAt });

  useEffect(() => {
    const element = canvas.current;
    if (!element || compact || !enabled) return;
    let previous = zoomTransform(element);
    const behaviour = zoom<HTMLCanvasElement, unknown>()
      .clickDistance(4)
      .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<HTMLCanvasElement, unknown>) => {
        const [x] = pointer(sourceEvent.touches?.[0] ?? sourceEvent, element);
        if (transform.k !== previous.k)
          gestures.current.zoomAt(transform.k / previous.k, x / element.clientWidth);
        else if (Math.abs(transform.x - previous.x) < 3) return;
        else gestures.current.pan((previous.x - transform.x) / element.clientWidth);
        previous = transform;
      });
    select(element).call(behaviour).on('dblclick.zoom', null);
    return () => void select(element).on('.zoom', null);
  }, [canvas, compact, enabled, gestures]);

  const zoomable: Zoomable = {
    zoomBy: (factor) => zoomAt(factor),
    fit: () => update(() => ({ span: Infinity })),
  };
  const { end, span } = state.window;
  const offersFollow = end !== undefined || (span === Infinity && !isTrace);
  return {
    read: () => ({ time: clock.time, until: until(), range: rangeOf(state.window) }),
    onKey(key) {
      if (key !== '[' && key !== ']') return zoomByKey(zoomable, key);
      pan(key === '[' ? -0.5 : 0.5);
      return true;
    },
    controls: enabled && (
      <>
        {offersFollow && (
          <button
            type="button"
            className="viz-button"
            onClick={() => update(() => (span === Infinity ? {} : { span }))}
          >
            Follow
          </button>
        )}
        <ZoomButtons {...zoomable} />
      </>
    ),
  };
}
