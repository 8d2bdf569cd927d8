/** The service diagram in detail: every replica with its queue and the requests that it serves. */
import { greatest, interpolateNumber, max, rollup, sum } from 'd3';
import type { Replica, ServicesScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE } from '../../drawing/draw/palette.ts';
import { drawComet, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import type { DrawnPanel, HitArea, PanelContext } from './panel.ts';
import { callDepths, describeCalls, listFlights } from './serviceCalls.ts';

type Service = ServicesScene['services'][number];

const HEADING_HEIGHT = 18;
const NOTE_HEIGHT = 18;
export const MIN_REPLICA_HEIGHT = 7;
const MAX_ROW_HEIGHT = 72;
const MAX_PROCESS_HEIGHT = 44;
const MIN_COLUMN_WIDTH = 76;
/** The share of a service's column that its processes take. Links and queues have the rest. */
const PROCESS_SHARE = 0.38;
const TILE_PITCH = 9;
const MAX_TILE_HEIGHT = 28;
const QUEUE_PLACES = 4;
const QUEUE_WIDTH = QUEUE_PLACES * TILE_PITCH;
const CURVE_STEPS = 12;
const HEADING_FONT = { size: 13, bold: true, anchor: 'middle' } as const;

interface ReplicaBox {
  replica: Replica;
  process: Rect;
}

interface ServiceBox {
  service: Service;
  modules: readonly string[];
  rows: ReplicaBox[];
}

const leftOf = ({ x, y, height }: Rect): Point => ({ x, y: y + height / 2 });
const rightOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width, y: y + height / 2 });
/** The back of the queue in front of a process. */
const entranceOf = (process: Rect): Point => leftOf({ ...process, x: process.x - QUEUE_WIDTH });
const clientsWidth = ({ width }: Rect): number => clamp(0.12 * width, 46, 66);

/** The height of the tallest column of services with the note under it, or 0 if the scene has no replicas. */
export function measureReplicas(scene: ServicesScene, rowHeight = MAX_ROW_HEIGHT): number {
  const depths = callDepths(scene);
  const heights = scene.services.map(({ replicas }) =>
    replicas ? HEADING_HEIGHT + rowHeight * replicas.length : 0,
  );
  const tallest = max(depths, (depth) => sum(heights.filter((_, index) => depths[index] === depth)));
  return tallest ? tallest + NOTE_HEIGHT : 0;
}

export function haveRoomForReplicas(scene: ServicesScene, rect: Rect): boolean {
  const height = measureReplicas(scene, MIN_REPLICA_HEIGHT);
  const width = clientsWidth(rect) + MIN_COLUMN_WIDTH * Math.max(...callDepths(scene));
  return height > 0 && height <= rect.height && width <= rect.width;
}

/** Service 0 is the clients and has no box, so service i has box i − 1. Callers stand to the left of their callees. */
function layOut(scene: ServicesScene, rect: Rect): ServiceBox[] {
  const depths = callDepths(scene);
  const pitch = (rect.width - clientsWidth(rect) - 1) / Math.max(...depths);
  const moduleCount = max(scene.services, ({ modules }) => modules?.length) ?? 1;
  // A monolith spans the columns that its modules would have as services.
  const width = pitch * (1 - (1 - PROCESS_SHARE) / moduleCount);
  let rowHeight = MAX_ROW_HEIGHT;
  while (measureReplicas(scene, rowHeight) > rect.height) rowHeight -= 1;
  const height = Math.min(MAX_PROCESS_HEIGHT, 0.84 * rowHeight, 0.7 * width);
  const heightOf = ({ replicas = [] }: Service): number => HEADING_HEIGHT + rowHeight * replicas.length;
  return scene.services.slice(1).map((service, index) => {
    const depth = depths[index + 1];
    const column = scene.services.filter((_, other) => depths[other] === depth);
    const above = sum(column.slice(0, column.indexOf(service)), heightOf);
    const top = rect.y + (rect.height - NOTE_HEIGHT - sum(column, heightOf)) / 2 + above + HEADING_HEIGHT;
    const x = rect.x + clientsWidth(rect) + depth * pitch - width;
    const rows = (service.replicas ?? []).map((replica, row) => ({
      replica,
      process: { x, y: top + (row + 0.5) * rowHeight - height / 2, width, height },
    }));
    return { service, modules: service.modules ?? [service.name], rows };
  });
}

