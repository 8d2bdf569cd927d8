/** Divides the stage into one row per run: a header above its scene, and the river's ends at the right. */
import { sum } from 'd3';
import { clamp, type Point, type Rect, type Size } from '../../drawing/draw/surface.ts';
import type { StageRoom } from './writeScript.ts';

/** A scene below this width has smaller marks and fewer words. */
const MIN_WIDE_SCENE = 380;
const MIN_WIDE_STAGE = 480;
const HEADER = { usual: 30, small: 22 };
/** A lower row has the small header. */
const MIN_TALL_ROW = 125;
/** At this height of a row, three fit on a phone above the chart. */
const MIN_ROW = 90;
/** Above and below a scene. A roomy row keeps its marks further from the header and the legend. */
const PADDING = { roomy: 8, usual: 4, small: 2 };
const MIN_ROOMY_ROW = 210;
/** Under a header, a room of this size has marks of their usual size. */
const USUAL_ROOM = { width: 632, height: 200 };
/** A replay's river leaves the answer's tray, and is no wider than that. */
const USUAL_RIVER = 50;

export interface StageRow extends StageRoom {
  bounds: Rect;
  header: Rect;
  hasSmallHeader: boolean;
  /** The size of marks, as a multiple of the usual one. All rows share it. */
  unit: number;
  /** The width of a river that carries all tasks. */
  riverWidth: number;
  /** Where the middle of the river leaves the scene. */
  outlet: Point;
  /** The room of the river's ends and their names. */
  shore: Rect;
}

export const isNarrowStage = (width: number): boolean => width < MIN_WIDE_STAGE;

export const minStageHeight = (rows: number): number => rows * MIN_ROW;

/** The rows' heights are in proportion to their `weights`. */
export function layOutRows(weights: readonly number[], { width, height }: Size): StageRow[] {
  const meanHeight = height / weights.length;
  const hasSmallHeader = isNarrowStage(width) || meanHeight < MIN_TALL_ROW;
  const headerHeight = hasSmallHeader ? HEADER.small : HEADER.usual;
  const padding = hasSmallHeader ? PADDING.small : PADDING[meanHeight < MIN_ROOMY_ROW ? 'usual' : 'roomy'];
  const margin = headerHeight + 2 * padding;
  // Marks shrink more slowly than a low row does, and take the gaps between them.
  const fit = (Math.max(0, meanHeight - margin) / USUAL_ROOM.height) ** 0.75;
  const unit = clamp(Math.min(width / USUAL_ROOM.width, fit), 0.2, 1.6);
  const shoreWidth = Math.min(0.235 * width, 190);
  const sceneWidth = width - shoreWidth - (isNarrowStage(width) ? 0.05 : 0.085) * width;
  let y = 0;
  return weights.map((weight) => {
    const bounds = { x: 0, y, width, height: (height * weight) / sum(weights) };
    const area = { x: 1, y: y + headerHeight + padding, width: sceneWidth, height: bounds.height - margin };
    y += bounds.height;
    return {
      bounds,
      header: { ...bounds, height: headerHeight },
      hasSmallHeader,
      area,
      isFirst: bounds.y === 0,
      isNarrow: sceneWidth < MIN_WIDE_SCENE,
      unit,
      riverWidth: USUAL_RIVER * unit,
      outlet: { x: area.x + area.width, y: area.y + area.height / 2 },
      shore: { ...area, x: width - shoreWidth, width: shoreWidth },
    };
  });
}
