/** How a map's cells look: their colours, the regions that they form, and their figures. */
import { extent, greatest, max, scaleLinear, scaleLog } from 'd3';
import { formatNumber } from '../../../../engine/contract/format.ts';
import type { PointVerdict } from '../../../../findings/judge.ts';
import {
  type DesignMap,
  formatMeanIn,
  isComplete,
  leadIn,
  listFailing,
  listWinners,
  type MapCell,
  meanIn,
} from '../../../../findings/map/map.ts';
import { formatLead, nameAdvantage, NO_LEAD_TITLES } from '../../../../findings/map/words.ts';
import { mix, type Palette, resolveColour, runColour } from '../../drawing/draw/palette.ts';

// A tint is the share of a design's colour in a cell's fill. The rest is the paper's colour.
const LEAD_TINTS = [0.16, 0.44];
const VALUE_TINTS = [0.04, 0.52];
/** Of the design that is ahead in a first seed. */
const PROVISIONAL_TINT = 0.07;
/** The text's colour is much darker than any other, so its tints are this much weaker. */
const INK_STRENGTH = 0.55;
/** The share of the text's colour in a label, which gives it enough contrast with the deepest tint. */
const LABEL_INK = 0.5;
/** Values that differ by less, in points or as a factor, use only part of the shades. Noise then stays faint. */
const MIN_SPREAD = { points: 20, factor: 1.5 };
/** Values that differ by this factor are shaded by their logarithm. */
const WIDE_RATIO = 10;
const HALFWAY = 50;

export interface CellLook {
  fill: string;
  /** Neighbours with the same key form a region. A cell that is not final is in none. */
  region?: string;
  /** No design leads. Any fill could be a design's, since one has the text's colour, so the cell is hatched. */
  isHatched?: boolean;
  /** The value or the lead. Absent where there is none. */
  figure?: string;
  hasNoResult?: boolean;
}

export interface RegionLabel {
  title: string;
  detail?: string;
  colour: string;
  /** A winner's region must be named somehow. This is its fill in a key. */
  swatch?: string;
}

export interface MapLook {
  /** By row, and then by column. */
  cells: CellLook[][];
  /** Colour says little in a map of values or of one winner, so its figures are printed. */
  printsFigures: boolean;
  labelOf(cells: readonly MapCell[]): RegionLabel | undefined;
}

const colourOf = ({ designs }: DesignMap, palette: Palette, design: number): string =>
  resolveColour(palette, runColour(designs[design].colourIndex % palette.runs.length));

const tinted = ({ paper, ink }: Palette, colour: string, tint: number): string =>
  mix(paper, colour, colour === ink ? INK_STRENGTH * tint : tint);

const listMeans = ({ cells }: DesignMap, design: number): number[] =>
  cells
    .flat()
    .map((cell) => meanIn(cell, design))
    .filter(Number.isFinite);

/** Whether a line parts the percentages below 50 from the others. Named cases have no neighbours to part. */
export function hasHalfwayGap(map: DesignMap): boolean {
  if (map.shaded === undefined || map.measure.unit !== '%' || map.rows.isList) return false;
  const [low = 0, high = 0] = extent(listMeans(map, map.shaded));
  return low < HALFWAY && high >= HALFWAY;
}

/** The better a value, the deeper its tint. */
function scaleValues(map: DesignMap, design: number): (value: number) => number {
  const { unit, better } = map.measure;
  const [low = 0, high = 1] = extent(listMeans(map, design));
  const floor = unit === '%' ? high - MIN_SPREAD.points : high - Math.abs(high - high / MIN_SPREAD.factor);
  const tints = better === 'more' ? VALUE_TINTS : VALUE_TINTS.toReversed();
  const isWide = unit !== '%' && low > 0 && high >= WIDE_RATIO * low;
  return (isWide ? scaleLog : scaleLinear)([Math.min(low, floor), high], tints);
}

function lookOfValues(map: DesignMap, palette: Palette, design: number): MapLook {
  const colour = colourOf(map, palette, design);
  const tintOf = scaleValues(map, design);
  const hasGap = hasHalfwayGap(map);
  const failing = listFailing(map, design);
  function lookOf(cell: MapCell): CellLook {
    const mean = meanIn(cell, design);
    if (Number.isNaN(mean)) return { fill: palette.paper, hasNoResult: cell.isFinal };
    const fill = failing.includes(cell) ? palette.grid : tinted(palette, colour, tintOf(mean));
    if (!cell.isFinal) return { fill };
    const region = hasGap && mean < HALFWAY ? 'low' : 'high';
    return { fill, region, figure: formatMeanIn(map, cell, design) };
  }
  return { cells: map.cells.map((row) => row.map(lookOf)), printsFigures: true, labelOf: () => undefined };
}

