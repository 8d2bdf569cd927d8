/** Opens and validates lessons. Errors name the step and the field. It imports the catalog, so the page calls it in a worker. */
import { type PlaygroundDocument, viewNames } from '../../content/schema/document.ts';
import { type ExampleVersion, exampleVersions } from '../../document/links/exampleVersions.ts';
import { invalidField } from '../../document/links/fields.ts';
import { fragmentOf, splitFragment } from '../../document/links/fragment.ts';
import { findNamedExample, loadJson, loadLink, type LoadOptions } from '../../document/links/load.ts';
import { omitsRetryRule, predatesRetryRule } from '../../document/links/migrations/retries.ts';
import { MAX_UNPACKED_BYTES, unpackJson } from '../../document/links/packedJson.ts';
import type { Command } from '../../engine/contract/command.ts';
import { programsOf } from '../../engine/contract/program.ts';
import { type Scenario, several, single } from '../../engine/contract/scenario.ts';
import { findProgramProblem } from '../../engine/programs.ts';
import { completeScenario } from '../../engine/scenario/parse.ts';
import { readFileText } from '../../input/decode.ts';
import { withContext } from '../../input/report.ts';
import { normalizeScenario } from '../../input/scenario.ts';
import { metricsOf } from '../../analysis/studies/metrics.ts';
import { patched, valueAt } from '../../analysis/studies/patched.ts';
import type { ByPath } from '../../analysis/studies/study.ts';
import { questionEntries } from '../../content/questions/index.ts';
import {
  actionLabels,
  type Challenge,
  type Lesson,
  sliderOf,
  type Solution,
  type Step,
  stepIdOf,
} from './lesson.ts';
import { PACKED_PREFIX, type WrittenLesson } from './links.ts';
import { findQuestion } from '../../document/links/questionLookup.ts';
import { questionViews } from '../../document/links/questionLink.ts';
import { questionControls } from './questionControls.ts';
import { checkTourStep, readLessonFields, readStepFields, type WrittenStep } from './schema.ts';
import { rowIds } from '../../content/schema/rows.ts';

export interface LoadedLesson {
  lesson: Lesson;
  /** What was migrated or ignored in the steps' scenarios, and warnings to the author. */
  notices: string[];
  /** Present if a step names an example. */
  named?: {
    /** The lesson with those names kept, which stays the same when an example changes. */
    written: WrittenLesson;
    /** The lesson with each edition of the examples, newest first. */
    versions: Lesson[];
  };
}

/** Throws at the first name that is not known. The error suggests the known names of the same module, if any. */
function requireKnown(path: string, names: readonly string[] | undefined, known: readonly string[]): void {
  const unknown = names?.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const related = known.filter((name) => name.split('.')[0] === unknown.split('.')[0]);
  const offered = related.length > 0 ? related : known;
  throw invalidField(
    path,
    unknown,
    offered.length > 0 ? `one of ${offered.join(', ')}` : 'none in this step',
  );
}

/** The paths of all parameters of a scenario whose defaults are filled in, such as "faults.0.many". */
function parameterPaths(complete: Scenario): string[] {
  // `single` and `several` are the kinds of module of which a scenario has at most one, and a list.
  const listed = several.flatMap((family) =>
    (complete[family] ?? []).map((_, index) => `${family}.${index}`),
  );
  const paths = [...single, ...listed].flatMap((module) =>
    Object.keys(valueAt(complete, module) ?? {})
      .filter((key) => key !== 'id')
      .map((key) => `${module}.${key}`),
  );
  return ['agents', 'seed', ...paths];
}

function checkValues(
  path: string,
  values: Solution['set'],
  complete: Scenario,
  modules: readonly string[] = [],
): void {
  if (!values) return;
  requireKnown(path, Object.keys(values), [...parameterPaths(complete), ...modules]);
  withContext(path, () => completeScenario(patched(complete, values as ByPath)));
}

/** What loading a step needs from its lesson. */
interface Context extends Pick<LoadOptions, 'revision' | 'keepsView'> {
  report: (notice: string) => void;
  /** Reports something that only the lesson's author can act on. */
  warn: (warning: string) => void;
}