/** Requests line up towards the process, in outlined places. A queue that is too long for its places is a bar with its length. */
function drawQueue(surface: Surface, { palette }: PanelContext, { replica, process }: ReplicaBox): void {
  const { x, y } = leftOf(process);
  const height = Math.min(MAX_TILE_HEIGHT, process.height);
  const boxOf = (from: number, places: number): Rect => ({
    x: x - 1 - (from + places) * TILE_PITCH,
    y: y - height / 2,
    width: places * TILE_PITCH - 1.5,
    height,
  });
  const isLong = replica.queue > QUEUE_PLACES;
  surface.path({ fill: palette.paper, stroke: palette.muted }, (path) => {
    for (let place = replica.queue; place < QUEUE_PLACES; place++) roundedRect(path, boxOf(place, 1), 2);
  });
  surface.path({ fill: palette.muted }, (path) => {
    if (isLong) roundedRect(path, boxOf(0, QUEUE_PLACES), 2);
    else for (let place = 0; place < replica.queue; place++) roundedRect(path, boxOf(place, 1), 2);
  });
  const style = { fill: palette.ink, size: 11, bold: true, anchor: 'middle' } as const;
  if (isLong && height >= 11) surface.text(formatNumber(replica.queue), x - 2 - QUEUE_WIDTH / 2, y, style);
}

function drawProcess(
  surface: Surface,
  context: PanelContext,
  { replica, process }: ReplicaBox,
  isAlive: boolean,
): void {
  const { palette } = context;
  const inset = clamp(process.height / 9, 1, 3);
  const pitch = (process.width - inset) / replica.serving.length;
  const isSelected = replica.agent === context.agent;
  const outline = {
    stroke: isSelected ? palette.ink : palette.muted,
    width: isSelected ? 2.5 : 1,
    dash: isAlive ? undefined : [3, 3],
  };
  surface.path({ ...outline, fill: palette.paper }, (path) =>
    roundedRect(path, process, 0.499 * process.height),
  );
  const write = (text: string, box: Rect, fill: string): void => {
    if (box.height >= 11)
      writeWithin(surface, box.width, text, box.x + box.width / 2, leftOf(box).y, { fill, anchor: 'middle' });
  };
  if (!isAlive) return write('Crashed', process, palette.soft);
  replica.serving.forEach(({ length }, index) => {
    const tile = {
      x: process.x + inset + index * pitch,
      y: process.y + inset,
      width: pitch - inset,
      height: process.height - 2 * inset,
    };
    surface.path({ fill: length > 0 ? palette.series[BLUE] : palette.grid }, (path) =>
      roundedRect(path, tile, 0.499 * tile.height),
    );
    if (length > 1) write(`×${length}`, tile, palette.paper);
  });
}

const describeReplica = ({ queue, serving }: Replica, modules: readonly string[]): string[] => [
  ...serving.flatMap((requests, index) =>
    requests.length > 0 ? `${modules[index]}: serving ${formatCount(requests.length, 'request')}` : [],
  ),
  `${formatNumber(queue)} waiting`,
];

/** A point on an S-shaped link that is horizontal at both ends. `t` runs from 0 to 1. */
const pointOnLink = (from: Point, to: Point, t: number): Point => ({
  x: interpolateNumber(from.x, to.x)(t),
  y: interpolateNumber(from.y, to.y)(t * t * (3 - 2 * t)),
});

/** Links from each caller to the replicas of its callee, with the calls on them. */
function drawRoutes(
  surface: Surface,
  context: PanelContext,
  scene: ServicesScene,
  clients: Rect,
  boxes: ServiceBox[],
): void {
  const { palette } = context;
  for (const { from, to } of scene.calls) {
    const sources = from === 0 ? [clients] : boxes[from - 1].rows.map(({ process }) => process);
    const targets = boxes[to - 1].rows.map(({ process }) => entranceOf(process));
    const opacity = clamp(3 / Math.sqrt(sources.length * targets.length), 0.25, 0.8);
    for (const source of sources.map(rightOf))
      surface.path({ stroke: palette.muted, opacity }, (path) => {
        for (const target of targets) {
          path.moveTo(source.x, source.y);
          for (let step = 1; step <= CURVE_STEPS; step++) {
            const { x, y } = pointOnLink(source, target, step / CURVE_STEPS);
            path.lineTo(x, y);
          }
        }
      });
  }
  for (const { call, from, to, progress } of listFlights(context, scene)) {
    const source = boxes[call.from - 1].rows.find(({ replica }) => replica.agent === from);
    const target = boxes[call.to - 1].rows.find(({ replica }) => replica.agent === to);
    if (!source || !target) continue;
    const [tail, tip] = [0.75 * progress, 0.25 + 0.75 * progress].map((t) =>
      pointOnLink(rightOf(source.process), entranceOf(target.process), t),
    );
    drawComet(surface, palette.live, tail, tip, 4);
  }
}

/**
 * Points at the service with the most waiting requests, while replicas of other services have nothing to do.
 * Returns whether there is one.
 */
