/** Encodes the offset from an agent to a cell that it sees, for observations in games on a grid. */

/** The number of offsets of at most `range` along each axis, plus one for "not visible". */
export const countOffsets = (range: number): number => (2 * range + 1) * (2 * range + 1) + 1;

/** Numbers those offsets row by row, from 1. */
export const encodeOffset = (dx: number, dy: number, range: number): number =>
  1 + (dy + range) * (2 * range + 1) + dx + range;
