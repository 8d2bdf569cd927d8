/** A row of discs that fill from the centre. Compared runs share the scale of their areas. */
import { max } from 'd3';
import type { PlotDisc, PlotScene } from '../../../../engine/contract/scene.ts';
import { formatQuantity, formatReading } from '../../../common/format.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, mix, type Palette } from '../../drawing/draw/palette.ts';
import { circle } from '../../drawing/draw/shapes.ts';
import type { Point, Rect, Surface } from '../../drawing/draw/surface.ts';
import { textColourOn } from '../../network/draw/encoding.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext } from './panel.ts';
import { counterparts } from './scenePainter.ts';

const LABEL_HEIGHT = 22;
const GAP = 3;
const RING_FONT = { size: 12, bold: true };
/** Every other ring has this much of the full colour. */
const TINT = 0.78;
/** The room for the figure after a bar of time. */
const TIME_WIDTH = 44;

const colourRing = ({ paper, series }: Palette, index: number): string =>
  index % 2 === 0 ? series[BLUE] : mix(paper, series[BLUE], TINT);

const filledShare = ({ area, rings }: PlotDisc): number => (rings.at(-1)?.area ?? 0) / area;

const describeDisc = (disc: PlotDisc): string[] => [disc.label, `${Math.round(100 * filledShare(disc))}%`];

function drawRings(
  surface: Surface,
  palette: Palette,
  { rings }: PlotDisc,
  { x, y }: Point,
  radiusOf: (area: number) => number,
): void {
  for (let index = rings.length - 1; index >= 0; index--) {
    const { area, text } = rings[index];
    const [inner, outer] = [radiusOf(rings[index - 1]?.area ?? 0), radiusOf(area)];
    const fill = colourRing(palette, index);
    surface.path({ fill }, (path) => circle(path, x, y, outer));
    if (!text || outer - inner < RING_FONT.size) continue;
    const style = { ...RING_FONT, fill: textColourOn(fill, palette), anchor: 'middle' } as const;
    surface.text(text, x, y - (inner + outer) / 2, style);
  }
}

/** A bar for the time that a disc has taken, in one segment per ring. A time of `longest` seconds fills `box`. */
function drawTime(
  surface: Surface,
  palette: Palette,
  { seconds, step }: NonNullable<PlotDisc['time']>,
  box: Rect,
  longest: number,
): void {
  const toPixels = (time: number): number => ((box.width - TIME_WIDTH) * time) / longest;
  for (let ring = 0; ring * step < seconds; ring++) {
    const width = toPixels(Math.min(step, seconds - ring * step));
    surface.path({ fill: colourRing(palette, ring) }, (path) =>
      path.rect(box.x + toPixels(ring * step), box.y, width, box.height),
    );
  }
  const style = { size: 13, bold: true, fill: palette.ink };
  surface.text(
    formatReading(seconds, 's'),
    box.x + toPixels(seconds) + 2 * GAP,
    box.y + box.height / 2,
    style,
  );
}

function explainRings(palette: Palette, discs: readonly PlotDisc[]): LegendItem[] {
  const step = discs.at(0)?.time?.step;
  if (step === undefined) return [];
  const interval = formatQuantity(step, 's');
  const colour = colourRing(palette, 0);
  return [
    { label: `One ring: ${interval}, with the total reached`, mark: 'outline', colour },
    { label: `One stripe: ${interval}`, mark: 'box', colour },
  ];
}

function drawDiscs(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: PlotScene,
  discs: readonly PlotDisc[],
): DrawnPanel {
  const { palette } = context;
  const rows = counterparts(context, scene).map((one) => one.discs ?? []);
  const largest = max(rows.flat(), ({ area }) => area) ?? 1;
  const longest = max(rows.flat(), ({ time }) => time?.seconds) || 1;
  const width = rect.width / (max(rows, ({ length }) => length) || 1);
  const fullRadius = Math.max(1, Math.min(width, rect.height - LABEL_HEIGHT) / 2 - GAP);
  const radiusOf = (area: number): number => fullRadius * Math.sqrt(area / largest);
  const y = rect.y + (rect.height - LABEL_HEIGHT) / 2;
  const areas = discs.map((disc, index): HitArea => {
    const x = rect.x + rect.width / 2 + (index - (discs.length - 1) / 2) * width;
    const radius = radiusOf(disc.area);
    const stroke = disc.agent !== undefined && disc.agent === context.agent ? palette.ink : palette.muted;
    surface.path({ fill: palette.grid, stroke }, (path) => circle(path, x, y, radius));
    drawRings(surface, palette, disc, { x, y }, radiusOf);
    const style = { size: 13, fill: palette.ink, anchor: 'middle' } as const;
    const bar = { x: x - width / 2, y: y + fullRadius + 2 * GAP, width, height: LABEL_HEIGHT - GAP };
    if (disc.time) drawTime(surface, palette, disc.time, bar, longest);
    else writeWithin(surface, width - GAP, disc.label, x, y + radius + GAP + LABEL_HEIGHT / 2, style);
    return {
      rect: { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius },
      agent: disc.agent,
      describe: () => describeDisc(disc),
    };
  });
  return {
    areas,
    legend: explainRings(palette, discs),
    description: discs.map((disc) => `${describeDisc(disc).join(', ')}.`).join(' '),
  };
}

export const discsPanel = (context: PanelContext, scene: PlotScene, discs: readonly PlotDisc[]): Panel => ({
  title: scene.label,
  minHeight: 3 * LABEL_HEIGHT,
  maxHeight: LABEL_HEIGHT + 640 / Math.max(1, discs.length),
  draw: (surface, rect) => drawDiscs(surface, rect, context, scene, discs),
  table: () => ({
    headers: ['Disc', 'Ring', 'Filled', 'Total'],
    rows: discs.flatMap(({ label, area, rings }) =>
      rings.map((ring, index) => [label, index + 1, ring.area, area]),
    ),
  }),
});
