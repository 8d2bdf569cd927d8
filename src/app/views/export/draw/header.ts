/** The runs' headers in an exported picture. */
import { max } from 'd3';
import type { CauseNote } from '../../../../content/examples/example.ts';
import { ORANGE, type Palette, resolveColour, runColour } from '../../drawing/draw/palette.ts';
import { drawRunLine } from '../../drawing/draw/runStyle.ts';
import { roundedRect } from '../../drawing/draw/shapes.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { type Block, stack } from './block.ts';
import { layOutParagraph, type MarkSpan, type Paragraph, type Span, widerSpace } from './paragraph.ts';

const NAME_FONT = { size: 15, bold: true };
const VALUE_FONT = { size: 24, bold: true };
const MEASURE_FONT = { size: 14 };
const BESIDE_FONT = { size: 13 };
const MARK_FONT = { size: 13, bold: true };
/** The piece of a run's line before its name. */
const LINE = { length: 18, height: 4, gap: 7 };
const PILL = { height: 20, indent: 23, end: 9 };
/** Of any one part. Only a user's very long name needs more. */
const MAX_LINES = 3;

export interface RunHeader {
  /** 0 is the current run. */
  run: number;
  runName: string;
  /** The large figure after the name, with its measure, the winner's mark and the small figures. */
  header?: {
    value: string;
    measure: string;
    absence?: string;
    mark?: string;
    beside?: readonly { label: string; value: string }[];
  };
  cause?: CauseNote;
}

/** The measure of all compared runs, as a heading. */
export interface SharedMeasure {
  /** "Match with the picture" */
  title: string;
  /** ", mean after 30 s" */
  basis: string;
  /** The same as it would follow each run's figure. */
  said: string;
}

type Part = 'name' | 'figure' | 'cause' | 'beside';

/** The parts of each line, from the lowest header to the narrowest. */
const ARRANGEMENTS: readonly Part[][][] = [
  [['name', 'figure', 'cause', 'beside']],
  [
    ['name', 'figure'],
    ['cause', 'beside'],
  ],
  [['name'], ['figure'], ['cause', 'beside']],
  [['name'], ['figure'], ['cause'], ['beside']],
];

function toLinePiece(palette: Palette, run: number): MarkSpan {
  return {
    ...NAME_FONT,
    width: LINE.length + LINE.gap,
    draw(surface, at) {
      const box = { x: at.x, y: at.y - LINE.height / 2, width: LINE.length, height: LINE.height };
      surface.clip(box, () => drawRunLine(surface, palette, run, at));
    },
  };
}

/** The tick is drawn, because the embedded font has none. */
function toPill(text: string, fill: string, { paper }: Palette): MarkSpan {
  const width = PILL.indent + textWidth(text, MARK_FONT) + PILL.end;
  return {
    ...NAME_FONT,
    width,
    draw(surface, { x, y }) {
      const box = { x, y: y - PILL.height / 2, width, height: PILL.height };
      surface.path({ fill }, (path) => roundedRect(path, box, PILL.height / 2));
      surface.path({ stroke: paper, width: 1.8 }, (path) => {
        path.moveTo(x + 9, y);
        path.lineTo(x + 12.5, y + 3.5);
        path.lineTo(x + 18.5, y - 3.5);
      });
      surface.text(text, x + PILL.indent, y, { ...MARK_FONT, fill: paper });
    },
  };
}

function listParts({ run, runName, header, cause }: RunHeader, palette: Palette): Record<Part, Span[]> {
  const fill = resolveColour(palette, runColour(run));
  const { value = '', measure = '', absence, mark, beside = [] } = header ?? {};
  const name = runName ? [toLinePiece(palette, run), { ...NAME_FONT, text: runName, fill }] : [];
  const number = absence ? [] : [{ ...VALUE_FONT, text: value, fill }, ...widerSpace(3)];
  const small = beside.map((one) => `${one.label} ${one.value}`.trim()).join('; ');
  const causeColour = resolveColour(palette, cause?.isBad ? ORANGE : 'ink');
  return {
    name: mark ? [...name, ...widerSpace(5), toPill(mark, fill, palette)] : name,
    figure: header ? [...number, { ...MEASURE_FONT, text: absence ?? measure, fill: palette.ink }] : [],
    cause: cause ? [{ ...NAME_FONT, text: cause.text, fill: causeColour }] : [],
    beside: small ? [{ ...BESIDE_FONT, text: small, fill: palette.soft }] : [],
  };
}

function joinParts(parts: Record<Part, Span[]>, line: readonly Part[]): Span[] {
  const present = line.map((part) => parts[part]).filter((spans) => spans.length > 0);
  return present.flatMap((spans, i) => (i === 0 ? spans : [...widerSpace(9), ...spans]));
}

/** Headers of one arrangement and one height, so that the pictures under them line up. */
export function layOutHeaders(headers: readonly RunHeader[], palette: Palette, width: number): Block[] {
  const all = headers.map((header) => listParts(header, palette));
  const candidates = ARRANGEMENTS.map((lines) =>
    all.map((parts) => lines.map((line) => layOutParagraph(joinParts(parts, line), width, MAX_LINES))),
  );
  const isUnbroken = (candidate: Paragraph[][]): boolean =>
    candidate.flat().every(({ lineCount }) => lineCount <= 1);
  const blocks = (candidates.find(isUnbroken) ?? candidates[candidates.length - 1]).map(stack);
  const height = max(blocks, (block) => block.height) ?? 0;
  return blocks.map((block) => ({ ...block, height }));
}

/** The same above pictures that stand in a row, with each part on a centred line. */
export function layOutCentredHeaders(
  headers: readonly RunHeader[],
  palette: Palette,
  width: number,
): Block[] {
  const blocks = headers.map((header) => {
    const { name, figure, cause, beside } = listParts(header, palette);
    return stack(
      [name, figure, cause, beside].map((spans) => layOutParagraph(spans, width, MAX_LINES, true)),
    );
  });
  const height = max(blocks, (block) => block.height) ?? 0;
  return blocks.map((block) => ({ ...block, height }));
}

export function layOutMeasure({ title, basis }: SharedMeasure, { ink, soft }: Palette, width: number): Block {
  const spans = [
    { ...MEASURE_FONT, bold: true, text: title, fill: ink },
    { ...MEASURE_FONT, text: basis, fill: soft },
  ];
  return layOutParagraph(spans, width, MAX_LINES);
}

/** For a picture that keeps one line free. The small figures go first if that is too short. */
export function layOutHeaderLine(header: RunHeader, palette: Palette, width: number): Block {
  const parts = listParts(header, palette);
  const whole = layOutParagraph(joinParts(parts, ['name', 'figure', 'beside']), width);
  return whole.lineCount <= 1 ? whole : layOutParagraph(joinParts(parts, ['name', 'figure']), width, 1);
}
