import type { ReactNode, RefObject } from 'react';
import type { Rect } from '../../../app/views/drawing/draw/surface.ts';
import { type PlotSize, pointerPosition } from '../../../app/views/drawing/usePlotSize.ts';
import { MIN_ROW_HEIGHT } from './draw/frame.ts';

interface NameScrollerProps {
  ref: RefObject<HTMLDivElement | null>;
  label: string;
  size: PlotSize;
  /** The area of the bars. The names are to its left. */
  plot: Rect;
  rowCount: number;
  /** Whether there are more rows than fit. */
  scrolls: boolean;
  onScroll(): void;
  /** `y` is measured from the top of row 0. */
  onPick(y: number): void;
}

/** A transparent scrolling area over a timeline's agent names. The canvas is painted at its scroll position. */
export function NameScroller({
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
