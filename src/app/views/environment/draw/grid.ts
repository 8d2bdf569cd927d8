/**
 * A grid world: its cells, shaded by learned value, with the greedy actions and the agents. Cells are numbered row
 * by row. `scene.cells` gives each cell's kind as an index into `scene.cellKinds`, `scene.places` gives each
 * agent's cell, and `boxes` holds each cell's rectangle. The greedy action is the move that the learned policy
 * prefers.
 */
import { extent, group, groups, nice, range } from 'd3';
import type { GridScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, GREEN, hueColours, mix, OCHRE, ORANGE, type Palette } from '../../drawing/draw/palette.ts';
import { arrow, circle, roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Font, type Rect, type Size, type Surface } from '../../drawing/draw/surface.ts';
import { capitalize, formatCount, formatNumber } from '../../../common/format.ts';
import { textColourOn } from '../../network/draw/encoding.ts';
import { type TileStyle, tileLegendItem } from '../../timeline/activities.ts';
import { drawArrows, drawRoutes } from './gridLines.ts';
import { drawMarks, highlight } from './gridMarks.ts';
import {
  drawFalls,
  drawSteps,
  drawTitles,
  drawTrail,
  FALL_ROWS,
  fitTitles,
  STEPS_SHARE,
  TITLES_HEIGHT,
} from './gridPaths.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext } from './panel.ts';
import { MAX_GLYPH_SIZE, MAX_TEXT_SIZE, ScenePainter } from './scenePainter.ts';

const MAX_CELL_SIZE = 112;
const MIN_ARROW_CELL = 12;
const MIN_WORD_SIZE = 10;
/** The kinds of cell that are labelled with their name where it fits, in place of a legend entry. */
const NAMED_KINDS = ['start', 'goal', 'prey'];
const RAMP_STEPS = 32;
/** The share of blue in the highest value. It stays pale, so that the agents stand out. */
const RAMP_STRENGTH = 0.38;
const OFF_ROUTE_OPACITY = 0.35;
/** Pale cells mark an area, such as a field of view, and stay fainter than the agents in it. */
const AREA_STRENGTH = 0.4;
/** A grid with at least this ratio of width to height takes the whole width of the view. */
const WIDE_RATIO = 2.5;

/** Null for cells that show their value. */
function cellStyle({ styles }: GridScene, kind: string): TileStyle | null {
  const declared = styles?.[kind];
  if (declared) return { ...declared, colour: hueColours[declared.colour] };
  const label = capitalize(kind);
  if (kind === 'floor' || kind === 'start' || kind === 'outside') return null;
  if (kind === 'wall') return { label: '', colour: 'soft' };
  if (kind === 'cliff') return { label, colour: ORANGE, glyph: '×' };
  return { label, colour: kind === 'goal' || kind === 'food' ? GREEN : OCHRE, glyph: label[0] };
}

/** The font in which a cell can be labelled with a word, such as "Goal", or null if it is too small. */
function fitWord(size: number): Font | null {
  const fontSize = Math.min(MAX_TEXT_SIZE, Math.floor(0.36 * size));
  return fontSize >= MIN_WORD_SIZE ? { size: fontSize, bold: true } : null;
}

/** The greedy action of a cell in words, such as "up left". Empty if it has none. */
function actionName({ moves, policy }: GridScene, cell: number): string {
  const move = moves?.[policy?.[cell] ?? -1];
  if (!move) return '';
  const [dx, dy] = move;
  const words = [dy < 0 && 'up', dy > 0 && 'down', dx < 0 && 'left', dx > 0 && 'right'];
  return words.filter(Boolean).join(' ') || 'stay';
}

function describeCell(scene: GridScene, cell: number): string[] {
  const place = `row ${Math.floor(cell / scene.width) + 1}, column ${(cell % scene.width) + 1}`;
  const value = scene.values?.[cell] ?? Number.NaN;
  const action = actionName(scene, cell);
  return [
    `${capitalize(scene.cellKinds[scene.cells[cell]])}, ${place}`,
    Number.isNaN(value) ? '' : `Value: ${formatNumber(value)}`,
    action && `Greedy action: ${action}`,
    ...new Set(scene.marks?.filter((mark) => mark.cell === cell).map(({ style }) => style.label)),
    scene.counts?.values[cell] ? `${scene.counts.label}: ${scene.counts.values[cell]}` : '',
  ].filter(Boolean);
}

/** The values of the cells that have no colour of their own. */
function shadedValues(scene: GridScene): number[] {
  const { values, cells, cellKinds } = scene;
  const styles = cellKinds.map((kind) => cellStyle(scene, kind));
  return [...(values ?? [])].filter((value, cell) => Number.isFinite(value) && !styles[cells[cell]]);
}

