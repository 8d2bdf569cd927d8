/** One queue in the order of service, its servers at the front, and trays with what became of the items. */
import { max, range, sum } from 'd3';
import type { Queue, QueueItem, QueuesScene } from '../../../../engine/contract/scene.ts';
import { formatNumber, formatQuantity, labelWithUnit } from '../../../common/format.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { BLUE } from '../../drawing/draw/palette.ts';
import { arrow, circle, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext } from './panel.ts';
import { inDrawingOrder, scatter } from './queueItems.ts';
import { counterparts, countStyles, ScenePainter } from './scenePainter.ts';

type Measure = NonNullable<QueuesScene['size']>;

const HEADING_HEIGHT = 20;
const GAP = 16;
const LINE_SHARE = 0.6;
const SERVERS_SHARE = 0.24;
const MIN_RADIUS = 2.5;
const MAX_RADIUS = 36;
const MAX_SEAT_RADIUS = 26;
/** A shorter queue does not spread over the whole line. */
const MIN_PLACES = 24;
const FONT = { size: 13 };
const BOLD = { size: 13, bold: true };

interface Disc extends Point {
  item: QueueItem;
  radius: number;
}

const noteOf = ({ note, length }: Queue): string => note ?? `${formatNumber(length)} waiting`;

/** Each box has a heading above it. */
function layOut(rect: Rect, trayCount: number): { line: Rect; servers: Rect; trays: Rect[] } {
  const room = Math.max(2, rect.height - 2 * HEADING_HEIGHT - GAP);
  const top = { y: rect.y + HEADING_HEIGHT, height: LINE_SHARE * room };
  const serversWidth = SERVERS_SHARE * rect.width;
  const trayWidth = (rect.width + GAP) / trayCount - GAP;
  return {
    line: { ...top, x: rect.x, width: rect.width - serversWidth - GAP },
    servers: { ...top, x: rect.x + rect.width - serversWidth, width: serversWidth },
    trays: range(trayCount).map((index) => ({
      x: rect.x + index * (trayWidth + GAP),
      y: top.y + top.height + GAP + HEADING_HEIGHT,
      width: trayWidth,
      height: room - top.height,
    })),
  };
}

/** The centres of equal seats that fill a box, and their radius. */
function arrangeSeats(box: Rect, count: number): { centres: Point[]; radius: number } {
  const pitchWith = (columns: number): number =>
    Math.min(box.width / columns, box.height / Math.ceil(count / columns), 2 * MAX_SEAT_RADIUS);
  const columns = range(1, count + 1).reduce(
    (best, one) => (pitchWith(one) > pitchWith(best) ? one : best),
    1,
  );
  const pitch = pitchWith(columns);
  const left = box.x + (box.width - pitch * columns) / 2;
  const top = box.y + (box.height - pitch * Math.ceil(count / columns)) / 2;
  const centres = range(count).map((seat) => ({
    x: left + ((seat % columns) + 0.5) * pitch,
    y: top + (Math.floor(seat / columns) + 0.5) * pitch,
  }));
  return { centres, radius: 0.44 * pitch };
}

/** As many items as fit side by side, from the first. */
function fillTray(box: Rect, items: readonly QueueItem[], radiusOf: (item: QueueItem) => number): Disc[] {
  const discs: Disc[] = [];
  for (const item of items) {
    const radius = Math.min(radiusOf(item), Math.max(MIN_RADIUS, box.height / 2 - 2));
    const x = box.x + 6 + sum(discs, (disc) => 2 * disc.radius + 3) + radius;
    if (x + radius > box.x + box.width - 4) break;
    discs.push({ item, radius, x, y: box.y + box.height / 2 });
  }
  return discs;
}

function drawHeading(surface: Surface, fill: string, box: Rect, figure: string, name: string): void {
  const y = box.y - HEADING_HEIGHT / 2;
  const indent = textWidth(figure, BOLD) + 7;
  writeWithin(surface, box.width, figure, box.x, y, { ...BOLD, fill });
  if (indent < box.width / 2 || indent + textWidth(name, FONT) < box.width)
    writeWithin(surface, box.width - indent, name, box.x + indent, y, { ...FONT, fill });
}

function drawArrow(surface: Surface, colour: string, from: Point, to: Point): void {
  surface.path({ stroke: colour, width: 1.5 }, (path) => segment(path, from.x, from.y, to.x, to.y));
  surface.path({ fill: colour }, (path) => arrow(path, from.x, from.y, to.x, to.y, 7));
}

