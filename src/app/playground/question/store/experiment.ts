/**
 * Relates a document to the question that `view.question` links to. The link holds the presets. Any other change is
 * read from the runs, so the question's study always measures what is on screen.
 */
import { patchScenario } from '../../../../analysis/studies/patchScenario.ts';
import { allDesigns } from '../../../../analysis/studies/sweep/sweep.ts';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { splitFragment } from '../../../../document/links/fragment.ts';
import { isLongText } from '../../../../document/links/longTexts.ts';
import {
  formatQuestionLink,
  initialQuestionState,
  parseQuestionLink,
  type QuestionState,
} from '../../../../document/links/questionLink.ts';
import { findQuestion } from '../../../../document/links/questionLookup.ts';
import { narrowQuestion } from '../../../../content/questions/answers.ts';
import type { Design, Question, Setting } from '../../../../content/questions/question.ts';
import { baseScenario, designPatch, designsAt, valueAtPath } from '../../../../content/questions/setting.ts';
import type { Value } from '../../../../engine/contract/params.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { scenarioDifferences } from '../../../../document/differences.ts';
import {
  type Catalog,
  findParameter,
  isSameValue,
  modulesOf,
  withLiveValues,
} from '../../../../document/parameters.ts';

/** The key in `view.question` that names the one design which a lesson step is about. */
const SOLE_DESIGN = 'only';

/** A question as it stands in a document. */
export interface Experiment extends Pick<QuestionState, 'question' | 'setting' | 'view' | 'mapRows'> {
  soleDesign?: string;
  /** The answer stays hidden until the reader has guessed. The link then names no setting. */
  isGuessing: boolean;
}

export const awaitsGuess = ({ view: { question } }: PlaygroundDocument): boolean =>
  question !== undefined && !splitFragment(question).query?.has('side');

/** The question with only the designs that are shown. */
export const shownQuestion = ({ question, soleDesign }: Experiment): Question =>
  question.designs.some(({ id }) => id === soleDesign)
    ? narrowQuestion(question, soleDesign ?? '')
    : question;

/** The value of `view.question`. It leaves out long texts, which the runs hold. */
export function formatExperiment(experiment: Experiment): string {
  const { question, setting, view, mapRows, soleDesign, isGuessing } = experiment;
  const sole = soleDesign === undefined ? '' : `${SOLE_DESIGN}=${soleDesign}`;
  const shown = [view === 'map' ? 'scale=map' : '', sole].filter(Boolean).join('&');
  if (isGuessing) return shown ? `${question.id}?${shown}` : question.id;
  const changes = Object.fromEntries(
    Object.entries(setting.changes ?? {}).filter(([, value]) => !isLongText(value)),
  );
  const state = { ...initialQuestionState(question), setting: { ...setting, changes }, view, mapRows };
  return formatQuestionLink(state) + (sole && `&${sole}`);
}

/** One design's scenario, as a study builds it. */
export function designScenario(
  catalog: Catalog,
  question: Question,
  setting: Setting,
  design: Design,
): Scenario {
  const patch = {
    [question.axis.path]: setting.at,
    ...designPatch(question, design, setting, catalog),
    ...question.run.patch,
  };
  const findParams = (family: string, id: string) =>
    catalog.find((section) => section.family === family)?.parts.find((part) => part.id === id)?.params ?? {};
  return patchScenario(baseScenario(question, setting), patch, findParams) as unknown as Scenario;
}

/** The scenario that the question itself gives a document's current run. */
export function findPreset(catalog: Catalog, { view, label }: PlaygroundDocument): Scenario | undefined {
  const link = view.question ?? '';
  const question = findQuestion(link, catalog);
  const design = question && findDesign(question, label);
  if (!design) return undefined;
  const { setting } = parseQuestionLink(link, question);
  return designScenario(catalog, question, { ...setting, changes: {} }, design);
}

/** The values of `scenario` that `base` does not have, by path. */
function listChanges(catalog: Catalog, scenario: Scenario, base: Scenario): [string, Value][] {
  const baseIds = new Map(modulesOf(catalog, base).map(({ path, choice }) => [`${path}.id`, choice.id]));
  const values = modulesOf(catalog, scenario).flatMap(({ path, choice }) =>
    Object.entries(choice).map(([key, value]): [string, Value] => [`${path}.${key}`, value]),
  );
  return [['agents', scenario.agents] as [string, Value], ...values].filter(([path, value]) => {
    const before = baseIds.get(path) ?? findParameter(catalog, base, path)?.value;
    return !isSameValue(value, before) && !isSameValue(value, valueAtPath(base, path));
  });
}

export const isSameSystem = (catalog: Catalog, a: Scenario, b: Scenario): boolean =>
  scenarioDifferences(catalog, a, b).every(({ path }) => path === 'seed');

/** The design that a run is named after. */
export const findDesign = (question: Question, name = ''): Design | undefined =>
  allDesigns(question).find(({ label, formerLabel }) => name === label || name === formerLabel);

interface DesignRun {
  design: Design;
  scenario: Scenario;
}

/** `setting` with the changes that give these runs. Undefined if no changes give all of them. */
export function readSetting(
  catalog: Catalog,
  question: Question,
  setting: Setting,
  runs: readonly DesignRun[],
): Setting | undefined {
  const { [question.axis.path]: at = setting.at, ...changes } = Object.fromEntries(
    runs.flatMap(({ design, scenario }) =>
      listChanges(catalog, scenario, designScenario(catalog, question, setting, design)),
    ),
  );
  const current = { ...setting, at: Number(at), changes: { ...setting.changes, ...changes } };
  const isIntact = runs.every(({ design, scenario }) =>
    isSameSystem(catalog, scenario, designScenario(catalog, question, current, design)),
  );
  return isIntact ? current : undefined;
}

/**
 * Undefined once the runs are no longer the question's designs, and while Compare lists others. The document is then like
 * any other.
 */
export function readQuestion(catalog: Catalog, document: PlaygroundDocument): Experiment | undefined {
  const link = document.view.question ?? '';
  const question = findQuestion(link, catalog);
  // A document loses its title with one of its modules.
  if (!question || document.scenario.title !== question.title) return undefined;
  if (document.view.compare !== undefined || document.comparison) return undefined;
  const { query } = splitFragment(link);
  const { setting, view, mapRows } = parseQuestionLink(link, question);
  const soleDesign = query?.get(SOLE_DESIGN) ?? undefined;
  const linked = { question, setting, view, mapRows, soleDesign, isGuessing: awaitsGuess(document) };

  const runs: DesignRun[] = [];
  // The reader's own pinned runs are not linked, and are no part of the question.
  for (const run of [document, ...document.pinned.filter((one) => one.linked)]) {
    const shown = shownQuestion(linked);
    const first = linked.isGuessing ? shown.designs[0] : designsAt(shown, setting.at)[0];
    const design = run === document ? first : findDesign(question, run.label);
    if (!design) return undefined;
    runs.push({ design, scenario: withLiveValues(run.scenario, run.commands) });
  }
  const current = readSetting(catalog, question, setting, runs);
  return current && { ...linked, setting: current };
}
