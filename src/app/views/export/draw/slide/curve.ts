/** A slide's right column: the curve, with the selection's card above it or the causes or a second curve under it. */
import type { Palette } from '../../../drawing/draw/palette.ts';
import type { Size } from '../../../drawing/draw/surface.ts';
import { type Block, gap, pictureBlock, stack } from '../block.ts';
import type { GetFigure } from '../figure.ts';
import { layOutLegend } from '../legend.ts';
import { layOutCauses } from './causes.ts';
import { fitAboveLegend } from './panes.ts';
import type { Slide } from './slide.ts';
import { layOutHeading } from './words.ts';

/** The curve keeps the rest of the column. */
const MAX_CAUSES_SHARE = 0.5;
const SECOND_CURVE_SHARE = 0.45;
const MIN_CURVE_HEIGHT = 130;

function layOutChart(getFigure: GetFigure, palette: Palette, { width, height }: Size): Block {
  const { title, heading = { title } } = getFigure({ width, height });
  const top = stack([layOutHeading(heading, palette, width), gap(4)]);
  const chart = fitAboveLegend((available) => {
    const figure = getFigure({ width, height: Math.floor(available) });
    // The heading names a lone line.
    const legend = figure.legend.length === 1 && figure.legend[0].mark === 'line' ? [] : figure.legend;
    return [pictureBlock(figure), layOutLegend(legend, palette, width, figure.note)];
  }, height - top.height);
  return stack([top, chart]);
}

export function layOutCurve(slide: Slide, { width, height }: Size): Block {
  const { curve, secondCurve, causes, card, palette } = slide;
  const top = card?.(width);
  if (top) {
    const room = { width, height: height - top.height };
    return curve && room.height >= MIN_CURVE_HEIGHT ? stack([top, layOutChart(curve, palette, room)]) : top;
  }
  const room = { width, height: curve ? MAX_CAUSES_SHARE * height : height };
  const second =
    secondCurve && layOutChart(secondCurve, palette, { width, height: SECOND_CURVE_SHARE * height });
  const lower = causes ? layOutCauses(causes, palette, room) : second;
  const below = stack(lower ? [gap(8), lower] : []);
  return curve
    ? stack([layOutChart(curve, palette, { width, height: height - below.height }), below])
    : below;
}
