/**
 * A panel with one row for each queue. Each waiting item is a disc, placed along an axis such as its age. Dashed lines
 * mark values on that axis: the scene's limit crosses several rows, and a queue's target only its own.
 */
import { max, range, sort } from 'd3';
import type { Queue, QueueItem, QueuesScene } from '../../../../engine/contract/scene.ts';
import { drawXAxis } from '../../charts/draw/draw.ts';
import { X_AXIS_HEIGHT } from '../../charts/draw/layout.ts';
import { BLUE } from '../../drawing/draw/palette.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { circle, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth, wrapText } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatNumber, formatQuantity, labelWithUnit } from '../../../common/format.ts';
import { timeTicks } from '../../timeline/lanes.ts';
import {
  agentArea,
  boxAround,
  type DrawnPanel,
  type HitArea,
  type Panel,
  type PanelContext,
} from './panel.ts';
import { counterparts, countStyles, ScenePainter } from './scenePainter.ts';

type Axis = NonNullable<QueuesScene['axis']>;

const MIN_ROW_HEIGHT = 18;
const MAX_ROW_HEIGHT = 220;
const TWO_LINE_HEIGHT = 44;
const MIN_INLINE_WIDTH = 300;
const LINE_HEIGHT = 16;
/** The room for a queue's note, such as "12 waiting". It is fixed, so that the plot does not move with the text. */
const NOTE_WIDTH = { underName: 84, atEnd: 112 };
/** The shares of the panel's width that names and notes may take. */
const MAX_NAME_SHARE = 0.28;
const MAX_NOTE_SHARE = 0.3;
const MIN_RADIUS = 2.5;
const MAX_RADIUS = 44;
const PLAIN_RADIUS = 8;
const RING_GAP = 4;
const SERVERS_SHARE = 0.22;
const SERVERS_GAP = 6;
const MIN_SERVER_PLACES = 5;
const LIMIT_DASH = [4, 3];
/** Multiples of the golden ratio spread consecutive ids evenly over the height of a row. */
const GOLDEN_RATIO = 0.618033988749895;
const NAME_FONT = { size: 13 };
const NOTE_FONT = { size: 13, bold: true };

/** A fixed height within its row, from 0 to 1, for an item that states none. */
const scatter = ({ id }: QueueItem): number => (id * GOLDEN_RATIO) % 1;

const itemsOf = ({ queues }: QueuesScene): QueueItem[] => queues.flatMap(({ items = [] }) => items);
const noteOf = ({ note, length }: Queue): string => note ?? `${formatNumber(length)} waiting`;

function describeItem({ size }: QueuesScene, axis: Axis, item: QueueItem): string[] {
  return [
    item.name,
    item.style.label,
    item.mark ?? '',
    `${axis.label}: ${formatQuantity(item.at, axis.unit)}`,
    size && item.size !== undefined ? `${size.label}: ${formatQuantity(item.size, size.unit)}` : '',
  ].filter(Boolean);
}

function describeQueue(queue: Queue, axis: Axis): string {
  const { name, busy, items = [] } = queue;
  const furthest = max(items, ({ at }) => at);
  const parts = [
    name,
    noteOf(queue),
    busy !== undefined && `${busy} in service`,
    countStyles(items.map(({ style }) => style)),
    furthest !== undefined && `${axis.label}: up to ${formatQuantity(furthest, axis.unit)}`,
  ];
  return `${parts.filter(Boolean).join('. ')}.`;
}

/** Where the name and note of a queue go: both left of its row, at either end, or in a line above it. */
type LabelPlacement = 'left' | 'ends' | 'above';

interface QueueLayout {
  placement: LabelPlacement;
  plot: Rect;
  /** The queues that fit. */
  rows: { queue: Queue; row: Rect }[];
}

