/** The words on a workflow's edges and junctions: the chart's own label in bold, with its meaning beside it. */
import { max, sum } from 'd3';
import type { Meeting } from '../../../../../engine/contract/workflow.ts';
import type { PicturedEdge, PicturedNode } from '../../../../../engine/contract/workflowPicture.ts';
import { type LabelPlacer, listShorterForms } from '../../../drawing/draw/labels.ts';
import type { Palette } from '../../../drawing/draw/palette.ts';
import type { Point, Rect } from '../../../drawing/draw/surface.ts';
import { textWidth, truncate } from '../../../drawing/draw/text.ts';

export const LINE_HEIGHT = 13;
const WORD_GAP = 4;
/** A longer label of the chart is cut. The tooltip has all of it. */
const MAX_LABEL_WIDTH = 130;
const SHORT_LABEL_WIDTH = 56;

export type Caption = Pick<PicturedEdge, 'label' | 'meaning'>;

const MEETING_WORDS: Record<Meeting | 'open', string> = {
  all: 'all needed',
  majority: 'majority',
  pick: 'one is picked',
  open: 'all, or a vote?',
};

export const captionOfJunction = ({ meeting }: PicturedNode): Caption => ({
  label: '',
  meaning: meeting ? MEETING_WORDS[meeting] : '',
});

export const hasWords = ({ label, meaning }: Caption): boolean => label + meaning !== '';

/** "fail: if rejected, at most 2×". */
export const readCaption = ({ label, meaning }: Caption): string =>
  [label, meaning].filter(Boolean).join(': ');

interface Piece {
  text: string;
  bold: boolean;
}

/** Lines of pieces. */
type Form = Piece[][];

const widthOfPiece = ({ text, bold }: Piece): number => textWidth(text, { bold });
const widthOfLine = (line: readonly Piece[]): number =>
  sum(line, widthOfPiece) + WORD_GAP * (line.length - 1);
const widthOfForm = (form: Form): number => max(form, widthOfLine) ?? 0;

/** From the fullest to the smallest: on one line or two, with ever less of the meaning, and last with a short label. */
function listForms({ label, meaning }: Caption): Form[] {
  const own = (width: number): Piece[] =>
    label ? [{ text: truncate(label, width, { bold: true }), bold: true }] : [];
  const meanings = meaning ? listShorterForms(meaning).map((text) => [{ text, bold: false }]) : [[]];
  const arrange = (first: Piece[], second: Piece[]): Form[] =>
    first.length > 0 && second.length > 0
      ? [[[...first, ...second]], [first, second]]
      : [[[...first, ...second]]];
  return [
    ...meanings.flatMap((pieces) => arrange(own(MAX_LABEL_WIDTH), pieces)),
    ...arrange(own(SHORT_LABEL_WIDTH), meanings[meanings.length - 1]),
  ];
}

/** The width of the narrowest form that has both the label and its meaning. */
export const measureCaption = (caption: Caption): number =>
  hasWords(caption) ? Math.min(...listForms(caption).map(widthOfForm)) : 0;

/** Where a caption may go: centred on a point, or to its right (1) or left (−1), above (−1) or below it (1). */
export interface Place extends Point {
  side?: Point;
}

const SIDE_GAP = 7;

/** Writes the fullest form that has room, in the first place that has it. Returns its box. */
export function placeCaption(
  labels: LabelPlacer,
  palette: Palette,
  caption: Caption,
  places: readonly Place[],
): Rect | undefined {
  for (const form of listForms(caption)) {
    const [width, height] = [widthOfForm(form), LINE_HEIGHT * form.length];
    for (const { x, y, side = { x: 0, y: 0 } } of places) {
      const left = x - width / 2 + side.x * (width / 2 + SIDE_GAP);
      const box = { x: left, y: y - height / 2 + side.y * (height / 2 + SIDE_GAP), width, height };
      const area = labels.findRoom(box);
      if (!area) continue;
      labels.reserve(area);
      write(labels, palette, form, box);
      return area;
    }
  }
  labels.surface.omit?.(readCaption(caption));
  return undefined;
}

function write({ surface }: LabelPlacer, palette: Palette, form: Form, box: Rect): void {
  surface.path({ fill: palette.paper, opacity: 0.92 }, (path) =>
    path.rect(box.x - 2, box.y, box.width + 4, box.height),
  );
  for (const [row, line] of form.entries()) {
    let x = box.x + (box.width - widthOfLine(line)) / 2;
    for (const piece of line) {
      surface.text(piece.text, x, box.y + LINE_HEIGHT * (row + 0.5), { fill: palette.ink, bold: piece.bold });
      x += widthOfPiece(piece) + WORD_GAP;
    }
  }
}
