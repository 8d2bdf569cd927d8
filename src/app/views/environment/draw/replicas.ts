/** The service diagram in detail: every replica with its queue and the requests that it serves. */
import { max, sum } from 'd3';
import type { Replica, ServicesScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, PURPLE } from '../../drawing/draw/palette.ts';
import { circle, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import { textColourOn } from '../../network/draw/encoding.ts';
import type { DrawnPanel, HitArea, PanelContext } from './panel.ts';
import { callDepths, describeCalls, listFlights, shortestFlight } from './serviceCalls.ts';

type Service = ServicesScene['services'][number];

const HEADING_HEIGHT = 20;
export const MIN_REPLICA_HEIGHT = 17;
const MAX_ROW_HEIGHT = 130;
const MAX_PROCESS_HEIGHT = 64;
const MIN_COLUMN_WIDTH = 76;
const TWO_LINE_HEIGHT = 30;
/** A queue gives up some of its share of a column, so that the names in the process fit. */
const MIN_QUEUE_SHARE = 0.25;
const MAX_QUEUE_SHARE = 0.4;
const MODULE_WIDTH = 58;
const QUEUE_PLACES = 6;
const NUMBER_FONT = { size: 11, anchor: 'middle' } as const;

interface ReplicaBox {
  replica: Replica;
  queue: Rect;
  process: Rect;
}

interface ServiceBox {
  service: Service;
  /** The load balancer, through which every call to the service passes. */
  balancer: Point;
  rows: ReplicaBox[];
}

const leftOf = ({ x, y, height }: Rect): Point => ({ x, y: y + height / 2 });
const rightOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width, y: y + height / 2 });
const clientsWidth = ({ width }: Rect): number => clamp(0.11 * width, 42, 70);

/** The height of the tallest column of services, or 0 if the scene has no replicas. */
export function measureReplicas(scene: ServicesScene, rowHeight = MAX_ROW_HEIGHT): number {
  const depths = callDepths(scene);
  const heights = scene.services.map(({ replicas }) =>
    replicas ? HEADING_HEIGHT + rowHeight * replicas.length : 0,
  );
  return max(depths, (depth) => sum(heights.filter((_, index) => depths[index] === depth))) ?? 0;
}

export function haveRoomForReplicas(scene: ServicesScene, rect: Rect): boolean {
  const height = measureReplicas(scene, MIN_REPLICA_HEIGHT);
  const width = clientsWidth(rect) + MIN_COLUMN_WIDTH * Math.max(...callDepths(scene));
  return height > 0 && height <= rect.height && width <= rect.width;
}

/** One box for each service after the clients. Callers stand to the left of their callees. */
function layOut(scene: ServicesScene, rect: Rect): ServiceBox[] {
  const depths = callDepths(scene);
  const pitch = (rect.width - clientsWidth(rect) - 1) / Math.max(...depths);
  const gutter = clamp(0.26 * pitch, 16, 90);
  const room = pitch - gutter;
  const moduleCount = max(scene.services, ({ modules }) => modules?.length) ?? 1;
  const queueWidth = clamp(room - MODULE_WIDTH * moduleCount, MIN_QUEUE_SHARE * room, MAX_QUEUE_SHARE * room);
  let rowHeight = MAX_ROW_HEIGHT;
  while (measureReplicas(scene, rowHeight) > rect.height) rowHeight -= 1;
  const processHeight = Math.min(MAX_PROCESS_HEIGHT, 0.84 * rowHeight);
  const heightOf = ({ replicas = [] }: Service): number => HEADING_HEIGHT + rowHeight * replicas.length;
  return scene.services.slice(1).map((service, index) => {
    const depth = depths[index + 1];
    const column = scene.services.filter((_, other) => depths[other] === depth);
    const above = sum(column.slice(0, column.indexOf(service)), heightOf);
    const top = rect.y + (rect.height - sum(column, heightOf)) / 2 + above + HEADING_HEIGHT;
    const x = rect.x + clientsWidth(rect) + (depth - 1) * pitch + gutter;
    const rows = (service.replicas ?? []).map((replica, row) => {
      const y = top + (row + 0.5) * rowHeight - processHeight / 2;
      const process = { x: x + queueWidth, y, width: room - queueWidth, height: processHeight };
      const height = clamp(0.5 * rowHeight, 12, 26);
      const queue = { x, y: y + (process.height - height) / 2, width: queueWidth - 2, height };
      return { replica, queue, process };
    });
    return { service, rows, balancer: { x: x - 0.55 * gutter, y: top + (rowHeight * rows.length) / 2 } };
  });
}

