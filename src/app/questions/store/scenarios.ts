/**
 * Builds and validates the scenarios of a question. A setting is the reader's choice of presets, axis value
 * (`at`), design and further changes.
 */
import { longTextsIn } from '../../../content/documents/longTexts.ts';
import { formatQuestionLink, type QuestionState } from '../../../content/documents/questionLink.ts';
import { FORMAT_VERSION, MODEL_REVISION } from '../../../content/documents/savedFile.ts';
import type { Problem } from '../../../engine/scenario/parse.ts';
import { allDesigns, sweptValues } from '../../../analysis/studies/sweep/sweep.ts';
import type { Patch, Question, Setting } from '../../../content/questions/question.ts';
import {
  baseScenario,
  comparesFamily,
  settingPatch,
  withAddedDesign,
} from '../../../content/questions/setting.ts';
import type { ResolvedScenario } from '../../../worker/studies/scenarioService.ts';
import { loadCatalog, resolveScenario } from '../../views/sweep/store/workers.ts';
import { hasChanges } from './changes.ts';

/** The scenario that a setting stands for, with its metrics and any problems, as a worker reports them. */
export async function resolveSetting(
  question: Question,
  setting: Setting,
  extra?: Patch,
): Promise<ResolvedScenario> {
  const catalog = hasChanges(setting) ? await loadCatalog() : [];
  return resolveScenario(baseScenario(question, setting), {
    ...settingPatch(question, setting, catalog),
    ...extra,
  });
}

/** What keeps any design from running or from being measured. */
export async function findProblems(question: Question, setting: Setting): Promise<Problem[]> {
  // Only baselines run at `baselineAt`, so the designs are checked at the first value at which they all run.
  const at = setting.at === question.axis.baselineAt ? sweptValues(question.axis)[0] : setting.at;
  for (const { id, metric = question.metric.id } of allDesigns(question)) {
    const { problems, metrics } = await resolveSetting(question, { ...setting, at, design: id });
    if (problems.length > 0) return problems;
    if (!metrics.some((one) => one.id === metric))
      return [{ path: metric, message: `The changed scenario does not measure “${question.metric.label}”.` }];
  }
  return [];
}

/** The question extended by each catalog module that can run as a further design. */
export async function addableDesigns(question: Question, setting: Setting): Promise<Question[]> {
  const extended: Question[] = [];
  for (const { family, parts: modules } of await loadCatalog()) {
    if (!comparesFamily(question, family)) continue;
    // A design that names no module of the family has the scenario's own.
    const [scenarioModule] = [question.scenario[family]].flat();
    const taken = allDesigns(question).flatMap(({ id, patch }) => [
      id,
      patch[`${family}.id`] ?? scenarioModule?.id,
    ]);
    for (const module of modules.filter(({ id }) => !taken.includes(id))) {
      const candidate = withAddedDesign(question, family, module);
      if ((await findProblems(candidate, setting)).length === 0) extended.push(candidate);
    }
  }
  return extended;
}

/** The text of a file that the page and the command line can both open. */
export async function questionFile(state: QuestionState): Promise<string> {
  const { question, setting, commands, seed = question.scenario.seed } = state;
  const { scenario } = await resolveSetting(question, setting, { seed });
  const texts = longTextsIn(setting.changes).filter((text) => !longTextsIn(scenario).includes(text));
  return JSON.stringify({
    version: FORMAT_VERSION,
    models: MODEL_REVISION,
    address: formatQuestionLink(state),
    scenario,
    commands,
    texts,
  });
}
