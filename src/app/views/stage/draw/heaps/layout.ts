/** Lays out the heaps in the strip under each row's scene: a card each, with a count, a few words and the tiles. */
import { max, min, range, sum } from 'd3';
import { formatNumber } from '../../../../common/format.ts';
import { clamp, type Point, type Rect } from '../../../drawing/draw/surface.ts';
import { textWidth, wrapText } from '../../../drawing/draw/text.ts';
import { countOf, type Heap } from './choose.ts';

const PADDING = 4;
const [INSET, GAP] = [10, 8];
const [MIN_PITCH, MAX_PITCH] = [4, 30];
/** Larger heaps are drawn in proportion. */
const MAX_TILES = 200;
/** A card whose words would take more than this share of it has them under the tiles. */
const MAX_WORDS_SHARE = 0.55;
const [TWO_LINES, LINE_HEIGHT] = [44, 17];

export interface HeapText extends Point {
  text: string;
  size: number;
}

export interface HeapCard {
  heap: Heap;
  box: Rect;
  texts: HeapText[];
  tiles: (Point & { state: keyof Heap['tiles'] })[];
  pitch: number;
}

/** A heap with its share of the strip, its words relative to the card, and the room that they leave. */
interface Slot {
  heap: Heap;
  bounds: Rect;
  texts: HeapText[];
  wordsWidth: number;
  room: Rect;
}

const widthOf = ({ text, size }: HeapText): number => textWidth(text, { size, bold: true });

function writeBelow(heap: Heap, bounds: Rect): Slot {
  const { width, height } = bounds;
  const line = { text: `${formatNumber(countOf(heap))} ${heap.text}`, x: INSET, y: height - 12, size: 19 };
  line.size = Math.min(line.size, (line.size * (width - 2 * INSET)) / widthOf(line));
  const room = { x: INSET, y: PADDING, width: width - 2 * INSET, height: height - PADDING - 22 };
  return { heap, bounds, texts: [line], wordsWidth: widthOf(line), room };
}

function writeBeside(heap: Heap, bounds: Rect): Slot {
  const { width, height } = bounds;
  const count = formatNumber(countOf(heap));
  const number = { text: count, x: INSET, y: height / 2, size: Math.min(36, height * 0.72) };
  const font = { size: 16, bold: true };
  const whole = textWidth(heap.text, font);
  const lines = height >= TWO_LINES ? wrapText(heap.text, whole * 0.72, font) : [heap.text];
  const words = lines.map((text, i) => ({
    text,
    size: font.size,
    x: INSET + widthOf(number) + GAP,
    y: height / 2 + (i - (lines.length - 1) / 2) * LINE_HEIGHT,
  }));
  const right = words[0].x + (max(words, widthOf) ?? 0);
  const room = {
    x: right + GAP,
    y: PADDING,
    width: width - right - GAP - INSET,
    height: height - 2 * PADDING,
  };
  return { heap, bounds, texts: [number, ...words], wordsWidth: right - INSET, room };
}

function writeWords(heap: Heap, bounds: Rect): Slot {
  const beside = writeBeside(heap, bounds);
  return beside.wordsWidth > MAX_WORDS_SHARE * bounds.width ? writeBelow(heap, bounds) : beside;
}

function divideStrip(heaps: readonly Heap[], strip: Rect): Slot[] {
  const sites = heaps.flatMap(({ site }) => site ?? []);
  const pitch = sites.length > 1 ? sites[1].x - sites[0].x : strip.width / heaps.length;
  const left = sites.length > 1 ? sites[0].x - pitch / 2 : strip.x;
  return heaps.map((heap, i) =>
    writeWords(heap, { ...strip, x: left + i * pitch + GAP / 2, width: pitch - GAP }),
  );
}

/** The largest pitch at which `count` tiles fit. */
function fitPitch(count: number, { width, height }: Rect): number {
  const pitches = range(1, 14).map((rows) => Math.min(height / rows, width / Math.ceil(count / rows)));
  return Math.min(MAX_PITCH, max(pitches) ?? 0);
}

function fillCard({ heap, bounds, texts, wordsWidth, room }: Slot, each: number, pitch: number): HeapCard {
  const states = (['right', 'wrong', 'waiting'] as const).flatMap((state) =>
    range(pitch < MIN_PITCH ? 0 : Math.round((heap.tiles[state] ?? 0) / each)).map(() => state),
  );
  const rows = clamp(Math.floor(room.height / pitch + 1e-6), 1, Math.max(1, states.length));
  const tilesWidth = states.length > 0 ? Math.ceil(states.length / rows) * pitch : 0;
  const width = Math.max(INSET + wordsWidth, room.x + tilesWidth) + INSET;
  const middle = heap.site?.x ?? bounds.x + bounds.width / 2;
  const x = Math.max(bounds.x, Math.min(middle - width / 2, bounds.x + bounds.width - width));
  const bottom = bounds.y + room.y + (room.height + rows * pitch) / 2;
  return {
    heap,
    pitch,
    box: { ...bounds, x, width },
    texts: texts.map((text) => ({ ...text, x: x + text.x, y: bounds.y + text.y })),
    tiles: states.map((state, i) => ({
      state,
      x: x + room.x + (Math.floor(i / rows) + 0.5) * pitch,
      y: bottom - ((i % rows) + 0.5) * pitch,
    })),
  };
}

/** By row. */
export function layOutHeaps(
  rows: readonly ({ heaps: readonly Heap[]; strip: Rect } | undefined)[],
): HeapCard[][] {
  const slots = rows.map((row) => (row ? divideStrip(row.heaps, row.strip) : []));
  return slots.map((row) =>
    row.map((slot) => {
      const peers = slots.flat().filter(({ heap }) => heap.unit === slot.heap.unit);
      const each = Math.max(1, (max(peers, ({ heap }) => countOf(heap)) ?? 0) / MAX_TILES);
      const drawn = ({ tiles }: Heap): number =>
        sum(Object.values(tiles), (count) => Math.round(count / each));
      const pitch = min(peers, ({ heap, room }) => fitPitch(Math.max(1, drawn(heap)), room)) ?? 0;
      return fillCard(slot, each, pitch);
    }),
  );
}
