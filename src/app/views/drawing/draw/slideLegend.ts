import { sum } from 'd3';
import { type LegendItem, swatchWidth } from './legend.ts';

/** The most legend entries on a slide, including the button that reveals the rest. */
export const MAX_SLIDE_ENTRIES = 6;

/** The most entries elsewhere: about two lines under a picture, with the button. */
const MAX_ENTRIES = 11;
/** A legend of up to this many entries is always shown whole. */
const MAX_UNFOLDED_ENTRIES = 5;
/** Typical widths on a laptop, in pixels: a row under the picture, a letter, the gaps of an entry, and the button. */
const WIDTH = { row: 630, letter: 6, gaps: 19, button: 45 };

export interface SplitLegend {
  shown: LegendItem[];
  /** Kept behind a button. */
  rest: LegendItem[];
}

/** Lower ranks are kept first: series and agent states (0), then messages (1), then links (2). */
function rankEntry({ mark, symbol }: LegendItem): number {
  if (mark === 'line') return symbol ? 0 : 2;
  return mark === 'arrow' || mark === 'comet' ? 1 : 0;
}

/** Shows the `count` best-ranked entries that are not minor, in their original order. */
function keepLeading(items: readonly LegendItem[], count: number): SplitLegend {
  const leading = items
    .filter(({ minor }) => !minor)
    .toSorted((a, b) => rankEntry(a) - rankEntry(b))
    .slice(0, count);
  return {
    shown: items.filter((item) => leading.includes(item)),
    rest: items.filter((item) => !leading.includes(item)),
  };
}

export const splitMinor = (items: readonly LegendItem[]): SplitLegend => keepLeading(items, Infinity);

export const splitSlideLegend = (items: readonly LegendItem[]): SplitLegend =>
  items.length <= MAX_SLIDE_ENTRIES
    ? { shown: [...items], rest: [] }
    : keepLeading(items, MAX_SLIDE_ENTRIES - 1);

/** Only a view that marks some entries as minor has its legend shortened: a chart needs every one. */
export function splitLegend(items: readonly LegendItem[]): SplitLegend {
  const split = keepLeading(items, MAX_ENTRIES);
  const isWorthFolding = items.length > MAX_UNFOLDED_ENTRIES && split.rest.length > 1;
  return isWorthFolding && items.some(({ minor }) => minor) ? split : { shown: [...items], rest: [] };
}

const estimateWidth = (items: readonly LegendItem[]): number =>
  sum(items, (item) => swatchWidth(item) + WIDTH.gaps + WIDTH.letter * item.label.length);

/**
 * As `splitLegend`, but a network's messages and links only fill the rows that its agents' entries begin. Where those
 * rows would be crowded, as under two protocols, they are all folded.
 */
export function fitLegend(items: readonly LegendItem[]): SplitLegend {
  const split = splitLegend(items);
  const states = split.shown.filter((item) => rankEntry(item) === 0);
  const room = WIDTH.row * Math.ceil((estimateWidth(states) + WIDTH.button) / WIDTH.row);
  const isNetwork = items.some(({ mark }) => mark === 'comet');
  if (!isNetwork || items.length <= MAX_UNFOLDED_ENTRIES || estimateWidth(split.shown) <= room) return split;
  let count = split.shown.length;
  while (estimateWidth(keepLeading(items, count).shown) + WIDTH.button > room) count--;
  return keepLeading(items, count > MAX_ENTRIES ? states.length : count);
}

/** Puts the entries in the order of their ranks, and makes those minor that one row has no room for. */
export function foldToOneLine(items: readonly LegendItem[], width: number): LegendItem[] {
  const ranked = items.toSorted((a, b) => rankEntry(a) - rankEntry(b));
  // Widths are estimates, and a line that wraps would resize the pictures.
  const room = 0.95 * width;
  if (items.every(({ minor }) => !minor) && estimateWidth(items) <= room) return ranked;
  const shown = ranked.filter(({ minor }) => !minor);
  while (shown.length > 1 && estimateWidth(shown) + WIDTH.button > room) shown.pop();
  return ranked.map((item) => (shown.includes(item) ? item : { ...item, minor: true }));
}
