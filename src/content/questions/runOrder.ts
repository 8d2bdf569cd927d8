/**
 * A question displays one run of each design beside the means over many seeds. This finds out whether those runs
 * end in another order than the means, and explains why. A lead is the difference between the means of two designs.
 */
import { type Column, direction, type Lead, measureLead } from '../../analysis/studies/sweep/comparison.ts';
import type { SweepMetric } from '../../analysis/studies/sweep/sweep.ts';
import type { Question } from './question.ts';

/** One run is unreliable for a pair of designs if more than this share of the seeds reverses their order. */
const MAX_REVERSED_SHARE = 0.1;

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

/** The share of the reported seeds on which the design with the better mean does worse. */
function reversedShare(metric: SweepMetric, { first, second }: Lead): number {
  const pairs = first.values.slice(0, second.values.length);
  return pairs.filter((value, seed) => isReversed(metric, value, second.values[seed])).length / pairs.length;
}

/** Whether the displayed run covers fewer tasks or less time than a measured run. */
function isExcerpt({ run, seconds = Infinity }: Question): boolean {
  return run.patch !== undefined || (run.seconds !== undefined && run.seconds < seconds);
}

/**
 * Says why the displayed runs may not end in the order of the means, or returns '' if they reliably do.
 * `outcomes` is given once the runs have ended.
 */
export function describeRunNoise(question: Question, column: Column, outcomes: RunOutcomes = {}): string {
  const { metric } = question;
  const [reversed] = findReversedLeads(metric, column, outcomes);
  if (reversed) {
    const [ahead, behind] = [reversed.first.design.label, reversed.second.design.label];
    return `In this run, ${behind} ended ahead of ${ahead}. Averaged over the measured runs, ${ahead} leads.`;
  }
  const leads = listLeads(metric, column);
  if (leads.length === 0) return '';
  if (isExcerpt(question))
    return 'This run is shorter than the measured runs, so close designs can end in either order.';
  const [noisiest] = leads.toSorted((a, b) => reversedShare(metric, b) - reversedShare(metric, a));
  if (reversedShare(metric, noisiest) <= MAX_REVERSED_SHARE) return '';
  return `${noisiest.first.design.label} and ${noisiest.second.design.label} differ by less than the noise of one run, so either can end ahead.`;
}