/** Requests line up towards the process. A queue that is too long for its places is a bar with its length. */
function drawQueue(surface: Surface, { palette }: PanelContext, { replica, queue: track }: ReplicaBox): void {
  const fill = palette.series[PURPLE];
  const style = { ...NUMBER_FONT, fill: textColourOn(fill, palette) };
  const isFull = replica.queue > Math.min(QUEUE_PLACES, replica.waiting.length);
  const pitch = track.width / QUEUE_PLACES;
  const { y } = leftOf(track);
  surface.path({ fill: isFull ? fill : palette.grid }, (path) => roundedRect(path, track, 3));
  if (isFull)
    return writeWithin(
      surface,
      track.width,
      formatNumber(replica.queue) + (track.width < 70 ? '' : ' waiting'),
      track.x + track.width / 2,
      y,
      style,
    );
  replica.waiting.forEach((request, place) => {
    const tile = { ...track, x: track.x + track.width - (place + 1) * pitch + 1, width: pitch - 1 };
    surface.path({ fill }, (path) => roundedRect(path, tile, 2));
    if (textWidth(`${request}`, style) < tile.width)
      surface.text(`${request}`, tile.x + tile.width / 2, y, style);
  });
}

function drawProcess(
  surface: Surface,
  context: PanelContext,
  modules: readonly string[],
  { replica, process }: ReplicaBox,
  isAlive: boolean,
): void {
  const { palette } = context;
  const inset = clamp(process.height / 10, 1.5, 4);
  const pitch = (process.width - inset) / modules.length;
  const outline = {
    stroke: palette.ink,
    width: replica.agent === context.agent ? 3 : 1.2,
    dash: isAlive ? undefined : [3, 3],
  };
  surface.path({ ...outline, fill: palette.paper }, (path) => roundedRect(path, process, 6));
  (isAlive ? modules : []).forEach((name, index) => {
    const requests = replica.serving[index];
    const tile = {
      x: process.x + inset + index * pitch,
      y: process.y + inset,
      width: pitch - inset,
      height: process.height - 2 * inset,
    };
    const fill = requests.length > 0 ? palette.series[BLUE] : palette.grid;
    const style = { fill: textColourOn(fill, palette), anchor: 'middle' } as const;
    const [x, y] = [tile.x + tile.width / 2, tile.y + tile.height / 2];
    const hasTwoLines = requests.length > 0 && tile.height >= TWO_LINE_HEIGHT;
    surface.path({ fill }, (path) => roundedRect(path, tile, 3));
    if (textWidth(name, { size: 10 }) < tile.width)
      writeWithin(surface, tile.width - 1, name, x, hasTwoLines ? y - 7 : y, style);
    const text = requests.length === 1 ? `#${requests[0]}` : `×${requests.length}`;
    if (hasTwoLines) writeWithin(surface, tile.width, text, x, y + 7, { ...style, bold: true });
  });
  if (!isAlive)
    writeWithin(surface, process.width, 'Crashed', process.x + process.width / 2, leftOf(process).y, {
      fill: palette.soft,
      anchor: 'middle',
    });
}

const describeReplica = ({ queue, serving }: Replica, modules: readonly string[]): string[] => [
  ...serving.flatMap((requests, index) =>
    requests.length > 0 ? `${modules[index]}: serving ${formatCount(requests.length, 'request')}` : [],
  ),
  `${formatNumber(queue)} waiting`,
];

