export const MIN_POSITION = -1.2;
export const GOAL_POSITION = 0.5;
export const MAX_SPEED = 0.07;

/** Arrays are indexed by agent. */
export interface Cars {
  position: Float64Array;
  velocity: Float64Array;
  /** The latest action: -1 reverse, 0 coast, 1 forward. */
  throttle: Int8Array;
  /** For scenes: the latest positions and velocities of the first car in its current episode. */
  trail: [position: number, velocity: number][];
}
