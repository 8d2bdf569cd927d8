/** Draws a module's plot scene: coloured regions, axes, lines, points and text labels, in that order. */
import { max } from 'd3';
import type { PlotAxis, PlotPoint, PlotScene } from '../../../../engine/contract/scene.ts';
import { formatQuantity, labelWithUnit } from '../../../common/format.ts';
import { layOutTicks, type Ticks } from '../../charts/draw/axis.ts';
import { textBox, writeWithin } from '../../drawing/draw/labels.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { hueColours, mix, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { circle, cross, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import {
  clamp,
  FONT_SIZE,
  overlaps,
  padRect,
  type Point,
  type Rect,
  type Size,
  type Surface,
  type TextStyle,
  TICK_PADDING,
} from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import type { DataTable } from '../../export/draw/figure.ts';
import { CORNER_WIDTH } from './heading.ts';
import { measureShifts, shiftOf, type Shifts } from './live/plotMotion.ts';
import { drawFlow } from './live/traffic.ts';
import {
  boxAround,
  type DrawnPanel,
  type HitArea,
  isCompared,
  type Panel,
  type PanelContext,
} from './panel.ts';
import { drawLine } from './plotLines.ts';
import { shareAxes } from './plotSharedAxes.ts';
import { MARGIN, measureRadius, measureRoom, type PlotLayout } from './plotSizes.ts';
import { stacksPanel } from './plotStacks.ts';
import { counterparts, countStyles, ScenePainter } from './scenePainter.ts';

const Y_TITLE_HEIGHT = 24;
const X_AXIS_HEIGHT = 38;
/** The least left margin of a plot with axes, so that stacked plots line up. */
const TICKS_WIDTH = 38;
const MIN_PLOT_HEIGHT = 96;
const MIN_PLOT_WIDTH = 150;
const MAX_HEIGHT = 640;
/** The least and the greatest height of a plot that shares its x-axis with others. */
const ROW_HEIGHTS = [48, 130];
const RING_SCALE = 1.3;
const NOTE_OFFSET = 17;
const LANDMARK_GAP = 1.5;
/** The vertical steps that a landmark may take, in order of preference. */
const NUDGES = [0, 2, -2, 4, -4, 6, -6, 8, -8];
/** With more points, the description counts them by style. */
const MAX_DESCRIBED_POINTS = 12;

function layOutAxis(axis: PlotAxis, pixels: [number, number], side: 'x' | 'y'): Ticks {
  const { label = '', range: domain, categories, isInteger: integer = false } = axis;
  const named = categories && { ticks: [...categories.keys()], format: (at: number) => categories[at] };
  // An axis without a label is not drawn.
  const ticks = label ? named : { ticks: [] };
  return layOutTicks({ label, title: label, domain, factor: 1, integer, ...ticks }, pixels, side);
}

const measureTop = ({ y }: PlotScene): number => (y.label ? Y_TITLE_HEIGHT : MARGIN);
const measureLeft = ({ x, y }: PlotScene): number => (x.label || y.label ? TICKS_WIDTH : MARGIN);
/** The height that the margins and axis titles take. */
const measureFrameHeight = (scene: PlotScene): number =>
  measureTop(scene) + (scene.x.label ? X_AXIS_HEIGHT : MARGIN);

/** The size of the area within the axes. */
function fitShape({ aspect }: PlotScene, room: Size): Size {
  if (!aspect) return room;
  const width = Math.min(room.width, room.height * aspect);
  return { width, height: width / aspect };
}

/** The part of `room` that the plot covers. Tick labels are not measured, so that the layout does not change with them. */
function measureFill(scene: PlotScene, room: Size): Size {
  const [sides, frame] = [MARGIN + measureLeft(scene), measureFrameHeight(scene)];
  const inner = { width: room.width - sides, height: Math.min(room.height, MAX_HEIGHT) - frame };
  const { width, height } = fitShape(scene, inner);
  return { width: width + sides, height: height + frame };
}

