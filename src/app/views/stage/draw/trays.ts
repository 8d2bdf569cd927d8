/**
 * The task on the left, the answer on the right, and the rule that decides between results. A `Draft` holds the
 * script, the list of timed marks, while it is being built (see script.ts). `when` converts a simulated time to
 * seconds of the animation.
 */
import { min, range } from 'd3';
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import { OVERLOOKED } from '../../../../engine/contract/results.ts';
import { OPEN } from '../../../../engine/contract/work.ts';
import type { Point, Size } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { type Route, shift } from './routes.ts';
import {
  addLabel,
  addLink,
  ALWAYS,
  type Draft,
  MOVE_SECONDS,
  moveFrom,
  resultLook,
  since,
  stepText,
  type Tray,
} from './script.ts';

export const MAX_TILE = 28;
/** The size of the tile of a task that has one step. */
const LONE_TILE = 38;
const CAPTION_OFFSET = 11;
/** With the row's padding, this holds a caption under a tray of full height. */
const CAPTION_ROOM = 15;
const MIN_CAPTION_WIDTH = 44;
/** A move to the answer that is longer than this takes more time. */
const FAR_MOVE = { pixels: 220, seconds: 0.8 };
export const PILL_FONT = { size: 14, bold: true };
const PILL_HEIGHT = 32;
/** A scene below this height has a low pill, which leaves room for a line above and below it. */
const LOW = { scene: 90, pill: 20 };

/** The largest grid of `count` cells within `room`, with the middle of its left edge at (`x`, `middle`). */
export function layOutTray(count: number, x: number, middle: number, room: Size, largest = MAX_TILE): Tray {
  const padding = room.width < 50 ? 3 : 5;
  const pitchFor = (columns: number): number =>
    Math.min(
      largest + 4,
      (room.width - 2 * padding) / columns,
      (room.height - 2 * padding) / Math.ceil(count / columns),
    );
  // Of the grids with the largest cells, the one that is nearest to a square and no taller than wide.
  const squareToWide = range(Math.ceil(Math.sqrt(count)), count + 1);
  const squareToTall = range(1, Math.sqrt(count)).reverse();
  const columns = [...squareToWide, ...squareToTall].reduce((best, next) =>
    pitchFor(next) > pitchFor(best) + 0.5 ? next : best,
  );
  const pitch = pitchFor(columns);
  const height = Math.ceil(count / columns) * pitch + 2 * padding;
  const y = middle - height / 2;
  const cells = range(count).map((i) => ({
    x: x + padding + ((i % columns) + 0.5) * pitch,
    y: y + padding + (Math.floor(i / columns) + 0.5) * pitch,
  }));
  return { x, y, width: columns * pitch + 2 * padding, height, cells, cellSize: pitch * 0.85 };
}

export const captionPoint = ({ x, y, width, height }: Tray): Point => ({
  x: x + width / 2,
  y: y + height + CAPTION_OFFSET,
});

/** The two ends of a row's scene. Each is a tray: a box with a cell per step. */
export interface Ends {
  task: Tray;
  answer: Tray;
  /** Where links leave the task and reach the answer. */
  start: Point;
  end: Point;
  /** The x at a share of the way between them. */
  xAt(share: number): number;
}

