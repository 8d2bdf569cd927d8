/** Orders a scenario's parameters by how likely they are to move its measure, from what is declared about them. */
import { sort } from 'd3';
import { presetPaths } from '../../content/schema/rows.ts';
import { scenarioDifferences } from '../../document/differences.ts';
import { modulesOf, ownerOf } from '../../document/parameters.ts';
import { finderOf } from '../../engine/contract/description.ts';
import type { NumberParam } from '../../engine/contract/params.ts';
import { metNeeds } from '../../engine/contract/prerequisites.ts';
import type { ScalingSetup } from './setup.ts';
import type { ScenarioParameter } from './sweepRange.ts';

type Parameter = ScenarioParameter<NumberParam>;

/** The paths that the measure, the example or the demo of one of the modules names as an influence. */
function listDeclared({ catalog, document, measure, variants }: ScalingSetup): (string | undefined)[] {
  const [{ plan, scenario }, ...others] = variants;
  // An environment's demo may be about another design, so the other modules come first.
  const modules = sort(modulesOf(catalog, scenario), ({ family }) => family === 'environment');
  return [
    measure.against?.path,
    ...Object.keys({ ...measure.lawsAgainst, ...plan.thresholds }),
    ...(measure.mechanisms ?? []).map(({ against }) => against),
    plan.work?.path,
    ...presetPaths(document.display),
    ...Object.keys(document.display?.sliderStops ?? {}),
    ...others.flatMap((other) =>
      scenarioDifferences(catalog, scenario, other.scenario).map(({ path }) => path),
    ),
    ...modules.flatMap(({ description }) => description.demo?.view.controls ?? []),
  ];
}

/**
 * The declared influences come first, then the values that the scenario sets, and then those at their defaults. Last
 * come the parameters that cannot act, such as the latency where nothing is sent.
 */
export function orderByInfluence(setup: ScalingSetup): Parameter[] {
  const { catalog, measure, variants, chart } = setup;
  const declared = listDeclared(setup);
  const met = variants.flatMap(({ scenario }) => metNeeds(finderOf(catalog), scenario));
  const modules = modulesOf(catalog, variants[0].scenario);
  function isIdle({ path, param }: Parameter): boolean {
    const owner = modules.find((module) => module.path === ownerOf(path));
    const need = owner?.family === 'network' ? 'messagesOrCalls' : param.needs;
    const isOverridden = path in (measure.set ?? {});
    return isOverridden || owner?.choice.enabled === false || (need !== undefined && !met.includes(need));
  }
  function rank(parameter: Parameter): number {
    if (isIdle(parameter)) return Infinity;
    if (declared.includes(parameter.path)) return declared.indexOf(parameter.path);
    return declared.length + Number(parameter.value === parameter.param.default);
  }
  return sort(chart.parameters, rank);
}
