/** What to say and to offer where a chart or a map has nothing to draw. */
import { findMeasure } from '../../analysis/studies/scaling/experiment.ts';
import { chartsOf } from '../../document/presentation.ts';
import { quote } from '../phrases.ts';
import type { ScalingSetup } from '../points/setup.ts';
import type { SimulatedCurve } from './reading.ts';

/** A group that is too much to simulate is divided by this. */
const SHRINKAGE = 8;

/** One step towards a result: another number of agents, or the id of another measure. */
export type WayOn = { label: string } & ({ agents: number } | { measure: string });

/** A smaller group, if our limit on work stopped the runs. Otherwise a measure that runs have even if they fail. */
export function findWayOn(setup: ScalingSetup, curves: readonly SimulatedCurve[]): WayOn | undefined {
  const { catalog, document, original, axis, measure, variants } = setup;
  const { plan } = variants[0];
  const isLimited = curves.some(({ samples }) => samples.some(({ cutShort }) => cutShort));
  const agents = Math.max(plan.sizes[0], Math.round(document.scenario.agents / SHRINKAGE));
  if (isLimited && axis.path !== 'agents' && agents < document.scenario.agents)
    return { label: `Try a group of ${agents}`, agents };
  const usual = original?.view.scaling?.measure ?? plan.measures[0].id;
  // Coverage and the metrics of the live charts have a value however a run ends, which the usual measure may lack.
  const others = [usual, 'coverage', ...chartsOf(catalog, document)].flatMap(
    (id) => findMeasure(plan, id) ?? [],
  );
  const other = others.find(
    ({ id, missing }) => id !== measure.id && (!missing || missing !== measure.missing),
  );
  return other && { label: `Plot ${quote(other.label)} instead`, measure: other.id };
}
