import type { LegendItem } from './legend.ts';

/** An audience cannot look up more than this. The button for the remaining entries counts as one. */
export const MAX_SLIDE_ENTRIES = 6;

/** About two lines under a picture, with the button. */
const MAX_ENTRIES = 11;
/** The button is worth its room only if it replaces several entries of a longer legend than this. */
const MAX_UNFOLDED_ENTRIES = 5;

export interface SplitLegend {
  shown: LegendItem[];
  /** Kept behind a button. */
  rest: LegendItem[];
}

/** Lower comes first: a chart's series and what the agents are and hold, then the traffic, then the links. */
function rankEntry({ mark, symbol }: LegendItem): number {
  if (mark === 'line') return symbol ? 0 : 2;
  return mark === 'arrow' || mark === 'comet' ? 1 : 0;
}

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
