/**
 * The call graph of a system of services, each of which runs on several agents, its replicas. This file draws the
 * compact form, with a box per service. replicas.ts draws the form with a row per replica. A service's depth is its
 * place in the chain of calls, starting at 0.
 */
import type { ServicesScene } from '../../../../engine/contract/scene.ts';
import type { LegendItem } from '../../drawing/draw/legend.ts';
import { BLUE } from '../../drawing/draw/palette.ts';
import { arrow, circle, cross, roundedRect } from '../../drawing/draw/shapes.ts';
import { clamp, type Point, type Rect, type Surface } from '../../drawing/draw/surface.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { formatCount, formatNumber } from '../../../common/format.ts';
import type { DrawnPanel, HitArea, Panel, PanelContext } from './panel.ts';
import { haveRoomForReplicas, measureReplicas, MIN_REPLICA_HEIGHT } from './replicaLayout.ts';
import { drawReplicas } from './replicas.ts';
import { counterparts } from './scenePainter.ts';
import { callDepths, describeCalls, listFlights } from './serviceCalls.ts';

type Service = ServicesScene['services'][number];

const BOX_HEIGHT = 76;
const MIN_COLUMN_WIDTH = 72;
const LINE_HEIGHT = 17;
/** Replicas whose dots would be closer than this are shown as a count. */
const MIN_DOT_PITCH = 6;
/** More replicas than fit in this height are drawn one by one only in a view with room to spare. */
const MAX_RESERVED_HEIGHT = 130;

/** Callers stand to the left of their callees. A chain that is too long continues backwards on the next line. */
function layOutServices(scene: ServicesScene, rect: Rect): Rect[] {
  const depths = callDepths(scene);
  const count = Math.max(...depths) + 1;
  const columns = clamp(Math.floor(rect.width / MIN_COLUMN_WIDTH), 1, count);
  const lineHeight = rect.height / Math.ceil(count / columns);
  const pitch = rect.width / columns;
  return depths.map((depth, index) => {
    const line = Math.floor(depth / columns);
    const column = line % 2 === 0 ? depth % columns : columns - 1 - (depth % columns);
    const rowHeight = lineHeight / depths.filter((other) => other === depth).length;
    const row = depths.slice(0, index).filter((other) => other === depth).length;
    const width = clamp(0.62 * pitch, 58, 170);
    const height = Math.min(BOX_HEIGHT, 0.84 * rowHeight);
    const y = rect.y + line * lineHeight + (row + 0.5) * rowHeight - height / 2;
    return { x: rect.x + (column + 0.5) * pitch - width / 2, y, width, height };
  });
}

/** Where the arrow to another box leaves a box. */
function port(box: Rect, other: Rect): Point {
  if (box.x === other.x)
    return { x: box.x + box.width / 2, y: other.y > box.y ? box.y + box.height + 2 : box.y - 2 };
  return { x: other.x > box.x ? box.x + box.width + 2 : box.x - 2, y: box.y + box.height / 2 };
}

function describeService({ name, agents, queue }: Service, alive: Uint8Array): string[] {
  if (agents.length === 0) return [name];
  const running = agents.filter((agent) => alive[agent]).length;
  return [
    name,
    `${running} of ${formatCount(agents.length, 'replica')} running`,
    `${formatNumber(queue ?? 0)} waiting`,
  ];
}

/** A box with up to three lines: the name, the replicas, and the length of the queue. */
function drawService(surface: Surface, context: PanelContext, service: Service, box: Rect): HitArea[] {
  const { data, palette } = context;
  const { name, agents, queue } = service;
  const alive = data.aliveAt(context.time);
  const hasReplicas = agents.length > 0;
  const centre = box.x + box.width / 2;
  const lines = hasReplicas ? clamp(Math.floor(box.height / LINE_HEIGHT), 1, 3) : 1;
  const lineY = (line: number): number => box.y + (box.height * (line + 0.75)) / (lines + 0.5);
  const isSmall = box.width < 90;
  const heading = { fill: palette.ink, size: isSmall ? 13 : 14, bold: true, anchor: 'middle' } as const;
  const detail = { fill: palette.soft, anchor: 'middle' } as const;

  const boxStyle = hasReplicas ? { fill: palette.paper, stroke: palette.soft } : { fill: palette.grid };
  surface.path(boxStyle, (path) => roundedRect(path, box, 8));
  writeWithin(surface, box.width - 4, name, centre, lineY(0), heading);
  const boxArea = { rect: box, agent: agents[0], describe: () => describeService(service, alive) };
  if (lines < 2) return [boxArea];

  if (lines > 2 && queue !== undefined) {
    const style = queue > 0 ? { ...detail, fill: palette.ink, bold: true } : detail;
    surface.text(`${formatNumber(queue)} waiting`, centre, lineY(2), style);
  }
  const pitch = Math.min(17, (box.width - 8) / agents.length);
  if (pitch < MIN_DOT_PITCH) {
    const running = agents.filter((agent) => alive[agent]).length;
    surface.text(`${running}/${agents.length} up`, centre, lineY(1), detail);
    return [boxArea];
  }
  return [boxArea, ...drawReplicaDots(surface, context, agents, { x: centre, y: lineY(1) }, pitch)];
}

