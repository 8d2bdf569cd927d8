/**
 * A row of discs that show progress: a disc's area is the whole amount, and rings fill it from the centre. Under each
 * disc stands its label. Above the row there may be a split: a bar that is
 * divided into equal parts, with a ribbon from each part to its disc. Compared runs share all scales.
 */
import { max, range } from 'd3';
import type { PlotDisc, PlotScene } from '../../../../engine/contract/scene.ts';
import { numberIfCut, writeWithin } from '../../drawing/draw/labels.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, GREEN, hueColours, mix, type Palette, resolveColour } from '../../drawing/draw/palette.ts';
import { circle, roundedRect } from '../../drawing/draw/shapes.ts';
import type { Point, Rect, Surface } from '../../drawing/draw/surface.ts';
import { textColourOn } from '../../network/draw/encoding.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext } from './panel.ts';
import { counterparts, drawFittedText } from './scenePainter.ts';

const LABEL_HEIGHT = 22;
const CONCLUSION_HEIGHT = 32;
const GAP = 3;
const LABEL_FONT = { size: 13, anchor: 'middle' } as const;
const RING_FONT = { size: 12, bold: true };
/** Every other ring has this much of the full colour. */
const TINT = 0.78;
/** The share of the height that a split takes, with its title and its ribbons. */
const SPLIT_SHARE = 0.48;
const SPLIT_FONT = { size: 16, bold: true };
const RIBBON_OPACITY = 0.22;
/** The width of a ribbon's lower end if it carries the whole bar, as a share of a column. */
const RIBBON_END_SHARE = 0.7;

type Split = NonNullable<PlotScene['split']>;

/** Each disc has a column. If a split has more parts than there are discs, one further column stands for the rest. */
interface Columns {
  discCount: number;
  width: number;
  centreOf: (column: number) => number;
}

const colourRing = ({ paper, series }: Palette, index: number): string =>
  index % 2 === 0 ? series[BLUE] : mix(paper, series[BLUE], TINT);

const filledShare = ({ area, rings }: PlotDisc): number => (rings.at(-1)?.area ?? 0) / area;

const describeDisc = (disc: PlotDisc): string[] => [disc.label, `${Math.round(100 * filledShare(disc))}%`];

function drawRings(
  surface: Surface,
  palette: Palette,
  { rings, status }: PlotDisc,
  { x, y }: Point,
  radiusOf: (area: number) => number,
): void {
  for (let index = rings.length - 1; index >= 0; index--) {
    const { area, text } = rings[index];
    const [inner, outer] = [radiusOf(rings[index - 1]?.area ?? 0), radiusOf(area)];
    const fill = status ? resolveColour(palette, hueColours[status.colour]) : colourRing(palette, index);
    surface.path({ fill }, (path) => circle(path, x, y, outer));
    if (!text || outer - inner < RING_FONT.size) continue;
    const style = { ...RING_FONT, fill: textColourOn(fill, palette), anchor: 'middle' } as const;
    surface.text(text, x, y - (inner + outer) / 2, style);
  }
}

/** A band from the lower edge of `part` that narrows to `endWidth` at `end`. */
function drawRibbon(surface: Surface, fill: string, part: Rect, end: Point, endWidth: number): void {
  const top = part.y + part.height;
  surface.path({ fill, opacity: RIBBON_OPACITY }, (path) => {
    path.moveTo(part.x, top);
    path.lineTo(part.x + part.width, top);
    path.lineTo(end.x + endWidth / 2, end.y);
    path.lineTo(end.x - endWidth / 2, end.y);
  });
}

/** The title, the bar and a ribbon from each part to its column. The part of the first disc has the full colour. */
function drawSplit(
  surface: Surface,
  palette: Palette,
  { title, parts }: Split,
  box: Rect,
  columns: Columns,
): void {
  const green = palette.series[GREEN];
  const pitch = box.width / parts;
  const height = 0.4 * (box.height - LABEL_HEIGHT);
  const endWidth = (RIBBON_END_SHARE * columns.width) / parts;
  const titleStyle = { ...SPLIT_FONT, fill: green };
  writeWithin(surface, box.width, title, box.x, box.y + LABEL_HEIGHT / 2 - 1, titleStyle);
  for (const index of range(parts)) {
    const width = Math.max(pitch - GAP, pitch / 2);
    const part = { x: box.x + index * pitch, y: box.y + LABEL_HEIGHT, width, height };
    const end = { x: columns.centreOf(Math.min(index, columns.discCount)), y: box.y + box.height };
    const fill = index === 0 ? green : mix(palette.paper, green, 0.4);
    drawRibbon(surface, green, part, end, endWidth);
    surface.path({ fill }, (path) => roundedRect(path, part, Math.min(GAP, width / 2)));
    if (parts > 1) drawFittedText(surface, `1/${parts}`, part, textColourOn(fill, palette));
  }
}

const countPartsWithoutDisc = ({ discs = [], split }: PlotScene): number =>
  Math.max(0, (split?.parts ?? 0) - discs.length);

const countColumns = (scene: PlotScene): number =>
  (scene.discs?.length ?? 0) + (scene.split?.lastRecipient || countPartsWithoutDisc(scene) > 0 ? 1 : 0);