const listLacking = ({ designs }: DesignMap, cell: MapCell): string[] =>
  designs.filter((_, design) => Number.isNaN(meanIn(cell, design))).map(({ label }) => label);

/** Beside a design that loses, it names the two that do not. */
function nameNoLead({ designs }: DesignMap, verdict: Exclude<PointVerdict, { kind: 'winner' }>): string {
  const { kind, lines, beatsOthers } = verdict;
  if (beatsOthers) return `${lines.map((line) => designs[line].label).join(' and ')} share the lead`;
  return kind === 'tie' || kind === 'close' ? 'No clear winner' : NO_LEAD_TITLES[kind];
}

function labelRegion(map: DesignMap, palette: Palette, cells: readonly MapCell[]): RegionLabel | undefined {
  const [{ verdict }] = cells;
  const colour = palette.soft;
  if (!verdict) {
    const lacking = listLacking(map, cells[0]);
    const detail = lacking.length < map.designs.length ? `for ${lacking.join(', ')}` : undefined;
    return { title: 'No result', detail, colour };
  }
  if (verdict.kind !== 'winner') return { title: nameNoLead(map, verdict), colour };
  const own = colourOf(map, palette, verdict.line);
  const largest = greatest(
    cells.flatMap((cell) => leadIn(map, cell) ?? []),
    ({ size }) => size,
  );
  return {
    title: map.designs[verdict.line].label,
    detail:
      largest &&
      `${map.mixesGuarantees ? `${map.measure.label}: ` : ''}${largest.isAtLeast ? 'in places over' : 'up to'} ${formatLead(map, largest)} ${nameAdvantage(map)}`,
    colour: mix(own, palette.ink, LABEL_INK),
    swatch: tinted(palette, own, LEAD_TINTS[1]),
  };
}

function lookOfWinners(map: DesignMap, palette: Palette): MapLook {
  const leads = map.cells.flat().flatMap((cell) => leadIn(map, cell) ?? []);
  // Ratios and differences have no common scale.
  const largestOf = (isRatio: boolean): number =>
    max(leads, (lead) => (lead.isRatio === isRatio ? lead.size : 0)) ?? 0;
  const [byRatio, byDifference] = [true, false].map((kind) => scaleLinear([0, largestOf(kind)], LEAD_TINTS));
  const sign = map.measure.better === 'more' ? 1 : -1;

  function lookOfUnfinished(cell: MapCell): CellLook {
    const ahead = greatest(map.designs.keys(), (design) => sign * meanIn(cell, design));
    if (ahead === undefined || listLacking(map, cell).length > 0) return { fill: palette.paper };
    return { fill: tinted(palette, colourOf(map, palette, ahead), PROVISIONAL_TINT) };
  }
  function lookOf(cell: MapCell): CellLook {
    const { verdict, isFinal } = cell;
    if (!isFinal) return lookOfUnfinished(cell);
    if (!verdict)
      return { fill: palette.paper, region: `none ${listLacking(map, cell).join()}`, hasNoResult: true };
    if (verdict.kind !== 'winner')
      return { fill: palette.paper, region: nameNoLead(map, verdict), isHatched: true };
    const winner = verdict.line;
    const colour = colourOf(map, palette, winner);
    const lead = leadIn(map, cell);
    // A lead over runs that did not finish has no size, and counts as the largest.
    const tint = lead ? (lead.isRatio ? byRatio : byDifference)(lead.size) : LEAD_TINTS[1];
    return {
      fill: tinted(palette, colour, tint),
      region: `winner ${winner}`,
      figure: lead && (map.measure.unit === '%' ? `+${formatNumber(lead.size, 2)}` : formatLead(map, lead)),
    };
  }
  return {
    cells: map.cells.map((row) => row.map(lookOf)),
    printsFigures:
      isComplete(map) && listWinners(map).length === 1 && leads.length === map.cells.flat().length,
    labelOf: (cells) => labelRegion(map, palette, cells),
  };
}

export const lookOfMap = (map: DesignMap, palette: Palette): MapLook =>
  map.shaded === undefined ? lookOfWinners(map, palette) : lookOfValues(map, palette, map.shaded);
