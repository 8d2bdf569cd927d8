/** The marks that pictures of flowing work share: the river, its end, the piece of work, the pile and the note. */
import { bisectLeft, cumsum, interpolateNumber, range } from 'd3';
import type { FlowNote } from '../../../../engine/contract/flowPicture.ts';
import { fitLabel } from './labels.ts';
import { BLUE, mix, ORANGE, type Palette } from './palette.ts';
import { cross, roundedRect } from './shapes.ts';
import {
  clamp,
  FONT_SIZE,
  type PathBuilder,
  type Point,
  type Rect,
  type Size,
  type Surface,
  type TextStyle,
} from './surface.ts';
import { textWidth, wrapText } from './text.ts';

/** A line through these points, along which work flows. */
export type Course = readonly Point[];

type PieceState = 'moving' | 'waiting' | 'done' | 'lost';

const RIVER_TINT = 0.16;
const BEND_STEPS = 14;
/** A picture of this size has marks of their usual size. */
const USUAL_ROOM = { width: 630, height: 135 };
const MIN_CROSSED_SIZE = 7;

/** A quadratic curve that rounds a corner. */
export const bend = (from: Point, corner: Point, to: Point): Course =>
  range(BEND_STEPS + 1).map((step) => {
    const t = step / BEND_STEPS;
    const along = (axis: keyof Point): number =>
      (1 - t) ** 2 * from[axis] + 2 * t * (1 - t) * corner[axis] + t ** 2 * to[axis];
    return { x: along('x'), y: along('y') };
  });

export function pointAlong(course: Course, share: number): Point {
  const lengths = cumsum(course, ({ x, y }, i) =>
    i === 0 ? 0 : Math.hypot(x - course[i - 1].x, y - course[i - 1].y),
  );
  const distance = clamp(share, 0, 1) * lengths[course.length - 1];
  if (!(distance > 0)) return course[0];
  const next = bisectLeft(lengths, distance);
  const [from, to] = [course[next - 1], course[next]];
  const t = (distance - lengths[next - 1]) / (lengths[next] - lengths[next - 1]);
  return { x: interpolateNumber(from.x, to.x)(t), y: interpolateNumber(from.y, to.y)(t) };
}

export function traceCourse(path: PathBuilder, course: Course): void {
  for (const [i, { x, y }] of course.entries()) path[i === 0 ? 'moveTo' : 'lineTo'](x, y);
}

/** Draws the marks at sizes that suit a picture's room. */
export class Marks {
  readonly surface: Surface;
  readonly palette: Palette;
  readonly pieceSize: number;
  readonly wordSize: number;
  readonly noteSize: number;

  constructor(surface: Surface, palette: Palette, { width, height }: Size) {
    const scale = Math.min(width / USUAL_ROOM.width, height / USUAL_ROOM.height);
    this.surface = surface;
    this.palette = palette;
    this.pieceSize = Math.round(clamp(16 * scale, 8, 24));
    this.wordSize = Math.round(clamp(14 * scale, FONT_SIZE, 15));
    this.noteSize = Math.round(clamp(17 * scale, FONT_SIZE, 18));
  }

  tint(hue: number, share: number): string {
    return mix(this.palette.paper, this.palette.series[hue], share);
  }

  /** A pale band as wide as its share of the work. That of lost work is orange. */
  river(course: Course, width: number, isLost = false): void {
    if (!(width > 0)) return;
    const stroke = isLost ? this.tint(ORANGE, 0.26) : this.tint(BLUE, RIVER_TINT);
    this.surface.path({ stroke, width }, (path) => traceCourse(path, course));
  }

  /** A river of changing width. Both banks run downstream. */
  riverBetween(left: Course, right: Course): void {
    this.surface.path({ fill: this.tint(BLUE, RIVER_TINT) }, (path) =>
      traceCourse(path, [...left, ...right.toReversed()]),
    );
  }

