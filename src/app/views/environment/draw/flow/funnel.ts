/** Workers in a ring, and the river of their requests, which a lock pinches. */
import { easeSinInOut, max, range, scaleLinear } from 'd3';
import { capitalize, formatReading } from '../../../../common/format.ts';
import type { Place } from '../../../drawing/draw/glide.ts';
import { type Course, type Marks, traceCourse } from '../../../drawing/draw/marks.ts';
import { agentLook, BLUE } from '../../../drawing/draw/palette.ts';
import { circle, roundedRect } from '../../../drawing/draw/shapes.ts';
import { clamp, type Rect } from '../../../drawing/draw/surface.ts';
import { textWidth } from '../../../drawing/draw/text.ts';
import { agentArea } from '../panel.ts';
import {
  compareFlows,
  countStates,
  type FlowLayout,
  type FlowOf,
  glideTo,
  noteSample,
  placeOnRing,
  progressSince,
  readFigure,
} from './shared.ts';

type Scene = FlowOf<'funnel'>;
type Worker = Scene['workers'][number] & Place;

/** Shares of the picture's width. */
const LOCK_AT = 0.66;
const END_WIDTH = 0.1;
/** The requests of about this many workers are drawn on their way. */
const MAX_FLOATING = 8;
/** In seconds of playback. */
const LEAVING_SECONDS = 0.9;
const BANK_STEP = 4;
/** Fewer workers are no larger than this many. */
const MIN_SEATS = 5;

/** From -1/2 to 1/2 across the river. Steps of the golden ratio keep neighbours apart. */
const laneOf = (index: number): number => ((index * 0.618) % 1) - 0.5;

function drawPadlock({ surface, palette }: Marks, { x, y, radius }: Place): void {
  surface.path({ fill: palette.ink }, (path) => circle(path, x, y, radius));
  surface.path({ stroke: palette.paper, width: radius / 8 }, (path) =>
    circle(path, x, y - 0.24 * radius, 0.27 * radius),
  );
  const body = { x: x - 0.43 * radius, y: y - 0.15 * radius, width: 0.86 * radius, height: 0.64 * radius };
  surface.path({ fill: palette.paper }, (path) => roundedRect(path, body, radius / 8));
}

function drawWorkers(marks: Marks, workers: readonly Worker[]): void {
  const { surface, palette } = marks;
  const holders = workers.filter(({ state }) => state === 'holding');
  for (const holder of holders) {
    const links = holder.updates.map((index) => [holder, workers[index]]);
    surface.path({ stroke: palette.live, opacity: clamp(8 / links.length, 0.2, 0.5) }, (path) => {
      for (const link of links) traceCourse(path, link);
    });
  }
  const fills = {
    working: palette.series[BLUE],
    waiting: palette.muted,
    idle: palette.grid,
    down: palette.grid,
    holding: palette.ink,
  };
  for (const { x, y, radius, state } of workers)
    surface.path(agentLook(palette, fills[state]), (path) => circle(path, x, y, radius));
  for (const holder of holders)
    drawPadlock(marks, { ...holder, radius: Math.max(1.15 * holder.radius, 0.55 * marks.pieceSize) });
}

/** Waiting requests stand in as few rows as fit, from the right of a room. */
function drawQueue(marks: Marks, room: Rect, length: number, capacity: number): void {
  const pitch = Math.max(
    1,
    Math.min(1.2 * marks.pieceSize, Math.sqrt((0.8 * room.width * room.height) / capacity)),
  );
  const rows = Math.ceil((length * pitch) / room.width);
  for (const i of range(length)) {
    const x = room.x + room.width - pitch * (Math.floor(i / rows) + 0.5);
    marks.piece(
      { x, y: room.y + room.height / 2 + pitch * ((i % rows) - (rows - 1) / 2) },
      'waiting',
      pitch / 1.2,
    );
  }
}

