/** Which of several changes has opened the gap to a kept run. Each is undone in turn, on the same seeds. */
import { groups } from 'd3';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { presetPaths } from '../../content/documents/presets.ts';
import { say, type Wording } from '../../content/examples/finding.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { type Difference, scenarioDifferences } from '../document/differences.ts';
import {
  type Catalog,
  findParameter,
  isListFamily,
  modulesOf,
  ownerOf,
  withoutModule,
  withValue,
} from '../document/parameters.ts';
import { mainFamilyOf } from '../document/presentation.ts';
import { formatPlotted } from '../format.ts';
import { compareOutcomes, findMainChange } from '../judge.ts';
import { lookAlike } from '../phrases.ts';
import type { PlannedVariant, ScalingSetup } from '../points/setup.ts';
import { findOtherSize, isKept } from './quoted.ts';
import { findQuotedSize, meanAt, outcomesAt, rulesOf, type SimulatedCurve, subjectOf } from './reading.ts';

/** More changes than this are not worth a point each. */
const MAX_CHANGES = 6;

/** What each control has changed, by its name. A new module is one change, and the place on the axis is none. */
function listChanges(setup: ScalingSetup, kept: PlannedVariant): [name: string, differences: Difference[]][] {
  const { catalog, variants, axis } = setup;
  const all = scenarioDifferences(catalog, variants[0].along.scenario, kept.along.scenario);
  const own = all.filter(
    ({ path }) => path !== axis.path && path !== 'seed' && !all.some((one) => one.path === ownerOf(path)),
  );
  return groups(own, (difference) => nameChange(setup, difference));
}

/** Whether the current run differs from a kept one in more than one thing, of which the size may be one. */
export const hasSeveralChanges = (setup: ScalingSetup, kept: Pick<SimulatedCurve, 'variant'>): boolean =>
  listChanges(setup, kept.variant).length > (findOtherSize(setup, kept) === undefined ? 1 : 0);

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

/** "crashes", "the new topology" or "“Fanout”", in the words of the control. */
function nameChange(
  { catalog, document, variants }: ScalingSetup,
  { path, text, missing }: Difference,
): string {
  if (missing) return `the lack of ${inSentence(missing)}`;
  const { scenario } = variants[0].along;
  const parameter = findParameter(catalog, scenario, path);
  if (!parameter) return path.includes('.') ? inSentence(text) : `the new ${path}`;
  const { display, view } = document;
  const { labels, obstacles = [], alternatives, presets } = display ?? {};
  if (presets && presetPaths(display).includes(path) && !view.controls?.includes(path))
    return `“${presets.label}”`;
  const controls = [...obstacles.flatMap((one) => [one, one.remedy, one.amount]), alternatives?.limit];
  const control = controls.find((one) => one?.path === path);
  const switched = modulesOf(catalog, scenario).find((one) => path === `${one.path}.enabled`);
  return `“${labels?.[path] ?? (control ?? switched?.description ?? parameter.param).label.split(':')[0]}”`;
}

/** The experiment at the visitor's size, with a variant for each undone change. Undefined unless there are several. */
export function setUpUndoing(setup: ScalingSetup): ScalingSetup | undefined {
  const [current] = setup.variants;
  const kept = setup.variants.findLast((variant) => isKept(setup, { variant }));
  if (!kept || !hasSeveralChanges(setup, { variant: kept })) return undefined;
  const changes = listChanges(setup, kept);
  if (changes.length > MAX_CHANGES) return undefined;
  const variants = changes.map(([label, differences]): PlannedVariant => {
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
 * Ways to say what the gap between two results comes from, the fullest first. `undone` are the curves of `setUpUndoing`,
 * without which no change is named.
 */
export function listCauses(
  setup: ScalingSetup,
  [current, kept]: readonly SimulatedCurve[],
  at: number,
  undone: readonly SimulatedCurve[] = [],
): Wording[] {
  const keptAt = findOtherSize(setup, kept) ?? at;
  const [now, before] = [Number(meanAt(current, at)), Number(meanAt(kept, keptAt))];
  const relation = compareOutcomes(outcomesAt(current, at), outcomesAt(kept, keptAt), rulesOf(setup));
  const lookEqual = formatPlotted(now, setup.measure.unit) === formatPlotted(before, setup.measure.unit);
  if (relation === 'tied' || lookEqual)
    return [say`Together, your changes make little difference.`, say`Your changes hardly move it.`];
  if (relation === 'unknown')
    return [lookAlike(now, before) ? say`The gap may be chance.` : say`Runs vary widely.`];
  const size = subjectOf(setup).parameter?.name ?? 'group size';
  const trials = undone
    .filter(({ variant }) => variant.design === kept.variant.design)
    .map((curve) => ({ name: curve.label, mean: meanAt(curve, at) }));
  const ofSize = { name: `the ${size}`, mean: meanAt(current, keptAt) };
  const main = trials.length > 0 && findMainChange(now, before, [...trials, ofSize]);
  if (main) return [say`The main cause is ${main}.`];
  const tried = keptAt === at ? trials : [ofSize, ...trials];
  if (tried.length === 2 && tried.every(({ mean }) => mean !== undefined))
    return [say`Both ${tried[0].name} and ${tried[1].name} matter.`, say`Both of your changes matter.`];
  const ofSettings = { name: 'settings', mean: meanAt(kept, at) };
  return keptAt !== at && findMainChange(now, before, [ofSettings, ofSize]) === ofSettings.name
    ? [say`Most of the gap remains at equal ${size}.`, say`Other settings make most of the gap.`]
    : [keptAt === at ? say`Several settings differ.` : say`Other settings differ too.`];
}
