/** Arranges the pictures of compared runs so that they are as large as their shape allows. */
import { greatest, range } from 'd3';
import type { Size } from '../../../views/drawing/draw/surface.ts';
import type { PictureShape } from '../../../views/environment/draw/arrange.ts';

export interface Arrangement {
  columns: number;
  /** A pane's name and number are in a gutter at its left, or above it in one line or in two. */
  title: 'gutter' | 'line' | 'lines';
  /** The legend takes the foot of the gutter or a spare cell, if there is one. */
  legend: 'gutter' | 'cell' | 'below';
  /** The room for each picture. */
  picture: Size;
}

/** These sizes follow compare.css. */
const GUTTER = 156;
const GAP = { columns: 16, rows: 6 };
const TITLE_HEIGHTS = { gutter: 0, line: 38, lines: 54 };
const LEGEND_HEIGHT = 22;
/** A narrower pane needs two lines for its title. */
const MIN_LINE_WIDTH = 300;
/** A gutter needs this height for a title and the legend, and must leave the picture this width. */
const MIN_BESIDE_GUTTER = { width: 300, height: 225 };

function divide(count: number, room: Size, columns: number, hasGutter: boolean): Arrangement {
  const rows = Math.ceil(count / columns);
  const width = (room.width - GAP.columns * (columns - 1)) / columns;
  const titleAbove = width >= MIN_LINE_WIDTH && columns !== count ? 'line' : 'lines';
  const title = hasGutter ? 'gutter' : titleAbove;
  const legendElsewhere = rows * columns > count ? 'cell' : 'below';
  const legend = hasGutter ? 'gutter' : legendElsewhere;
  const height = (room.height - (legend === 'below' ? LEGEND_HEIGHT : 0) - GAP.rows * (rows - 1)) / rows;
  const picture = { width: width - (hasGutter ? GUTTER : 0), height: height - TITLE_HEIGHTS[title] };
  return { columns, title, legend, picture };
}

/** The height at which a picture is drawn. One that gets less than it needs loses labels too, and so counts less. */
const rate = ({ width, height }: Size, { aspect, minHeight }: PictureShape): number =>
  Math.min(width / aspect, height * Math.min(1, height / minHeight));

/** With `hasChartCell`, a chart takes the fourth cell beside three pictures. */
export function arrangePanes(
  count: number,
  shape: PictureShape,
  room: Size,
  hasChartCell = false,
): Arrangement {
  const above = hasChartCell
    ? [{ ...divide(count, room, 2, false), legend: 'below' as const }]
    : range(count, 0, -1).map((columns) => divide(count, room, columns, false));
  const beside = divide(count, room, hasChartCell ? 2 : 1, true);
  const { width, height } = beside.picture;
  const hasRoom = width >= MIN_BESIDE_GUTTER.width && height >= MIN_BESIDE_GUTTER.height;
  const options = hasRoom ? [...above, beside] : above;
  return greatest(options, ({ picture }) => rate(picture, shape)) ?? beside;
}