interface DiscLayout {
  columns: Columns;
  /** Of the discs' centres. */
  y: number;
  /** Of the largest disc in any compared run. */
  fullRadius: number;
  radiusOf: (area: number) => number;
}

function layOutDiscs(rect: Rect, context: PanelContext, scene: PlotScene, discCount: number): DiscLayout {
  const compared = counterparts(context, scene);
  const allDiscs = compared.flatMap(({ discs = [] }) => discs);
  const largestArea = max(allDiscs, ({ area }) => area) ?? 1;
  const mostColumns = max(compared, countColumns) || 1;
  const width = rect.width / mostColumns;
  // Discs are centred, but under a split those of all compared runs start at the bar's left end.
  const columnCount = scene.split ? mostColumns : discCount;
  const centreOf = (column: number): number =>
    rect.x + rect.width / 2 + (column - (columnCount - 1) / 2) * width;
  const splitHeight = scene.split ? SPLIT_SHARE * rect.height : 0;
  const rowHeight = rect.height - splitHeight - LABEL_HEIGHT - (scene.split ? CONCLUSION_HEIGHT : 0);
  const fullRadius = Math.max(1, Math.min(width, rowHeight) / 2 - GAP);
  return {
    columns: { discCount, width, centreOf },
    y: rect.y + splitHeight + rowHeight / 2,
    fullRadius,
    radiusOf: (area) => fullRadius * Math.sqrt(area / largestArea),
  };
}

function drawConclusion(surface: Surface, palette: Palette, { conclusion }: Split, rect: Rect): void {
  if (!conclusion) return;
  const style = { ...SPLIT_FONT, fill: resolveColour(palette, hueColours[conclusion.colour]) };
  writeWithin(
    surface,
    rect.width,
    conclusion.text,
    rect.x,
    rect.y + rect.height - CONCLUSION_HEIGHT / 2,
    style,
  );
}

/** The column for a split's parts without a disc: their number, or a dot for a named recipient, with its legend entry. */
function drawOtherRecipients(
  surface: Surface,
  { ink }: Palette,
  scene: PlotScene,
  { columns, y, fullRadius }: DiscLayout,
): LegendItem[] {
  const count = countPartsWithoutDisc(scene);
  const x = columns.centreOf(columns.discCount);
  const label = scene.split?.lastRecipient;
  if (count <= 1 && label) {
    surface.path({ fill: ink }, (path) => circle(path, x, y, fullRadius / 2));
    return [{ label, mark: 'symbol', colour: ink }];
  }
  if (count > 0) writeWithin(surface, columns.width, `+${count}`, x, y, { ...LABEL_FONT, fill: ink });
  return [];
}

function drawDiscs(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: PlotScene,
  discs: readonly PlotDisc[],
): DrawnPanel {
  const { palette } = context;
  const layout = layOutDiscs(rect, context, scene, discs.length);
  const { columns, y, fullRadius, radiusOf } = layout;
  const { width, centreOf } = columns;
  const style = { ...LABEL_FONT, fill: palette.ink };
  if (scene.split) {
    const box = { ...rect, height: y - fullRadius - GAP - rect.y };
    drawSplit(surface, palette, scene.split, box, columns);
    drawConclusion(surface, palette, scene.split, rect);
  }
  const areas = discs.map((disc, index): HitArea => {
    const x = centreOf(index);
    const radius = radiusOf(disc.area);
    const stroke = disc.agent !== undefined && disc.agent === context.agent ? palette.ink : palette.muted;
    surface.path({ fill: palette.grid, stroke }, (path) => circle(path, x, y, radius));
    drawRings(surface, palette, disc, { x, y }, radiusOf);
    writeWithin(
      surface,
      width - GAP,
      disc.status?.text ?? numberIfCut(disc.label, width - GAP),
      x,
      y + radius + GAP + LABEL_HEIGHT / 2,
      style,
    );
    return {
      rect: { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius },
      agent: disc.agent,
      describe: () => describeDisc(disc),
    };
  });
  const description = discs.map((disc) => `${describeDisc(disc).join(', ')}.`).join(' ');
  if (!scene.split) return { areas, legend: [], description };
  // The split's title stands where the heading would, so the legend says what the discs show.
  const legend: LegendItem[] = [
    { label: scene.label, mark: 'sizes', colour: palette.soft },
    ...drawOtherRecipients(surface, palette, scene, layout),
  ];
  const { title, conclusion } = scene.split;
  return { areas, legend, description: [title, conclusion?.text, description].filter(Boolean).join('. ') };
}

export const discsPanel = (context: PanelContext, scene: PlotScene, discs: readonly PlotDisc[]): Panel => ({
  title: scene.label,
  minHeight: (scene.split ? 8 : 3) * LABEL_HEIGHT,
  maxHeight: (scene.split ? 8 : 1) * LABEL_HEIGHT + 640 / Math.max(1, discs.length),
  draw: (surface, rect) => drawDiscs(surface, rect, context, scene, discs),
  table: () => ({
    headers: ['Disc', 'Ring', 'Filled', 'Total'],
    rows: discs.flatMap(({ label, area, rings }) =>
      rings.map((ring, index) => [label, index + 1, ring.area, area]),
    ),
  }),
});
