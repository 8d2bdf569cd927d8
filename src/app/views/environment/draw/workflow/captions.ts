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
  open: 'vote?',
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
  function arrange(labelWidth: number, words: string): Form[] {
    const own = { text: truncate(label, labelWidth, { bold: true }), bold: true };
    const meant = { text: words, bold: false };
    if (!label || !words) return [[[label ? own : meant]]];
    return [[[{ ...own, text: `${own.text}:` }, meant]], [[own], [meant]]];
  }
  const meanings = listShorterForms(meaning);
  return [
    ...meanings.flatMap((words) => arrange(MAX_LABEL_WIDTH, words)),
    ...arrange(SHORT_LABEL_WIDTH, meanings[meanings.length - 1]),
  ];
}

/** The width of the narrowest form that has both the label and its meaning. */
export const measureCaption = (caption: Caption): number =>
  hasWords(caption) ? Math.min(...listForms(caption).map(widthOfForm)) : 0;

/** Where a caption may go: centred on a point, or to its right (1) or left (−1), above (−1) or below it (1). */
export interface Place extends Point {
  side: Point;
}

const SIDE_GAP = 7;

interface Placed {
  form: Form;
  place: Place;
  box: Rect;
  /** The room that it has reserved. */
  area: Rect;
}

/** Reserves room for the first form that has it, in the first place that has it. */
function reserve(labels: LabelPlacer, forms: readonly Form[], places: readonly Place[]): Placed | undefined {
  for (const form of forms) {
    const [width, height] = [widthOfForm(form), LINE_HEIGHT * form.length];
    for (const place of places) {
      const { x, y, side } = place;
      const left = x - width / 2 + side.x * (width / 2 + SIDE_GAP);
      const box = { x: left, y: y - height / 2 + side.y * (height / 2 + SIDE_GAP), width, height };
      const area = labels.findRoom(box);
      if (!area) continue;
      labels.reserve(area);
      return { form, place, box, area };
    }
  }
  return undefined;
}

/**
 * Writes captions, and returns their areas. Each first gets room for its gist, so that none crowds out another, and
 * then grows in its place.
 */
export function writeCaptions(
  labels: LabelPlacer,
  palette: Palette,
  requests: readonly { caption: Caption; places: readonly Place[] }[],
): (Rect | undefined)[] {
  const gists = requests.map(({ caption, places }) => {
    if (!hasWords(caption)) return undefined;
    const forms = listForms({ ...caption, meaning: listShorterForms(caption.meaning).at(-1) ?? '' });
    const placed = reserve(labels, forms, places);
    if (!placed) labels.surface.omit?.(readCaption(caption));
    return placed;
  });
  return gists.map((gist, index) => {
    if (!gist) return undefined;
    labels.taken.splice(labels.taken.indexOf(gist.area), 1);
    const { form, box, area } = reserve(labels, listForms(requests[index].caption), [gist.place]) ?? gist;
    write(labels, palette, form, box);
    return area;
  });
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
