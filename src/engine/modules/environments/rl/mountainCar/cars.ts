/** The constants, state and energy of the mountain car (Sutton & Barto 2018, example 10.1). */
import type { Host } from '../../../../contract/host.ts';
import { listSurvivors } from '../../../../contract/survivors.ts';
import { cos } from '../../../../math/index.ts';

export const MIN_POSITION = -1.2;
export const GOAL_POSITION = 0.5;
export const MAX_SPEED = 0.07;
export const GRAVITY = 0.0025;

/** Arrays are indexed by agent. */
export interface Cars {
  position: Float64Array;
  velocity: Float64Array;
  /** The latest action: -1 reverse, 0 coast, 1 forward. */
  throttle: Int8Array;
  /** For scenes: the latest positions and velocities of the first car in its current episode. */
  trail: [position: number, velocity: number][];
}

/** The height of the hill is sin 3x, written as a cosine. Its slope gives the pull of gravity. */
export const heightAt = (position: number): number => cos(3 * position - Math.PI / 2);

/** Kinetic plus potential energy. It is 0 at rest at the bottom of the valley. */
const energy = (position: number, velocity: number): number =>
  (velocity * velocity) / 2 + (GRAVITY / 3) * (heightAt(position) + 1);

/** The cars' mean energy, as a percentage of that of a car at rest at the goal. */
export function percentOfGoalEnergy({ position, velocity }: Cars, host: Host): number {
  const agents = listSurvivors(host);
  const total = agents.reduce((sum, agent) => sum + energy(position[agent], velocity[agent]), 0);
  return (100 * total) / (agents.length * energy(GOAL_POSITION, 0));
}
