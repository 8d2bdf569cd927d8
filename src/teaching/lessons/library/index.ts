import type { BuiltInLesson } from '../lesson.ts';
import { attempts } from './attempts.ts';
import { consensus } from './consensus.ts';
import { designATeam } from './designATeam.ts';
import { findTheCause } from './findTheCause.ts';
import { gossip } from './gossip.ts';
import { industries } from './industries.ts';
import { learning } from './learning.ts';
import { programming } from './programming.ts';
import { robustness } from './robustness.ts';
import { scaling } from './scaling.ts';
import { services } from './services.ts';
import { teams } from './teams.ts';
import { tour } from './tour.ts';
import { trust } from './trust.ts';
import { whenAndWhy } from './whenAndWhy.ts';
import { wholeSystem } from './wholeSystem.ts';

/** In teaching order. `tests/teaching/lessons/results.slow.test.ts` checks every result that they state. */
export const builtInLessons: readonly BuiltInLesson[] = [
  whenAndWhy,
  tour,
  findTheCause,
  designATeam,
  wholeSystem,
  attempts,
  teams,
  scaling,
  services,
  gossip,
  consensus,
  learning,
  trust,
  robustness,
  industries,
  programming,
];

export const listedLessons = builtInLessons.filter(({ isUnlisted }) => !isUnlisted);
