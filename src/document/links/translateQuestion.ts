/**
 * Translates a question's link into an ordinary document, once, when the page opens it. Nothing in the Playground knows
 * of questions. Programs get only the selected design, from `readQuestion.ts`.
 */
import { metricsOf } from '../../analysis/studies/metrics.ts';
import { SUCCESS } from '../../content/questions/architecture/comparison.ts';
import { benchmarks } from '../../content/questions/architecture/paper.ts';
import { architectureEntry } from '../../content/questions/customPages.ts';
import type { Design, Patch, Question, Setting } from '../../content/questions/question.ts';
import {
  allDesigns,
  listFreeParameters,
  selectedDesign,
  withoutChange,
} from '../../content/questions/setting.ts';
import {
  type LoadedDocument,
  MAX_PINNED_RUNS,
  type PlaygroundDocument,
  type ViewSettings,
} from '../../content/schema/document.ts';
import { describe } from '../../engine/describe.ts';
import { excessOf } from '../../engine/scenario/excess.ts';
import { MAX_STUDY_AGENTS } from '../../engine/contract/session.ts';
import { parseScenario, type Problem } from '../../engine/scenario/parse.ts';
import { normalizeScenario } from '../../input/scenario.ts';
import { runsOf } from '../designs.ts';
import { appliesTo } from '../linkedRuns.ts';
import { ownerOf } from '../parameters.ts';
import { hasChart } from '../presentation.ts';
import { architectureDocument, parseArchitectureLink, profileOf } from './architectureLink.ts';
import { splitFragment } from './fragment.ts';
import { isTextReference } from './longTexts.ts';
import { designScenario, questionDocument, STAGE_SEEDS } from './questionDocument.ts';
import { type ParsedQuestionLink, type QuestionState, questionViews } from './questionLink.ts';
import { resolveQuestionLink } from './readQuestion.ts';

export interface QuestionOptions {
  /** The id of the one design that a lesson's step shows. Default: all. */
  design?: string;
  /** Those of `questionViews` that a lesson's step or an embed offers. Default: all. */
  views?: readonly string[];
  /** The long texts that the link refers to. */
  texts?: readonly string[];
}

/** The names that a question's link has for a team's progress. */
const formerCharts = new Map([
  ['right', 'environment.stepsRight'],
  ['spent', 'environment.tokens'],
]);

/** In simulated seconds. By then, enough of a benchmark's tasks are finished for the figures. */
const BENCHMARK_START = 1000;

/** A team and a single agent on the stage, at work on a benchmark of the paper or on a task that the link describes. */
function translateBenchmark(link: string): LoadedDocument {
  const { state, problems } = parseArchitectureLink(link);
  const benchmark = benchmarks.find(({ id }) => id === state.benchmark) ?? benchmarks[0];
  const isBenchmark = state.view === 'run';
  const task = isBenchmark ? benchmark : profileOf(state);
  const document = architectureDocument(task, state.design, state.baseline);
  const title = `Does a team help on ${isBenchmark ? `tasks like ${benchmark.label}` : 'this task'}?`;
  const view: ViewSettings = {
    ...document.view,
    description: 'The agents model LLMs. The simulation is fitted to the measurements of one paper.',
    main: 'compare',
    compared: 'stage',
    charts: [SUCCESS, 'environment.tokens'],
    window: 0,
    seeds: STAGE_SEEDS,
    start: BENCHMARK_START,
    duration: 2 * BENCHMARK_START,
  };
  return { document: { ...document, scenario: { ...document.scenario, title }, view }, notices: problems };
}

/** Why a design cannot be measured with a setting, if it cannot. */
function findProblem(question: Question, setting: Setting, design: Design): Problem | undefined {
  try {
    const parsed = parseScenario(normalizeScenario(designScenario(question, setting, design)).scenario);
    if (!parsed.ok) return parsed.problems[0];
    const excess = excessOf(parsed.scenario, MAX_STUDY_AGENTS);
    if (excess !== null) return { path: '', message: excess };
    const metric = design.metric ?? question.metric.id;
    if (metricsOf(parsed.scenario).has(metric)) return undefined;
    return { path: metric, message: `The changed scenario does not measure “${question.metric.label}”.` };
  } catch (error) {
    if (error instanceof RangeError) return { path: '', message: error.message };
    throw error;
  }
}