export const funnelLayout: FlowLayout<Scene> = {
  aspect: 2.8,
  minHeight: 36,
  draw(marks, rect, scene, context) {
    const { surface, palette, noteSize, pieceSize, wordSize } = marks;
    const radius = Math.max(1, Math.min(rect.height / 2 - 2, 0.17 * rect.width));
    const ring = { x: rect.x + radius + 2, y: rect.y + rect.height / 2, radius };
    // A low picture moves the river up, to leave a line for the note.
    const fullWidth = Math.max(1, Math.min(1.2 * radius, rect.height - 1.4 * noteSize));
    const y = Math.min(ring.y, rect.y + rect.height - 1.4 * noteSize - fullWidth / 2);
    const [start, end] = [ring.x + radius, rect.x + (1 - END_WIDTH) * rect.width];
    const lock = { x: rect.x + LOCK_AT * rect.width, y, radius: Math.min(0.45 * fullWidth, 1.8 * pieceSize) };
    const served = Math.min(readFigure(context, scene.served), scene.capacity);
    const toWidth = scaleLinear(
      [0, max(compareFlows(context, scene), ({ capacity }) => capacity) || 1],
      [0, fullWidth],
    );
    const after = toWidth(served);
    const before = scene.rule ? Math.max(after, toWidth(scene.offered)) : after;
    const neck = scene.rule ? Math.min(after, lock.radius / 2) : after;
    function widthAt(x: number): number {
      const openness = easeSinInOut(clamp((Math.abs(x - lock.x) / lock.radius - 0.5) / 2.2, 0, 1));
      return neck + openness * ((x < lock.x ? before : after) - neck);
    }
    const bank = (side: number): Course =>
      [...range(ring.x, end, BANK_STEP), end].map((x) => ({ x, y: y + (side * widthAt(x)) / 2 }));
    marks.riverBetween(bank(-1), bank(1));
    surface.path({ fill: palette.paper, stroke: palette.muted }, (path) =>
      circle(path, ring.x, ring.y, radius + 1),
    );

    const float = (from: number, to: number, progress: number, lane: number): void => {
      const x = from + clamp(progress, 0, 1) * (to - from);
      marks.piece({ x, y: y + laneOf(lane) * Math.max(0, widthAt(x) - 1.2 * pieceSize) }, 'moving');
    };
    const stride = Math.ceil(scene.workers.filter(({ state }) => state !== 'down').length / MAX_FLOATING);
    for (const [i, { span }] of scene.workers.entries())
      if (span && i % stride === 0)
        float(
          start + pieceSize,
          scene.rule ? lock.x : end,
          (context.time - span[0]) / (span[1] - span[0] || 1),
          i / stride,
        );
    if (scene.rule) {
      for (const { id, at } of scene.answers) {
        const progress = progressSince(context, at, LEAVING_SECONDS);
        if (progress !== undefined) float(lock.x, end, progress, id);
      }
      const room = {
        x: start + 6,
        y: y - 0.35 * fullWidth,
        width: Math.max(1, lock.x - lock.radius - start - 10),
        height: 0.7 * fullWidth,
      };
      drawQueue(
        marks,
        room,
        scene.workers.filter(({ state }) => state === 'waiting').length,
        scene.workers.length,
      );
      drawPadlock(marks, lock);
    }
    marks.end({ x: end, y: y - after / 2, width: END_WIDTH * rect.width, height: after }, 'served');
    const workers = glideTo(
      marks,
      context,
      scene,
      placeOnRing(scene.workers, { ...ring, radius: 0.92 * radius }, MIN_SEATS),
    );
    drawWorkers(marks, workers);

    const line = { x: start + pieceSize, y: y + fullWidth / 2 + 0.8 * noteSize };
    const right = rect.x + rect.width;
    const noteEnd = line.x + marks.note(scene.note, line, (right - line.x) * (scene.rule ? 0.45 : 1)) + 8;
    if (scene.rule) {
      const half = Math.min(textWidth(scene.rule.text, { size: wordSize, bold: true }), right - noteEnd) / 2;
      const x = Math.max(lock.x, (noteEnd + right) / 2 - 3 * pieceSize, Math.ceil(noteEnd + half));
      const style = {
        fill: scene.rule.sendsUpdates ? palette.live : palette.ink,
        size: wordSize,
        anchor: 'middle',
      } as const;
      marks.note(scene.rule, { ...line, x }, 2 * (x - noteEnd), style);
    }
    return {
      areas: workers.flatMap((one) => agentArea(context, one.agent, one, capitalize(one.state))),
      legend: [
        { label: 'Working', mark: 'symbol', colour: palette.series[BLUE] },
        { label: 'Waiting', mark: 'symbol', colour: palette.muted },
        ...(workers.some(({ state }) => state === 'idle')
          ? [{ label: 'Idle', mark: 'symbol', colour: palette.grid } as const]
          : []),
        ...(scene.rule ? [{ label: 'Holds the lock', mark: 'symbol', colour: palette.ink } as const] : []),
        { label: 'Request (a sample)', isSample: true, mark: 'box', colour: marks.pieceColour('moving') },
      ],
      note: noteSample(workers.length, scene.workerCount, 'worker'),
      description: `${scene.rule?.text ?? 'No lock'}. Workers: ${countStates(workers)}. They serve ${formatReading(readFigure(context, scene.served))} requests a second.`,
    };
  },
  table: ({ workers }) => ({
    headers: ['Agent', 'State', 'Agents that it updates'],
    rows: workers.map(({ agent, state, updates }) => [agent, state, updates.length]),
  }),
};
