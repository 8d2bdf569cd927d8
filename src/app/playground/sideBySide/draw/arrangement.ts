/** Arranges the pictures of compared runs so that they are as large as their shape allows. */
import { greatest, range } from 'd3';
import type { Size } from '../../../views/drawing/draw/surface.ts';
import type { PictureShape } from '../../../views/drawing/draw/pictureShape.ts';
import type { Subject } from '../store/subject.ts';

export interface Arrangement {
  columns: number;
  /**
   * A pane's name and number are above it, in one line, in several, or centred, or else beside it. With tabs, one pane
   * is shown at a time.
   */
  title: 'line' | 'lines' | 'centred' | 'beside' | 'tabs';
  /** The legend takes a spare cell, if there is one. */
  legend: 'cell' | 'below';
  /** The room for each picture. */
  picture: Size;
  /** A picture is at most this many times as high as it is wide. */
  maxAspect?: number;
}

/** These sizes follow compare.css. */
const GAP = { columns: 16, rows: 6 };
const TITLE_HEIGHTS = { line: 38, lines: 54 };
/** Except on a phone, a title of several lines also has a note and a live line. */
const NOTES_HEIGHT = 28;
const LEGEND_HEIGHT = 22;
/** The heading that says the measure of compared topologies. */
const MEASURE_HEIGHT = 24;
const CENTRED_TITLE_HEIGHT = 70;
const BESIDE_TITLE_WIDTH = 176;
/** A higher pane would only part a network from its title. A scene uses whatever height it gets. */
const MAX_ASPECTS: Partial<Record<Subject, number>> = { topologies: 1.25, topologiesWithTiles: 2.1 };
/** A narrower pane needs two lines for its title. Only a phone, whose type is smaller, has such narrow rows. */
const MIN_LINE_WIDTH = { row: 300, cell: 400 };
/** A narrower room may show its runs one at a time. */
export const MAX_TABBED_WIDTH = 500;
/** It does so if their pictures would be drawn lower than this. */
const MIN_PICTURE_HEIGHT = 70;
/** An elastic picture, or a wider one than this, has words that need more room. */
const MAX_COMPACT_ASPECT = 1.6;
const MIN_ELASTIC = { width: 260, height: 120 };
/** A narrow page folds a pane's note and figure away, which leaves its title this much lower. */
const FOLDED_HEIGHT = 14;
/** Rows win a close call, because their titles take one line. A squarer picture than this would leave them mostly empty. */
const ROW_BONUS = 1.12;
const MIN_ROW_ASPECT = 1.5;

function divide(count: number, room: Size, columns: number): Arrangement {
  const rows = Math.ceil(count / columns);
  const width = (room.width - GAP.columns * (columns - 1)) / columns;
  const title =
    width >= MIN_LINE_WIDTH[columns === 1 ? 'row' : 'cell'] && columns !== count ? 'line' : 'lines';
  const legend = rows * columns > count ? 'cell' : 'below';
  const height = (room.height - (legend === 'below' ? LEGEND_HEIGHT : 0) - GAP.rows * (rows - 1)) / rows;
  const notes = title === 'lines' && room.width >= MAX_TABBED_WIDTH ? NOTES_HEIGHT : 0;
  const picture = { width, height: height - TITLE_HEIGHTS[title] - notes };
  return { columns, title, legend, picture };
}

/** The height at which a picture is drawn. One that gets less than it needs loses labels too, and so counts less. */
function rate(
  { picture: { width, height }, columns }: Arrangement,
  { aspect, minHeight, isElastic }: PictureShape,
): number {
  const drawn = Math.min(width / aspect, height * Math.min(1, height / minHeight));
  return columns === 1 && (isElastic || aspect >= MIN_ROW_ASPECT) ? ROW_BONUS * drawn : drawn;
}

function isLegible({ width, height }: Size, { aspect, isElastic, minHeight }: PictureShape): boolean {
  if (!isElastic && aspect <= MAX_COMPACT_ASPECT)
    return Math.min(width / aspect, height) >= MIN_PICTURE_HEIGHT;
  // A low picture, such as a row of tiles, needs only the height that it asks for.
  const needed = minHeight > 0 ? Math.min(minHeight - FOLDED_HEIGHT, MIN_ELASTIC.height) : MIN_ELASTIC.height;
  return width >= MIN_ELASTIC.width && height >= needed;
}

/** With `hasChartCell`, a chart takes the fourth cell beside three pictures. */
export function arrangePanes(
  count: number,
  shape: PictureShape,
  room: Size,
  hasChartCell = false,
): Arrangement {
  if (hasChartCell) return { ...divide(count, room, 2), legend: 'below' };
  const divisions = range(count, 0, -1).map((columns) => divide(count, room, columns));
  const canUseTabs = count > 1 && room.width > 0 && room.width < MAX_TABBED_WIDTH;
  const options = divisions.filter(({ picture }) => !canUseTabs || isLegible(picture, shape));
  return greatest(options, (option) => rate(option, shape)) ?? { ...divide(1, room, 1), title: 'tabs' };
}

/** Topologies stand in one row, across which their shapes and figures are read. Four plain ones may take two. */
function arrangeTopologies(count: number, room: Size, subject: Subject): Arrangement {
  const below = { width: room.width, height: room.height - MEASURE_HEIGHT };
  const { width } = divide(count, below, count).picture;
  const picture = { width, height: below.height - LEGEND_HEIGHT - CENTRED_TITLE_HEIGHT };
  const row: Arrangement = {
    columns: count,
    title: 'centred',
    legend: 'below',
    picture,
    maxAspect: MAX_ASPECTS[subject],
  };
  // Without its measure, a title is short enough for one line.
  const height = (below.height - LEGEND_HEIGHT - GAP.rows) / 2 - TITLE_HEIGHTS.line;
  if (subject !== 'topologies' || count < 4 || height <= width || room.width < MAX_TABBED_WIDTH) return row;
  return {
    columns: 2,
    title: 'line',
    legend: 'below',
    picture: { ...divide(count, below, 2).picture, height },
  };
}

/** The arrangement of ticked runs, or undefined where the shape of their pictures decides, as for other runs. */
export function arrangeTicked(
  count: number,
  subject: Subject | undefined,
  room: Size,
): Arrangement | undefined {
  if (subject === undefined || count < 2) return undefined;
  if (subject !== 'networks') return arrangeTopologies(count, room, subject);
  if (count !== 3 || room.width < MAX_TABBED_WIDTH) return undefined;
  // A network widens, so three rows give it more room than three of four cells would.
  const height = (room.height - LEGEND_HEIGHT) / count;
  return {
    columns: 1,
    title: 'beside',
    legend: 'below',
    picture: { width: room.width - BESIDE_TITLE_WIDTH, height },
  };
}
