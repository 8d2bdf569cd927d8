/** Gives an example's own curves to its own wording. */
import { roughen } from '../../../../analysis/studies/scaling/findings.ts';
import { betterOf } from '../../../../analysis/studies/scaling/experiment.ts';
import { findLeads } from '../../../../analysis/studies/scaling/standings.ts';
import { nearHighest } from '../../../../content/examples/resultPhrases.ts';
import { scalingHeadlines } from '../../../../content/examples/scalingHeadlines.ts';
import type { Line } from '../../../../content/examples/scalingPhrases.ts';
import { formatNumber } from '../../../common/format.ts';
import { changesBeyondControls } from '../../store/document/differences.ts';
import { settingsOf } from '../../store/document/givenLabels.ts';
import { withLiveValues } from '../../store/document/parameters.ts';
import { findPeak, type SimulatedCurve, subjectOf, withLaw } from './reading.ts';
import type { ScalingSetup } from './setup.ts';
import { listVariants } from './variants.ts';

/** The curves in the example's order. Undefined unless they are its runs, changed by its own controls at most. */
function findOwnCurves(
  { catalog, original, axis }: ScalingSetup,
  curves: readonly SimulatedCurve[],
  acceptsNewNames: boolean,
): SimulatedCurve[] | undefined {
  if (!original) return undefined;
  const runs = listVariants(catalog, original);
  const own = curves.flatMap((inPlace, i) => {
    const { label, scenario } = runs.at(i) ?? runs[0];
    const curve = acceptsNewNames ? inPlace : curves.find((one) => one.label === label);
    if (!curve) return [];
    const settings = withLiveValues(curve.variant.scenario, curve.variant.commands);
    const changes = changesBeyondControls(catalog, { ...original, scenario }, settings);
    return changes.every(({ path }) => path === axis.path) ? curve : [];
  });
  return new Set(own).size === curves.length ? own : undefined;
}

/** Undefined if the example has no words for these curves: another measure, axis or run, or a missing point. */
export function describeExample(setup: ScalingSetup, curves: readonly SimulatedCurve[]): string | undefined {
  const { catalog, original, measure, axis } = setup;
  const wording = scalingHeadlines[original?.example ?? ''];
  if (wording?.measure !== measure.id || (wording.axis ?? 'agents') !== axis.path) return undefined;
  const isComplete = curves.every(({ points }) => points.length > 1 && points.length === axis.values.length);
  // `state` has one parameter for each curve.
  if (!isComplete || curves.length !== wording.state.length) return undefined;
  // A lone curve is called "Simulated", whatever its run's name is.
  const own = findOwnCurves(setup, curves, wording.acceptsNewNames ?? curves.length === 1);
  if (!own) return undefined;

  const { format, parameter } = roughen(subjectOf(setup));
  const sign = betterOf(measure) === 'more' ? 1 : -1;
  const lines = own.map((curve): Line => {
    const points = curve.points.map(({ n, mean }) => ({
      n,
      mean,
      size: (parameter?.format ?? formatNumber)(n),
      text: format(mean),
    }));
    const best = nearHighest(
      points.map((point) => ({ ...point, value: sign * point.mean })),
      measure.unit === '%',
    );
    return {
      label: curve.label,
      setting: settingsOf(catalog, curve.variant),
      trend: curve.shape.trend,
      points,
      first: points[0],
      last: points[points.length - 1],
      best,
      peak: curve.shape.turn && findPeak(withLaw(setup, curve, { predicts: false }), subjectOf(setup))?.n,
      leads: (other) => findLeads(curve, own[lines.indexOf(other)], betterOf(measure)),
    };
  });
  const sentences = wording.state(...lines).filter(Boolean);
  return sentences.join(' ') || undefined;
}
