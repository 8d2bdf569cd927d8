/**
 * A crowd as the tree of who told whom, which grows outwards from the source as time passes. A ring marks each
 * milestone. Compared runs share the scale of time.
 */
import { max, pointRadial } from 'd3';
import { formatNumber } from '../../../../engine/contract/format.ts';
import type { PlotCrowd, PlotScene } from '../../../../engine/contract/scene.ts';
import { formatCount, formatReading } from '../../../common/format.ts';
import { haveSameBytes } from '../../../session/bytes.ts';
import { CanvasSurface } from '../../drawing/draw/canvasSurface.ts';
import { Memo } from '../../drawing/draw/memo.ts';
import { BLUE, outlineColour, type Palette } from '../../drawing/draw/palette.ts';
import { circle, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { agentArea, type DrawnPanel, type HitArea, type Panel, type PanelContext } from './panel.ts';
import { counterparts } from './scenePainter.ts';

/** The angle of the wedge above the source that is kept free for the milestones' labels. */
const WEDGE = 0.95;
const LABEL_HEIGHT = 15;
const MAX_HEIGHT = 660;
/** A narrower picture labels its outer ring without the size of the crowd. */
const MIN_DETAILED_WIDTH = 150;
/** Canvas takes more than linear time over one long path. */
const MARKS_PER_PATH = 32;
/** The first agents are drawn larger, so that the branching can be followed. */
const EARLY_AGENTS = 100;
/** Later agents are only the ends of their lines. */
const MAX_DOTS = 1000;

interface Dial {
  centre: Point;
  pixelsPerSecond: number;
}

const measureDot = ({ pixelsPerSecond }: Dial): number => clamp(0.38 * pixelsPerSecond, 1, 4);

/** Returns the place of each node. */
function drawTree(surface: Surface, palette: Palette, crowd: PlotCrowd, dial: Dial): Point[] {
  const { centre, pixelsPerSecond } = dial;
  const blue = palette.series[BLUE];
  const dotRadius = measureDot(dial);
  const points = Array.from(crowd.turns, (turn, node): Point => {
    const angle = WEDGE / 2 + turn * (2 * Math.PI - WEDGE);
    const [dx, dy] = pointRadial(angle, crowd.seconds[node] * pixelsPerSecond);
    return { x: centre.x + dx, y: centre.y + dy };
  });
  for (let first = 0; first < points.length; first += MARKS_PER_PATH) {
    const batch = points.slice(first, first + MARKS_PER_PATH);
    const weight = clamp((EARLY_AGENTS / (first + 1)) ** 0.3, 0.4, 1);
    surface.path({ stroke: blue, width: weight, opacity: 0.75 }, (path) => {
      for (const [i, { x, y }] of batch.entries()) {
        const parent = points[crowd.parents[first + i]];
        if (parent) segment(path, parent.x, parent.y, x, y);
      }
    });
    if (first >= MAX_DOTS) continue;
    surface.path({ fill: blue }, (path) => {
      for (const { x, y } of batch) circle(path, x, y, dotRadius * weight);
    });
  }
  surface.path({ fill: palette.ink }, (path) => circle(path, centre.x, centre.y, 4));
  return points;
}

/** By run. */
const layers = new WeakMap<object, { canvas: HTMLCanvasElement; crowd: PlotCrowd; points: Memo<Point[]> }>();

/** During playback, the thousands of lines are painted again only when they have changed. */
function drawCachedTree(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  crowd: PlotCrowd,
  dial: Dial,
): Point[] {
  const { data, palette, motion } = context;
  const { ratio } = surface;
  if (!motion || !ratio) return drawTree(surface, palette, crowd, dial);
  const layer = layers.get(data) ?? {
    canvas: document.createElement('canvas'),
    crowd,
    points: new Memo<Point[]>(),
  };
  layers.set(data, layer);
  const columns = ['parents', 'seconds', 'turns'] as const;
  if (columns.some((key) => !haveSameBytes(crowd[key], layer.crowd[key]))) layer.crowd = crowd;
  const { canvas } = layer;
  const size = { width: rect.x + rect.width, height: rect.y + rect.height };
  const points = layer.points.get([layer.crowd, palette, ratio, JSON.stringify([size, dial])], () =>
    drawTree(new CanvasSurface(canvas, size, ratio), palette, crowd, dial),
  );
  surface.image(canvas, { x: 0, y: 0, width: canvas.width / ratio, height: canvas.height / ratio });
  return points;
}

/** The areas of the agents that have a dot, are selected or are down. */
function listAreas(context: PanelContext, crowd: PlotCrowd, points: Point[], radius: number): HitArea[] {
  const alive = context.data.aliveAt(context.time);
  return points.flatMap(({ x, y }, node) => {
    const agent = crowd.ids?.[node];
    return node < MAX_DOTS || agent === context.agent || alive[agent ?? -1] === 0
      ? agentArea(context, agent, { x, y, radius })
      : [];
  });
}

/** From the outside in. A label that would touch the previous one, or the tree, is left out. */
function drawMilestones(
  surface: Surface,
  palette: Palette,
  { agents, milestones }: PlotCrowd,
  dial: Dial,
  width: number,
): void {
  const { x, y } = dial.centre;
  let labelledRadius = Infinity;
  for (const [index, { informed, seconds }] of milestones.toReversed().entries()) {
    const radius = seconds * dial.pixelsPerSecond;
    surface.path({ stroke: outlineColour(palette) }, (path) => circle(path, x, y, radius));
    const count = formatNumber(informed);
    const share = informed < agents ? `${count} of ${formatNumber(agents)}` : `All ${count}`;
    const text = `${index === 0 && width >= MIN_DETAILED_WIDTH ? share : count} know`;
    const style = { size: 13, bold: true, fill: palette.ink, anchor: 'middle' } as const;
    const fitsWedge = index === 0 || textWidth(text, style) < 2 * radius * Math.tan(WEDGE / 2);
    if (!fitsWedge || labelledRadius - radius < LABEL_HEIGHT) continue;
    labelledRadius = radius;
    surface.text(text, x, y - radius - LABEL_HEIGHT / 2, style);
  }
}

function drawCrowd(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: PlotScene,
  crowd: PlotCrowd,
): DrawnPanel {
  const { palette } = context;
  const longest = max(counterparts(context, scene), (other) => other.crowd?.milestones.at(-1)?.seconds) || 1;
  const dial = {
    centre: { x: rect.x + rect.width / 2, y: rect.y + (rect.height + LABEL_HEIGHT) / 2 },
    pixelsPerSecond: Math.max(1, Math.min(rect.width, rect.height - LABEL_HEIGHT) / 2 - 2) / longest,
  };
  drawMilestones(surface, palette, crowd, dial, rect.width);
  const points = drawCachedTree(surface, rect, context, crowd, dial);
  const agents = listAreas(context, crowd, points, measureDot(dial));
  const steps = crowd.milestones.map(
    ({ informed, seconds }) => `${formatCount(informed, 'agent')} after ${formatReading(seconds, 's')}`,
  );
  return {
    areas: [{ rect, describe: () => [scene.label, ...steps] }, ...agents],
    legend: [
      { label: 'Source', mark: 'symbol', colour: palette.ink },
      { label: 'Who told whom; further out is later', mark: 'line', colour: palette.series[BLUE] },
    ],
    description: `${scene.label}: ${steps.join(', ')}.`,
  };
}

export const crowdPanel = (context: PanelContext, scene: PlotScene, crowd: PlotCrowd): Panel => ({
  title: scene.label,
  minHeight: 80,
  maxHeight: MAX_HEIGHT,
  fill({ width, height }) {
    const diameter = Math.min(width, Math.min(height, MAX_HEIGHT) - LABEL_HEIGHT);
    return { width: diameter, height: diameter + LABEL_HEIGHT };
  },
  draw: (surface, rect) => drawCrowd(surface, rect, context, scene, crowd),
  table: () => ({
    headers: ['Informed agents', 'Time (s)'],
    rows: crowd.milestones.map(({ informed, seconds }) => [informed, seconds]),
  }),
});
