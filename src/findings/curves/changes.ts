/** Which of several changes has opened the gap to a kept run. Each is undone in turn, on the same seeds. */
import type { Wording } from '../../content/examples/finding.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { listCauses, type Trial } from '../causes.ts';
import { isSteadyGap } from '../course.ts';
import { type Change, listChanges } from '../document/changes.ts';
import type { Difference } from '../document/differences.ts';
import {
  type Catalog,
  findParameter,
  isListFamily,
  modulesOf,
  withoutModule,
  withValue,
} from '../document/parameters.ts';
import { mainFamilyOf } from '../document/presentation.ts';
import { compareOutcomes } from '../judge.ts';
import type { PlannedVariant, ScalingSetup } from '../points/setup.ts';
import { findOtherSize, isKept } from './quoted.ts';
import { findQuotedSize, meanAt, outcomesAt, rulesOf, type SimulatedCurve, subjectOf } from './reading.ts';

/** More changes than this are not worth a point each. */
const MAX_CHANGES = 6;

const changesSince = ({ catalog, document, variants, axis }: ScalingSetup, kept: PlannedVariant): Change[] =>
  listChanges(catalog, document, [variants[0].along.scenario, kept.along.scenario]).filter(
    ({ differences }) => differences[0].path !== axis.path,
  );

/** Whether the current run differs from a kept one in more than one thing, of which the size may be one. */
export const hasSeveralChanges = (setup: ScalingSetup, kept: Pick<SimulatedCurve, 'variant'>): boolean =>
  changesSince(setup, kept.variant).length > (findOtherSize(setup, kept) === undefined ? 1 : 0);

/** The result may be a scenario that cannot run. It then gives no point, and its change is not named. */
function undo(catalog: Catalog, scenario: Scenario, kept: Scenario, { path, missing }: Difference): Scenario {
  const module = modulesOf(catalog, missing ? kept : scenario).find((one) => one.path === path);
  if (!module) {
    const old = findParameter(catalog, kept, path);
    return old ? withValue(scenario, path, old.value) : scenario;
  }
  const { family, choice } = module;
  if (!isListFamily(family)) return { ...scenario, [family]: kept[family] };
  return missing
    ? { ...scenario, [family]: [...(scenario[family] ?? []), choice] }
    : withoutModule(catalog, scenario, path);
}

/** The experiment at the visitor's size, with a variant for each undone change. Undefined unless there are several. */
export function setUpUndoing(setup: ScalingSetup): ScalingSetup | undefined {
  const [current] = setup.variants;
  const kept = setup.variants.findLast((variant) => isKept(setup, { variant }));
  if (!kept || !hasSeveralChanges(setup, { variant: kept })) return undefined;
  const changes = changesSince(setup, kept);
  if (changes.length > MAX_CHANGES) return undefined;
  const variants = changes.map(({ name: label, differences }): PlannedVariant => {
    const named = { label, design: kept.design };
    // The kept run's curve has that point already.
    if (changes.length === 1) return { ...kept, ...named };
    // The main module declares how it is measured.
    const base = differences[0].path === mainFamilyOf(current.scenario) ? kept : current;
    const scenario = differences.reduce(
      (changed, one) => undo(setup.catalog, changed, kept.along.scenario, one),
      current.along.scenario,
    );
    return { ...base, ...named, along: { ...base.along, scenario } };
  });
  return { ...setup, variants, axis: { ...setup.axis, values: [findQuotedSize(setup)] } };
}

/**
 * Ways to say what the gap to a kept run comes from, the fullest first. `undone` are the curves of `setUpUndoing`,
 * without which no setting is singled out.
 */
export function explainGap(
  setup: ScalingSetup,
  [current, kept]: readonly SimulatedCurve[],
  at: number,
  undone: readonly SimulatedCurve[] = [],
): Wording[] {
  const keptAt = findOtherSize(setup, kept) ?? at;
  const trials = changesSince(setup, kept.variant).map(({ name }): Trial => {
    const curve = undone.find(
      ({ label, variant }) => label === name && variant.design === kept.variant.design,
    );
    return { name, mean: curve && meanAt(curve, at) };
  });
  const size = subjectOf(setup).parameter?.name ?? 'group size';
  if (keptAt !== at)
    trials.unshift({ name: `the ${size}`, mean: meanAt(current, keptAt), alone: meanAt(kept, at) });
  const [now, before] = [meanAt(current, at), meanAt(kept, keptAt)];
  if (trials.length === 0 || now === undefined || before === undefined) return [];
  const relation = compareOutcomes(outcomesAt(current, at), outcomesAt(kept, keptAt), rulesOf(setup));
  const { unit, scope } = setup.measure;
  return listCauses(
    { now, kept: before, unit, scope, relation, isSteady: isSteadyGap(current, kept) },
    trials,
  );
}
