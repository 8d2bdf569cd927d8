import { sum } from 'd3';
import type { Point, Size, Surface } from '../../drawing/draw/surface.ts';

/** A part of an exported page that has been laid out for some width. */
export interface Block {
  height: number;
  /** `at` is its top left corner. */
  draw(surface: Surface, at: Point): void;
}

export const gap = (height: number): Block => ({ height, draw: () => undefined });

/** The blocks one under another. */
export function stack(blocks: readonly Block[]): Block {
  return {
    height: sum(blocks, ({ height }) => height),
    draw(surface, { x, y }) {
      let top = y;
      for (const block of blocks) {
        block.draw(surface, { x, y: top });
        top += block.height;
      }
    },
  };
}

export function pictureBlock(figure: { size: Size; draw(surface: Surface): void }): Block {
  return {
    height: figure.size.height,
    draw: (surface, at) =>
      surface.clip({ ...at, ...figure.size }, () => figure.draw(surface), { x: 0, y: 0 }),
  };
}
