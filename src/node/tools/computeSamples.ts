/**
 * Computes the stored results of a question's study for the development scripts. A sample holds the runs of one
 * design at one axis value, rounded to keep the files small.
 */
import { runOf } from '../../analysis/studies/progress.ts';
import { plan } from '../../analysis/studies/plan.ts';
import { pointOf } from '../../analysis/studies/point.ts';
import type { Study } from '../../analysis/studies/study.ts';
import { type Sample, toSample } from '../../analysis/studies/sweep/sweep.ts';
import { rowOf } from './rowOf.ts';

const round = (value: number): number => (Number.isInteger(value) ? value : Number(value.toPrecision(4)));

/** The number of seeds that are run again to test whether a stored sample is still current. */
const PROBE_SEEDS = 2;

function roundSample({ design, at, outcomes, means }: Sample): Sample {
  return {
    design,
    at,
    outcomes: outcomes.map((value) => value && round(value)),
    means: Object.fromEntries(Object.entries(means).map(([id, mean]) => [id, round(mean)])),
  };
}

/** Runs a study on this thread. A sample of `previous` is reused if its first seeds still give the same values. */
export function computeSamples(study: Study, firstSeed: number, previous: readonly Sample[] = []): Sample[] {
  const { cells, shares } = plan(study);
  const runCell = (cell: number, seeds: number): Sample => {
    const runs = Array.from({ length: seeds }, (_, seedIndex) => runOf(cells, cell, seedIndex, firstSeed));
    const rows = runs.map((run) => rowOf(study, run));
    return roundSample(toSample(pointOf(study, rows, shares)));
  };
  return cells.map((_, cell) => {
    if (previous.length === 0) return runCell(cell, study.seeds);
    const probe = runCell(cell, PROBE_SEEDS);
    const old = previous.find(({ design, at }) => design === probe.design && at === probe.at);
    const isCurrent =
      old?.outcomes.length === study.seeds && probe.outcomes.every((value, i) => value === old.outcomes[i]);
    return isCurrent ? old : runCell(cell, study.seeds);
  });
}
