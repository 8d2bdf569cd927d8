/** Lets a group of agents change its size or layout in sight: they glide, new ones grow in, and removed ones shrink. */
import { easeCubicOut, quadtree, range, sort } from 'd3';
import { prefersReducedMotion } from '../../../common/store/motion.ts';
import type { Palette } from './palette.ts';
import { circle } from './shapes.ts';
import type { Point, Surface } from './surface.ts';

export const GLIDE_MS = 280;
/** A picture that rearranges itself takes longer, since several things move. */
const CHANGE_MS = 600;
/** In a larger group no eye follows an agent, and the frames would be slow. */
export const MAX_GLIDING_AGENTS = 600;

export interface Place extends Point {
  radius: number;
}

export interface GlidingGroup<T extends Place> {
  /** In the order in which they were given. At rest, it is the given array. */
  agents: readonly T[];
  /** The removed agents that are still shrinking. */
  leaving: readonly Place[];
}

/** How a picture is arranged now, and how it was, while `progress` rises from 0 to 1. At rest, both are the same. */
export interface Change<T> {
  before: T;
  after: T;
  progress: number;
}

export const atRest = <T>(value: T): Change<T> => ({ before: value, after: value, progress: 1 });

interface Transition {
  /** By agent. A new one has no origin. */
  origins: readonly (Place | undefined)[];
  removed: readonly Place[];
  startedAt: number;
}

/** Gives each of `few` its own nearby one of `many`, as an index. The closest pairs choose first. */
function pairNearest(few: readonly Place[], many: readonly Place[]): number[] {
  const free = quadtree(
    range(many.length),
    (i) => many[i].x,
    (i) => many[i].y,
  );
  const findNearest = ({ x, y }: Place): number => free.find(x, y) ?? 0;
  const gaps = few.map((one) => {
    const { x, y } = many[findNearest(one)];
    return Math.hypot(x - one.x, y - one.y);
  });
  const partners: number[] = [];
  for (const index of sort(range(few.length), (i) => gaps[i])) {
    partners[index] = findNearest(few[index]);
    free.remove(partners[index]);
  }
  return partners;
}

/** In a group of another size, agents that kept their index would cross the picture. */
function findOrigins(before: readonly Place[], after: readonly Place[]): Transition['origins'] {
  if (before.length === after.length) return before;
  if (before.length > after.length) return pairNearest(after, before).map((index) => before[index]);
  const origins = new Map(pairNearest(before, after).map((agent, index) => [agent, before[index]]));
  return after.map((_, agent) => origins.get(agent));
}

function planTransition(
  before: readonly Place[],
  after: readonly Place[],
  now: number,
): Transition | undefined {
  if (Math.max(before.length, after.length) > MAX_GLIDING_AGENTS || prefersReducedMotion()) return undefined;
  const origins = findOrigins(before, after);
  const kept = new Set(origins);
  return { origins, removed: before.filter((one) => !kept.has(one)), startedAt: now };
}

function interpolateGroup<T extends Place>(
  { origins, removed, startedAt }: Transition,
  targets: readonly T[],
  now: number,
): GlidingGroup<T> {
  const remaining = 1 - easeCubicOut((now - startedAt) / GLIDE_MS);
  const agents = targets.map((to, agent) => {
    const from = origins[agent] ?? { ...to, radius: Math.min(1, to.radius) };
    const ease = (key: keyof Place): number => to[key] + remaining * (from[key] - to[key]);
    return { ...to, x: ease('x'), y: ease('y'), radius: ease('radius') };
  });
  return { agents, leaving: removed.map(({ x, y, radius }) => ({ x, y, radius: remaining * radius })) };
}

export function drawLeaving(surface: Surface, palette: Palette, leaving: readonly Place[] = []): void {
  for (const { x, y, radius } of leaving)
    surface.path({ fill: palette.muted, opacity: 0.6 }, (path) => circle(path, x, y, radius));
}

/** One canvas's memory of where it drew its groups. It stands between layout and paint, and outlasts runs and pauses. */
export class Glide {
  private readonly groups = new Map<
    string,
    { run: WeakRef<object>; shown: readonly Place[]; transition?: Transition }
  >();
  private readonly changes = new Map<
    string,
    { key: string; before: unknown; after: unknown; startedAt: number }
  >();
  private readonly requestPaint: () => void;

  constructor(requestPaint: () => void) {
    this.requestPaint = requestPaint;
  }

  /** Starts a change whenever `key` differs from the last one. Each `name` must keep to one type of value. */
  change<T>(name: string, key: string, after: T, now = performance.now()): Change<T> {
    const last = this.changes.get(name) ?? { key, before: after, after, startedAt: -Infinity };
    const begins = last.key !== key && !prefersReducedMotion();
    const { before, startedAt } = begins ? { before: last.after, startedAt: now } : last;
    this.changes.set(name, { key, before, after, startedAt });
    if (now >= startedAt + CHANGE_MS) return atRest(after);
    this.requestPaint();
    return { before: before as T, after, progress: easeCubicOut((now - startedAt) / CHANGE_MS) };
  }

  /** Where to draw a group now. It glides when its `run` or its size changes, and follows any other move at once. */
  place<T extends Place>(
    name: string,
    run: object,
    targets: readonly T[],
    now = performance.now(),
  ): GlidingGroup<T> {
    const last = this.groups.get(name);
    const hasChanged = last && (last.run.deref() !== run || last.shown.length !== targets.length);
    const transition = hasChanged ? planTransition(last.shown, targets, now) : last?.transition;
    const isMoving = transition && now < transition.startedAt + GLIDE_MS;
    const group = isMoving ? interpolateGroup(transition, targets, now) : { agents: targets, leaving: [] };
    this.groups.set(name, { run: new WeakRef(run), shown: group.agents, transition });
    if (isMoving) this.requestPaint();
    return group;
  }
}
