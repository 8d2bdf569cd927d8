/**
 * Lays out a grid world and draws its layers. Cells are numbered row by row. `scene.cells` gives each cell's kind as
 * an index into `scene.cellKinds`, `scene.places` gives each agent's cell, and `boxes` holds each cell's rectangle.
 */
import { range } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import { clamp, type Rect, type Size, type Surface } from '../../drawing/draw/surface.ts';
import { drawAgents, listAgentLegend } from './gridAgents.ts';
import { drawCells } from './gridCells.ts';
import { actionName, describeCell, describeGrid } from './gridDescriptions.ts';
import { drawArrows } from './gridLines.ts';
import { drawMarks } from './gridMarks.ts';
import {
  drawFalls,
  drawSteps,
  drawTitles,
  FALL_ROWS,
  fitTitles,
  STEPS_SHARE,
  TITLES_HEIGHT,
} from './gridPaths.ts';
import { drawValueCaption } from './gridValues.ts';
import { type DrawnPanel, isCompared, type Panel, type PanelContext } from './panel.ts';
import { ScenePainter } from './scenePainter.ts';

const MAX_CELL_SIZE = 112;
/** A grid with at least this ratio of width to height takes the whole width of the view. */
const WIDE_RATIO = 2.5;
/** Cells that are closer together than this have no gap between them. */
const MIN_GAPPED_PITCH = 6;
/** The room per cell that the panel asks for, and the most height that it asks for in all. */
const REQUESTED = { columnWidth: 20, rowHeight: 28, wideRowHeight: 40, maxHeight: 240 };

/** The picture's height in cells. It includes the piles under the grid that count falls off a cliff, if it has them. */
const countRows = ({ height, falls }: GridScene): number => height + (falls ? FALL_ROWS : 0);
/** The picture's width in cells. It includes the bar of an episode's steps beside the grid, if it has one. */
const countColumns = ({ width, steps }: GridScene): number => width * (steps ? 1 + STEPS_SHARE : 1);
const measureTitles = ({ titles }: GridScene): number => (titles ? TITLES_HEIGHT : 0);
/** The height of the texts above and below the grid. */
const measureTexts = (scene: GridScene): number =>
  measureTitles(scene) + (scene.valueCaption ? TITLES_HEIGHT : 0);

/** The distance from one cell to the next, including the gap. */
const measurePitch = (scene: GridScene, { width, height }: Size): number =>
  Math.min(
    MAX_CELL_SIZE,
    width / countColumns(scene),
    Math.max(1, height - measureTexts(scene)) / countRows(scene),
  );

/** The rectangle of the whole grid, centred under its titles, and that of each cell. */
function layOutGrid(scene: GridScene, rect: Rect): { grid: Rect; boxes: Rect[] } {
  const { width, height } = scene;
  const pitch = measurePitch(scene, rect);
  const gap = pitch < MIN_GAPPED_PITCH ? 0 : clamp(pitch / 20, 1, 3);
  const size = pitch - gap;
  const grid = {
    x: rect.x + (rect.width - pitch * countColumns(scene)) / 2,
    y: rect.y + measureTitles(scene),
    width: pitch * width,
    height: pitch * height,
  };
  const boxes = range(width * height).map((cell) => ({
    x: grid.x + (cell % width) * pitch,
    y: grid.y + Math.floor(cell / width) * pitch,
    width: size,
    height: size,
  }));
  return { grid, boxes };
}

function drawGrid(surface: Surface, rect: Rect, context: PanelContext, scene: GridScene): DrawnPanel {
  const { palette } = context;
  const { width } = scene;
  const { grid, boxes } = layOutGrid(scene, rect);
  const titleFont = fitTitles(rect);
  const legend = drawCells(surface, context, scene, boxes);
  legend.push(...drawArrows(surface, palette, scene, boxes));
  legend.push(...drawMarks(surface, palette, scene, boxes));
  legend.push(...drawFalls(surface, palette, scene, grid));
  legend.push(...drawSteps(surface, context, scene, grid, titleFont));
  // The titles span the whole panel, unless they must leave room for that of the steps.
  const titledArea = scene.steps ? grid : { ...rect, y: grid.y };
  drawTitles(surface, palette, scene, titledArea, titleFont);
  drawValueCaption(surface, palette, scene, { ...titledArea, height: grid.height }, titleFont);
  const occupants = new Map(Array.from(scene.places, (cell, agent) => [cell, agent]));
  const occupiedCells = boxes.filter((_, cell) => occupants.has(cell)).length;
  const painter = new ScenePainter(surface, palette);
  const agents = drawAgents(surface, context, scene, boxes, painter);
  legend.push(...listAgentLegend(palette, scene, painter, legend, occupiedCells));
  return {
    legend,
    description: describeGrid(scene, occupiedCells),
    areas: [
      ...boxes.map((box, cell) => ({
        rect: box,
        agent: occupants.get(cell),
        describe: () => describeCell(scene, cell),
        editable:
          scene.placeable.length > 0
            ? { scene, row: Math.floor(cell / width), column: cell % width }
            : undefined,
      })),
      ...agents,
    ],
  };
}

const isWide = ({ width, height }: GridScene): boolean => width >= WIDE_RATIO * height;

function measureMinHeight(scene: GridScene): number {
  const rowHeight = isWide(scene) ? REQUESTED.wideRowHeight : REQUESTED.rowHeight;
  return measureTexts(scene) + Math.min(REQUESTED.maxHeight, rowHeight * countRows(scene));
}

const createPanel = (context: PanelContext, scene: GridScene): Panel => ({
  title: scene.label,
  isUntitled: scene.titles !== undefined,
  minHeight: measureMinHeight(scene),
  minWidth: isWide(scene) ? undefined : REQUESTED.columnWidth * countColumns(scene),
  maxHeight: measureTexts(scene) + MAX_CELL_SIZE * countRows(scene),
  fill(room) {
    const pitch = measurePitch(scene, room);
    return { width: pitch * countColumns(scene), height: measureTexts(scene) + pitch * countRows(scene) };
  },
  draw: (surface, rect) => drawGrid(surface, rect, context, scene),
  table: () => ({
    headers: ['Row', 'Column', 'Cell', 'Value', 'Greedy action', 'Agents'],
    rows: Array.from(scene.cells, (kind, cell) => [
      Math.floor(cell / scene.width) + 1,
      (cell % scene.width) + 1,
      scene.cellKinds[kind],
      scene.values?.[cell] ?? '',
      actionName(scene, cell),
      scene.places.filter((place) => place === cell).length,
    ]),
  }),
});

/** A captioned grid explains how one agent learns. Beside other runs it keeps only the result, which is its last title. */
export function gridPanel(context: PanelContext, scene: GridScene): Panel {
  if (!scene.valueCaption || !isCompared(context)) return createPanel(context, scene);
  const result = { ...scene, titles: scene.titles?.slice(-1), valueCaption: undefined, policy: undefined };
  return { ...createPanel(context, result), table: createPanel(context, scene).table };
}