/** A line of dots around `centre`. A crashed replica is hollow and crossed, and the selected one has a ring. */
function drawReplicaDots(
  surface: Surface,
  context: PanelContext,
  agents: Service['agents'],
  centre: Point,
  pitch: number,
): HitArea[] {
  const { data, palette } = context;
  const alive = data.aliveAt(context.time);
  const { y } = centre;
  return agents.map((agent, i) => {
    const x = centre.x + (i - (agents.length - 1) / 2) * pitch;
    surface.path(alive[agent] ? { fill: palette.series[BLUE] } : { stroke: palette.soft }, (path) => {
      circle(path, x, y, 0.36 * pitch);
      if (!alive[agent]) cross(path, x, y, 0.15 * pitch);
    });
    if (agent === context.agent)
      surface.path({ stroke: palette.ink }, (path) => circle(path, x, y, 0.5 * pitch));
    const rect = { x: x - pitch / 2, y: y - 9, width: pitch, height: 18 };
    return { rect, agent, describe: () => [data.agentName(agent), alive[agent] ? 'Running' : 'Crashed'] };
  });
}

/** Dots on the arrows for messages from a caller to its callee. */
function drawCalls(surface: Surface, context: PanelContext, scene: ServicesScene, boxes: Rect[]): void {
  for (const { call, progress } of listFlights(context, scene)) {
    const [tail, tip] = [port(boxes[call.from], boxes[call.to]), port(boxes[call.to], boxes[call.from])];
    const t = 0.8 * progress;
    surface.path({ fill: context.palette.live }, (path) =>
      circle(path, tail.x + t * (tip.x - tail.x), tail.y + t * (tip.y - tail.y), 3.2),
    );
  }
}

function drawServices(surface: Surface, rect: Rect, context: PanelContext, scene: ServicesScene): DrawnPanel {
  const { palette, data } = context;
  const boxes = layOutServices(scene, rect);
  for (const { from, to } of scene.calls) {
    const [tail, tip] = [port(boxes[from], boxes[to]), port(boxes[to], boxes[from])];
    surface.path({ fill: palette.soft, stroke: palette.soft, width: 1.4 }, (path) =>
      arrow(path, tail.x, tail.y, tip.x, tip.y, 7),
    );
  }
  drawCalls(surface, context, scene, boxes);
  const legend: LegendItem[] = [{ label: 'Replica', mark: 'symbol', colour: palette.series[BLUE] }];
  if (data.recording.messages.count > 0)
    legend.push({ label: 'Message', mark: 'symbol', colour: palette.live });
  if (data.aliveAt(context.time).includes(0))
    legend.push({ label: 'Crashed', mark: 'crashed', colour: palette.soft });
  return {
    legend,
    areas: scene.services.flatMap((service, i) => drawService(surface, context, service, boxes[i])),
    description: describeCalls(scene),
  };
}

/** A call graph of services: replica by replica if there is room, and otherwise with one box per service. */
export function servicesPanel(context: PanelContext, scene: ServicesScene): Panel {
  const depths = callDepths(scene);
  const rows = Math.max(
    Math.ceil(depths.length / 5),
    ...depths.map((depth) => depths.filter((other) => other === depth).length),
  );
  // Compared runs take the same form and height.
  const scenes = counterparts(context, scene);
  const replicasHeight = (rowHeight?: number): number =>
    Math.max(...scenes.map((one) => measureReplicas(one, rowHeight)));
  return {
    title: scene.label,
    minHeight: Math.max(
      Math.min(220, 30 + 45 * rows),
      Math.min(MAX_RESERVED_HEIGHT, replicasHeight(MIN_REPLICA_HEIGHT + 1)),
    ),
    maxHeight: Math.max(130 * rows, replicasHeight()),
    draw(surface, rect) {
      const showsReplicas = scenes.every((one) => haveRoomForReplicas(one, rect));
      const draw = showsReplicas ? drawReplicas : drawServices;
      return draw(surface, rect, context, scene);
    },
    table: () => ({
      headers: ['Service', 'Replicas', 'Waiting', 'Calls'],
      rows: scene.services.map(({ name, agents, queue }, index) => {
        const callees = scene.calls
          .filter(({ from }) => from === index)
          .map(({ to }) => scene.services[to].name);
        return [name, agents.length, queue ?? '', callees.join('; ')];
      }),
    }),
  };
}
