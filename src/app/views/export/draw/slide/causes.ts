/** The answer to “Why?” on a slide. */
import { max } from 'd3';
import { BLUE, type Colour, ORANGE, type Palette, resolveColour } from '../../../drawing/draw/palette.ts';
import type { Size } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import { type Block, gap, stack } from '../block.ts';
import { colourWording, layOutParagraph } from '../paragraph.ts';
import type { CauseRow, SlideCauses } from './slide.ts';
import { layOutHeading } from './words.ts';

const FONT = { size: 13 };
const VALUE_FONT = { ...FONT, bold: true };
const BAR = { width: 80, height: 8, gap: 8 };
const ROW_GAP = 4;
/** The middle of a row's first line. */
const MIDDLE = 8;
const MAX_LINES = { label: 3, note: 8 };
const BAR_COLOURS: Record<NonNullable<CauseRow['tone']>, Colour> = {
  reference: 'muted',
  worse: ORANGE,
  better: BLUE,
  line: BLUE,
};

/** `valueWidth` is that of the widest figure beside a bar. */
function layOutRow(row: CauseRow, palette: Palette, width: number, valueWidth: number): Block {
  const { label, qualifier, detail, bar, value, tone = 'reference' } = row;
  const figures = bar ? BAR.width + BAR.gap + valueWidth : textWidth(value, FONT);
  const remarks = [qualifier, detail && `(${detail})`].filter(Boolean).join(' ');
  const spans = [
    { ...FONT, text: `${label} `, fill: palette.ink },
    { ...FONT, text: remarks, fill: palette.soft },
  ];
  const words = layOutParagraph(spans, width - figures - BAR.gap, MAX_LINES.label);
  return {
    height: words.height + ROW_GAP,
    draw(surface, { x, y }) {
      words.draw(surface, { x, y });
      const style = bar ? { ...VALUE_FONT, fill: palette.ink } : { ...FONT, fill: palette.soft };
      surface.text(value, x + width, y + MIDDLE, { ...style, anchor: 'end' });
      if (!bar) return;
      const left = x + width - figures + bar[0] * BAR.width;
      const length = Math.max(1, (bar[1] - bar[0]) * BAR.width);
      surface.path({ fill: resolveColour(palette, BAR_COLOURS[tone]) }, (path) =>
        path.rect(left, y + MIDDLE - BAR.height / 2, length, BAR.height),
      );
    },
  };
}

/** Where the rows do not fit, those before the last are counted instead, since the last is the present setting. */
export function layOutCauses(causes: SlideCauses, palette: Palette, { width, height }: Size): Block {
  const { title, subject, rows, note = [] } = causes;
  const valueWidth = max(rows, ({ bar, value }) => bar && textWidth(value, VALUE_FONT)) ?? 0;
  const layOut = (shown: readonly CauseRow[]): Block =>
    stack([
      layOutHeading({ title, subtitle: subject }, palette, width),
      gap(ROW_GAP),
      ...shown.map((row) => layOutRow(row, palette, width, valueWidth)),
      layOutParagraph(colourWording(note, palette, FONT), width, MAX_LINES.note),
    ]);
  let block = layOut(rows);
  for (let count = 2; block.height > height && count <= rows.length - 2; count++)
    block = layOut(rows.toSpliced(-1 - count, count, { label: `${count} more changes`, value: '' }));
  return block;
}
