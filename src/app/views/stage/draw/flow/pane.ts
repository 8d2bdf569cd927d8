/** What the layouts of flowing tasks have in common. */
import { easeSinInOut, greatest } from 'd3';
import {
  hasOutcome,
  type OutcomeFilter,
  type TaskFlow,
  type TaskReplay,
} from '../../../../../engine/contract/replay.ts';
import type { Marks } from '../../../drawing/draw/marks.ts';
import { clamp, type Point } from '../../../drawing/draw/surface.ts';
import type { End } from '../ends.ts';
import type { Branch } from '../figures.ts';
import { measureRoute, type Route } from '../routes.ts';
import { ALWAYS, type Disc, type Script } from '../script.ts';

/** One run's results, as its row shows them. */
export interface Pane {
  ends: End[];
  flow?: TaskFlow;
  /** The task beside the end that has room for a case. */
  keptTask?: TaskReplay;
  /** The tasks that fall out of a chain before its ends. */
  drained?: Branch;
}

/** A finished task on its way through the picture. */
export interface Passage {
  /** The legs that it has covered. */
  progress: number;
  /** The beats since it entered. */
  age: number;
  /** Nothing passes through an agent that is down now, although it worked on the task. */
  isDown: (agent: number) => boolean;
}

/** A team's still graph, through which tasks flow. */
export interface Graph extends Pick<Script, 'discs' | 'pills'> {
  outlet: Point;
  /** The number of moves in which a task crosses the picture. It rests after each. */
  legs: number;
  /** The leg, from 0, in which a task reaches an agent. */
  legOf(agent: number): number;
  /** Draws the river up to the outlet, the links and their words. */
  drawStill(marks: Marks, pane: Pane): void;
  drawMoving(marks: Marks, pane: Pane, task: TaskReplay, passage: Passage): void;
}

/** In multiples of a row's unit. */
export const TRAY_WIDTH = 66;
/** With a smaller unit, there is no room for the words that name a mark or an event. */
export const MIN_WORDY_UNIT = 0.6;
const MIN_NAMED_RADIUS = 22;

/** Rises smoothly from 0 to 1 as a value goes from one limit to the other. */
export const ramp = (value: number, from: number, to: number): number =>
  easeSinInOut(clamp((value - from) / (to - from), 0, 1));

export const createDisc = (agent: number, at: Point, radius: number, decides = false): Disc => ({
  ...at,
  agent,
  radius,
  decides,
  text: !decides && radius >= MIN_NAMED_RADIUS ? 'Agent' : '',
  isDot: false,
  isDishonest: false,
  phases: decides ? [] : [{ ...ALWAYS, state: 'working' }],
});

export const findLatest = (groups: TaskFlow['groups'], filter: OutcomeFilter): TaskReplay | undefined =>
  greatest(
    groups.map(({ latest }) => latest).filter((task) => hasOutcome(task, filter)),
    ({ endedAt }) => endedAt,
  );

/** The point at an x on the way from the outlet to a task's end. A share below 1% has no end, and goes straight on. */
export function findWayOut({ ends }: Pane, task: TaskReplay, outlet: Point, x: number): Point {
  const course: Route | undefined = ends.find(({ outcome }) => hasOutcome(task, outcome))?.course;
  if (!course || x <= outlet.x) return { x, y: outlet.y };
  const share = (x - outlet.x) / (course[course.length - 1].x - outlet.x);
  return { x, y: outlet.y + ramp(share, 0, 0.4) * (measureRoute(course).pointAt(share).y - outlet.y) };
}
