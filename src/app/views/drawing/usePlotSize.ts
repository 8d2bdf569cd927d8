import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Point, Size } from './draw/surface.ts';

/** The font size of `.viz` at which one drawing unit is one CSS pixel. */
const BASE_FONT_SIZE = 13;

/** A size in drawing units. */
export interface PlotSize extends Size {
  /** CSS pixels per drawing unit: above 1 on large screens and projectors. */
  scale: number;
}

/**
 * Returns a ref for an element, and that element's current size. The size is zero until it is first measured, which
 * with `isUrgent` is before anything is painted.
 */
export function usePlotSize(isUrgent = false): [RefObject<HTMLDivElement | null>, PlotSize] {
  const ref = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<PlotSize>({ width: 0, height: 0, scale: 1 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = (): void => {
      const scale = Number.parseFloat(getComputedStyle(element).fontSize) / BASE_FONT_SIZE || 1;
      setSize({ width: element.clientWidth / scale, height: element.clientHeight / scale, scale });
    };
    if (isUrgent) measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [isUrgent]);
  return [ref, size];
}

/** Where a pointer event happened, in drawing units. */
export function pointerPosition(
  event: { clientX: number; clientY: number; currentTarget: Element },
  { scale }: PlotSize,
): Point {
  const { left, top } = event.currentTarget.getBoundingClientRect();
  return { x: (event.clientX - left) / scale, y: (event.clientY - top) / scale };
}