/** The colour scale of the cells' values, which compared runs share. */
function createValueScale(
  { palette, peers = [], time }: PanelContext,
  scene: GridScene,
): { shadeOf(cell: number): string; legend: LegendItem[] } {
  const grids = peers.flatMap((peer) => peer.scenesAt(time)).filter((other) => other.kind === 'grid');
  const [least = 0, most = 0] = extent([scene, ...(scene.values ? grids : [])].flatMap(shadedValues));
  // The ends are rounded, so that the scale seldom changes.
  const [min, max] = nice(Number(least.toPrecision(3)), Number(most.toPrecision(3)), 5);
  const ramp = range(RAMP_STEPS + 1).map((step) =>
    mix(palette.grid, palette.series[BLUE], (RAMP_STRENGTH * step) / RAMP_STEPS),
  );
  const label = `${scene.valueLabel ?? 'Value'}: ${formatNumber(min, 2)} to ${formatNumber(max, 2)}`;
  return {
    shadeOf(cell) {
      const share = ((scene.values?.[cell] ?? min) - min) / (max - min) || 0;
      return ramp[clamp(Math.round(share * RAMP_STEPS), 0, RAMP_STEPS)];
    },
    legend: min < max ? [{ label, mark: 'ramp', colour: ramp[RAMP_STEPS], secondColour: ramp[0] }] : [],
  };
}

/** The look of each of `cellKinds`, as a legend item. Null for kinds that are shaded by value. */
function listKindLooks(palette: Palette, scene: GridScene): (LegendItem | null)[] {
  return scene.cellKinds.map((kind) => {
    const style = cellStyle(scene, kind);
    if (!style) return null;
    const item = tileLegendItem(style, palette);
    return style.pale ? { ...item, colour: mix(palette.grid, item.colour, AREA_STRENGTH) } : item;
  });
}

/** An entry for each kind that occurs on the grid, unless its cells are labelled with its name. */
function listKindLegend(
  scene: GridScene,
  looks: readonly (LegendItem | null)[],
  isNamed: (kind: string) => boolean,
): LegendItem[] {
  // The kind of the first cell that shows a count.
  const countedKind = scene.cells[scene.counts?.values.findIndex(Boolean) ?? -1];
  return looks.flatMap((item, kind) => {
    if (!item?.label || !scene.cells.includes(kind) || isNamed(scene.cellKinds[kind])) return [];
    return scene.counts && kind === countedKind ? { ...item, label: scene.counts.label, glyph: '1' } : item;
  });
}

/** An arrow in the direction of a move, or a small circle for staying in place. */
function drawGreedyAction(
  surface: Surface,
  box: Rect,
  move: readonly number[],
  stroke: string,
  opacity: number,
): void {
  const size = box.width;
  const [x, y] = [box.x + size / 2, box.y + size / 2];
  const [dx, dy] = move.map((offset) => 0.17 * size * Math.sign(offset));
  surface.path({ stroke, opacity, width: clamp(size / 36, 1, 2) }, (path) =>
    dx || dy ? arrow(path, x - dx, y - dy, x + dx, y + dy, 0.13 * size, 'open') : circle(path, x, y, 2),
  );
}

/** Writes a cell's count or the glyph of its kind, and an S in the corner of the start. */
function drawCellGlyphs(
  surface: Surface,
  palette: Palette,
  scene: GridScene,
  cell: number,
  box: Rect,
  look: LegendItem | null,
  ink: string,
): void {
  const size = box.width;
  const [x, y] = [box.x + size / 2, box.y + size / 2];
  const font = { size: clamp(0.36 * size, 9, MAX_GLYPH_SIZE), bold: true, anchor: 'middle' } as const;
  const text = String(scene.counts?.values[cell] || (look?.glyph ?? ''));
  if (look && text) {
    const fontSize = text.length > 2 ? Math.min(font.size, MAX_TEXT_SIZE) : font.size;
    surface.text(text, x, y, { ...font, size: fontSize, fill: look.secondColour ?? palette.paper });
  }
  if (scene.cellKinds[scene.cells[cell]] === 'start')
    surface.text('S', x - 0.36 * size, y - 0.33 * size, {
      ...font,
      size: clamp(0.22 * size, 9, 16),
      fill: ink,
    });
}

/** What lies under the contents of the cells. */
interface CellLayers {
  boxes: readonly Rect[];
  /** By kind. */
  looks: readonly (LegendItem | null)[];
  /** By cell. Null outside the world. */
  fills: readonly (string | null)[];
  marksByCell: ReadonlyMap<number, NonNullable<GridScene['marks']>>;
  /** The cells that a learned route passes. */
  onRoute: ReadonlySet<number>;
}

