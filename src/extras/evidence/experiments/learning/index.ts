import type { Experiment } from '../../types.ts';
import { approximationCases } from './approximation.ts';
import { regretCases } from './bandits.ts';
import { gridWorldCases } from './gridWorlds.ts';
import { predictionCases } from './prediction.ts';
import { testbedCases } from './testbed.ts';

/** Single-agent learning: the figures of Sutton & Barto, exact dynamic programming, and regret bounds. */
export const learningCases: readonly Experiment[] = [
  ...testbedCases,
  ...predictionCases,
  ...gridWorldCases,
  ...approximationCases,
  ...regretCases,
];