  /** The work that a river delivers, in full colour. A thin end has its name above it, and a short one none. */
  end(box: Rect, name: string): void {
    const { surface, palette, wordSize } = this;
    surface.path({ fill: palette.series[BLUE] }, (path) => path.rect(box.x, box.y, box.width, box.height));
    if (textWidth(name, { size: wordSize, bold: true }) + 4 > box.width) return;
    const isInside = box.height > 1.2 * wordSize;
    const at = { x: box.x + box.width / 2, y: box.y + (isInside ? box.height / 2 : -0.7 * wordSize) };
    this.word(name, at, {
      fill: isInside ? palette.paper : palette.series[BLUE],
      bold: true,
      anchor: 'middle',
    });
  }

  pieceColour(state: PieceState): string {
    const { paper, soft, series } = this.palette;
    if (state === 'moving') return this.tint(BLUE, 0.52);
    return state === 'waiting' ? mix(paper, soft, 0.6) : series[state === 'done' ? BLUE : ORANGE];
  }

  piece({ x, y }: Point, state: PieceState, size = this.pieceSize): void {
    const { surface, palette } = this;
    const box = { x: x - size / 2, y: y - size / 2, width: size, height: size };
    surface.path({ fill: this.pieceColour(state) }, (path) => roundedRect(path, box, size / 4));
    if (state === 'lost' && size >= MIN_CROSSED_SIZE)
      surface.path({ stroke: palette.paper, width: Math.max(1, size / 9) }, (path) =>
        cross(path, x, y, size / 5),
      );
  }

  /**
   * Lays out lost work from the floor of a room. A piece stands for as many of `count` as lets the `largest` compared
   * pile fit. That number only ever doubles, so that a pile is seen to grow.
   */
  planPile(room: Rect, count: number, largest: number): { places: Point[]; top: number; perPiece: number } {
    const pitch = 1.1 * this.pieceSize;
    const [columns, rows] = [room.width, room.height].map((length) =>
      Math.max(1, Math.floor(length / pitch)),
    );
    const perPiece = 2 ** Math.max(0, Math.ceil(Math.log2(largest / (columns * rows))));
    const pieces = Math.ceil(count / perPiece);
    const floor = room.y + room.height;
    const places = range(pieces).map((i) => {
      const row = Math.floor(i / columns);
      const inRow = Math.min(columns, pieces - row * columns);
      return {
        x: room.x + room.width / 2 + pitch * ((i % columns) - (inRow - 1) / 2),
        y: floor - pitch * (row + 0.5),
      };
    });
    return { places, top: floor - pitch * Math.ceil(pieces / columns), perPiece };
  }

  /** Names a mark, in place of a legend's entry. */
  word(text: string, { x, y }: Point, style?: Partial<TextStyle>): void {
    this.surface.text(text, x, y, { fill: this.palette.soft, size: this.wordSize, ...style });
  }

  /** The text of a note in as many lines as it needs, from `y` down. */
  wrappedNote({ text, isBad }: FlowNote, { x, y }: Point, width: number, style?: Partial<TextStyle>): void {
    for (const [i, line] of wrapText(text, width, { size: this.noteSize, bold: true }).entries())
      this.note({ text: line, isBad }, { x, y: y + 1.15 * i * this.noteSize }, width, style);
  }

  /** The cause in one line, without its detail if that is too long, and left out rather than cut. Returns its width. */
  note(
    { text, detail, isBad }: FlowNote,
    { x, y }: Point,
    width: number,
    style?: Partial<TextStyle>,
  ): number {
    const { series, ink } = this.palette;
    const font = { fill: isBad ? series[ORANGE] : ink, size: this.noteSize, bold: true, ...style };
    const fitted = fitLabel(detail ? `${text}: ${detail}` : text, width, font);
    if (fitted.text.endsWith('…')) {
      this.surface.omit?.(text);
      return 0;
    }
    this.surface.text(fitted.text, x, y, { ...font, size: fitted.size });
    return textWidth(fitted.text, { ...font, size: fitted.size });
  }
}
