import type { Experiment } from '../../types.ts';
import { coordinationCases } from './coordination.ts';
import { gradientCases } from './gradient.ts';
import { hunterCases } from './hunters.ts';
import { soccerCases } from './soccer.ts';

/** Multi-agent learning: coordination games, gradient play, Tan's hunters and Littman's soccer. */
export const gameOwnCases: readonly Experiment[] = [
  ...coordinationCases,
  ...gradientCases,
  ...hunterCases,
  ...soccerCases,
];
