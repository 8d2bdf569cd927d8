/** One figure from a run's picture and the small network that stands above it. */
import type { Size, Surface } from '../../drawing/draw/surface.ts';
import { pictureBlock, stack } from './block.ts';
import type { ExportableFigure, GetFigure } from './figure.ts';

/** The inset is a square, unless that takes more than this share of the height. compare.css does the same. */
const MAX_INSET_SHARE = 0.48;

export function stackUnderInset(getInset: GetFigure, getPicture: GetFigure, size: Size): ExportableFigure {
  const { width } = size;
  const height = Math.round(Math.min(width, MAX_INSET_SHARE * size.height));
  const inset = getInset({ width, height });
  const picture = getPicture({ width, height: size.height - height });
  const drawBoth = (surface: Surface, parts: readonly ExportableFigure[]): void =>
    stack(parts.map(pictureBlock)).draw(surface, { x: 0, y: 0 });
  const forVideo = [inset, picture].map((part) => ({ ...part, draw: part.drawFrame ?? part.draw }));
  return {
    ...picture,
    size,
    isPending: Boolean(inset.isPending) || picture.isPending,
    draw: (surface) => drawBoth(surface, [inset, picture]),
    drawFrame: (surface) => drawBoth(surface, forVideo),
    tables: { ...picture.tables, ...inset.tables },
  };
}
