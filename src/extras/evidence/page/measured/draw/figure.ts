import type { Palette } from '../../../../../app/views/drawing/draw/palette.ts';
import type { Size } from '../../../../../app/views/drawing/draw/surface.ts';
import type { ExportableFigure } from '../../../../../app/views/export/draw/figure.ts';
import { COST, LIMITS, tabulateMeans, tabulatePairs, TITLE } from './describe.ts';
import { drawGains, gainsLegend } from './draw.ts';
import { type GainsSpec, layOutGains } from './layout.ts';

/** The chart of real teams at any size, for an export. */
export function exportGains(spec: GainsSpec, size: Size, palette: Palette): ExportableFigure {
  const { pairs } = spec;
  const layout = layOutGains(spec, size);
  return {
    title: TITLE,
    caption: `${COST} ${LIMITS} The means are ours, votes count as teams, and the kinds of task are model-labelled.`,
    palette,
    legend: gainsLegend(palette, layout),
    size,
    draw: (surface) => drawGains(surface, palette, layout),
    tables: { Data: () => tabulateMeans(), ...(pairs && { Pairs: () => tabulatePairs(pairs) }) },
  };
}
