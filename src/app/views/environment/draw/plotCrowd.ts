/**
 * A crowd as a disc of dots or cells, which fills from the centre in rings. Under it, a bar of time has a segment
 * for each ring. Compared runs share the scale of time.
 */
import { max } from 'd3';
import type { PlotDisc, PlotScene } from '../../../../engine/contract/scene.ts';
import { formatCount, formatReading } from '../../../common/format.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { BLUE, mix, type Palette } from '../../drawing/draw/palette.ts';
import { circle, roundedRect } from '../../drawing/draw/shapes.ts';
import type { Rect, Surface } from '../../drawing/draw/surface.ts';
import { textColourOn } from '../../network/draw/encoding.ts';
import { discLayout } from '../../network/layout/layouts.ts';
import type { DrawnPanel, Panel, PanelContext } from './panel.ts';
import { counterparts, drawFittedText } from './scenePainter.ts';

const BAR_HEIGHT = 26;
const GAP = 6;
/** The room for the figure after the bar. */
const TIME_WIDTH = 44;
/** More dots are too slow to draw, so a larger crowd is a filled disc that a mesh cuts into cells. */
const MAX_DOTS = 300;
/** A dot's radius, in the units of `discLayout`. */
const DOT_RADIUS = 0.72;
/** In pixels. A finer mesh could not be seen, so a cell may stand for several agents. */
const MIN_CELL_SIZE = 3;
/** A disc's radius grows with this power of its agents. With equal dots, a small crowd could not be seen. */
const GROWTH = 0.12;

const dotPositions = discLayout(MAX_DOTS);

/** Earlier rings are paler. */
const colourRing = ({ paper, series }: Palette, index: number): string =>
  mix(paper, series[BLUE], Math.min(1, 0.46 + 0.18 * index));

const listRingEnds = ({ rings, time }: PlotDisc): number[] =>
  rings.map(
    ({ seconds }, index) => seconds ?? Math.min(time?.seconds ?? 0, (index + 1) * (time?.step ?? Infinity)),
  );

function drawAgents(surface: Surface, palette: Palette, { area, rings }: PlotDisc, box: Rect): void {
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const unit = box.width / 2 / (Math.sqrt(area) + DOT_RADIUS);
  const totals = [0, ...rings.map((ring) => ring.area), area];
  for (let ring = rings.length; ring >= 0; ring--) {
    const style = { fill: ring === rings.length ? palette.muted : colourRing(palette, ring) };
    if (area > MAX_DOTS)
      surface.path(style, (path) => circle(path, x, y, unit * Math.sqrt(totals[ring + 1])));
    else
      for (let dot = Math.ceil(totals[ring]); dot < totals[ring + 1]; dot++)
        surface.path(style, (path) =>
          circle(
            path,
            x + unit * dotPositions[2 * dot],
            y + unit * dotPositions[2 * dot + 1],
            DOT_RADIUS * unit,
          ),
        );
  }
  if (area > MAX_DOTS) drawMesh(surface, palette, box, unit * Math.sqrt(Math.PI));
}

function drawMesh(surface: Surface, { paper }: Palette, { x, y, width }: Rect, cellSize: number): void {
  // Whole pixels avoid a moiré pattern.
  for (let at = 0; at < width; at += Math.max(MIN_CELL_SIZE, Math.round(cellSize))) {
    const style = { fill: paper, opacity: 0.8 };
    surface.path(style, (path) => path.rect(Math.round(x) + at, y, 1, width));
    surface.path(style, (path) => path.rect(x, Math.round(y) + at, width, 1));
  }
}

function drawTime(
  surface: Surface,
  palette: Palette,
  disc: PlotDisc,
  box: Rect,
  longestSeconds: number,
): void {
  const ends = listRingEnds(disc);
  let { x } = box;
  for (const [index, seconds] of ends.entries()) {
    const right = box.x + ((box.width - TIME_WIDTH) * seconds) / longestSeconds;
    const segment = { ...box, x, width: Math.max(0, right - x - 1.5) };
    const fill = colourRing(palette, index);
    surface.path({ fill }, (path) => roundedRect(path, segment, Math.min(3, segment.width / 2)));
    drawFittedText(surface, disc.rings[index].text ?? '', segment, textColourOn(fill, palette), 13);
    x = right;
  }
  const style = { size: 14, bold: true, fill: palette.ink };
  writeWithin(
    surface,
    TIME_WIDTH,
    formatReading(ends.at(-1) ?? 0, 's'),
    x + GAP / 2,
    box.y + box.height / 2,
    style,
  );
}

function drawCrowd(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: PlotScene,
  disc: PlotDisc,
): DrawnPanel {
  const { palette } = context;
  const compared = counterparts(context, scene).flatMap(({ discs = [] }) => discs);
  const room = Math.max(1, rect.height - BAR_HEIGHT - 2 * GAP);
  const size = Math.min(rect.width, room) * (disc.area / (max(compared, ({ area }) => area) ?? 1)) ** GROWTH;
  const box = {
    x: rect.x + (rect.width - size) / 2,
    y: rect.y + (room - size) / 2,
    width: size,
    height: size,
  };
  drawAgents(surface, palette, disc, box);
  const bar = { ...rect, y: rect.y + room + GAP, height: BAR_HEIGHT };
  drawTime(surface, palette, disc, bar, max(compared, ({ time }) => time?.seconds) || 1);
  const steps = listRingEnds(disc).map(
    (seconds, index) =>
      `${formatCount(disc.rings[index].area, 'agent')} after ${formatReading(seconds, 's')}`,
  );
  return {
    areas: [{ rect, describe: () => [disc.label, ...steps] }],
    legend: [
      { label: 'Uninformed', mark: 'symbol', colour: palette.muted },
      { label: 'Informed', mark: 'symbol', colour: palette.series[BLUE] },
      { label: 'Time to reach this many', mark: 'box', colour: palette.series[BLUE] },
    ],
    description: `${disc.label}: ${steps.join(', ')}.`,
  };
}

export const crowdPanel = (context: PanelContext, scene: PlotScene, disc: PlotDisc): Panel => ({
  title: scene.label,
  minHeight: 3 * BAR_HEIGHT,
  maxHeight: 660,
  draw: (surface, rect) => drawCrowd(surface, rect, context, scene, disc),
  table: () => ({
    headers: ['Informed agents', 'Time (s)'],
    rows: listRingEnds(disc).map((seconds, index) => [disc.rings[index].area, seconds]),
  }),
});