function layOut({ queues: all, limit, serverLabel }: QueuesScene, rect: Rect): QueueLayout {
  const top = limit || serverLabel ? LINE_HEIGHT : 0;
  const height = rect.height - top - X_AXIS_HEIGHT;
  const queues = all.slice(0, Math.max(1, Math.floor(height / MIN_ROW_HEIGHT)));
  const pitch = clamp(height / queues.length, 1, MAX_ROW_HEIGHT);
  const isNarrow = rect.width < MIN_INLINE_WIDTH && pitch >= LINE_HEIGHT + MIN_ROW_HEIGHT;
  const widePlacement = pitch >= TWO_LINE_HEIGHT || serverLabel ? 'left' : 'ends';
  const placement = isNarrow ? 'above' : widePlacement;
  const maxNameWidth = MAX_NAME_SHARE * rect.width;
  const nameWidth = Math.min(maxNameWidth, max(queues, ({ name }) => textWidth(name, NAME_FONT)) ?? 0);
  const leftLabelWidth = Math.max(nameWidth, Math.min(maxNameWidth, NOTE_WIDTH.underName));
  const rightLabelWidth = Math.min(MAX_NOTE_SHARE * rect.width, NOTE_WIDTH.atEnd);
  const margins = {
    left: { left: leftLabelWidth + 8, right: 10, top: 0, bottom: 5 },
    ends: { left: nameWidth + 8, right: rightLabelWidth, top: 0, bottom: 2 },
    above: { left: 0, right: 6, top: LINE_HEIGHT, bottom: 2 },
  }[placement];
  const plot = {
    x: rect.x + margins.left,
    y: rect.y + top,
    width: Math.max(1, rect.width - margins.left - margins.right),
    height: pitch * queues.length,
  };
  const rowHeight = Math.max(1, pitch - margins.top - margins.bottom);
  const rows = queues.map((queue, index) => ({
    queue,
    row: { ...plot, y: plot.y + index * pitch + margins.top, height: rowHeight },
  }));
  return { placement, plot, rows };
}

/** Writes a queue's name in a box, and its note under it if the box is high enough. */
function drawLeftLabel(surface: Surface, queue: Queue, box: Rect, fill: string): void {
  const middle = box.y + box.height / 2;
  if (box.height < 2 * LINE_HEIGHT) {
    writeWithin(surface, box.width, queue.name, box.x, middle, { ...NAME_FONT, fill });
    return;
  }
  const lines = [
    ...wrapText(queue.name, box.width, NAME_FONT).map((text) => ({ text, font: NAME_FONT })),
    ...wrapText(noteOf(queue), box.width, NOTE_FONT).map((text) => ({ text, font: NOTE_FONT })),
  ].slice(0, Math.floor(box.height / LINE_HEIGHT));
  lines.forEach(({ text, font }, line) => {
    surface.text(text, box.x, middle + (line - (lines.length - 1) / 2) * LINE_HEIGHT, { ...font, fill });
  });
}

function drawLabels(surface: Surface, rect: Rect, fill: string, { placement, rows }: QueueLayout): void {
  const right = rect.x + rect.width;
  for (const { queue, row } of rows) {
    const middle = row.y + row.height / 2;
    const leftRoom = row.x - rect.x - 7;
    if (placement === 'left') {
      drawLeftLabel(surface, queue, { ...row, x: rect.x, width: leftRoom }, fill);
      continue;
    }
    const isAbove = placement === 'above';
    const y = isAbove ? row.y - LINE_HEIGHT / 2 : middle;
    const noteRoom = isAbove ? 0.65 * rect.width : right - row.x - row.width - 4;
    const noteWidth = Math.min(noteRoom, textWidth(noteOf(queue), NOTE_FONT));
    const nameRoom = isAbove ? rect.width - noteWidth - 6 : leftRoom;
    writeWithin(surface, nameRoom, queue.name, rect.x, y, { ...NAME_FONT, fill });
    writeWithin(surface, noteRoom, noteOf(queue), right, y, { ...NOTE_FONT, fill, anchor: 'end' });
  }
}

/** Pale items are at the back and those with a text or a mark in front. */
function layerOf({ style, text, mark }: QueueItem): number {
  if (text || mark) return 2;
  return style.pale ? 0 : 1;
}

/** Within a layer, small items cover large ones. */
const inDrawingOrder = (items: readonly QueueItem[] = []): QueueItem[] =>
  sort(items, layerOf, ({ size = 0 }) => -size);

interface DiscScales {
  x(at: number): number;
  fullRadius: number;
  /** The item size that gets the full radius. Undefined if items have no sizes. */
  fullSize: number | undefined;
  /** The top line of each row is taken by the name of the vertical axis. */
  hasHeightLabel: boolean;
}

interface Disc extends Point {
  item: QueueItem;
  radius: number;
}

