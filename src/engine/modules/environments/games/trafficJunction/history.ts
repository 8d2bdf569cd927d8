/** Recent decisions and collisions, kept in recorded runs only, for the scenes. */
import { type Cars, cellOf, findSituation, pathsFor, SITUATIONS } from './cars.ts';

export const KEPT_DECISIONS = 50;

export interface History {
  steps: number;
  /** By cell: the step of the latest collision, or -Infinity if there has been none. */
  collidedAt: Float64Array;
  /** By situation: 1 for each of the latest decisions to brake, and 0 for each to drive. */
  decisions: number[][];
}

export const createHistory = (size: number): History => ({
  steps: 0,
  collidedAt: new Float64Array(size * size).fill(-Infinity),
  decisions: SITUATIONS.map(() => []),
});

/** Call it before any car moves. `brake` is the number of the braking action. */
export function recordDecisions(
  { decisions }: History,
  cars: Cars,
  actions: Int32Array,
  brake: number,
): void {
  actions.forEach((action, agent) => {
    const isOnRoad = cars.path[agent] >= 0;
    const hasActed = action >= 0;
    if (!isOnRoad || !hasActed) return;
    const latest = decisions[SITUATIONS.indexOf(findSituation(cars, agent))];
    latest.push(action === brake ? 1 : 0);
    if (latest.length > KEPT_DECISIONS) latest.shift();
  });
}

export function recordCollisions(history: History, cars: Cars): void {
  history.steps += 1;
  cars.collided.forEach((hasCollided, agent) => {
    if (hasCollided) history.collidedAt[cellOf(cars, pathsFor(cars.size), agent)] = history.steps;
  });
}