function layOut(scene: PlotScene, rect: Rect): PlotLayout {
  const top = measureTop(scene);
  const fullHeight = Math.max(1, rect.height - measureFrameHeight(scene));
  const { labels } = layOutAxis(scene.y, [fullHeight, 0], 'y');
  const ticksWidth = scene.y.label ? (max(labels, (label) => textWidth(label)) ?? 0) + TICK_PADDING + 2 : 0;
  const left = Math.max(measureLeft(scene), ticksWidth);
  const fullWidth = Math.max(1, rect.width - left - MARGIN);
  const { width, height } = fitShape(scene, { width: fullWidth, height: fullHeight });
  const plot = { x: rect.x + left + (fullWidth - width) / 2, y: rect.y + top, width, height };
  return {
    plot,
    x: layOutAxis(scene.x, [plot.x, plot.x + width], 'x'),
    y: layOutAxis(scene.y, [plot.y + height, plot.y], 'y'),
  };
}

const titleOf = ({ label = '', unit = '' }: PlotAxis): string => labelWithUnit(label, unit);

function drawAxes(
  surface: Surface,
  rect: Rect,
  palette: Palette,
  scene: PlotScene,
  layout: PlotLayout,
): void {
  const { plot, y } = layout;
  const [right, bottom] = [plot.x + plot.width, plot.y + plot.height];
  const fill = palette.soft;
  if (scene.y.label) {
    surface.path({ stroke: palette.grid }, (path) => {
      for (const value of y.values) segment(path, plot.x, y.scale(value), right, y.scale(value));
    });
    const title = titleOf(scene.y);
    const left = clamp(rect.x + rect.width - textWidth(title), rect.x, Math.max(rect.x, plot.x - 30));
    writeWithin(surface, rect.width, title, left, rect.y + 7, { fill });
  }
  if (!scene.x.label) return;
  surface.path({ stroke: palette.muted }, (path) => segment(path, plot.x, bottom, right, bottom));
  writeWithin(surface, right - rect.x, titleOf(scene.x), right, bottom + 29, { fill, anchor: 'end' });
}

/** A tick goes without its label if that would lie under one of the `marks`. */
function drawTicks(
  surface: Surface,
  { soft: colour }: Palette,
  scene: PlotScene,
  { plot, x, y }: PlotLayout,
  marks: readonly Rect[],
): void {
  const bottom = plot.y + plot.height + 2;
  const listClear = (
    { labels, values, scale }: Ticks,
    boxAt: (label: string, at: number) => Rect,
  ): string[] =>
    labels.map((label, i) =>
      marks.some((mark) => overlaps(mark, boxAt(label, scale(values[i])))) ? '' : label,
    );
  if (scene.y.label) {
    const style = { fill: colour, anchor: 'end' } as const;
    const labels = listClear(y, (label, at) => textBox(label, plot.x - TICK_PADDING, at, style));
    surface.axis({ ...y, labels, side: 'left', position: plot.x, colour });
  }
  if (scene.x.label) {
    const style = { fill: colour, anchor: 'middle' } as const;
    const labels = listClear(x, (label, at) =>
      textBox(label, at, bottom + TICK_PADDING + FONT_SIZE / 2, style),
    );
    surface.axis({ ...x, labels, side: 'bottom', position: bottom, colour });
  }
}

/** Tints the background. The regions are a grid of cells from the bottom left, each with the index of its style. */
function drawRegions(surface: Surface, palette: Palette, { regions }: PlotScene, plot: Rect): void {
  if (!regions) return;
  const { columns, cells, styles } = regions;
  const [width, height] = [plot.width / columns, (plot.height * columns) / cells.length];
  styles.forEach(({ colour }, index) => {
    surface.path({ fill: resolveColour(palette, hueColours[colour]), opacity: 0.18 }, (path) => {
      cells.forEach((style, cell) => {
        const top = plot.y + plot.height - (Math.floor(cell / columns) + 1) * height;
        if (style === index) path.rect(plot.x + (cell % columns) * width, top, width, height);
      });
    });
  });
}

