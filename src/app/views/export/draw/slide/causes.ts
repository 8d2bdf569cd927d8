/** The answer to “Why?” on a slide. */
import { max } from 'd3';
import { named, say, type Wording } from '../../../../../content/examples/finding.ts';
import { BLUE, type Colour, ORANGE, type Palette, resolveColour } from '../../../drawing/draw/palette.ts';
import type { Size } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import { type Block, gap, stack } from '../block.ts';
import { colourWording, layOutParagraph } from '../paragraph.ts';
import type { CauseRow, CauseTable, SlideCauses } from './slide.ts';
import { layOutHeading } from './words.ts';

const FONT = { size: 13 };
const VALUE_FONT = { ...FONT, bold: true };
const BAR = { width: 80, height: 8, gap: 8 };
/** The share of a table's width that its labels have. */
const LABEL_SHARE = 0.34;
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

const wordDetail = (detail?: string): string => (detail ? ` (${detail})` : '');

/** `valueWidth` is that of the widest figure beside a bar. */
function layOutRow(row: CauseRow, palette: Palette, width: number, valueWidth: number): Block {
  const { label, detail, bar, value, tone = 'reference' } = row;
  const figures = bar ? BAR.width + BAR.gap + valueWidth : textWidth(value, FONT);
  const spans = [
    { ...FONT, text: label, fill: palette.ink },
    { ...FONT, text: wordDetail(detail), fill: palette.soft },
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

/** A label, and then columns of equal width. */
function layOutTableRow(texts: readonly Wording[], palette: Palette, width: number): Block {
  const labelWidth = LABEL_SHARE * width;
  const pitch = (width - labelWidth) / (texts.length - 1);
  const cells = texts.map((text, i) =>
    layOutParagraph(
      colourWording(text, palette, FONT),
      (i === 0 ? labelWidth : pitch) - BAR.gap,
      MAX_LINES.label,
    ),
  );
  return {
    height: (max(cells, ({ height }) => height) ?? 0) + ROW_GAP,
    draw(surface, { x, y }) {
      for (const [i, cell] of cells.entries())
        cell.draw(surface, { x: i === 0 ? x : x + labelWidth + (i - 1) * pitch, y });
    },
  };
}

function layOutTable({ columns, rows }: CauseTable, palette: Palette, width: number): Block[] {
  const header = [[], ...columns.map((column) => say`${named(column)}${wordDetail(column.detail)}`)];
  const body = rows.map(({ label, cells }) => [
    say`${label}`,
    ...cells.map(
      ({ value, detail, isWinner }, i) =>
        say`${isWinner ? named(columns[i], `${value} wins`) : value}${wordDetail(detail)}`,
    ),
  ]);
  return [header, ...body].map((texts) => layOutTableRow(texts, palette, width));
}

/** The last rows have the smallest effects, so they are only counted where there is no room for them. */
export function layOutCauses(causes: SlideCauses, palette: Palette, { width, height }: Size): Block {
  const { title, subject, rows, table, note = [] } = causes;
  const valueWidth = max(rows, ({ bar, value }) => bar && textWidth(value, VALUE_FONT)) ?? 0;
  const layOutResult = (row: CauseRow): Block => layOutRow(row, palette, width, valueWidth);
  const all = table ? layOutTable(table, palette, width) : rows.map(layOutResult);
  const layOut = (shown: readonly Block[]): Block =>
    stack([
      layOutHeading({ title, subtitle: subject }, palette, width),
      gap(ROW_GAP),
      ...shown,
      layOutParagraph(colourWording(note, palette, FONT), width, MAX_LINES.note),
    ]);
  // The start and the present always stay, as does a table's header.
  const fewest = table ? 3 : 2;
  const optional = all.filter((_, row) => row >= fewest && (table !== undefined || !rows[row].isShown));
  let block = layOut(all);
  for (let count = 2; block.height > height && count <= optional.length; count++) {
    const staying = all.filter((row) => !optional.slice(-count).includes(row));
    block = layOut([...staying, layOutResult({ label: `${count} more rows`, value: '' })]);
  }
  return block;
}