/** Without `showsTask`, the scene begins at the left edge. */
export function addTrays(draft: Draft, room?: Size, showsTask = true): Ends {
  const { area, axis, replay, script, isNarrow, sharedHeight } = draft;
  const count = replay.steps.length;
  const size = room ?? {
    width: area.width * (isNarrow ? 0.21 : 0.17),
    height: Math.min(0.62 * sharedHeight, sharedHeight - 2 * CAPTION_ROOM),
  };
  const largest = count === 1 && !isNarrow && !draft.showsPrices ? LONE_TILE : MAX_TILE;
  const task = layOutTray(count, area.x, axis, size, largest);
  const captionOverhang = Math.max(1, (MIN_CAPTION_WIDTH - task.width) / 2);
  const answer = layOutTray(count, area.x + area.width - task.width - captionOverhang, axis, size, largest);
  if (showsTask) script.trays.push(task);
  script.trays.push(answer);
  const fitsLongCaption = task.width > 84 && !isNarrow;
  if (draft.namesTrays) {
    if (showsTask)
      addLabel(draft, count > 1 && fitsLongCaption ? `Task in ${count} parts` : 'Task', captionPoint(task));
    addLabel(draft, 'Answer', captionPoint(answer));
  }
  const [start, end] = [showsTask ? task.x + task.width : area.x, answer.x].map((x) => ({ x, y: axis }));
  return { task, answer, start, end, xAt: (share) => start.x + share * (end.x - start.x) };
}

/** The start of the first attempt. From then on, a step that is in nobody's plan is shown as missing. */
export const planningEnd = ({ replay, when }: Draft): number =>
  when(min(replay.attempts, ({ from }) => from) ?? replay.endedAt);

/** Each step waits in the task's tray until `leavesAt`. A single question stays there. */
export function addWaitingTiles(draft: Draft, tray: Tray, leavesAt: ReadonlyMap<number, number>): void {
  const { replay, script } = draft;
  for (const [step, { code }] of replay.steps.entries()) {
    const tile = { route: [tray.cells[step]], size: tray.cellSize, step };
    const text = stepText(replay, step);
    const takenAt = replay.steps.length > 1 ? leavesAt.get(step) : undefined;
    const to = code === OVERLOOKED ? planningEnd(draft) : (takenAt ?? Infinity);
    script.tiles.push({ ...tile, from: -Infinity, to, look: { text, state: 'waiting' } });
    if (code === OVERLOOKED) script.tiles.push({ ...tile, ...since(to), look: { text, state: 'missing' } });
  }
}

/** Moves a step's submitted result into the answer, by way of `route`. Returns when it arrives. */
export function submitTile(draft: Draft, answer: Tray, step: number, route: Route, at: number): number {
  const { replay, script } = draft;
  const { result } = replay.steps[step];
  const tile = { size: answer.cellSize, step, look: resultLook(draft, step, result) };
  const cell = answer.cells[step];
  const isFar = route.length > 0 && cell.x - route[0].x > FAR_MOVE.pixels;
  const move = result === OPEN ? { from: at, to: at } : moveFrom(at, isFar ? FAR_MOVE.seconds : MOVE_SECONDS);
  if (result !== OPEN) script.tiles.push({ ...tile, ...move, route: [...route, cell] });
  script.tiles.push({ ...tile, ...since(move.to), route: [cell] });
  return move.to;
}

function nameRule({ rule, lead }: TaskReplay): string {
  if (rule === 'lead') return `Lead of ${lead}`;
  if (rule === 'cascade') return 'Agree?';
  return rule === 'check' ? 'Checker' : rule === 'join' ? 'Join' : 'Vote';
}

/** The rounded label of the team's rule: its centre, and its left and right ends. */
export interface Pill extends Point {
  entry: Point;
  exit: Point;
  height: number;
}

/** The team's rule, with its right edge at `right`. With `end`, a dotted line leads there. */
export function addPill(draft: Draft, right: number, end?: Point): Pill {
  const { replay, axis, script, isNarrow } = draft;
  const text = nameRule(replay);
  const width = textWidth(text, PILL_FONT) + (isNarrow ? 16 : 26);
  const height = draft.sharedHeight < LOW.scene ? LOW.pill : PILL_HEIGHT;
  script.pills.push({ text, x: right - width, y: axis - height / 2, width, height });
  const exit = { x: right, y: axis };
  if (end) addLink(draft, 'dotted', [exit, end], ALWAYS);
  return { ...shift(exit, -width / 2), entry: shift(exit, -width), exit, height };
}
