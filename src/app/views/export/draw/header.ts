/** A run's header in an exported picture. */
import type { Palette } from '../../drawing/draw/palette.ts';
import { drawRunLine } from '../../drawing/draw/runStyle.ts';
import type { Point, Surface } from '../../drawing/draw/surface.ts';
import { baselineOffset, textWidth, truncate } from '../../drawing/draw/text.ts';

export const NAME_HEIGHT = 28;
const NAME_FONT = { size: 15, bold: true };
const VALUE_FONT = { size: 22, bold: true };
const MEASURE_FONT = { size: 14 };

export interface RunHeader {
  /** 0 is the current run. */
  run: number;
  runName: string;
  /** The large figure after the name, and its measure. */
  header?: { value: string; measure: string };
}

export function drawHeader(
  surface: Surface,
  palette: Palette,
  { run, runName, header }: RunHeader,
  { x, y }: Point,
  width: number,
): void {
  const parts = [
    { text: runName, ...NAME_FONT, fill: drawRunLine(surface, palette, run, { x, y: y + 2 }) },
    { text: header?.value, ...VALUE_FONT, fill: palette.ink },
    { text: header?.measure, ...MEASURE_FONT, fill: palette.ink },
  ];
  const baseline = y + NAME_HEIGHT - 6;
  let indent = 0;
  for (const { text = '', ...style } of parts) {
    const shown = truncate(text, width - indent, style);
    if (shown) surface.text(shown, x + indent, baseline - baselineOffset(style), style);
    indent += textWidth(shown, style) + 8;
  }
}
