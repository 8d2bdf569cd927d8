import type { LegendItem } from './legend.ts';

/** The most legend entries on a slide, including the button that reveals the rest. */
export const MAX_SLIDE_ENTRIES = 6;

/** The most entries elsewhere: about two lines under a picture, with the button. */
const MAX_ENTRIES = 11;
/** A legend of up to this many entries is always shown whole. */
const MAX_UNFOLDED_ENTRIES = 5;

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
