// Layouts for topologies. Positions are (x, y) pairs in the unit square, with y pointing down.

import { cos, sin } from '../../../math/index.ts';

const TWO_PI = 2 * Math.PI;
/** The radius of a cluster, as a share of the width of its grid cell. */
const CLUSTER_RADIUS = 0.4;
/** The golden angle, 2π(1 − 1/φ). Points at its multiples never line up. */
const GOLDEN_ANGLE = 2.399963229728653;

/** Puts the agents from index `first` on a circle, clockwise from the top, and earlier ones in the centre. */
export function circleLayout(n: number, first = 0): Float32Array {
  const positions = new Float32Array(2 * n).fill(0.5);
  // A lone agent stays in the centre.
  if (n === 1) return positions;
  for (let i = first; i < n; i++) {
    const angle = (TWO_PI * (i - first)) / (n - first);
    positions[2 * i] = 0.5 + 0.5 * sin(angle);
    positions[2 * i + 1] = 0.5 - 0.5 * cos(angle);
  }
  return positions;
}

/** Puts the agents in square cells, in row-major order. */
export function gridLayout(n: number, columns: number): Float32Array {
  const rows = Math.ceil(n / columns);
  const cellSize = 1 / Math.max(rows, columns);
  const left = (1 - columns * cellSize) / 2;
  const top = (1 - rows * cellSize) / 2;
  const positions = new Float32Array(2 * n);
  for (let i = 0; i < n; i++) {
    positions[2 * i] = left + ((i % columns) + 0.5) * cellSize;
    positions[2 * i + 1] = top + (Math.floor(i / columns) + 0.5) * cellSize;
  }
  return positions;
}

/** Like `gridLayout`, with odd rows shifted to the right by half a cell. */
export function shiftedRowLayout(n: number, columns: number): Float32Array {
  const positions = new Float32Array(2 * n);
  for (let i = 0; i < n; i++) {
    const row = Math.floor(i / columns);
    positions[2 * i] = (i % columns) + (row % 2) / 2;
    positions[2 * i + 1] = row;
  }
  return fitUnitSquare(positions);
}

/** Arranges each group as a disc (a sunflower spiral) in its own grid cell. Groups are numbered from 0. */
export function clusterLayout(groups: Int32Array, count: number): Float32Array {
  const n = groups.length;
  const sizes = new Int32Array(count);
  for (let i = 0; i < n; i++) sizes[groups[i]]++;
  const columns = Math.ceil(Math.sqrt(count));
  const centres = gridLayout(count, columns);
  const radius = CLUSTER_RADIUS / columns;
  const positions = new Float32Array(2 * n);
  const placed = new Int32Array(count);
  for (let i = 0; i < n; i++) {
    const group = groups[i];
    const rank = placed[group]++;
    const distance = radius * Math.sqrt((rank + 0.5) / sizes[group]);
    positions[2 * i] = centres[2 * group] + distance * cos(GOLDEN_ANGLE * rank);
    positions[2 * i + 1] = centres[2 * group + 1] + distance * sin(GOLDEN_ANGLE * rank);
  }
  return positions;
}

/** Translates and scales positions into the unit square in place, keeping the aspect ratio. */
export function fitUnitSquare(positions: Float32Array): Float32Array {
  // Indexed by axis. Even entries of `positions` are x and odd ones y, so the axis of entry i is i & 1.
  const low = [Infinity, Infinity];
  const high = [-Infinity, -Infinity];
  for (let i = 0; i < positions.length; i++) {
    low[i & 1] = Math.min(low[i & 1], positions[i]);
    high[i & 1] = Math.max(high[i & 1], positions[i]);
  }
  const span = Math.max(high[0] - low[0], high[1] - low[1]);
  for (let i = 0; i < positions.length; i++) {
    const centred = positions[i] - (low[i & 1] + high[i & 1]) / 2;
    positions[i] = span > 0 ? Math.min(1, Math.max(0, 0.5 + centred / span)) : 0.5;
  }
  return positions;
}
