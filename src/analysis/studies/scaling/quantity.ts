/**
 * Derives a quantity that a module declares for the Scaling view, such as messages per agent, from the metrics that
 * a study records. The measure is the quantity that is plotted; others explain it.
 */
import type { Quantity, ScalingMeasure } from '../../../engine/contract/scaling.ts';
import { meanOf } from '../../statistics/interval.ts';
import type { Sample, SweepMetric } from '../sweep/sweep.ts';
import { readLeftOut, type Served } from '../../statistics/leftOut.ts';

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
export interface MeasuredSample extends Sample, Served {
  agents: number;
}

/** What a measure or a metric leaves out in these runs. */
const leftOutOf = (
  { leavesOut }: Pick<ScalingMeasure, 'leavesOut'>,
  { means }: Pick<Sample, 'means'>,
): Served['leftOut'] => readLeftOut(leavesOut, (id) => means[id]);

/**
 * A curve's samples with what another quantity of them leaves out. Where the runs did not record its own share, the
 * curve's `measure` gives one if it has a share, or if it is one and the quantity falls when work fails.
 */
export function samplesOfQuantity(
  quantity: { metric: string } & Pick<ScalingMeasure, 'leavesOut'>,
  { measure, plan }: { measure: Pick<ScalingMeasure, 'metric'>; plan: { metrics: readonly SweepMetric[] } },
  samples: readonly MeasuredSample[],
): MeasuredSample[] {
  const describe = (metric: string): SweepMetric | undefined => plan.metrics.find(({ id }) => id === metric);
  const own = quantity.leavesOut ?? describe(quantity.metric)?.fallsWith;
  const share = describe(measure.metric)?.shareOfWork;
  const shares = [own, own && share && { ...own, metric: measure.metric, isServed: share === 'served' }];
  return samples.map((sample) => {
    const leavesOut = shares.find((one) => one && one.metric in sample.means);
    return leavesOut ? { ...sample, leftOut: leftOutOf({ leavesOut }, sample) } : sample;
  });
}

export const deriveSample = (
  measure: Derivation & Pick<ScalingMeasure, 'leavesOut'>,
  sample: Sample,
  agents: number,
): MeasuredSample => ({
  ...sample,
  agents,
  // A part or a mechanism may be the measure's own metric, which a study records only once.
  means: { [recordedName(measure)]: meanOf(sample.outcomes.map(Number)), ...sample.means },
  outcomes: sample.outcomes.map((value) => (value === null ? null : deriveValue(measure, value, agents))),
  leftOut: leftOutOf(measure, sample),
});

/** The mean of a secondary quantity, or NaN if it was not recorded. */
export const meanOfQuantity = (quantity: Derivation, { means, agents }: MeasuredSample): number =>
  deriveValue(quantity, means[recordedName(quantity)] ?? Number.NaN, agents);
