/** A task as a tray of parts. */
import { range } from 'd3';
import type { TaskReplay } from '../../../../../engine/contract/replay.ts';
import { STATE_LOST } from '../../../../../engine/contract/results.ts';
import { OPEN, RIGHT } from '../../../../../engine/contract/work.ts';
import { type Marks, traceCourse } from '../../../drawing/draw/marks.ts';
import { GREEN, mix, ORANGE } from '../../../drawing/draw/palette.ts';
import { roundedRect, symbol, symbols } from '../../../drawing/draw/shapes.ts';
import type { Point, Rect, Size } from '../../../drawing/draw/surface.ts';
import { shift } from '../routes.ts';

/** A `missing` part is a dashed gap, and a `caught` one fills such a gap. An `astray` one goes to the wrong expert. */
export type PartState = 'moving' | 'done' | 'lost' | 'missing' | 'caught' | 'astray';

/** As a share of the distance between two parts. */
export const PART_SIZE = 0.88;

/** A team with specialties is drawn for its routing, which a catch would hide. */
export const showsCatch = ({ caught = [], specialties }: TaskReplay, step: number): boolean =>
  !specialties && caught.includes(step);

export function stateOfPart(task: TaskReplay, step: number, result = task.steps[step].result): PartState {
  if (result === RIGHT) return showsCatch(task, step) ? 'caught' : 'done';
  return result === OPEN ? 'missing' : 'lost';
}

export const listFinalStates = (task: TaskReplay): PartState[] =>
  task.steps.map((_, step) => stateOfPart(task, step));

/** The agent that first attempted a step. */
export const ownerOf = ({ attempts }: TaskReplay, step: number): number | undefined =>
  attempts.find((attempt) => attempt.step === step)?.agent;

/** The step that a handoff left without the state of those before it. */
export const findLostStep = ({ steps }: TaskReplay): number =>
  steps.findIndex(({ code }) => code === STATE_LOST);

export const boxAround = ({ x, y }: Point, width: number, height = width): Rect => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

export function drawSkill({ surface, palette }: Marks, skill: number, { x, y }: Point, size: number): void {
  surface.path({ fill: palette.paper }, (path) =>
    symbol(path, symbols[skill % symbols.length], x, y, size / 4.2),
  );
}

export function drawPart(marks: Marks, at: Point, state: PartState, size: number): void {
  const { surface, palette } = marks;
  if (state === 'moving' || state === 'done' || state === 'lost') return marks.piece(at, state, size);
  const colour = palette.series[state === 'caught' ? GREEN : ORANGE];
  const fill = (side: number): void =>
    surface.path({ fill: colour }, (path) => roundedRect(path, boxAround(at, side), side / 4));
  if (state === 'astray') return fill(size);
  const width = Math.max(1, size / 13);
  surface.path({ fill: palette.paper, stroke: colour, width, dash: [size / 6, size / 7] }, (path) =>
    roundedRect(path, boxAround(at, 0.96 * size), size / 4),
  );
  if (state === 'missing') return;
  fill(0.78 * size);
  const tick = [
    shift(at, -0.2 * size),
    shift(at, -0.05 * size, 0.15 * size),
    shift(at, 0.2 * size, -0.15 * size),
  ];
  surface.path({ stroke: palette.paper, width: 1.3 * width }, (path) => traceCourse(path, tick));
}

export interface Grid extends Size {
  rows: number;
  pitch: number;
  /** From the tray's centre, column by column. */
  offsets: Point[];
}

function createGrid(parts: number, rows: number, pitch: number): Grid {
  const columns = Math.ceil(parts / rows);
  const offsets = range(parts).map((i) => ({
    x: pitch * (Math.floor(i / rows) - (columns - 1) / 2),
    y: pitch * ((i % rows) - (rows - 1) / 2),
  }));
  return { rows, pitch, offsets, width: pitch * (columns + 0.3), height: pitch * (rows + 0.3) };
}

/** The largest tray within a size. */
export function fitGrid(parts: number, width: number, height: number): Grid {
  const rows = Math.max(1, Math.round(Math.sqrt((parts * height) / width)));
  return createGrid(parts, rows, Math.min(width / (Math.ceil(parts / rows) + 0.3), height / (rows + 0.3)));
}

export const fitTray = (parts: number, width: number): Grid => fitGrid(parts, width, 0.7 * width);

export function drawTask(
  marks: Marks,
  at: Point,
  states: readonly PartState[],
  { pitch, offsets, width, height }: Grid,
  stroke = mix(marks.palette.paper, marks.palette.soft, 0.45),
): void {
  marks.surface.path({ fill: marks.palette.paper, stroke, width: 1.2 }, (path) =>
    roundedRect(path, boxAround(at, width, height), pitch / 3),
  );
  for (const [i, { x, y }] of offsets.entries())
    drawPart(marks, shift(at, x, y), states[i], PART_SIZE * pitch);
}

/** A task in two pieces, with a crack before the part at which a handoff lost it. */
export function drawBrokenTask(
  marks: Marks,
  at: Point,
  task: TaskReplay,
  { rows, pitch, height }: Grid,
): void {
  const cut = findLostStep(task);
  const states = listFinalStates(task);
  const [before, after] = [cut, states.length - cut].map((parts) => createGrid(parts, rows, pitch));
  const [gap, orange] = [0.3 * height, marks.palette.series[ORANGE]];
  drawTask(marks, shift(at, -(after.width + gap) / 2, -0.07 * height), states, before);
  drawTask(marks, shift(at, (before.width + gap) / 2, 0.07 * height), states.slice(cut), after, orange);
  const crack = range(6).map((i) =>
    shift(at, (before.width - after.width) / 2 + 0.2 * gap * (-1) ** i, 1.1 * height * (i / 5 - 0.5)),
  );
  marks.surface.path({ stroke: orange, width: Math.max(1, gap / 7) }, (path) => traceCourse(path, crack));
}