function describePoint(
  { x, y, intervalLabel }: PlotScene,
  { name, note, at, interval }: PlotPoint,
): string[] {
  const place = [x, y].flatMap(({ label, unit, categories }, axis) =>
    label && !categories && !note ? `${label}: ${formatQuantity(at[axis], unit)}` : [],
  );
  const ends = interval?.map((end) => formatQuantity(end, y.unit)).join(' to ');
  return [note ? `${name}, ${note}` : name, ...place, ...(ends ? [`${intervalLabel}: ${ends}`] : [])];
}

/** The pixel row of a value, kept within the plot. */
const toPixelY = ({ plot, y }: PlotLayout, value: number): number =>
  clamp(y.scale(value), plot.y, plot.y + plot.height);

const placePoint = (layout: PlotLayout, { at }: PlotPoint): Point => ({
  x: clamp(layout.x.scale(at[0]), layout.plot.x, layout.plot.x + layout.plot.width),
  y: toPixelY(layout, at[1]),
});

/** Draws a point as a rectangle, and returns the rectangle. */
function drawTilePoint(painter: ScenePainter, point: PlotPoint, centre: Point, layout: PlotLayout): Rect {
  const { width, height } = measureRoom(point, layout);
  const rect = { x: centre.x - width / 2, y: centre.y - height / 2, width, height };
  if (point.note) painter.drawNotedTile(rect, point.style, point.note, point.text);
  else painter.drawTile(rect, point.style, point.text);
  return rect;
}

/** Draws a ring around a point's disc, and returns its entry in the legend. */
function drawRing(
  surface: Surface,
  palette: Palette,
  ring: NonNullable<PlotPoint['ring']>,
  centre: Point,
  radius: number,
): LegendItem {
  const colour = resolveColour(palette, hueColours[ring.colour]);
  surface.path({ stroke: colour, width: clamp(radius / 5, 1, 3) }, (path) =>
    circle(path, centre.x, centre.y, RING_SCALE * radius),
  );
  return { label: ring.label, mark: 'outline', colour };
}

function drawIcon(surface: Surface, palette: Palette, icon: PlotPoint['icon'], box: Rect): void {
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const radius = Math.min(box.width, box.height) / 2;
  const width = Math.max(1.25, radius / 7);
  const stroke = resolveColour(palette, hueColours.wrong);
  if (icon === 'cross') {
    surface.path({ stroke, width: 1.5 * width }, (path) => cross(path, x, y, 0.85 * radius));
  } else if (icon === 'lock') {
    const body = { x: x - 0.45 * radius, y: y - 0.15 * radius, width: 0.9 * radius, height: 0.65 * radius };
    surface.path({ stroke: palette.paper, width }, (path) =>
      circle(path, x, y - 0.25 * radius, 0.27 * radius),
    );
    surface.path({ fill: palette.paper }, (path) => roundedRect(path, body, radius / 10));
  }
}

function drawPoints(
  surface: Surface,
  palette: Palette,
  scene: PlotScene,
  layout: PlotLayout,
  shifts: Shifts,
): Pick<DrawnPanel, 'areas' | 'legend'> {
  const painter = new ScenePainter(surface, palette);
  const rings = new Map<string, LegendItem>();
  const areas = scene.points.map((point): HitArea => {
    const { agent, size = 'medium' } = point;
    const place = placePoint(layout, point);
    const describe = (): string[] => describePoint(scene, point);
    if (size === 'tile')
      return { rect: drawTilePoint(painter, point, place, layout), agent, shape: 'box', describe };

    const shift = shiftOf(shifts, point);
    const centre = { x: place.x + shift.x, y: place.y + shift.y };
    const radius = measureRadius(point, size, layout);
    if (point.interval) {
      const [low, high] = point.interval.map((end) => toPixelY(layout, end));
      surface.path({ fill: palette.soft, opacity: 0.3 }, (path) =>
        path.rect(centre.x - radius / 2, high, radius, low - high),
      );
    }
    painter.drawDisc(centre, radius, point.style, point.text);
    if (point.ring) rings.set(point.ring.label, drawRing(surface, palette, point.ring, centre, radius));
    return {
      rect: boxAround({ x: centre.x, y: centre.y, radius }),
      agent,
      shape: agent === undefined ? undefined : 'disc',
      describe,
    };
  });
  for (const [index, { icon }] of scene.points.entries())
    if (icon) drawIcon(surface, palette, icon, areas[index].rect);
  rings.delete('');
  const legend = [...painter.discLegend, ...rings.values()];
  if (scene.intervalLabel)
    legend.push({ label: scene.intervalLabel, mark: 'box', colour: mix(palette.paper, palette.soft, 0.3) });
  return { areas, legend };
}