/** Warns if an action sets only the values that its step has throughout. Throws if its closing sentence holds without it. */
function checkChange(
  { action }: WrittenStep,
  { warn }: Context,
  settings: object,
  commands: readonly Command[] = [],
): void {
  const values = Object.entries(action?.set ?? {});
  const isOwn = ([path, value]: [string, unknown]): boolean =>
    valueAt(settings, path) === value && !commands.some((command) => command.path === path);
  if (values.length > 0 && values.every(isOwn))
    return warn(`The action changes nothing, because the step already has that value of ${values[0][0]}.`);
  const slider = action && sliderOf(action);
  if (!slider || action.holdsFrom === undefined) return;
  const own = Number(valueAt(settings, slider.path));
  const share = (action.holdsFrom - own) / (slider.target - own);
  if (!(share > 0 && share <= 1))
    throw invalidField(
      'action.holdsFrom',
      action.holdsFrom,
      `a value past ${own}, as far as ${slider.target}`,
    );
}

function checkChallenge({ goals, solution }: Challenge, complete: Scenario): void {
  const paths = parameterPaths(complete);
  const known = {
    metric: [...metricsOf(complete).keys()],
    parameter: paths.filter((path) => typeof valueAt(complete, path) === 'number'),
    action: Object.keys(actionLabels),
  };
  for (const [index, { kind, id }] of goals.entries())
    requireKnown(`challenge.goals.${index}.id`, [id], known[kind]);
  // The editor records a whole module for a module picker, and for a step with all controls.
  checkValues('challenge.solution.set', solution?.set, complete, [...single, ...several]);
}

function checkExercise({ exercise, views }: WrittenStep, scenario: Scenario): void {
  const programs = programsOf(scenario);
  if (programs.length !== 1)
    throw new RangeError(`exercise: the playground has ${programs.length} programs; expected one`);
  if (views && !views.includes('code'))
    throw invalidField('views', views, 'a list with "code" in an exercise');
  const source = exercise?.solution;
  const problem =
    source === undefined ? null : findProgramProblem(programs[0].family, source, 'exercise.solution');
  if (problem !== null) throw new RangeError(problem);
}

function loadPlayground(step: WrittenStep, context: Context): PlaygroundDocument {
  const { revision, keepsView, report } = context;
  const { document, notices } = withContext('playground', () =>
    typeof step.playground === 'string'
      ? loadLink(step.playground, { keepsView, isInLesson: true })
      : loadJson(step.playground, { revision, keepsView, isInLesson: true }),
  );
  const complete = completeScenario(normalizeScenario(document.scenario).scenario);
  requireKnown('views', step.views, viewNames);
  requireKnown('controls', step.controls, [
    ...single,
    ...several,
    ...rowIds(document.display),
    ...parameterPaths(complete),
  ]);
  checkValues('action.set', step.action?.set, complete);
  if (step.challenge) checkChallenge(step.challenge, complete);
  if (step.exercise) checkExercise(step, complete);
  checkChange(step, context, complete, document.commands);
  for (const notice of notices) report(notice);
  return document;
}

/** The versions of the example that a step names, oldest first. Empty if it names none. */
function listExampleVersions({ playground }: WrittenStep): readonly ExampleVersion[] {
  const example = typeof playground === 'string' ? findNamedExample(playground) : undefined;
  return exampleVersions[example?.id ?? ''] ?? [];
}

/** An older step that names a workflow's example gets the version of its day as its own, and so keeps fresh retries. */
function withStoredWorkflow(step: WrittenStep, revision?: number): WrittenStep {
  const first = listExampleVersions(step).at(0)?.document;
  return first && predatesRetryRule(revision) && omitsRetryRule(first)
    ? { ...step, playground: first }
    : step;
}

/** If a step no longer fits the example that it names, it runs the latest version that it does fit. */
function loadFittingPlayground(step: WrittenStep, context: Context): PlaygroundDocument {
  try {
    return loadPlayground(step, context);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    for (const { document } of listExampleVersions(step).toReversed()) {
      try {
        const loaded = loadPlayground({ ...step, playground: document }, { ...context, revision: undefined });
        context.warn(
          `It runs an earlier version of its example, since the present one does not fit. ${error.message}`,
        );
        return loaded;
      } catch {
        // The present version's error is the one to report.
      }
    }
    throw error;
  }
}

