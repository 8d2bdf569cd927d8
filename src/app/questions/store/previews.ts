/**
 * For a question's All parameters panel: which parameters can be edited, and the small study that previews one's
 * effect.
 */
import type { NumberParam } from '../../../engine/contract/params.ts';
import type { Study } from '../../../analysis/studies/study.ts';
import { allDesigns } from '../../../analysis/studies/sweep/sweep.ts';
import {
  baseScenario,
  selectedDesign,
  settingPatch,
  valueAtPath,
} from '../../../content/questions/setting.ts';
import {
  defaultRange,
  listParameters,
  rangeValues,
  type ScenarioParameter,
} from '../../views/sweep/store/parameters.ts';
import type { PageState, QuestionModel } from './model.ts';
import { resolveSetting } from './scenarios.ts';

/** Enough for a shape, not for a verdict. */
const PREVIEW_SEEDS = 3;

/** The selected scenario's parameters, except those that define a design or the axis, and presets that change others too. */
export async function editableParameters(model: QuestionModel): Promise<ScenarioParameter[]> {
  const { question, setting } = model.state;
  const [catalog, { scenario }] = await Promise.all([model.loadCatalog(), resolveSetting(question, setting)]);
  const compoundPresets = question.parameters.filter(({ options }) => options.some(({ patches }) => patches));
  const fixed = new Set([
    question.axis.path,
    ...compoundPresets.map(({ path }) => path),
    ...Object.keys(selectedDesign(question, setting).patch),
  ]);
  const comparesMitigations = allDesigns(question).some(({ patch }) => 'remedies.0.id' in patch);
  const isDesignOnly = (path: string): boolean => comparesMitigations && path.startsWith('remedies.');
  return listParameters(catalog, scenario).filter(({ path }) => !fixed.has(path) && !isDesignOnly(path));
}

/** The metric at the selected point as one parameter varies. It does not depend on that parameter's current value. */
export function previewStudy(
  { question, setting, catalog }: PageState,
  parameter: ScenarioParameter<NumberParam>,
): Study {
  const { path, param } = parameter;
  const range = defaultRange({ ...parameter, value: valueAtPath(question.scenario, path) ?? param.default });
  const others = Object.entries(settingPatch(question, setting, catalog)).filter(([other]) => other !== path);
  return {
    scenario: baseScenario(question, setting),
    vary: { [path]: rangeValues(range, param) },
    designs: { selected: Object.fromEntries(others) },
    measure: [selectedDesign(question, setting).metric ?? question.metric.id],
    seeds: PREVIEW_SEEDS,
    seconds: question.seconds,
  };
}
