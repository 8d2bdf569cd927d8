/** Sets text of several styles, and marks between its words, in lines. */
import { max, sum } from 'd3';
import type { Wording } from '../../../../content/examples/finding.ts';
import { ORANGE, type Palette, resolveColour, runColour } from '../../drawing/draw/palette.ts';
import {
  FONT_SIZE,
  type Font,
  type Point,
  type Surface,
  type TextStyle,
} from '../../drawing/draw/surface.ts';
import { baselineOffset, textWidth, truncate } from '../../drawing/draw/text.ts';
import type { Block } from './block.ts';

const LEADING = 1.25;
/** Balanced lines are narrowed in steps of this share of the room. */
const BALANCE_STEP = 0.04;
/** Where a line's baseline is, as a share of its height. */
const BASELINE = 0.78;

export interface TextSpan extends TextStyle {
  text: string;
}

/** Stands in a line like a word. It is drawn from its left edge, centred on text of its `size`. */
export interface MarkSpan extends Font {
  width: number;
  draw(surface: Surface, at: Point): void;
}

export type Span = TextSpan | MarkSpan;

export interface Paragraph extends Block {
  lineCount: number;
  lastLineWidth: number;
}

const isText = (span: Span): span is TextSpan => 'text' in span;
const widthOf = (span: Span): number => (isText(span) ? textWidth(span.text, span) : span.width);
const endsWith = (span: Span | undefined, ending: RegExp): boolean =>
  span !== undefined && isText(span) && ending.test(span.text);

/** A space between spans, at which a line may break. */
export const widerSpace = (extra: number): Span[] => [
  { width: extra, draw: () => undefined },
  { text: ' ', fill: 'none' },
];

/** The designs' names in their colours. */
export function colourWording(wording: Wording, palette: Palette, font: Font): TextSpan[] {
  const hues: Partial<Record<string, string>> = { orange: palette.series[ORANGE], live: palette.live };
  return wording.map(({ text, colourIndex, hue }) => {
    if (hue) return { ...font, text, fill: hues[hue] ?? palette.ink, bold: true };
    const isNamed = colourIndex !== undefined && colourIndex >= 0;
    const fill = isNamed ? resolveColour(palette, runColour(colourIndex)) : palette.ink;
    return { ...font, text, fill, bold: colourIndex !== undefined };
  });
}

/** A word ends with its space, and may have several styles, as a bold name has before a comma. */
function splitWords(spans: readonly Span[], width: number): Span[][] {
  const words: Span[][] = [[]];
  for (const span of spans) {
    const parts = isText(span) ? span.text.split(/(?<=[ \n])/).map((text) => ({ ...span, text })) : [span];
    for (const part of parts) {
      if (isText(part) && widthOf(part) > width) {
        // A word that is longer than a line may break anywhere.
        for (const { segment } of new Intl.Segmenter().segment(part.text))
          words.push([{ ...part, text: segment }]);
      } else words[words.length - 1].push(part);
      if (endsWith(part, /[ \n]$/)) words.push([]);
    }
  }
  return words.filter((word) => word.length > 0);
}

const trimEnd = (span: Span): Span => (isText(span) ? { ...span, text: span.text.trimEnd() } : span);
const inkWidth = (line: readonly Span[]): number =>
  sum(line, (span, i) => widthOf(i === line.length - 1 ? trimEnd(span) : span));

const hasSameStyle = (a: TextSpan, b: TextSpan): boolean =>
  (['fill', 'size', 'bold', 'serif'] as const).every((key) => a[key] === b[key]);

/** Neighbours of one style become one text, so that an SVG file can be edited. */
function extendLine(line: readonly Span[], word: readonly Span[]): Span[] {
  const extended = [...line];
  for (const span of word) {
    const last = extended.at(-1);
    if (last && isText(last) && isText(span) && hasSameStyle(last, span))
      extended[extended.length - 1] = { ...last, text: last.text + span.text };
    else extended.push(span);
  }
  return extended;
}

function breakLines(spans: readonly Span[], width: number): Span[][] {
  const lines: Span[][] = [];
  for (const word of splitWords(spans, width)) {
    const line = lines.at(-1);
    const extended = line && !endsWith(line.at(-1), /\n$/) && extendLine(line, word);
    if (extended && inkWidth(extended) <= width) lines[lines.length - 1] = extended;
    else if (inkWidth(word) > 0) lines.push(word);
  }
  return lines;
}

function addEllipsis(line: readonly Span[], width: number): Span[] {
  const [rest, last] = [line.slice(0, -1), trimEnd(line[line.length - 1])];
  if (!isText(last)) return [...line];
  return [...rest, { ...last, text: truncate(`${last.text}…`, width - sum(rest, widthOf), last) }];
}

const heightOf = (line: readonly Span[]): number =>
  LEADING * (max(line, ({ size = FONT_SIZE }) => size) ?? 0);

function drawLine(surface: Surface, line: readonly Span[], at: Point): void {
  const baseline = at.y + BASELINE * heightOf(line);
  let { x } = at;
  for (const span of line) {
    const y = baseline - baselineOffset(span);
    if (!isText(span)) span.draw(surface, { x, y });
    else if (span.text.trim()) {
      // SVG would drop a leading space.
      const indent = widthOf(span) - textWidth(span.text.trimStart(), span);
      surface.text(span.text.trim(), x + indent, y, span);
    }
    x += widthOf(span);
  }
}

/** A line break in a text is kept. Text beyond `maxLines` gives way to an ellipsis. */
export function layOutParagraph(
  spans: readonly Span[],
  width: number,
  maxLines = Infinity,
  isCentred = false,
): Paragraph {
  const all = breakLines(spans, width);
  const lines =
    all.length > maxLines ? [...all.slice(0, maxLines - 1), addEllipsis(all[maxLines - 1], width)] : all;
  return {
    lineCount: all.length,
    lastLineWidth: inkWidth(lines.at(-1) ?? []),
    height: sum(lines, heightOf),
    draw(surface, { x, y }) {
      for (const [i, line] of lines.entries()) {
        const indent = isCentred ? (width - inkWidth(line)) / 2 : 0;
        drawLine(surface, line, { x: x + indent, y: y + sum(lines.slice(0, i), heightOf) });
      }
    },
  };
}

/** The same in lines of similar length, so that the last is not a lone word. */
export function layOutBalanced(spans: readonly Span[], width: number, maxLines: number): Paragraph {
  let balanced = layOutParagraph(spans, width, maxLines);
  const { lineCount } = balanced;
  if (lineCount < 2 || lineCount > maxLines) return balanced;
  for (let share = 1 - BALANCE_STEP; share > 1 / 2; share -= BALANCE_STEP) {
    const narrower = layOutParagraph(spans, share * width, maxLines);
    if (narrower.lineCount > lineCount) break;
    balanced = narrower;
  }
  return balanced;
}