function checkQuestion(step: WrittenStep, link: string): void {
  if (step.challenge)
    throw new RangeError('challenge: found in a question step; expected a step with a playground');
  requireKnown(
    'question',
    [splitFragment(link).name],
    questionEntries.map(({ id }) => id),
  );
  withContext('question', () => loadLink(link));
  // Null for a question with a page of its own, which has no views, controls or designs to choose from.
  const controls = questionControls(link);
  requireKnown('views', step.views, controls ? questionViews : []);
  requireKnown('controls', step.controls, controls?.map(({ id }) => id) ?? []);
  if (step.design === undefined) return;
  const designs = (controls && findQuestion(link, [])?.designs) ?? [];
  requireKnown(
    'design',
    [step.design],
    designs.map(({ id }) => id),
  );
}

function loadStep(step: WrittenStep, context: Context): Step {
  if (step.overview) checkChange(step, context, step.overview);
  if ((step.playground ?? step.question) === undefined) return { ...step, playground: undefined };
  if (step.question === undefined) return { ...step, playground: loadFittingPlayground(step, context) };
  checkQuestion(step, step.question);
  return { ...step, playground: undefined, question: fragmentOf(step.question) };
}

/** How a lesson whose steps name examples is stored, and what it has been. `written` has the steps before loading. */
function describeNamed(lesson: Lesson, written: readonly WrittenStep[]): LoadedLesson['named'] {
  const versionsByStep = written.map(listExampleVersions);
  const editions = [...new Set(versionsByStep.flat().map(({ edition }) => edition))].sort((a, b) => b - a);
  if (editions.length === 0) return undefined;
  const stepsAt = (edition: number): Step[] =>
    lesson.steps.map((step, index) => {
      const version = versionsByStep[index].findLast((one) => one.edition <= edition);
      return version ? { ...step, playground: version.document } : step;
    });
  const steps = lesson.steps.map((step, index) => (versionsByStep[index].length > 0 ? written[index] : step));
  return {
    written: { ...lesson, steps },
    versions: editions.map((edition) => ({ ...lesson, steps: stepsAt(edition) })),
  };
}

export function loadLesson(json: unknown, { keepsView }: Pick<LoadOptions, 'keepsView'> = {}): LoadedLesson {
  const { models: revision, ...fields } = readLessonFields(json);
  const notices: string[] = [];
  const stepIds = new Set<string>();
  const readStep = (written: unknown): WrittenStep => withStoredWorkflow(readStepFields(written), revision);
  const steps = fields.steps.map((written, index) => {
    const name = `Step ${index + 1}`;
    return withContext(name, () => {
      const step = readStep(written);
      const id = stepIdOf(step, index);
      if (stepIds.has(id)) throw invalidField('id', step.id, 'an id that no other step has');
      stepIds.add(id);
      if (fields.tour) checkTourStep(step);
      const report = (notice: string): void => void notices.push(`${name}: ${notice}`);
      const warn = fields.teacherNotes === false ? () => {} : report;
      return loadStep(step, { revision, keepsView, report, warn });
    });
  });
  const lesson = { ...fields, steps };
  const named = describeNamed(lesson, fields.steps.map(readStep));
  return { lesson, notices, ...(named && { named }) };
}

/** Reverses `packLesson`. */
export const loadPackedLesson = (packed: string): LoadedLesson =>
  loadLesson(unpackJson(packed.slice(PACKED_PREFIX.length)));

function parseJson(text: string): unknown {
  if (text.trim() === '') throw new RangeError('the file is empty; expected a lesson');
  if (!/^\s*[[{]/.test(text))
    throw new RangeError('not a lesson; expected a JSON file saved by the lesson editor');
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new RangeError(`not valid JSON: ${(error as Error).message}`, { cause: error });
  }
}

export async function loadLessonFile(
  file: File,
  options?: Pick<LoadOptions, 'keepsView'>,
): Promise<LoadedLesson> {
  const text = await readFileText(file, MAX_UNPACKED_BYTES);
  return withContext(file.name, () => loadLesson(parseJson(text), options));
}