const isClear = (box: Rect, taken: readonly Rect[]): boolean =>
  !taken.some((other) => overlaps(padRect(box, LANDMARK_GAP), other));

/** Beside other runs, minor texts are left to the tooltips. */
function calmPoints(context: PanelContext, scene: PlotScene): PlotScene {
  if (!scene.hasMinorTexts || !isCompared(context)) return scene;
  const points = scene.points.map((point) =>
    point.agent !== undefined ? { ...point, text: undefined } : point,
  );
  return { ...scene, points };
}

type Landmarks = NonNullable<PlotScene['landmarks']>;

/** Of runs in one column, only the lowest has the plain labels that all share, as it has their axis. */
function listOwnLandmarks(context: PanelContext, scene: PlotScene): Landmarks {
  const { landmarks = [] } = scene;
  if (!context.neighbours?.below) return landmarks;
  const isShared = (text: string): boolean =>
    counterparts(context, scene).every((other) => other.landmarks?.some((one) => one.text === text));
  return landmarks.filter(({ text, note, colour, isLarge }) => note || colour || isLarge || !isShared(text));
}

/**
 * Landmarks are texts at fixed places in the plot, each with an optional note under it. A text steps aside from the
 * `marks` next to it, and from the export button in the `corner`. A note that would touch a mark or a text is left out.
 * Returns the texts' boxes.
 */
function drawLandmarks(
  surface: Surface,
  palette: Palette,
  landmarks: Landmarks,
  { plot, x, y }: PlotLayout,
  marks: readonly Rect[],
  corner: Rect,
): Rect[] {
  const largeSize = clamp(Math.floor(plot.width / 25), FONT_SIZE, 18);
  const font = { fill: palette.ink, halo: palette.paper } as const;
  const taken = [...marks];
  const placed = landmarks.map((landmark) => {
    const { at, text, note, colour, isLarge } = landmark;
    const anchor: TextStyle['anchor'] = landmark.anchor ?? 'middle';
    const wanted = y.scale(at[1]);
    const isInCorner = anchor === 'end' && wanted < corner.y + corner.height;
    const left = isInCorner ? Math.min(x.scale(at[0]), corner.x) : x.scale(at[0]);
    const plainSize = note ? FONT_SIZE + 2 : FONT_SIZE;
    const style: TextStyle = {
      ...font,
      anchor,
      ...(colour && { fill: resolveColour(palette, hueColours[colour]), bold: true }),
      size: isLarge ? largeSize : plainSize,
    };
    const boxAt = (top: number): Rect => textBox(text, left, top, style);
    const top = wanted + (NUDGES.find((nudge) => isClear(boxAt(wanted + nudge), taken)) ?? 0);
    surface.text(text, left, top, style);
    taken.push(boxAt(top));
    return { note, left, top: top + NOTE_OFFSET, style: { ...font, anchor } satisfies TextStyle };
  });
  for (const { note, left, top, style } of placed) {
    if (!note) continue;
    if (isClear(textBox(note, left, top, style), taken)) surface.text(note, left, top, style);
    else surface.omit?.(note);
  }
  return taken.slice(marks.length);
}

