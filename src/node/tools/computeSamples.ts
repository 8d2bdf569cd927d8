import { runOf } from '../../analysis/studies/progress.ts';
import { plan } from '../../analysis/studies/plan.ts';
import { pointOf } from '../../analysis/studies/point.ts';
import type { Study } from '../../analysis/studies/study.ts';
import { type Sample, toSample } from '../../analysis/studies/sweep/sweep.ts';
import { rowOf } from './rowOf.ts';

const round = (value: number): number => Number(value.toPrecision(4));

/** Runs a study on this thread. A sample of `previous` is reused if its first seeds still give the same values. */
export function computeSamples(study: Study, firstSeed: number, previous: readonly Sample[] = []): Sample[] {
  const { cells, shares } = plan(study);
  return cells.map((_, cell) => {
    const run = (seeds: number): Sample => {
      const rows = Array.from({ length: seeds }, (__, nth) =>
        rowOf(study, runOf(cells, cell, nth, firstSeed)),
      );
      const sample = toSample(pointOf(study, rows, shares));
      return {
        design: sample.design,
        at: sample.at,
        outcomes: sample.outcomes.map((value) => value && round(value)),
        means: Object.fromEntries(Object.entries(sample.means).map(([id, mean]) => [id, round(mean)])),
      };
    };
    if (previous.length === 0) return run(study.seeds);
    const probe = run(2);
    const old = previous.find(({ design, at }) => design === probe.design && at === probe.at);
    const isCurrent =
      old?.outcomes.length === study.seeds && probe.outcomes.every((value, i) => value === old.outcomes[i]);
    return isCurrent ? old : run(study.seeds);
  });
}
