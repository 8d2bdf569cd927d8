/**
 * A question displays one run of each design beside the means over many seeds. This finds out whether those runs
 * end in another order than the means. A lead is the difference between the means of two designs.
 */
import { type Column, direction, type Lead, measureLead } from '../../analysis/studies/sweep/comparison.ts';
import type { SweepMetric } from '../../analysis/studies/sweep/sweep.ts';

/** The final value of the question's metric in each displayed run, by design id. NaN if it has none. */
export type RunOutcomes = Readonly<Record<string, number>>;

/** Every pair of ranked designs once, with the better mean first. */
function listLeads(metric: SweepMetric, { results }: Column): Lead[] {
  const ranked = results.filter(({ design }) => !design.unranked);
  return ranked.flatMap((one, index) =>
    ranked.slice(index + 1).map((other) => {
      const lead = measureLead(metric, one, other);
      return lead.mean < 0 ? measureLead(metric, other, one) : lead;
    }),
  );
}

/** Whether the outcome of the design that is ahead on average is worse. A missing outcome is the worst. */
function isReversed(metric: SweepMetric, ahead: number, behind: number): boolean {
  if (Number.isNaN(ahead)) return !Number.isNaN(behind);
  return direction(metric) * (ahead - behind) < 0;
}

/** The significant leads that these runs contradict. Designs without a run are ignored. */
export function findReversedLeads(metric: SweepMetric, column: Column, outcomes: RunOutcomes): Lead[] {
  return listLeads(metric, column).filter(
    ({ relation, first: { design: ahead }, second: { design: behind } }) =>
      relation === 'ahead' &&
      ahead.id in outcomes &&
      behind.id in outcomes &&
      isReversed(metric, outcomes[ahead.id], outcomes[behind.id]),
  );
}
