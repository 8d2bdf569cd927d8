/** The service diagram in detail: every replica with its queue and the requests that it serves. */
import { greatest, interpolateNumber } from 'd3';
import type { Replica, ServicesScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE, ORANGE } from '../../drawing/draw/palette.ts';
import { circle, drawComet, roundedRect, segment } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import type { DrawnPanel, HitArea, PanelContext } from './panel.ts';
import { describeCalls, listFlights } from './serviceCalls.ts';
import {
  HEADING_HEIGHT,
  layOutClients,
  layOutServices,
  NOTE_HEIGHT,
  PROCESS_SHARE,
  type ReplicaBox,
  type ServiceBox,
} from './replicaLayout.ts';

/** A queue has room for this many discs in a line, each `DISC_PITCH` pixels wide with its gap. */
const QUEUE_PLACES = 4;
const DISC_PITCH = 15;
const QUEUE_WIDTH = QUEUE_PLACES * DISC_PITCH;
/** A lower box has no room for text. */
const MIN_TEXT_HEIGHT = 11;
/** A narrower process has no room for the word “Crashed”. */
const MIN_CRASHED_WIDTH = 50;
/** A corner radius of almost half the height gives a box round ends. */
const ROUND_END = 0.499;
/** A link is drawn as this many straight segments. */
const CURVE_STEPS = 12;
const HEADING_FONT = { size: 13, bold: true, anchor: 'middle' } as const;

const leftOf = ({ x, y, height }: Rect): Point => ({ x, y: y + height / 2 });
const rightOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width, y: y + height / 2 });
/** Queues shrink with their processes, to leave room for the links. */
const measureQueue = ({ width }: Rect): number => Math.min(QUEUE_WIDTH, 1.15 * width);
/** Where the links to a process join, behind its queue. */
const entranceOf = (process: Rect): Point =>
  leftOf({ ...process, x: process.x - 0.7 * measureQueue(process) });

/** Requests line up towards the process. A queue that is too long for its places is a bar with its length. */
function drawQueue(surface: Surface, { palette }: PanelContext, { replica, process }: ReplicaBox): void {
  const { x, y } = leftOf(process);
  const width = measureQueue(process);
  const pitch = width / QUEUE_PLACES;
  const height = Math.min(pitch - 1, process.height);
  const barHeight = Math.min(DISC_PITCH, process.height);
  const isLong = replica.queue > QUEUE_PLACES;
  surface.path({ stroke: palette.muted, opacity: 0.8 }, (path) =>
    segment(path, entranceOf(process).x, y, x, y),
  );
  surface.path({ fill: palette.soft }, (path) => {
    if (isLong)
      roundedRect(
        path,
        { x: x - 1 - width, y: y - barHeight / 2, width, height: barHeight },
        ROUND_END * barHeight,
      );
    else
      for (let place = 0; place < replica.queue; place++)
        circle(path, x - 1 - (place + 0.5) * pitch, y, height / 2);
  });
  const style = { fill: palette.paper, bold: true, anchor: 'middle' } as const;
  if (isLong && barHeight >= MIN_TEXT_HEIGHT)
    surface.text(formatNumber(replica.queue), x - 1 - width / 2, y, style);
}

