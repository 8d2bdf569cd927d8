import type { Wording } from '../../../../content/examples/finding.ts';
import { findReason } from '../../../../findings/compare/reasons/reason.ts';
import type { ReasonSetup } from '../../../../findings/compare/reasons/setup.ts';
import { measureGraph } from '../../../results/workers.ts';
import { TrialJobs } from '../../why/store/trialJobs.ts';
import { loadShipped } from './rankingJobs.ts';

/** Their priority puts them behind the curve and the list. */
export const reasonJobs = new TrialJobs<Wording, ReasonSetup>(
  async (runner, setup) =>
    (await findReason({ ...runner, measureGraph, shipped: await loadShipped(setup.list) }, setup))
      ?.sentence ?? [],
  'map',
);