function describePlot(scene: PlotScene): string {
  const { points, landmarks = [] } = scene;
  const counts = points.length > MAX_DESCRIBED_POINTS && countStyles(points.map(({ style }) => style));
  const sentences = [
    ...landmarks
      .filter(({ note, isLarge }) => note !== undefined || isLarge)
      .map(({ text, note }) => (note ? `${text}: ${note}` : text)),
    ...(counts ? [counts] : points.map((point) => describePoint(scene, point).join(', '))),
  ];
  return Array.from(new Set(sentences), (sentence) => `${sentence}.`).join(' ');
}

function drawPlot(surface: Surface, rect: Rect, context: PanelContext, scene: PlotScene): DrawnPanel {
  const { palette } = context;
  const layout = layOut(scene, rect);
  const { plot } = layout;
  const shifts = measureShifts(scene, (point) => placePoint(layout, point), context.motion);
  const lineLegend = new Map<string, LegendItem>();
  drawRegions(surface, palette, scene, plot);
  drawAxes(surface, rect, palette, scene, layout);
  surface.clip({ x: plot.x - 2, y: plot.y - 2, width: plot.width + 4, height: plot.height + 4 }, () => {
    for (const line of scene.lines)
      lineLegend.set(line.style.label, drawLine(surface, palette, scene, line, layout, shifts));
  });
  for (const flow of scene.flows ?? []) {
    const item = drawFlow(surface, context, flow, layout);
    lineLegend.set(item.label, item);
  }
  lineLegend.delete('');
  const { areas, legend } = drawPoints(surface, palette, calmPoints(context, scene), layout, shifts);
  const marks = areas.map((area) => area.rect);
  drawTicks(surface, palette, scene, layout, marks);
  const corner = {
    x: rect.x + rect.width - CORNER_WIDTH,
    y: rect.y,
    width: CORNER_WIDTH,
    height: CORNER_WIDTH,
  };
  const labels = drawLandmarks(surface, palette, listOwnLandmarks(context, scene), layout, marks, corner);
  return {
    areas,
    labels,
    legend: scene.hidesLegend ? [] : [...legend, ...lineLegend.values()],
    description: describePlot(scene),
  };
}

function tabulate({ data, x, y, points }: PlotScene): DataTable {
  if (!data)
    return {
      headers: ['Name', titleOf(x) || 'x', titleOf(y) || 'y', 'Low', 'High'],
      rows: points.map(({ name, at, interval = ['', ''] }) => [
        name,
        x.categories?.[at[0]] ?? at[0],
        y.categories?.[at[1]] ?? at[1],
        ...interval,
      ]),
    };
  const headers = [...new Set(data.flatMap((row) => Object.keys(row)))];
  return { headers, rows: data.map((row) => headers.map((header) => row[header] ?? '')) };
}

const planePanel = (context: PanelContext, scene: PlotScene): Panel => ({
  title: scene.label,
  minHeight:
    measureFrameHeight(scene) + Math.max(MIN_PLOT_HEIGHT, MIN_PLOT_WIDTH / (scene.aspect ?? Infinity)),
  maxHeight: MAX_HEIGHT,
  minWidth: scene.minWidth ?? 270,
  fill: (room) => measureFill(scene, room),
  draw: (surface, rect) => drawPlot(surface, rect, context, scene),
  table: () => tabulate(scene),
});

/** A low picture makes compared runs stand in rows, where lengths along a shared x-axis can be compared. */
function lower(panel: Panel, scene: PlotScene): Panel {
  const [minHeight, maxHeight] = ROW_HEIGHTS.map((height) => measureFrameHeight(scene) + height);
  return { ...panel, minHeight, maxHeight, fill: undefined };
}

/** Points, lines and regions in a plane, or piles of agents if the scene has `stacks`. */
export function plotPanel(context: PanelContext, scene: PlotScene): Panel {
  if (scene.stacks) return stacksPanel(context, scene, scene.stacks);
  const panel = planePanel(context, shareAxes(context, scene));
  return scene.x.isShared && isCompared(context) ? lower(panel, scene) : panel;
}
