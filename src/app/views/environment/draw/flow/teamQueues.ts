/** How tasks reach a team's agents: from one long queue, from a queue for each kind, or through the lead in the middle. */
import { extent, greatest, range } from 'd3';
import { formatCount } from '../../../../common/format.ts';
import type { Place } from '../../../drawing/draw/glide.ts';
import { type Course, type Marks, pointAlong } from '../../../drawing/draw/marks.ts';
import { BLUE } from '../../../drawing/draw/palette.ts';
import { roundedRect } from '../../../drawing/draw/shapes.ts';
import { clamp, type Point, type Rect } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import type { HitArea, PanelContext } from '../panel.ts';
import { type FlowOf, progressSince } from './shared.ts';

/** A queue's box. Its tasks fill it in columns from the right, or in rows from the top if it has a `kind`. */
interface Tray {
  box: Rect;
  tasks: number;
  kind?: number;
}

export interface Routing {
  trays: Tray[];
  /** The way from a queue to an agent. */
  courseOf(agent: number, queue: number): Course;
  /** The distance between two tasks in a tray. */
  pitch: number;
}

const TRAY_PADDING = 2;
const MIN_TRAY_HEIGHT = 20;
/** The most of the lane's height that a tray takes. */
const TRAY_SHARE = 0.62;
/** In seconds of playback. */
const HANDOVER_SECONDS = 0.4;
const QUEUE_LABEL = 'Queue';

const centreOf = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 });

/** `lane` lies between the two rows of `seats`. */
export function planRouting({ queues, lead }: FlowOf<'team'>, seats: readonly Place[], lane: Rect): Routing {
  const { y } = centreOf(lane);
  const pitch = clamp(Math.min(lane.width / 84, lane.height / 11), 4, 10);
  if (queues.length > 1) {
    const slot = lane.width / queues.length;
    const columns = Math.max(1, Math.floor((slot - 3 * TRAY_PADDING) / pitch));
    const maxRows = Math.max(1, Math.floor((TRAY_SHARE * lane.height) / pitch));
    const trays = queues.map((tasks, kind) => {
      const width = columns * pitch + 2 * TRAY_PADDING;
      const height = clamp(Math.ceil(tasks / columns), 1, maxRows) * pitch + 2 * TRAY_PADDING;
      const x = lane.x + slot * (kind + 0.5) - width / 2;
      return { box: { x, y: y - height / 2, width, height }, tasks, kind };
    });
    return { trays, pitch, courseOf: (agent, queue) => [centreOf(trays[queue].box), seats[agent]] };
  }
  const height = Math.max(MIN_TRAY_HEIGHT, 2 * pitch + 2 * TRAY_PADDING);
  const trayBetween = (left: number, right: number): Tray => ({
    box: { x: left, y: y - height / 2, width: right - left, height },
    tasks: queues[0],
  });
  if (lead !== undefined) {
    const trays = [trayBetween(lane.x, seats[lead].x)];
    return { trays, pitch, courseOf: (agent) => [seats[lead], seats[agent]] };
  }
  const [first = 0, last = 0] = extent(seats, ({ x }) => x);
  const margin = Math.min(first - lane.x, 0.15 * lane.width);
  const trays = [trayBetween(first - margin, last + margin)];
  return { trays, pitch, courseOf: (agent) => [{ x: seats[agent].x, y }, seats[agent]] };
}

export function drawRivers(
  marks: Marks,
  { members, lead }: FlowOf<'team'>,
  routing: Routing,
  width: number,
): void {
  for (const [agent, { kinds = [0] }] of members.entries())
    if (agent !== lead) for (const queue of kinds) marks.river(routing.courseOf(agent, queue), width);
}

/** The places of as many of a tray's tasks as fit. `clearance` keeps its right end free. */
function placeTasks({ box, tasks, kind }: Tray, pitch: number, clearance: number): Point[] {
  const count = (length: number): number => Math.max(0, Math.round((length - 2 * TRAY_PADDING) / pitch));
  const rows = count(box.height);
  const top = box.y + (box.height - (rows - 1) * pitch) / 2;
  if (kind !== undefined) {
    const columns = count(box.width);
    return range(Math.min(tasks, rows * columns)).map((i) => ({
      x: box.x + TRAY_PADDING + pitch * (0.5 + (i % columns)),
      y: top + pitch * Math.floor(i / columns),
    }));
  }
  const columns = count(box.width - clearance - textWidth(QUEUE_LABEL, { bold: true }) - 5 * TRAY_PADDING);
  const right = box.x + box.width - TRAY_PADDING - clearance;
  return range(Math.min(tasks, rows * columns)).map((i) => ({
    x: right - pitch * (0.5 + Math.floor(i / rows)),
    y: top + pitch * (i % rows),
  }));
}

/** The longest of several queues shows its length if most of its tasks do not fit. */
export function drawTrays(marks: Marks, { trays, pitch }: Routing, clearance: number): HitArea[] {
  const { surface, palette } = marks;
  const longest = greatest(trays, ({ tasks }) => tasks);
  return trays.map((tray) => {
    const { box, tasks, kind } = tray;
    surface.path({ fill: marks.tint(BLUE, 0.08), stroke: marks.tint(BLUE, 0.65) }, (path) =>
      roundedRect(path, box, 4),
    );
    const places = placeTasks(tray, pitch, clearance);
    for (const place of places) marks.piece(place, 'moving', 0.8 * pitch);
    const { x, y } = centreOf(box);
    const style = { fill: palette.ink, bold: true };
    if (kind === undefined) surface.text(QUEUE_LABEL, box.x + 3 * TRAY_PADDING, y, style);
    else if (tray === longest && tasks > 2 * places.length)
      surface.text(String(tasks), x, y, { ...style, anchor: 'middle', halo: palette.paper });
    const name = kind === undefined ? QUEUE_LABEL : `Queue of kind ${kind + 1}`;
    return { rect: box, describe: () => [name, `${formatCount(tasks, 'task')} waiting`] };
  });
}

/** The tasks that agents have just taken, on their way to them. */
export function drawHandovers(
  marks: Marks,
  context: PanelContext,
  { members }: FlowOf<'team'>,
  routing: Routing,
): void {
  for (const [agent, { task }] of members.entries()) {
    const progress = task && progressSince(context, task.at, HANDOVER_SECONDS);
    if (progress)
      marks.piece(pointAlong(routing.courseOf(agent, task.queue), progress), 'moving', routing.pitch);
  }
}