/** Lines from each caller through the callee's load balancer to its replicas, with the calls on them. */
function drawRoutes(
  surface: Surface,
  context: PanelContext,
  scene: ServicesScene,
  clients: Rect,
  boxes: ServiceBox[],
): void {
  const { palette, time } = context;
  const line = (from: Point, to: Point, isNew = false): void =>
    surface.path({ stroke: isNew ? palette.ink : palette.muted, width: isNew ? 2.5 : 1.2 }, (path) =>
      segment(path, from.x, from.y, to.x, to.y),
    );
  for (const { from, to } of scene.calls) {
    const sources = from === 0 ? [clients] : boxes[from - 1].rows.map(({ process }) => process);
    for (const source of sources) line(rightOf(source), boxes[to - 1].balancer);
  }
  for (const { balancer, rows } of boxes) {
    for (const { replica, queue } of rows)
      line(balancer, leftOf(queue), time - replica.latestArrival < shortestFlight(context));
    surface.path({ fill: palette.paper, stroke: palette.ink, width: 1.5 }, (path) =>
      circle(path, balancer.x, balancer.y, 5),
    );
  }
  for (const { call, from, to, progress } of listFlights(context, scene)) {
    const [caller, callee] = [boxes[call.from - 1], boxes[call.to - 1]];
    const source = caller.rows.find(({ replica }) => replica.agent === from);
    const target = callee.rows.find(({ replica }) => replica.agent === to);
    if (!source || !target) continue;
    const [tail, tip] =
      progress < 0.5 ? [rightOf(source.process), callee.balancer] : [callee.balancer, leftOf(target.queue)];
    const t = 2 * progress - Number(progress >= 0.5);
    surface.path({ fill: palette.live }, (path) =>
      circle(path, tail.x + t * (tip.x - tail.x), tail.y + t * (tip.y - tail.y), 4),
    );
  }
}

export function drawReplicas(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: ServicesScene,
): DrawnPanel {
  const { data, palette } = context;
  const alive = data.aliveAt(context.time);
  const boxes = layOut(scene, rect);
  const middle = rect.y + (rect.height + HEADING_HEIGHT) / 2;
  const clients = { x: rect.x, y: middle - 20, width: clientsWidth(rect), height: 40 };
  const heading = { fill: palette.ink, size: 13, bold: true, anchor: 'middle' } as const;
  drawRoutes(surface, context, scene, clients, boxes);
  surface.path({ fill: palette.grid }, (path) => roundedRect(path, clients, 8));
  writeWithin(
    surface,
    clients.width - 2,
    scene.services[0].name,
    clients.x + clients.width / 2,
    middle,
    heading,
  );
  const areas = boxes.flatMap(({ service: { name, modules = [name], agents }, rows }) =>
    rows.map((row, index): HitArea => {
      const { replica, queue, process } = row;
      const whole = { ...process, x: queue.x, width: rightOf(process).x - queue.x };
      const title =
        rows.length < agents.length ? `${name}, ${rows.length} of ${agents.length} replicas` : name;
      if (index === 0)
        writeWithin(
          surface,
          whole.width,
          title,
          whole.x + whole.width / 2,
          whole.y - HEADING_HEIGHT / 2,
          heading,
        );
      drawQueue(surface, context, row);
      drawProcess(surface, context, modules, row, alive[replica.agent] === 1);
      const describe = (): string[] => [
        data.agentName(replica.agent),
        ...(alive[replica.agent] ? describeReplica(replica, modules) : ['Crashed']),
      ];
      return { rect: whole, agent: replica.agent, describe };
    }),
  );
  const legend: LegendItem[] = [
    { label: 'Load balancer', mark: 'outline', colour: palette.ink },
    { label: 'New request', mark: 'line', colour: palette.ink },
    { label: 'Waiting request', mark: 'box', colour: palette.series[PURPLE] },
    { label: 'Serving a request', mark: 'box', colour: palette.series[BLUE] },
  ];
  if (data.recording.messages.count > 0)
    legend.push({ label: 'Call in flight', mark: 'symbol', colour: palette.live });
  return {
    areas,
    legend,
    description: [describeCalls(scene), ...areas.map((area) => `${area.describe().join(', ')}.`)].join(' '),
  };
}