/** A replica, with a blue tile for each of its modules that is serving requests. */
function drawProcess(
  surface: Surface,
  context: PanelContext,
  { replica, process }: ReplicaBox,
  isAlive: boolean,
): void {
  const { palette } = context;
  const pitch = process.width / replica.serving.length;
  const isSelected = replica.agent === context.agent;
  const look = isAlive
    ? { fill: palette.grid }
    : { stroke: palette.series[ORANGE], width: 1.5, dash: [3, 3] };
  surface.path({ ...look, ...(isSelected && { stroke: palette.ink, width: 4 }) }, (path) =>
    roundedRect(path, process, ROUND_END * process.height),
  );
  const write = (text: string, box: Rect, fill: string): void => {
    if (box.height >= MIN_TEXT_HEIGHT)
      writeWithin(surface, box.width, text, box.x + box.width / 2, leftOf(box).y, { fill, anchor: 'middle' });
  };
  if (!isAlive)
    return write(process.width < MIN_CRASHED_WIDTH ? 'Off' : 'Crashed', process, palette.series[ORANGE]);
  replica.serving.forEach(({ length: requestCount }, index) => {
    if (requestCount === 0) return;
    const tile = { ...process, x: process.x + index * pitch, width: pitch };
    surface.path({ fill: palette.series[BLUE] }, (path) => roundedRect(path, tile, ROUND_END * tile.height));
    if (requestCount > 1) write(`×${requestCount}`, tile, palette.paper);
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

/** Links from every replica of each caller to every replica of its callee. Service i has box i − 1. */
function drawLinks(
  surface: Surface,
  { palette }: PanelContext,
  scene: ServicesScene,
  clients: Rect,
  boxes: ServiceBox[],
): void {
  for (const { from, to } of scene.calls) {
    const sources = from === 0 ? [clients] : boxes[from - 1].rows.map(({ process }) => process);
    const targets = boxes[to - 1].rows.map(({ process }) => entranceOf(process));
    // The more links there are, the fainter each one is.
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
}

/** A comet, a quarter of its link long, for each call between services that is under way. */
function drawCalls(surface: Surface, context: PanelContext, scene: ServicesScene, boxes: ServiceBox[]): void {
  for (const { call, from, to, progress } of listFlights(context, scene)) {
    const source = boxes[call.from - 1].rows.find(({ replica }) => replica.agent === from);
    const target = boxes[call.to - 1].rows.find(({ replica }) => replica.agent === to);
    if (!source || !target) continue;
    const start = rightOf(source.process);
    const end = entranceOf(target.process);
    const tail = pointOnLink(start, end, 0.75 * progress);
    const tip = pointOnLink(start, end, 0.25 + 0.75 * progress);
    drawComet(surface, context.palette.live, tail, tip, 4);
  }
}

/** Requests that wait at one service while replicas of other services have nothing to do. */
interface Imbalance {
  waiting: number;
  free: number;
  /** The lowest replica with a queue, in the service with the most waiting requests. */
  queued: ReplicaBox;
}

function findImbalance(boxes: ServiceBox[], alive: Uint8Array): Imbalance | undefined {
  const fullest = greatest(boxes, ({ service }) => service.queue ?? 0);
  // A crash, not the division of the machines, would explain that queue.
  if (!fullest?.rows.every(({ replica }) => alive[replica.agent])) return undefined;
  const isIdle = ({ replica }: ReplicaBox): boolean =>
    replica.serving.every((requests) => requests.length === 0);
  const otherReplicas = boxes.filter((box) => box !== fullest).flatMap(({ rows }) => rows);
  const free = otherReplicas.filter((row) => alive[row.replica.agent] && isIdle(row)).length;
  const waiting = fullest.service.queue ?? 0;
  const queued = fullest.rows.findLast(({ replica }) => replica.queue > 0);
  return queued && waiting >= 2 && free > 0 ? { waiting, free, queued } : undefined;
}

/** A note under the diagram, with a line up to the queue. */
function drawImbalance(
  surface: Surface,
  { palette }: PanelContext,
  rect: Rect,
  { waiting, free, queued }: Imbalance,
): void {
  const text = `${formatNumber(waiting)} wait here while ${formatCount(free, 'machine')} ${free === 1 ? 'is' : 'are'} free`;
  const style = { fill: palette.ink, bold: true, anchor: 'middle' } as const;
  const half = textWidth(text, style) / 2;
  const x = queued.process.x - measureQueue(queued.process) / QUEUE_PLACES / 2 - 1;
  const bottom = rect.y + rect.height;
  surface.path({ stroke: palette.ink }, (path) =>
    segment(path, x, leftOf(queued.process).y, x, bottom - NOTE_HEIGHT),
  );
  surface.text(text, clamp(x, rect.x + half, rect.x + rect.width - half), bottom - NOTE_HEIGHT / 2, style);
}

/** Names a service, or each module of a monolith, above its first replica. `right` is the edge of the picture. */
function drawHeadings(
  surface: Surface,
  { palette }: PanelContext,
  { service, modules, rows }: ServiceBox,
  right: number,
): void {
  const { process } = rows[0];
  const y = process.y - HEADING_HEIGHT / 2 - 1;
  const style = { ...HEADING_FONT, fill: palette.ink };
  const sampleNote =
    rows.length < service.agents.length ? `, ${rows.length} of ${service.agents.length}` : '';
  const names = modules.map((name, index) => (index === 0 ? name + sampleNote : name));
  if (names.length > 1) {
    const pitch = process.width / names.length;
    for (const [index, name] of names.entries())
      writeWithin(surface, pitch, name, process.x + (index + 0.5) * pitch, y, style);
    return;
  }
  // A single name is centred over the queue and the process. It may fill the column, but must end inside the picture.
  const left = entranceOf(process).x;
  const halfWidth = (rightOf(process).x - left) / 2;
  const room = Math.min(process.width / PROCESS_SHARE, 2 * (right - left - halfWidth));
  writeWithin(surface, room, names[0], left + halfWidth, y, style);
}

function drawClients(surface: Surface, { palette }: PanelContext, name: string, box: Rect): void {
  surface.path({ fill: palette.paper, stroke: palette.muted }, (path) => roundedRect(path, box, 6));
  const style = { fill: palette.ink, size: 13, anchor: 'middle' } as const;
  writeWithin(surface, box.width - 2, name, box.x + box.width / 2, box.y + box.height / 2, style);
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
  const boxes = layOutServices(scene, rect);
  const clients = layOutClients(rect);
  drawLinks(surface, context, scene, clients, boxes);
  drawCalls(surface, context, scene, boxes);
  drawClients(surface, context, scene.services[0].name, clients);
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
  const imbalance = findImbalance(boxes, alive);
  if (imbalance) drawImbalance(surface, context, rect, imbalance);
  const legend: LegendItem[] = [
    { label: 'At work', mark: 'box', colour: palette.series[BLUE] },
    { label: 'Free', mark: 'box', colour: palette.grid },
    { label: 'Waiting request', mark: 'symbol', colour: palette.soft },
  ];
  if (data.recording.messages.count > 0)
    legend.push({ label: 'Message', mark: 'comet', colour: palette.live });
  return {
    areas,
    legend,
    description: [describeCalls(scene), ...areas.map((area) => `${area.describe().join(', ')}.`)].join(' '),
  };
}
