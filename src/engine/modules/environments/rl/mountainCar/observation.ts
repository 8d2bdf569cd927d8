/**
 * Turns a car's continuous position and velocity into a state index: a cell of a grid with position across
 * and velocity up.
 */
import type { PlotPosition } from '../../../../contract/scene.ts';
import type { Tiling } from '../tiles.ts';
import { GOAL_POSITION, MAX_SPEED, MIN_POSITION } from './cars.ts';

/** Bins per dimension. With 8 tilings, every tile edge falls on a bin edge. */
export const BINS = 64;
export const tiling: Tiling = { width: BINS, height: BINS, tilings: 8 };

const binIndex = (x: number, min: number, max: number): number =>
  Math.min(BINS - 1, Math.max(0, Math.floor(((x - min) / (max - min)) * BINS)));

export const discretize = (position: number, velocity: number): number =>
  binIndex(velocity, -MAX_SPEED, MAX_SPEED) * BINS + binIndex(position, MIN_POSITION, GOAL_POSITION);

/** The position and velocity at a corner of the grid of bins. */
export const locateCorner = (column: number, row: number): PlotPosition => [
  MIN_POSITION + ((GOAL_POSITION - MIN_POSITION) * column) / BINS,
  MAX_SPEED * ((2 * row) / BINS - 1),
];