function drawImbalance(
  surface: Surface,
  { palette }: PanelContext,
  rect: Rect,
  boxes: ServiceBox[],
  alive: Uint8Array,
): boolean {
  const fullest = greatest(boxes, ({ service }) => service.queue ?? 0);
  const waiting = fullest?.service.queue ?? 0;
  const free = boxes
    .flatMap((box) => (box === fullest ? [] : box.rows))
    .filter(
      ({ replica }) => alive[replica.agent] && replica.serving.every(({ length }) => length === 0),
    ).length;
  const queued = fullest?.rows.findLast(({ replica }) => replica.queue > 0);
  if (!queued || waiting < 2 || free === 0) return false;
  const text = `${formatNumber(waiting)} wait here while ${formatCount(free, 'machine')} ${free === 1 ? 'is' : 'are'} free`;
  const style = { fill: palette.ink, bold: true, anchor: 'middle' } as const;
  const half = textWidth(text, style) / 2;
  const x = queued.process.x - TILE_PITCH / 2 - 2;
  const bottom = rect.y + rect.height;
  surface.path({ stroke: palette.ink }, (path) =>
    segment(path, x, queued.process.y + queued.process.height, x, bottom - NOTE_HEIGHT),
  );
  surface.text(text, clamp(x, rect.x + half, rect.x + rect.width - half), bottom - NOTE_HEIGHT / 2, style);
  return true;
}

/** Names the lowest queue of each column. */
function labelQueues(surface: Surface, { palette }: PanelContext, boxes: ServiceBox[]): void {
  const processes = boxes.flatMap(({ rows }) => rows.map(({ process }) => process));
  const bottoms = rollup(
    processes,
    (column) => max(column, ({ y, height }) => y + height) ?? 0,
    ({ x }) => x,
  );
  for (const [x, bottom] of bottoms)
    surface.text('Queue', x - QUEUE_WIDTH / 2, bottom + NOTE_HEIGHT / 2, {
      ...HEADING_FONT,
      fill: palette.soft,
    });
}

function drawHeadings(
  surface: Surface,
  { palette }: PanelContext,
  { service, modules, rows }: ServiceBox,
  right: number,
): void {
  const { process } = rows[0];
  // A single name stands over the queue too.
  const overhang = modules.length > 1 ? 0 : QUEUE_WIDTH;
  const [x, y, width] = [process.x - overhang, process.y, process.width + overhang];
  const pitch = width / modules.length;
  const sample = rows.length < service.agents.length ? `, ${rows.length} of ${service.agents.length}` : '';
  // A name that is wider than its box must still end inside the picture.
  const room =
    modules.length > 1 ? pitch : Math.min(process.width / PROCESS_SHARE, 2 * (right - x - width / 2));
  for (const [index, name] of modules.entries())
    writeWithin(
      surface,
      room,
      index === 0 ? name + sample : name,
      x + (index + 0.5) * pitch,
      y - HEADING_HEIGHT / 2 - 1,
      {
        ...HEADING_FONT,
        fill: palette.ink,
      },
    );
}

/** Draws the scene. Call it only where `haveRoomForReplicas` holds. */
export function drawReplicas(
  surface: Surface,
  rect: Rect,
  context: PanelContext,
  scene: ServicesScene,
): DrawnPanel {
  const { data, palette } = context;
  const alive = data.aliveAt(context.time);
  const boxes = layOut(scene, rect);
  const middle = rect.y + (rect.height + HEADING_HEIGHT - NOTE_HEIGHT) / 2;
  const clients = { x: rect.x + 1, y: middle - 14, width: clientsWidth(rect), height: 28 };
  drawRoutes(surface, context, scene, clients, boxes);
  surface.path({ fill: palette.paper, stroke: palette.muted }, (path) => roundedRect(path, clients, 6));
  writeWithin(surface, clients.width - 2, scene.services[0].name, clients.x + clients.width / 2, middle, {
    fill: palette.ink,
    size: 13,
    anchor: 'middle',
  });
  const areas = boxes.flatMap((box) =>
    box.rows.map((row, index): HitArea => {
      const { replica, process } = row;
      if (index === 0) drawHeadings(surface, context, box, rect.x + rect.width);
      drawQueue(surface, context, row);
      drawProcess(surface, context, row, alive[replica.agent] === 1);
      const describe = (): string[] => [
        data.agentName(replica.agent),
        ...(alive[replica.agent] ? describeReplica(replica, box.modules) : ['Crashed']),
      ];
      return { rect: process, agent: replica.agent, describe };
    }),
  );
  const hasNote = drawImbalance(surface, context, rect, boxes, alive);
  if (!hasNote) labelQueues(surface, context, boxes);
  const legend: LegendItem[] = [
    { label: 'At work', mark: 'box', colour: palette.series[BLUE] },
    { label: 'Free', mark: 'box', colour: palette.grid },
    { label: 'Waiting request', mark: 'box', colour: palette.muted },
  ];
  if (data.recording.messages.count > 0)
    legend.push({ label: 'Message', mark: 'comet', colour: palette.live });
  return {
    areas,
    legend,
    description: [describeCalls(scene), ...areas.map((area) => `${area.describe().join(', ')}.`)].join(' '),
  };
}
