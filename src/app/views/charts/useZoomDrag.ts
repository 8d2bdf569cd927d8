import { type PointerEvent, useState } from 'react';
import type { ChartLayout } from './draw/layout.ts';
import { clamp, type Point, type Rect } from '../drawing/draw/surface.ts';
import { type PlotSize, pointerPosition } from '../drawing/usePlotSize.ts';

/** A drag shorter than this along an axis leaves that axis as it is. */
const MIN_DRAG = 12;

export interface Zoom {
  x?: readonly [number, number];
  y?: readonly [number, number];
}

interface ZoomDrag {
  /** The region being dragged out, in drawing units. */
  box: Rect | null;
  start(event: PointerEvent): void;
  move(event: PointerEvent): void;
  finish(): void;
}

/** The ends of a drag along one axis in ascending order, or null if it is too short. */
const draggedRange = (from: number, to: number): [low: number, high: number] | null =>
  Math.abs(to - from) >= MIN_DRAG ? [Math.min(from, to), Math.max(from, to)] : null;

/** Dragging with a mouse or pen selects a region of the plot. Touch is left to scroll the page. */
export function useZoomDrag(layout: ChartLayout, size: PlotSize, onZoom?: (zoom: Zoom) => void): ZoomDrag {
  const [drag, setDrag] = useState<{ from: Point; to: Point } | null>(null);
  const { plot } = layout;
  const locate = (event: PointerEvent): Point => {
    const { x, y } = pointerPosition(event, size);
    return { x: clamp(x, plot.x, plot.x + plot.width), y: clamp(y, plot.y, plot.y + plot.height) };
  };
  const xRange = drag && draggedRange(drag.from.x, drag.to.x);
  const yRange = drag && draggedRange(drag.from.y, drag.to.y);
  const [left, right] = xRange ?? [plot.x, plot.x + plot.width];
  const [top, bottom] = yRange ?? [plot.y, plot.y + plot.height];
  const box = xRange || yRange ? { x: left, y: top, width: right - left, height: bottom - top } : null;
  return {
    box,
    start(event) {
      if (!onZoom || event.pointerType === 'touch' || event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      setDrag({ from: locate(event), to: locate(event) });
    },
    move: (event) => drag && setDrag({ ...drag, to: locate(event) }),
    finish() {
      setDrag(null);
      const valueAt = (axis: 'x' | 'y', pixel: number): number =>
        Number(layout[axis].scale.invert(pixel).toPrecision(6));
      if (box)
        onZoom?.({
          ...(xRange && { x: [valueAt('x', left), valueAt('x', right)] }),
          ...(yRange && { y: [valueAt('y', bottom), valueAt('y', top)] }),
        });
    },
  };
}