/** Draws the names, glyphs and greedy actions on the cells. Returns whether it drew any greedy action. */
function drawCellContents(surface: Surface, palette: Palette, scene: GridScene, layers: CellLayers): boolean {
  const { boxes, looks, fills, marksByCell, onRoute } = layers;
  const size = boxes[0].width;
  if (size < MIN_ARROW_CELL) return false;
  const textColours = new Map(
    Array.from(new Set(fills), (fill) => [fill, fill && textColourOn(fill, palette)]),
  );
  const wordFont = fitWord(size);
  let hasGreedyArrow = false;
  for (const [cell, box] of boxes.entries()) {
    const ink = textColours.get(fills[cell]);
    if (!ink) continue;
    const look = looks[scene.cells[cell]];
    const kind = scene.cellKinds[scene.cells[cell]];
    if (wordFont && NAMED_KINDS.includes(kind)) {
      const style = { ...wordFont, fill: look?.secondColour ?? palette.ink, anchor: 'middle' } as const;
      surface.text(capitalize(kind), box.x + size / 2, box.y + size / 2, style);
      continue;
    }
    drawCellGlyphs(surface, palette, scene, cell, box, look, ink);
    const move = scene.moves?.[scene.policy?.[cell] ?? -1];
    const hasMarkedAction = marksByCell.get(cell)?.some(({ action }) => action !== undefined);
    if (look || !move || hasMarkedAction) continue;
    hasGreedyArrow = true;
    const stroke = onRoute.has(cell) ? palette.paper : ink;
    const opacity = onRoute.size > 0 && !onRoute.has(cell) ? OFF_ROUTE_OPACITY : 1;
    drawGreedyAction(surface, box, move, stroke, opacity);
  }
  return hasGreedyArrow;
}

/** Draws the cells in three layers: their fills, the trail and routes, then their texts and greedy actions. */
function drawCells(
  surface: Surface,
  context: PanelContext,
  scene: GridScene,
  boxes: readonly Rect[],
): LegendItem[] {
  const { palette } = context;
  const looks = listKindLooks(palette, scene);
  const valueScale = createValueScale(context, scene);
  const marksByCell = group(scene.marks ?? [], ({ cell }) => cell);
  const size = boxes[0].width;

  const fills = boxes.map((box, cell) => {
    if (scene.cellKinds[scene.cells[cell]] === 'outside') return null;
    const fill =
      looks[scene.cells[cell]]?.colour ??
      highlight(palette, valueScale.shadeOf(cell), marksByCell.get(cell) ?? []);
    surface.path({ fill }, (path) => roundedRect(path, box, size / 14));
    return fill;
  });

  drawTrail(surface, palette, scene, boxes);
  const onRoute = drawRoutes(surface, palette, scene, boxes);
  const drewGreedyArrow = drawCellContents(surface, palette, scene, {
    boxes,
    looks,
    fills,
    marksByCell,
    onRoute,
  });

  const wordFont = fitWord(size);
  const isNamed = (kind: string): boolean => wordFont !== null && NAMED_KINDS.includes(kind);
  const legend = listKindLegend(scene, looks, isNamed);
  if (!wordFont && scene.cells.includes(scene.cellKinds.indexOf('start')))
    legend.push({ label: 'Start', mark: 'box', colour: palette.grid, secondColour: palette.ink, glyph: 'S' });
  legend.push(...valueScale.legend);
  if (scene.policy && scene.moves && (drewGreedyArrow || !scene.marks?.length))
    legend.push({ label: 'Greedy action', mark: 'arrow', head: 'open', colour: palette.ink });
  return legend;
}

/** A disc's radius and the place of its centre, as shares of the cell. It leaves a name or an arrow visible. */
function placeDisc(
  scene: GridScene,
  cell: number,
  isStyled: boolean,
  agents: number,
): { share: number; offset: number } {
  if (scene.titles)
    return NAMED_KINDS.includes(scene.cellKinds[scene.cells[cell]])
      ? { share: 0.22, offset: 0.94 }
      : { share: 0.38, offset: 0.5 };
  const plainShare = scene.policy ? 0.17 : 0.24;
  const enlargement = agents > 1 ? 1.3 : 1;
  const share = isStyled ? 0.4 : plainShare * enlargement;
  return { share, offset: scene.policy ? 0.82 : 0.5 };
}

