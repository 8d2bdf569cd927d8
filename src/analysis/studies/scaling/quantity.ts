/**
 * Derives a quantity that a module declares for the Scaling view, such as messages per agent, from the metrics that
 * a study records. The measure is the quantity that is plotted; others explain it.
 */
import type { Quantity } from '../../../engine/contract/scaling.ts';
import { meanOf } from '../../statistics/interval.ts';
import type { Sample } from '../sweep/sweep.ts';

type Derivation = Omit<Quantity, 'label' | 'unit'>;

/** The name under which a study records a quantity. */
export const recordedName = ({ metric, per }: Derivation): string => (per ? `${metric}/${per}` : metric);

export function deriveValue(
  { isPerAgent, factor = 1, subtractFrom }: Derivation,
  recorded: number,
  agents: number,
): number {
  const value = (factor * recorded) / (isPerAgent ? agents : 1);
  return subtractFrom === undefined ? value : subtractFrom - value;
}

/** The runs of one design at one axis value, with their outcomes in the measure's unit. */
export interface MeasuredSample extends Sample {
  agents: number;
}

export const deriveSample = (measure: Derivation, sample: Sample, agents: number): MeasuredSample => ({
  ...sample,
  agents,
  // A part or a mechanism may be the measure's own metric, which a study records only once.
  means: { [recordedName(measure)]: meanOf(sample.outcomes.map(Number)), ...sample.means },
  outcomes: sample.outcomes.map((value) => (value === null ? null : deriveValue(measure, value, agents))),
});

/** The mean of a secondary quantity, or NaN if it was not recorded. */
export const meanOfQuantity = (quantity: Derivation, { means, agents }: MeasuredSample): number =>
  deriveValue(quantity, means[recordedName(quantity)] ?? Number.NaN, agents);
