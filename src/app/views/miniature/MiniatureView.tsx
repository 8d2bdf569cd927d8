import { memo, type ReactNode, useRef, useState } from 'react';
import type { PlaybackClock } from '../../session/clock.ts';
import type { RunData } from '../../session/runData.ts';
import { CanvasSurface } from '../drawing/draw/canvasSurface.ts';
import { Memo } from '../drawing/draw/memo.ts';
import { usePalette } from '../drawing/usePalette.ts';
import { usePlotSize } from '../drawing/usePlotSize.ts';
import { useRunCanvas } from '../drawing/useRunCanvas.ts';
import type { Miniature } from './draw/miniature.ts';
import './miniature.css';

/** A message takes at least this many seconds of playback to cross its link, so that it can be seen. */
const MIN_FLIGHT = 0.7;
const NO_SUMMARY = { legend: [], description: '' };

interface MiniatureViewProps {
  miniature: Miniature;
  data: RunData;
  clock: PlaybackClock;
}

/** A live picture without controls, above its caption. Every render repaints it, hence `memo`. */
export const MiniatureView = memo(function MiniatureView({
  miniature,
  data,
  clock,
}: MiniatureViewProps): ReactNode {
  const palette = usePalette();
  const [plotRef, size] = usePlotSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const caption = useRef<HTMLElement>(null);
  const [backdrop] = useState(() => ({ layer: document.createElement('canvas'), drawn: new Memo<void>() }));
  useRunCanvas({
    canvas,
    clock,
    size,
    paint(element, ratio) {
      const minFlight = MIN_FLIGHT * clock.status.getState().pace;
      const context = { data, time: clock.time, palette, minFlight, size };
      const surface = new CanvasSurface(element, size, ratio);
      if (miniature.drawBackdrop) {
        backdrop.drawn.get([data, palette, size, ratio], () =>
          miniature.drawBackdrop?.(new CanvasSurface(backdrop.layer, size, ratio), context),
        );
        surface.copy(backdrop.layer, 'copy');
      }
      const text = miniature.draw(surface, context);
      // The caption counts what is drawn, so it cannot wait for the next render.
      if (caption.current && caption.current.textContent !== text) caption.current.textContent = text;
      return () => NO_SUMMARY;
    },
  });
  return (
    <figure className="miniature">
      <div ref={plotRef}>
        <canvas ref={canvas} className="viz-layer" />
      </div>
      <figcaption ref={caption} className="muted" />
    </figure>
  );
});
