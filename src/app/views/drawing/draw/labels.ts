/** Keeps labels whole and apart. A label is placed where there is room, or else shortened, or else dropped. */
import {
  clamp,
  contains,
  FONT_SIZE,
  type Font,
  overlaps,
  type Rect,
  type Size,
  type Surface,
  type TextStyle,
} from './surface.ts';
import { textWidth, truncate, typeSize } from './text.ts';

const LABEL_PADDING = 2;
/** Lines of text may be this much closer than their boxes are high. */
const LEADING = 2;
/** A label that is set smaller than this share of its size no longer matches its neighbours. */
const MIN_FONT_SHARE = 0.75;
/** The text from the last colon, semicolon, comma or opening parenthesis on. */
const LAST_CLAUSE = /(?:[:;,] | \()(?!.*(?:[:;,] | \()).*$/;

/** A text, then the same without its last clause, and so on: "Non-IID: few classes" and "Non-IID". */
export function listShorterForms(text: string): string[] {
  const shorter = text.replace(LAST_CLAUSE, '');
  return shorter === text || shorter === '' ? [text] : [text, ...listShorterForms(shorter)];
}

/** The longest form of a text that fits, in a smaller font if that is a large one. Only if none does is it cut with an ellipsis. */
export function fitLabel(text: string, width: number, font: Font = {}): { text: string; size: number } {
  const fullSize = typeSize(text, font);
  const minSize = Math.min(fullSize, Math.max(FONT_SIZE, Math.ceil(MIN_FONT_SHARE * fullSize)));
  const forms = textWidth(text, font) <= width ? [text] : listShorterForms(text);
  for (const form of forms)
    for (let size = fullSize; size >= minSize; size--)
      if (textWidth(form, { ...font, size }) <= width) return { text: form, size };
  return { text: truncate(text, width, { ...font, size: minSize }), size: minSize };
}

/** Writes a label that must stay within a width. */
export function writeWithin(
  surface: Surface,
  width: number,
  label: string,
  x: number,
  y: number,
  style: TextStyle,
): void {
  const { text, size } = fitLabel(label, width, style);
  if (text === '' && label !== '') surface.omit?.(label);
  surface.text(text, x, y, { ...style, size });
}

export function textBox(text: string, x: number, y: number, style: TextStyle): Rect {
  const width = textWidth(text, style);
  const height = typeSize(text, style) + 1;
  const left = x - width * { start: 0, middle: 0.5, end: 1 }[style.anchor ?? 'start'];
  return { x: left, y: y - height / 2, width, height };
}

const pad = (box: Rect): Rect => ({ ...box, x: box.x - LABEL_PADDING, width: box.width + 2 * LABEL_PADDING });

/** Draws labels inside a rectangle, leaving out any that would overlap an earlier one or an obstacle. */
export class LabelPlacer {
  readonly taken: Rect[] = [];
  readonly surface: Surface;
  private readonly bounds: Rect;
  private readonly background?: string;

  /** With a `background` colour, each label hides the lines behind it. */
  constructor(surface: Surface, bounds: Rect, background?: string) {
    this.background = background;
    this.surface = surface;
    this.bounds = bounds;
  }

  reserve(rect: Rect): void {
    this.taken.push(rect);
  }

  /** Reserves two crossed rectangles that about cover a disc, which leaves the corners around it free. */
  reserveDisc(x: number, y: number, radius: number): void {
    const inner = Math.SQRT1_2 * radius;
    this.reserve({ x: x - radius, y: y - inner, width: 2 * radius, height: 2 * inner });
    this.reserve({ x: x - inner, y: y - radius, width: 2 * inner, height: 2 * radius });
  }

  /** `isBlocked` tests for obstacles that are not rectangles, such as lines. */
  fits(text: string, x: number, y: number, style: TextStyle, isBlocked?: (area: Rect) => boolean): boolean {
    const area = this.findRoom(textBox(text, x, y, style));
    return area !== undefined && !isBlocked?.(area);
  }

  /** The area that a text in this box would take, if that is free. */
  findRoom(box: Rect): Rect | undefined {
    const corner = { x: box.x + box.width, y: box.y + box.height };
    if (!contains(this.bounds, box) || !contains(this.bounds, corner)) return undefined;
    const area = pad(box);
    return this.taken.some((other) => overlaps(area, other)) ? undefined : area;
  }

  /** Returns whether the label was drawn. */
  place(text: string, x: number, y: number, style: TextStyle): boolean {
    if (!this.fits(text, x, y, style)) return false;
    this.write(text, x, y, style);
    return true;
  }

  /** Draws a label whether or not there is room. */
  write(text: string, x: number, y: number, style: TextStyle, background = this.background): void {
    const area = pad(textBox(text, x, y, style));
    this.taken.push(area);
    if (background)
      this.surface.path({ fill: background, opacity: 0.92 }, (path) =>
        path.rect(area.x, area.y, area.width, area.height),
      );
    this.surface.text(text, x, y, style);
  }
}

/**
 * For pictures that lay out their own text. A label is moved in from the sides, and left out if it would be cut or
 * would cover an earlier one, so what matters most must be drawn first. A single character is a mark, and stays.
 */
export function guardLabels(surface: Surface, { width, height }: Size): Surface {
  const written: Rect[] = [];
  // Text inside a clip may use another origin, so it is passed on unchecked.
  let isClipped = false;
  return {
    ratio: surface.ratio,
    path: (style, build) => surface.path(style, build),
    omit: (text) => surface.omit?.(text),
    axis: (ticks) => surface.axis(ticks),
    image: (source, rect) => surface.image(source, rect),
    clip(rect, draw, origin) {
      isClipped = true;
      surface.clip(rect, draw, origin);
      isClipped = false;
    },
    text(text, x, y, style) {
      if (isClipped || text.length <= 1) return surface.text(text, x, y, style);
      const box = textBox(text, x, y, style);
      const left = clamp(box.x, 0, width - box.width);
      const area = { ...box, x: left, y: box.y + LEADING, height: box.height - 2 * LEADING };
      const isInside = box.width <= width && area.y >= 0 && area.y + area.height <= height;
      if (!isInside || written.some((other) => overlaps(area, other))) return surface.omit?.(text);
      written.push(area);
      surface.text(text, x + left - box.x, y, style);
    },
  };
}

/** Where a label such as "Worker 3" or "Pays 0.3" would be cut, its number alone still tells it from its neighbours. */
export function numberIfCut(label: string, width: number): string {
  const number = listShorterForms(label)
    .at(-1)
    ?.match(/ (−?[\d.]+)$/)?.[1];
  // Measured in bold, so that an emphasized label and its plain neighbours are shortened together.
  return number && fitLabel(label, width, { bold: true }).text.endsWith('…') ? number : label;
}