/** A link can set any scenario path. Keeps the changes with which every design can be measured, and reports the others. */
function keepUsableChanges(question: Question, setting: Setting, notices: string[]): Patch {
  let { changes = {} } = setting;
  // A text that this browser lacks has already been reported.
  if (Object.values(changes).some(isTextReference)) return {};
  // Each pass drops the change behind the first problem, until the rest are valid.
  while (Object.keys(changes).length > 0) {
    const changed = { ...setting, changes };
    const problem = allDesigns(question)
      .map((design) => findProblem(question, changed, design))
      .find(Boolean);
    if (!problem) break;
    const culprit = [problem.path, `${ownerOf(problem.path)}.id`].find((path) => path in changed.changes);
    const dropped = culprit === undefined ? 'The link’s changes were' : `The change of ${culprit} was`;
    notices.push(`${problem.message.replace(/\.$/, '')}. ${dropped} left out.`);
    changes = culprit === undefined ? {} : withoutChange(changes, culprit);
  }
  return changes;
}

/** At `baselineAt`, such as one agent, programs run only a baseline. The page adds the teams, so that it has a curve. */
function chooseSetting({ question, setting, isBare, problems }: ParsedQuestionLink): Setting {
  const { start, axis } = question;
  const linked = isBare ? start.bareAt : setting.at;
  const at = linked === axis.baselineAt ? (start.teamsAt ?? linked) : linked;
  return {
    ...setting,
    at,
    design: selectedDesign(question, { ...setting, at: linked }).id,
    changes: keepUsableChanges(question, { ...setting, at }, problems),
  };
}

/** The designs, the baseline that they are measured against, and any other baseline that the link names. */
function listShownDesigns({ question, setting, designActions = [] }: QuestionState, sole?: string): Design[] {
  const { designs, baselines = [], axis } = question;
  const named = [setting.design, ...designActions.map(({ design }) => design)];
  const chosen = designs.filter(({ id }) => id === sole);
  const shownBaselines = baselines.filter(
    ({ id }, i) => named.includes(id) || (i === 0 && axis.baselineAt !== undefined),
  );
  return [...(chosen.length > 0 ? chosen : designs), ...shownBaselines].slice(0, 1 + MAX_PINNED_RUNS);
}

/** Adds a link's manual actions. Those of the selected design also apply to the others, where they mean the same. */
function withActions(
  document: PlaygroundDocument,
  designs: readonly Design[],
  { setting, commands, designActions = [] }: QuestionState,
): PlaygroundDocument {
  const runs = runsOf(document);
  const selected = runs.find((_, index) => designs[index].id === setting.design) ?? document;
  const [own, ...others] = runs.map((run, index) =>
    [
      ...commands.filter(
        (one) => run === selected || appliesTo(describe(), run.scenario, selected.scenario, one),
      ),
      ...designActions.filter(({ design }) => design === designs[index].id).map(({ command }) => command),
    ]
      .filter(({ agent = 0 }) => agent < run.scenario.agents)
      .sort((a, b) => a.time - b.time),
  );
  const pinned = document.pinned.map((run, index) => ({ ...run, commands: others[index] }));
  return { ...document, commands: own, pinned };
}

/** The view that the link asks for, or else the first that is offered. A bare id opens on the runs. */
function chooseView(state: ParsedQuestionLink, offered: readonly string[]): ViewSettings {
  const { question, isBare, mapRows } = state;
  const wanted = isBare ? 'run' : state.view;
  const view = [wanted, ...questionViews].find((one) => offered.includes(one)) ?? wanted;
  if (view !== 'map') return view === 'curve' ? { main: 'scaling' } : {};
  const [linkedRows, free] = [question.parameters[mapRows], listFreeParameters(question)];
  const rows = free.includes(linkedRows) ? linkedRows : (free.at(-1) ?? linkedRows);
  return { main: 'scaling', when: true, mapRows: rows.path };
}

/** Opens as much of a link as is valid, and reports the rest in `notices`. */
export function translateQuestion(link: string, options: QuestionOptions = {}): LoadedDocument {
  const { name } = splitFragment(link);
  if (name === architectureEntry.id) return translateBenchmark(link);
  const linked = resolveQuestionLink(link, options.texts);
  if (!linked) throw new RangeError(`There is no question “${name}”.`);
  const state = { ...linked, setting: chooseSetting(linked) };
  const { question, setting, metric, seed = question.run.seed } = state;
  const designs = listShownDesigns(state, options.design);
  const document = withActions(questionDocument(question, setting, designs, seed), designs, state);
  const chart = metric && (formerCharts.get(metric) ?? metric);
  const view = {
    ...document.view,
    ...(chart && hasChart(describe(), document.scenario, chart) && { charts: [chart] }),
    ...chooseView(state, options.views ?? questionViews),
    ...(state.isBare && { hidesAnswer: true }),
  };
  return { document: { ...document, view }, notices: state.problems };
}
