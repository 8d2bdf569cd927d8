/** The cars at the junction: where each is, what it observes, and which have collided. */
import { longestPath, buildPaths, ROUTES } from './roads.ts';
import type { Values } from './params.ts';

/** Observation flags: the next cell is occupied; another car could enter it; this car arrived first. */
const OCCUPIED = 1;
const CONTESTED = 2;
const HAS_PRIORITY = 4;
const FLAG_COMBINATIONS = 8;

/** Car state by agent. */
export interface Cars {
  /** The width and height of the grid, in cells. */
  size: number;
  /** Each car's index into `pathsFor`: its road of entry (arm) × `ROUTES` + its route, or -1 outside. */
  path: Int32Array;
  /** Position along the path. */
  position: Int32Array;
  /** Steps since the car entered. */
  age: Int32Array;
  /** 1 if the car collided in the last step. */
  collided: Uint8Array;
  /** 1 if the car stood still in the last step. */
  braked: Uint8Array;
}

export const createCars = (n: number, size: number): Cars => ({
  size,
  path: new Int32Array(n).fill(-1),
  position: new Int32Array(n),
  age: new Int32Array(n),
  collided: new Uint8Array(n),
  braked: new Uint8Array(n),
});

/** Cell of an agent's car; -1 outside. */
export const cellOf = (cars: Cars, paths: readonly Int32Array[], agent: number): number =>
  cars.path[agent] < 0 ? -1 : paths[cars.path[agent]][cars.position[agent]];

/** The next cell on the path, or -1 if the car is leaving or outside. */
export const nextCell = (cars: Cars, paths: readonly Int32Array[], agent: number): number => {
  if (cars.path[agent] < 0) return -1;
  return paths[cars.path[agent]][cars.position[agent] + 1] ?? -1;
};

/** Number of observations: route × position × flags. It does not depend on the arm of entry. */
export const countStates = (size: number, values: Values): number =>
  ROUTES * longestPath(size) * (values.senses === 'ahead' ? FLAG_COMBINATIONS : 1);

/** A car's route and position, followed by its traffic flags if it senses ahead. -1 outside the junction. */
export function observeCar(cars: Cars, values: Values, agent: number): number {
  if (cars.path[agent] < 0) return -1;
  const location = (cars.path[agent] % ROUTES) * longestPath(cars.size) + cars.position[agent];
  return values.senses === 'ahead' ? location * FLAG_COMBINATIONS + trafficFlags(cars, agent) : location;
}

function trafficFlags(cars: Cars, agent: number): number {
  const paths = pathsFor(cars.size);
  const next = nextCell(cars, paths, agent);
  if (next < 0) return 0;
  let flags = HAS_PRIORITY;
  for (let other = 0; other < cars.path.length; other++) {
    if (other === agent || cars.path[other] < 0) continue;
    if (cellOf(cars, paths, other) === next) flags |= OCCUPIED;
    if (nextCell(cars, paths, other) !== next) continue;
    flags |= CONTESTED;
    // Among cars that entered together, the lower index has priority.
    const ageDifference = cars.age[agent] - cars.age[other];
    if (ageDifference < 0 || (ageDifference === 0 && other < agent)) flags &= ~HAS_PRIORITY;
  }
  // Priority has a meaning only if the cell is contested.
  return (flags & CONTESTED) === 0 ? flags & OCCUPIED : flags;
}

/** The next cell is free or occupied, or else another car could enter it and this one arrived first or later. */
export const SITUATIONS = ['free', 'occupied', 'first', 'later'] as const;
export type Situation = (typeof SITUATIONS)[number];

export function findSituation(cars: Cars, agent: number): Situation {
  const flags = trafficFlags(cars, agent);
  if (flags & OCCUPIED) return 'occupied';
  if (flags & CONTESTED) return flags & HAS_PRIORITY ? 'first' : 'later';
  return 'free';
}

const pathCache = new Map<number, Int32Array[]>();

/** The cached paths for a grid size. */
export function pathsFor(size: number): readonly Int32Array[] {
  let paths = pathCache.get(size);
  if (paths === undefined) {
    paths = buildPaths(size);
    pathCache.set(size, paths);
  }
  return paths;
}

/** Marks the cars that share a cell and returns their count. */
export function markCollisions(cars: Cars): number {
  const paths = pathsFor(cars.size);
  const carsInCell = new Uint8Array(cars.size * cars.size);
  for (let agent = 0; agent < cars.path.length; agent++) {
    const cell = cellOf(cars, paths, agent);
    // Counting stops at 2, so that a byte cannot overflow.
    if (cell >= 0) carsInCell[cell] = Math.min(2, carsInCell[cell] + 1);
  }
  let collisions = 0;
  for (let agent = 0; agent < cars.path.length; agent++) {
    const cell = cellOf(cars, paths, agent);
    cars.collided[agent] = cell >= 0 && carsInCell[cell] > 1 ? 1 : 0;
    collisions += cars.collided[agent];
  }
  return collisions;
}