/** One dot per occupied cell, with a count if several agents share it. */
function drawAgents(
  surface: Surface,
  context: PanelContext,
  scene: GridScene,
  boxes: readonly Rect[],
  painter: ScenePainter,
): HitArea[] {
  const { data, palette } = context;
  const alive = data.aliveAt(context.time);
  const present = range(scene.places.length).filter((agent) => alive[agent] && boxes[scene.places[agent]]);
  return groups(present, (agent) => scene.places[agent]).map(([cell, agents]) => {
    const size = boxes[cell].width;
    const style = scene.agentStyles?.[agents[0]];
    const { share, offset } = placeDisc(scene, cell, style !== undefined, agents.length);
    const radius = Math.max(2, size * share);
    const [x, y] = [boxes[cell].x + size * offset, boxes[cell].y + size * offset];
    const isSelected = agents.includes(context.agent);
    const outline = { stroke: isSelected ? palette.ink : palette.paper, width: isSelected ? 2.5 : 1.5 };
    if (style)
      painter.drawDisc({ x, y }, radius, style, agents.length > 1 ? String(agents.length) : style.glyph);
    surface.path({ ...outline, fill: style ? undefined : palette.series[BLUE] }, (path) =>
      circle(path, x, y, radius),
    );
    if (!style && agents.length > 1 && radius >= 7)
      surface.text(String(agents.length), x, y, {
        fill: palette.paper,
        size: Math.min(15, 1.2 * radius),
        anchor: 'middle',
      });
    const name = agents.length > 1 ? formatCount(agents.length, 'agent') : data.agentName(agents[0]);
    return { rect: boxes[cell], agent: agents[0], describe: () => [name, ...describeCell(scene, cell)] };
  });
}

const countRows = ({ height, falls }: GridScene): number => height + (falls ? FALL_ROWS : 0);
const countColumns = ({ width, steps }: GridScene): number => width * (steps ? 1 + STEPS_SHARE : 1);
const measureTitles = ({ titles }: GridScene): number => (titles ? TITLES_HEIGHT : 0);

/** The distance from one cell to the next, including the gap. */
const measurePitch = (scene: GridScene, { width, height }: Size): number =>
  Math.min(
    MAX_CELL_SIZE,
    width / countColumns(scene),
    Math.max(1, height - measureTitles(scene)) / countRows(scene),
  );

/** The rectangle of the whole grid, centred under its titles, and that of each cell. */
function layOutGrid(scene: GridScene, rect: Rect): { grid: Rect; boxes: Rect[] } {
  const { width, height } = scene;
  const pitch = measurePitch(scene, rect);
  const size = pitch < 6 ? pitch : pitch - clamp(pitch / 20, 1, 3);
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

/** Plain agents have one entry. Styled ones have an entry for each style that the legend does not list yet. */
function listAgentLegend(
  palette: Palette,
  scene: GridScene,
  painter: ScenePainter,
  listed: readonly LegendItem[],
  occupiedCells: number,
): LegendItem[] {
  if (scene.agentStyles)
    return painter.legend
      .filter(({ label }) => !listed.some((item) => item.label === label))
      .map(({ label, colour }) => ({ label, colour, mark: 'symbol' }));
  const colour = palette.series[BLUE];
  const legend: LegendItem[] = [{ label: scene.agentLabel ?? 'Agent', mark: 'symbol', colour }];
  const placedAgents = scene.places.filter((cell) => cell >= 0).length;
  // Only without a policy are the dots large enough for their counts to need a key.
  if (!scene.policy && occupiedCells < placedAgents)
    legend.push({
      label: 'Number in the cell',
      mark: 'symbol',
      colour,
      secondColour: palette.paper,
      glyph: '2',
    });
  return legend;
}

function describeGrid(scene: GridScene, occupiedCells: number): string {
  const { width, height, titles = [], steps, policy, routes = [], warning } = scene;
  const headings = [...titles.map(({ text }) => text), steps?.title];
  const sentences = headings.filter(Boolean).map((heading) => `${heading}.`);
  sentences.push(`${width} by ${height} cells, ${occupiedCells} occupied.`);
  if (policy) sentences.push(`${policy.filter((action) => action >= 0).length} have a greedy action.`);
  if (routes.length > 0)
    sentences.push(`The first learned route has ${formatCount(routes[0].length - 1, 'step')}.`);
  if (warning) sentences.push(warning);
  return sentences.join(' ').trim();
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
  drawTitles(surface, palette, scene, scene.steps ? grid : { ...rect, y: grid.y }, titleFont);
  const painter = new ScenePainter(surface, palette);
  const agents = drawAgents(surface, context, scene, boxes, painter);
  legend.push(...listAgentLegend(palette, scene, painter, legend, agents.length));
  return {
    legend,
    description: describeGrid(scene, agents.length),
    areas: [
      ...boxes.map((box, cell) => ({
        rect: box,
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

export const gridPanel = (context: PanelContext, scene: GridScene): Panel => ({
  title: scene.label,
  isUntitled: scene.titles !== undefined,
  minHeight: measureTitles(scene) + Math.min(240, (isWide(scene) ? 40 : 28) * countRows(scene)),
  minWidth: isWide(scene) ? undefined : 20 * countColumns(scene),
  maxHeight: measureTitles(scene) + MAX_CELL_SIZE * countRows(scene),
  fill(room) {
    const pitch = measurePitch(scene, room);
    return { width: pitch * countColumns(scene), height: measureTitles(scene) + pitch * countRows(scene) };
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