function drawReviewLine(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: QueuesScene,
  size: Measure,
): DrawnPanel {
  const { palette } = context;
  const [queue, ...outcomes] = scene.queues;
  const { serving = [], servers: serverCount = serving.length } = queue;
  const { line, servers, trays } = layOut(rect, outcomes.length);
  const scenes = counterparts(context, scene);
  const fullSize = max(scenes, (one) => one.size?.max) ?? size.max;
  const places = Math.max(MIN_PLACES, ...scenes.map(({ queues }) => queues[0].length));
  const fullRadius = clamp(line.height / 2 - 2, MIN_RADIUS, MAX_RADIUS);
  const radiusOf = (item: QueueItem): number =>
    Math.max(MIN_RADIUS, fullRadius * Math.sqrt(clamp((item.size ?? 0) / fullSize, 0, 1)));

  surface.path({ fill: palette.grid, opacity: 0.5 }, (path) => {
    for (const box of [line, ...trays]) roundedRect(path, box, 8);
  });
  drawHeading(surface, palette.ink, line, noteOf(queue), queue.name);
  const serversName = `${formatNumber(serverCount)} ${scene.serverLabel ?? 'server'}${serverCount === 1 ? '' : 's'}`;
  writeWithin(
    surface,
    servers.width + GAP,
    serversName,
    servers.x + servers.width / 2,
    servers.y - HEADING_HEIGHT / 2,
    {
      ...BOLD,
      fill: palette.ink,
      anchor: 'middle',
    },
  );
  const middle = line.y + line.height / 2;
  drawArrow(surface, palette.soft, { x: servers.x - GAP + 2, y: middle }, { x: servers.x, y: middle });
  for (const [index, tray] of trays.entries()) {
    drawHeading(surface, palette.ink, tray, noteOf(outcomes[index]), outcomes[index].name);
    // The last tray is filled by the servers, and the others from the queue.
    const x = index === trays.length - 1 ? servers.x + servers.width / 2 : tray.x + tray.width / 2;
    const y = line.y + line.height + 3;
    drawArrow(surface, palette.soft, { x, y }, { x, y: y + GAP - 2 });
  }

  const seats = arrangeSeats(servers, serving.length);
  for (const [seat, { x, y }] of seats.centres.entries()) {
    const stroke = serving[seat] ? palette.series[BLUE] : palette.muted;
    const width = clamp(seats.radius / 7, 1, 3);
    surface.path({ stroke, width }, (path) => circle(path, x, y, seats.radius - width / 2));
  }
  const waiting = inDrawingOrder(queue.items).map((item): Disc => {
    const radius = radiusOf(item);
    const x = line.x + line.width * (1 - (item.at + 0.5) / places);
    return {
      item,
      radius,
      x: clamp(x, line.x + radius + 2, line.x + line.width - radius - 2),
      y: line.y + radius + 2 + scatter(item) * (line.height - 2 * radius - 4),
    };
  });
  const discs = [
    ...waiting,
    ...serving.flatMap((item, seat) =>
      item ? { ...seats.centres[seat], item, radius: Math.min(radiusOf(item), 0.72 * seats.radius) } : [],
    ),
    ...trays.flatMap((tray, index) => fillTray(tray, outcomes[index].items ?? [], radiusOf)),
  ];
  const painter = new ScenePainter(surface, palette);
  for (const { item, radius, ...centre } of discs) painter.drawDisc(centre, radius, item.style, item.text);

  const areas = discs.map(
    ({ item, x, y, radius }): HitArea => ({
      rect: { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius },
      describe: () => [
        item.name,
        item.style.label,
        `${size.label}: ${formatQuantity(item.size ?? 0, size.unit)}`,
      ],
    }),
  );
  const describeQueue = (one: Queue): string =>
    [`${noteOf(one)} ${one.name}`, countStyles((one.items ?? []).map(({ style }) => style))]
      .filter(Boolean)
      .join('. ');
  return {
    areas,
    legend: [
      ...painter.discLegend.toSorted((a, b) => a.label.localeCompare(b.label)),
      { label: `Area: ${size.label.toLowerCase()}`, mark: 'sizes', colour: palette.soft },
    ],
    description: `${[serversName, ...scene.queues.map(describeQueue)].join('. ')}.`,
    note: serving.length < serverCount ? `Showing ${serving.length} of ${serversName}.` : '',
  };
}

export const reviewLinePanel = (context: PanelContext, scene: QueuesScene, size: Measure): Panel => ({
  title: scene.label,
  minHeight: 130,
  maxHeight: 420,
  draw: (surface, rect) => drawReviewLine(surface, rect, context, scene, size),
  table: () => ({
    headers: ['Place', 'Item', 'Kind', labelWithUnit(size.label, size.unit)],
    rows: scene.queues.flatMap(({ name, items = [], serving = [] }) => {
      const toRow = (place: string, item: QueueItem) => [place, item.name, item.style.label, item.size ?? ''];
      return [
        ...serving.flatMap((item) => (item ? [toRow('in service', item)] : [])),
        ...items.map((item) => toRow(name, item)),
      ];
    }),
  }),
});