/** A disc's area is proportional to its item's size. It stops at the edges of its row, so that it stays whole. */
function placeDisc(item: QueueItem, row: Rect, scales: DiscScales): Disc {
  const { fullRadius, fullSize, hasHeightLabel } = scales;
  const areaShare = fullSize === undefined ? 1 : clamp((item.size ?? 0) / fullSize, 0, 1);
  const radius = Math.max(MIN_RADIUS, fullRadius * Math.sqrt(areaShare));
  const margin = Math.min(row.height / 2, radius + (item.mark ? RING_GAP : 0));
  const x = clamp(scales.x(item.at), row.x + margin, row.x + row.width - margin);
  if (item.height === undefined)
    return { item, x, y: row.y + margin + scatter(item) * (row.height - 2 * margin), radius };
  // `item.height` is the item's place on the vertical axis, from 0 at the bottom to 1 at the top.
  const top = row.y + (hasHeightLabel ? LINE_HEIGHT : 0);
  const bottom = row.y + row.height;
  const y = Math.min(bottom - margin, Math.max(top + margin, bottom - item.height * (bottom - top)));
  return { item, x, y, radius };
}

/** An item that has a `mark` gets a ring. */
function drawDiscs(
  surface: Surface,
  painter: ScenePainter,
  discs: readonly Disc[],
  ringColour: string,
): void {
  for (const { item, x, y, radius } of discs) {
    painter.drawDisc({ x, y }, radius, item.style, item.text);
    if (item.mark)
      surface.path({ stroke: ringColour, width: 2 }, (path) => circle(path, x, y, radius + RING_GAP));
  }
}

/** A dashed vertical line at `x`, with the limit's label above the plot, between the line and `right`. */
function drawLimit(
  surface: Surface,
  colour: string,
  { plot, rows }: QueueLayout,
  { label, queues = Infinity }: NonNullable<QueuesScene['limit']>,
  { x, right }: { x: number; right: number },
): void {
  // A limit may apply to the first few queues only.
  const height = plot.height * Math.min(1, queues / rows.length);
  const top = plot.y - LINE_HEIGHT;
  surface.path({ stroke: colour, width: 1.5, dash: LIMIT_DASH }, (path) =>
    segment(path, x, top + LINE_HEIGHT / 4, x, plot.y + height),
  );
  writeWithin(surface, right - x - 5, `${label} →`, x + 5, top + LINE_HEIGHT / 2 - 1, {
    ...NOTE_FONT,
    fill: colour,
  });
}

/** A disc for each server of a queue, in a column after its row. An idle one is hollow. */
function drawServers(
  surface: Surface,
  context: PanelContext,
  { rows, plot }: QueueLayout,
  width: number,
  label: string,
): HitArea[] {
  const { palette } = context;
  const left = plot.x + plot.width + SERVERS_GAP;
  const room = width - SERVERS_GAP;
  writeWithin(surface, room, `Busy ${label}s`, left, plot.y - LINE_HEIGHT / 2 - 1, { fill: palette.ink });
  const countServers = ({ agents, busy = 0 }: Queue): number => agents?.length ?? busy;
  const most = Math.max(MIN_SERVER_PLACES, ...rows.map(({ queue }) => countServers(queue)));
  return rows.flatMap(({ queue, row }) =>
    range(countServers(queue)).flatMap((server) => {
      const pitch = Math.min(row.height, room / most);
      const seat = { x: left + (server + 0.5) * pitch, y: row.y + row.height / 2, radius: 0.44 * pitch };
      const look = server < (queue.busy ?? 0) ? { fill: palette.series[BLUE] } : { stroke: palette.soft };
      surface.path(look, (path) => circle(path, seat.x, seat.y, seat.radius));
      return agentArea(context, queue.agents?.[server], seat);
    }),
  );
}

/** A dashed line across each row whose queue has a target of at most `end`. */
function drawTargets(
  surface: Surface,
  colour: string,
  { rows }: QueueLayout,
  scale: (at: number) => number,
  end: number,
): LegendItem[] {
  const targets = rows.flatMap(({ queue: { target = Infinity }, row }) =>
    target <= end ? { ...row, x: scale(target) } : [],
  );
  surface.path({ stroke: colour, width: 1.5, dash: LIMIT_DASH }, (path) => {
    for (const { x, y, height } of targets) segment(path, x, y, x, y + height);
  });
  return targets.length > 0 ? [{ label: 'Target', mark: 'line', colour, dash: LIMIT_DASH }] : [];
}

