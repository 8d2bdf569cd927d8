/**
 * The stage replays one task as an animation. Its `Script` lists every mark with a place and a time, and a layout
 * builds the script in a `Draft`. Times are seconds of the animation, and a mark shows from `from` until `to`.
 */
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import { OPEN, RIGHT, WRONG } from '../../../../engine/contract/work.ts';
import type { Point, Rect } from '../../drawing/draw/surface.ts';
import type { Route } from './routes.ts';

export interface Span {
  from: number;
  to: number;
}

export const ALWAYS: Span = { from: -Infinity, to: Infinity };
export const since = (from: number): Span => ({ from, to: Infinity });
/** For a move that takes no simulated time, such as that of a tile into its tray. */
export const MOVE_SECONDS = 0.55;
export const moveFrom = (from: number, seconds = MOVE_SECONDS): Span => ({ from, to: from + seconds });

export interface TileLook {
  state: 'waiting' | 'working' | 'right' | 'wrong' | 'missing';
  text: string;
  /** What the text of a result identifies, unless it is only a symbol. */
  names?: 'step' | 'mistake';
  /** Why a result has a ring around it. */
  ring?: 'rejected' | 'copied';
}

export const ringIfRejected = (isRejected: boolean): TileLook['ring'] =>
  isRejected ? 'rejected' : undefined;

/** The text of a tile that stands for several different answers. */
export const MIXED = '…';

/** A square for a step of the task, or for a result. It rests at a point or moves along its route. */
export interface Tile extends Span {
  route: Route;
  size: number;
  look: TileLook;
  step: number;
  /** It travels in a message, and so has a trail. */
  isSent?: boolean;
}

/** A message that carries no tile. */
export interface Dot extends Span {
  route: Route;
}

export interface Link extends Span {
  route: Route;
  /**
   * A `solid` line can carry messages, and a `dotted` one cannot. `used` is the trail that a message leaves, and `band`
   * that of a crowd's messages. `read` leads from an answer to an agent that reads it in a debate.
   */
  kind: 'solid' | 'dotted' | 'used' | 'read' | 'band';
  width?: number;
}

export type DiscState = 'waiting' | 'working' | 'right' | 'wrong' | 'crashed';

/** An agent. */
export interface Disc extends Point {
  agent: number;
  radius: number;
  text: string;
  /** An orchestrator or a manager. */
  decides: boolean;
  /** It takes the colour of its result, as the dots of a crowd do. */
  isDot: boolean;
  isDishonest: boolean;
  /** The last one that has begun and not ended holds. */
  phases: (Span & { state: DiscState })[];
}

export type Tone = 'soft' | 'ink' | 'right' | 'wrong';

export interface Label extends Span, Point {
  text: string;
  tone: Tone;
  anchor: 'start' | 'middle' | 'end';
  /** Default: that of small text. */
  size?: number;
  /** From a note to the edge of what it is about. */
  leader?: Route;
  /** A note that had to lie across links hides them. */
  hasPlate?: boolean;
}

/** A box with a cell for each step, such as the task or the answer. */
export interface Tray extends Rect {
  cells: readonly Point[];
  cellSize: number;
}

/** A pile of too many tiles to draw. It grows to the right from its point. */
export interface Bar extends Point {
  look: TileLook;
  lengthPerTile: number;
  arrivals: readonly number[];
}

/** Says what happened, from the moment it did. It is placed near `at` once everything else is. */
export interface Note {
  text: string;
  tone: Tone;
  from: number;
  at: Point;
  /** Another mark of the same thing, which may have more room around it. */
  orAt?: Point;
  /** Replaces a text that finds no room. */
  shortText?: string;
}

export interface Script {
  links: Link[];
  trays: Tray[];
  discs: Disc[];
  /** Rounded labels for the team's decision rule, such as "Vote". */
  pills: (Rect & { text: string })[];
  tiles: Tile[];
  dots: Dot[];
  bars: Bar[];
  labels: Label[];
  /** The texts of the notes that found no room. */
  omitted: string[];
}

/** What all rows have in common, so that equal things have equal sizes. */
export interface StageScale {
  /** The height of the lowest row's area. */
  sharedHeight: number;
  /** Some agent on the stage has the strong model, so the area of a disc shows its price. */
  showsPrices: boolean;
  /** The tasks of all rows. */
  compared: readonly TaskReplay[];
}

/** A script under construction, with the task and the area that it is laid out for. */
export interface Draft extends StageScale {
  /** The captions of the first row's trays serve the rows below. */
  namesTrays: boolean;
  replay: TaskReplay;
  area: Rect;
  /** The y of the horizontal line from the task to the answer. */
  axis: number;
  isNarrow: boolean;
  /** Converts a simulated time to seconds on stage. */
  when(time: number): number;
  script: Script;
  /** The most important first. */
  notes: Note[];
  /** The wrong results in order of appearance, which gives them their letters. */
  errors: readonly number[];
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

export const skillLetter = (skill: number): string =>
  String.fromCharCode('A'.charCodeAt(0) + (skill % LETTERS.length));

/** A step is known by its number, or by its skill where agents have specialties. */
export function stepText({ steps, specialties }: TaskReplay, step: number): string {
  if (steps.length === 1) return '?';
  return specialties ? skillLetter(steps[step].skill) : String(step + 1);
}

/** Whether a result is RIGHT or the number of a specific mistake. OPEN and WRONG name no answer. */
export const isAnswer = (result: number): boolean => result !== OPEN && result !== WRONG;

/** The index of the step in a task that is a single question. */
export const ONLY_STEP = 0;

/** A relay along a line is drawn as the one item that its agents rewrite, which is intact or lost. */
export const showsOneItem = ({ isRelay, links }: TaskReplay): boolean => isRelay === true && links === 'line';

/** In a task of one step, a tile is an answer, and equal letters are equal mistakes. */
export function resultLook({ replay, errors }: Draft, step: number, result: number): TileLook {
  const state = result === RIGHT ? 'right' : isAnswer(result) && !showsOneItem(replay) ? 'wrong' : 'missing';
  if (replay.steps.length > 1) return { state, text: stepText(replay, step), names: 'step' };
  if (state !== 'wrong') return { state, text: state === 'right' ? '✓' : '' };
  const letter = LETTERS[errors.indexOf(result)];
  return letter ? { state, text: letter, names: 'mistake' } : { state, text: '×' };
}

export function addLabel(
  { script }: Draft,
  text: string,
  { x, y }: Point,
  style: Partial<Pick<Label, 'tone' | 'anchor' | 'from' | 'to'>> = {},
): void {
  script.labels.push({ text, x, y, tone: 'soft', anchor: 'middle', ...ALWAYS, ...style });
}

/** Adds a link unless an equal one exists, as it does for the agents in one row of a crowd. */
export function addLink({ script }: Draft, kind: Link['kind'], route: Route, span: Span = ALWAYS): void {
  const isNear = (a: Point, b: Point): boolean => Math.abs(a.x - b.x) + Math.abs(a.y - b.y) < 1;
  const exists = script.links.some(
    (link) =>
      link.kind === kind &&
      isNear(link.route[0], route[0]) &&
      isNear(link.route[link.route.length - 1], route[route.length - 1]),
  );
  if (!exists) script.links.push({ kind, route, ...span });
}
