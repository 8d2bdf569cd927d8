import { FONT_FAMILY, SERIF_FAMILY } from './palette.ts';
import { FONT_SIZE, type Font } from './surface.ts';

const MAX_CACHED_WIDTHS = 5000;

const widths = new Map<string, number>();
let ruler: CanvasRenderingContext2D | null = null;

/** A glyph such as "×" or "✓" is a mark, which shrinks with its tile. Letters and digits are type. */
export const isType = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);

/** The size at which a text is measured and drawn, on every surface. Type that is asked to be smaller is not. */
export const typeSize = (text: string, { size = FONT_SIZE, isAxis }: Font): number =>
  size < FONT_SIZE && !isAxis && isType(text) ? FONT_SIZE : size;

export const cssFont = ({ size = FONT_SIZE, bold, serif }: Font): string =>
  `${bold ? 600 : 400} ${size}px ${serif ? SERIF_FAMILY : FONT_FAMILY}`;

/** Distance from the vertical centre of a line to its baseline. */
export const baselineOffset = ({ size = FONT_SIZE }: Font): number => 0.35 * size;

/** Call when a web font has loaded. */
export const clearTextWidths = (): void => widths.clear();

export function textWidth(text: string, font: Font = {}): number {
  const size = typeSize(text, font);
  const key = `${size} ${font.bold} ${font.serif} ${text}`;
  let width = widths.get(key);
  if (width === undefined) {
    if (widths.size > MAX_CACHED_WIDTHS) widths.clear();
    ruler ??= document.createElement('canvas').getContext('2d');
    if (!ruler) throw new Error('The browser gives no canvas with which to measure text.');
    ruler.font = cssFont({ ...font, size });
    width = ruler.measureText(text).width;
    widths.set(key, width);
  }
  return width;
}

/** Shortens text with an ellipsis until it fits. */
export function truncate(text: string, width: number, font: Font = {}): string {
  const fullWidth = textWidth(text, font);
  if (fullWidth <= width) return text;
  const characters = Array.from(text);
  for (let length = Math.floor((characters.length * width) / fullWidth); length > 0; length--) {
    const shortened = `${characters.slice(0, length).join('').trimEnd()}…`;
    if (textWidth(shortened, font) <= width) return shortened;
  }
  return '';
}

export function wrapText(text: string, width: number, font: Font = {}): string[] {
  const lines: string[] = [];
  for (const word of text.split(/\s+/).filter(Boolean)) {
    const extended = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && textWidth(extended, font) <= width) lines[lines.length - 1] = extended;
    else lines.push(truncate(word, width, font));
  }
  return lines;
}