function drawQueueItems(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: QueuesScene,
  axis: Axis,
): DrawnPanel {
  const { palette } = context;
  const { limit, size } = scene;
  const scenes = counterparts(context, scene);
  // Runs that are compared share the end of the axis and the size of the largest disc.
  const end = max(scenes, (one) => one.axis?.max) ?? axis.max;
  const fullSize = size && (max(scenes, (one) => one.size?.max) ?? 1);

  const serversWidth = scene.serverLabel ? SERVERS_SHARE * rect.width : 0;
  const queuesRect = { ...rect, width: rect.width - serversWidth };
  const layout = layOut(scene, queuesRect);
  const { plot, rows } = layout;
  const rowHeight = rows.at(0)?.row.height ?? 0;
  const hasHeightLabel = scene.heightLabel !== undefined && rowHeight >= TWO_LINE_HEIGHT;
  const fullRadius = clamp(rowHeight / 2 - 1, MIN_RADIUS, size ? MAX_RADIUS : PLAIN_RADIUS);
  const inset = Math.min(PLAIN_RADIUS, fullRadius);
  const track = { ...plot, x: plot.x + inset, width: Math.max(1, plot.width - 2 * inset) };
  const ticks = timeTicks({ from: 0, to: end }, track, axis);
  // Items beyond the end of the axis are drawn at the end, whose tick then gets a plus sign.
  if (ticks.values.at(-1) === end && itemsOf(scene).some(({ at }) => at > end))
    ticks.labels.push(`${ticks.labels.pop()}+`);
  const painter = new ScenePainter(surface, palette);
  surface.path({ fill: palette.grid, opacity: 0.5 }, (path) => {
    for (const { row } of rows) roundedRect(path, row, 4);
  });
  drawLabels(surface, queuesRect, palette.ink, layout);
  const servers = scene.serverLabel
    ? drawServers(surface, context, layout, serversWidth, scene.serverLabel)
    : [];
  drawXAxis(surface, palette, track, ticks, ticks.title);

  const scales: DiscScales = {
    x: (at) => ticks.scale(clamp(at, 0, end)),
    fullRadius,
    fullSize,
    hasHeightLabel,
  };
  const areas = rows.flatMap(({ queue, row }): HitArea[] => {
    const discs = inDrawingOrder(queue.items).map((item) => placeDisc(item, row, scales));
    surface.clip(row, () => drawDiscs(surface, painter, discs, palette.ink));
    return [
      { rect: row, agent: queue.agent, shape: 'box', describe: () => [queue.name, noteOf(queue)] },
      ...discs.map(({ item, x, y, radius }) => ({
        rect: boxAround({ x, y, radius }),
        describe: () => describeItem(scene, axis, item),
      })),
    ];
  });
  if (limit)
    drawLimit(surface, palette.ink, layout, limit, { x: ticks.scale(limit.at), right: rect.x + rect.width });
  const legend = painter.discLegend;
  if (hasHeightLabel)
    for (const { row } of rows)
      surface.text(`↑ ${scene.heightLabel}`, row.x + 5, row.y + LINE_HEIGHT / 2 + 2, { fill: palette.ink });
  legend.push(...drawTargets(surface, palette.ink, layout, ticks.scale, end));
  for (const label of new Set(itemsOf(scene).flatMap(({ mark }) => mark ?? [])))
    legend.push({ label, mark: 'outline', colour: palette.ink });
  if (size) legend.push({ label: `Area: ${size.label.toLowerCase()}`, mark: 'sizes', colour: palette.soft });
  const hidden = scene.queues.length - rows.length;
  return {
    areas: [...areas, ...servers],
    legend,
    description: rows.map(({ queue }) => describeQueue(queue, axis)).join(' '),
    note: hidden > 0 ? `Showing ${rows.length} of ${formatCount(scene.queues.length, 'queue')}.` : '',
  };
}

/** Queues whose items are drawn one by one along an axis. */
export const queueItemsPanel = (context: PanelContext, scene: QueuesScene, axis: Axis): Panel => ({
  title: scene.label,
  minHeight: X_AXIS_HEIGHT + clamp(MIN_ROW_HEIGHT * scene.queues.length, 100, 180),
  maxHeight: X_AXIS_HEIGHT + (scene.size ? MAX_ROW_HEIGHT : 100) * scene.queues.length,
  draw: (surface, rect) => drawQueueItems(surface, rect, context, scene, axis),
  table: () => ({
    headers: [
      'Queue',
      'Item',
      'Kind',
      labelWithUnit(axis.label, axis.unit),
      ...(scene.size ? [labelWithUnit(scene.size.label, scene.size.unit)] : []),
    ],
    rows: scene.queues.flatMap(({ name, items = [] }) =>
      items.map((item) => [
        name,
        item.name,
        item.style.label,
        item.at,
        ...(scene.size ? [item.size ?? ''] : []),
      ]),
    ),
  }),
});
