/** The runs behind the Scaling tab's second chart, where those of the first would give it another value. */
import { findMeasure } from '../../analysis/studies/scaling/experiment.ts';
import { settingsOf } from '../../document/givenLabels.ts';
import { withValue } from '../../document/parameters.ts';
import type { ScalingMeasure } from '../../engine/contract/scaling.ts';
import { resultKey } from './measurement.ts';
import type { PlannedVariant, ScalingSetup } from './setup.ts';

const experimentOf = ({ until, set, search }: ScalingMeasure): string => resultKey({ until, set, search });

/** The variant with another measure, and without the values that its former measure had set. */
function remeasure(
  { catalog }: ScalingSetup,
  variant: PlannedVariant,
  measure: ScalingMeasure,
): PlannedVariant {
  const setting = settingsOf(catalog, variant);
  const { set = {}, search } = variant.measure;
  const paths = Object.keys(set).concat(search?.path ?? []);
  const scenario = paths.reduce((restored, path) => {
    const value = setting(path);
    return value === undefined ? restored : withValue(restored, path, value);
  }, variant.along.scenario);
  return { ...variant, measure, along: { scenario, fixed: variant.along.fixed } };
}

/**
 * A module that refines a time says how to read it, such as once a queue has settled and at the scenario's own load.
 * The second chart then has runs of its own. Undefined if it is read from the first chart's runs.
 */
export function setUpSecondChart(setup: ScalingSetup): ScalingSetup | undefined {
  const { cost = '' } = setup.settings;
  const variants = setup.variants.flatMap((variant) => {
    const measure = cost in variant.plan.refinements && findMeasure(variant.plan, cost);
    return measure && (measure.kind === 'time' || measure.until) ? remeasure(setup, variant, measure) : [];
  });
  if (variants.length < setup.variants.length) return undefined;
  if (variants.every(({ measure }, i) => experimentOf(measure) === experimentOf(setup.variants[i].measure)))
    return undefined;
  return {
    ...setup,
    measure: variants[0].measure,
    variants,
    sampling: { ...setup.sampling, target: undefined },
  };
}
