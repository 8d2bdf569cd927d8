/** A module may declare another axis for its curve than the one before it. The user's curve keeps its own. */
import type { PlaygroundDocument, ScalingSettings } from '../../content/schema/document.ts';
import { type Catalog, isSameParam } from '../../document/parameters.ts';
import { controlsOf } from '../../document/presentation.ts';
import { withGivenName } from '../../document/settingNames.ts';
import type { NumberParam } from '../../engine/contract/params.ts';
import { sweptParameter, withoutSizeAxis } from './axis.ts';
import { chooseMeasure, hasFixedSize, type ScalingService } from './planning.ts';
import type { ScenarioParameter } from './sweepRange.ts';
import { finalValues, sweepableParameters } from './variants.ts';

export type Planner = Pick<ScalingService, 'scalingPlan'>;
type Swept = ScenarioParameter<NumberParam>;

/** The parameter along the document's curve, or undefined if it has no curve. */
async function findAxis(
  planner: Planner,
  catalog: Catalog,
  document: PlaygroundDocument,
): Promise<Swept | undefined> {
  const chosen = document.view.scaling ?? {};
  const plan = await planner.scalingPlan(document.scenario, finalValues(document));
  const measure = chooseMeasure(plan, chosen, document);
  const parameters = sweepableParameters(catalog, document);
  const isFixed = hasFixedSize(document);
  const settings = isFixed
    ? withoutSizeAxis(chosen, measure, parameters, controlsOf(catalog, document))
    : chosen;
  const swept = sweptParameter(settings, measure, parameters);
  const isSizeless = isFixed || (settings.sizeless ?? plan.sizeless) !== undefined;
  return swept.path === 'agents' && isSizeless && settings.against === undefined ? undefined : swept;
}

/** The curve's settings for `after`, if they must change to keep the axis of `before`, or else a notice if that has gone. */
export async function keepAxis(
  planner: Planner,
  catalog: Catalog,
  before: PlaygroundDocument,
  after: PlaygroundDocument,
): Promise<{ scaling?: ScalingSettings; notice?: string }> {
  const [old, next] = await Promise.all([before, after].map((one) => findAxis(planner, catalog, one)));
  if (!old) return {};
  const isOld = ({ path, param }: Swept): boolean =>
    path === old.path && (path === 'agents' ? !hasFixedSize(after) : isSameParam(param, old.param));
  if (next && isOld(next)) return {};
  if (sweepableParameters(catalog, after).some(isOld))
    return { scaling: { ...after.view.scaling, against: old.path } };
  const nameIn = ({ display }: PlaygroundDocument, swept: Swept): string =>
    `“${withGivenName(display, swept).param.label}”`;
  const outcome = next ? `the curve is now against ${nameIn(after, next)}` : 'there is no curve';
  return { notice: `${nameIn(before, old)} can no longer be varied, so ${outcome}.` };
}
