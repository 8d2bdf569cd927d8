/** A document's heading, picture, sliders, charts and pace: those that it names, or else what suits its scenario. */
import { exampleOf, originalOf } from './links/exampleLink.ts';
import type {
  ComparedPicture,
  PlaygroundDocument,
  RunSpec,
  ViewSettings,
} from '../content/schema/document.ts';
import { DEGREE_PICTURE } from '../engine/contract/degreePicture.ts';
import { type Demo, type DemoFamily } from '../engine/contract/demo.ts';
import { finderOf } from '../engine/contract/description.ts';
import { exercisesProtocol, profileOf } from '../engine/contract/profile.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import type { Example, TryAction } from '../content/examples/example.ts';
import { locateDesigns } from './designs.ts';
import { runDifferences } from './differences.ts';
import { lineupOf } from './lineup.ts';
import { reachesOneRun } from './options.ts';
import {
  type Catalog,
  type Family,
  findParameter,
  isSameValue,
  modulesOf,
  type Parameter,
  ownerOf,
  parametersOf,
  type ScenarioModule,
  withValue,
} from './parameters.ts';
import { isRewired, withoutFormerTopology } from './rewiring.ts';
import { buildsDesign, findRow, PRESETS, presetPaths } from '../content/schema/rows.ts';

/** Marks a chart of a running total's increase per second: "rate:world.sent". */
export const RATE_PREFIX = 'rate:';

/** Marks a chart of a channel with one line per agent: "agents:value". */
export const AGENTS_PREFIX = 'agents:';

export const agentChartId = (channel: { id: string }): string => AGENTS_PREFIX + channel.id;

export const metricOfChart = (chart: string): string => chart.replace(RATE_PREFIX, '');

/** What a chart plots for one run: 0 is the current run and 1 the first pinned one, which may name its own metric. */
export const chartOfRun = ({ pinned }: PlaygroundDocument, run: number, chart: string): string =>
  pinned[run - 1]?.chartAliases?.[chart] ?? chart;

/** Parameters that people look for first, where a module has them. */
const favouriteKeys = new Set([
  'fanout',
  'alpha',
  'epsilon',
  'gamma',
  'rate',
  'loss',
  'meanSeconds',
  'betweenSeconds',
  'dishonest',
  'liars',
  'lastsSeconds',
  'share',
  'times',
  'behaviour',
  'parallelShare',
  'electionTimeoutMin',
  'electionTimeoutMax',
  'heartbeatSeconds',
]);

export const blankDocument: PlaygroundDocument = {
  scenario: {
    version: 1,
    seed: 1,
    agents: 12,
    topology: { id: 'complete' },
    network: { id: 'uniform' },
    protocol: { id: 'gossip' },
    environment: { id: 'facts' },
  },
  commands: [],
  pinned: [],
  view: { controls: ['agents', 'protocol.fanout', 'network.loss'], scaling: { tile: true } },
};

/** The family that a scenario is mainly about. */
export function mainFamilyOf(scenario: Scenario): DemoFamily {
  if (scenario.learner) return 'learner';
  if (scenario.architecture) return 'architecture';
  return exercisesProtocol(scenario) ? 'protocol' : 'environment';
}

/** The family that a document is mainly about: that of the module which the user chose, if there is one. */
export const shownFamily = ({ scenario, view: { subject } }: PlaygroundDocument): DemoFamily =>
  subject && scenario[subject] ? subject : mainFamilyOf(scenario);

export const findDemo = (catalog: Catalog, family: Family, id?: string): Demo | undefined =>
  catalog.find((section) => section.family === family)?.parts.find((part) => part.id === id)?.demo;

export const defaultPicture = (catalog: Catalog, scenario: Scenario): 'environment' | 'network' =>
  profileOf(finderOf(catalog), scenario, 'environment').hasOwnPicture ? 'environment' : 'network';

/** Whether the scenario is a table of steps, which Your system edits and answers. */
export const hasSteps = (catalog: Catalog, scenario: Scenario): boolean =>
  profileOf(finderOf(catalog), scenario, 'environment').hasSteps === true;

export const hasStage = (catalog: Catalog, scenario: Scenario): boolean =>
  profileOf(finderOf(catalog), scenario, 'architecture').hasStage === true;

/** What Compare shows: the chosen picture, that which the example opens with, or else the scenario's default. */
export function comparedPicture(catalog: Catalog, document: PlaygroundDocument): ComparedPicture {
  const { scenario, view } = document;
  const { main, compared, panel } = originalOf(document)?.view ?? {};
  const opening = main === 'environment' || main === 'sequence' ? main : compared;
  // A stored comparison that names no picture was saved while showing the summary.
  const examplePicture = document.display?.pictures && view.main === 'compare' ? 'environment' : opening;
  const keepsNetwork = panel === DEGREE_PICTURE && view.panel !== panel;
  const chosen = view.compared ?? (keepsNetwork ? 'network' : examplePicture);
  return chosen && (chosen !== 'stage' || hasStage(catalog, scenario))
    ? chosen
    : defaultPicture(catalog, scenario);
}

/** The `view.window` with which charts average over the whole run so far. */
export const SINCE_START = 0;

/** Whether the main picture is the stage (the replay of a team's task), for one run or a comparison. */
export const isStaged = (catalog: Catalog, document: PlaygroundDocument): boolean =>
  (document.view.main === 'compare' ? comparedPicture(catalog, document) : document.view.main) === 'stage';

/** Whether the scaling curve stands beside the picture, if the scenario has one. */
export const showsCurve = ({ view }: PlaygroundDocument): boolean => view.scaling?.tile !== false;

/** The same in a lesson, where only its author knows whether a curve suits the text. */
export const asksForCurve = (catalog: Catalog, document: PlaygroundDocument): boolean =>
  document.view.scaling?.tile ?? (document.view.when === true || isStaged(catalog, document));

/** Whether the page shows the user's measurements and nothing of its runs. */
export const showsTableAlone = ({ view }: PlaygroundDocument): boolean =>
  view.main === 'scaling' && view.measured?.alone === true;

/** Whether an example plots means since the start, which soon become flat lines. A learner's keep moving. */
export const hasSettledMeans = (document: PlaygroundDocument): boolean =>
  !document.scenario.learner && originalOf(document)?.view.window === SINCE_START;

/** Whether the document lets the user swap in this architecture. */
export const offersDesign = (document: PlaygroundDocument, architecture = ''): boolean =>
  document.display?.designs?.includes(architecture) ?? false;

/** The scenario after an example's Try button. */
export function applySettings(scenario: Scenario, { set = {} }: TryAction): Scenario {
  return Object.entries(set).reduce<Scenario>(
    (changed, [path, value]) => withValue(changed, path, value),
    scenario,
  );
}

export interface Heading {
  title: string;
  question?: string;
  description: string;
  suggestion?: string;
  action?: Example['action'];
}

/** Whether the runs differ in the same numbers as the example's do, so that only their names have changed. */
function keepsContrast(
  catalog: Catalog,
  document: PlaygroundDocument,
  original: PlaygroundDocument,
): boolean {
  const contrastsOf = (one: PlaygroundDocument): string[][] =>
    one.pinned.map((run) => [...new Set(runDifferences(catalog, run, one).map(({ path }) => path))].sort());
  const contrasts = contrastsOf(original);
  // An action in one run, such as a crash, leaves the description true.
  const present = contrastsOf(document).map((paths) => paths.filter((path) => path !== 'commands'));
  return (
    contrasts
      .flat()
      .every((path) => findParameter(catalog, original.scenario, path)?.param.kind === 'number') &&
    isSameValue(present, contrasts)
  );
}

/** Whether the example's designs all have their names, except that the current one may be named after a new topology. */
function keepsDesigns(catalog: Catalog, document: PlaygroundDocument): boolean {
  const positions = locateDesigns(document);
  return lineupOf(catalog, document).intact.every(
    (run, design) => run >= 0 || (positions[design] === 0 && isRewired(document)),
  );
}

const hasEqualRuns = (catalog: Catalog, runs: readonly RunSpec[]): boolean =>
  runs.some((run, i) => runs.slice(0, i).some((other) => runDifferences(catalog, run, other).length === 0));

/** The subject's label and that of its setting, as in "Gossip · Ring". A demo's complete graph is left out. */
function titleFromModules(catalog: Catalog, document: PlaygroundDocument): string {
  const { scenario, view } = document;
  const subject = shownFamily(document);
  // If the user chose a module of another family, such as an environment, what runs on it is named second.
  const usualSubject = mainFamilyOf(scenario);
  const usualSetting = subject === 'protocol' ? 'topology' : 'environment';
  const setting = subject === usualSubject ? usualSetting : usualSubject;
  const isDemoGraph =
    view.subject !== undefined && setting === 'topology' && scenario.topology.id === 'complete';
  const families = isDemoGraph || setting === subject ? [subject] : [subject, setting];
  return families.map((family) => describeFamily(catalog, scenario, family)?.label).join(' · ');
}

const describeFamily = (
  catalog: Catalog,
  scenario: Scenario,
  family: string,
): ScenarioModule['description'] | undefined =>
  modulesOf(catalog, scenario).find(({ path }) => path === family)?.description;

/**
 * A document gets no Try if it lacks the parameter or the menu that Try sets, or has its module
 * switched off. Nor does a comparison in which Try would change only one run.
 */
function withUsableAction(catalog: Catalog, document: PlaygroundDocument, example: Example): Heading {
  const { scenario, display } = document;
  const paths = Object.keys(example.action?.set ?? {});
  const staysOff = (path: string): boolean =>
    !paths.includes(path) && findParameter(catalog, scenario, path)?.value === false;
  const isUsable = paths.every(
    (path) =>
      !ownerOf(path) || (findParameter(catalog, scenario, path) && !staysOff(`${ownerOf(path)}.enabled`)),
  );
  const lacksMenu =
    !findRow(display, PRESETS) && presetPaths(example.document.display).some((path) => paths.includes(path));
  const isUnfair = paths.some((path) => reachesOneRun(catalog, document, path));
  return isUsable && !lacksMenu && !isUnfair
    ? example
    : { ...example, suggestion: undefined, action: undefined };
}

/** The example's own heading while its compared runs are intact, or else one made from the scenario's modules. */
export function automaticHeading(catalog: Catalog, document: PlaygroundDocument): Heading {
  const { scenario, view } = document;
  if (view.measured && showsTableAlone(document))
    return {
      title: view.measured.name,
      description: 'Measured data, with the scaling law that fits it best.',
    };
  const former = document.display?.formerExample;
  if (former) return { title: former.question, ...former };
  const example = exampleOf(document);
  const heading =
    example && withoutFormerTopology(catalog, document, withUsableAction(catalog, document, example));
  if (heading && (document.comparison || keepsDesigns(catalog, document))) return heading;
  if (heading && keepsContrast(catalog, document, example.document)) return heading;
  if (heading && hasEqualRuns(catalog, [document, ...document.pinned]))
    return { ...heading, description: 'Two of the compared runs now have the same settings.' };
  const description = describeFamily(catalog, scenario, shownFamily(document))?.summary ?? '';
  // An example's description says how its runs differ, which an edit can make false.
  if (heading) return { ...heading, description };
  if (scenario.title === undefined) return { title: titleFromModules(catalog, document), description };
  return { title: scenario.title, description: view.description ?? description };
}

/** The automatic heading, with whatever the user has written in its place. */
export function headingOf(
  catalog: Catalog,
  document: PlaygroundDocument,
  hidesAnswer = document.view.hidesAnswer,
): Heading {
  const { title, about } = document.view;
  const automatic = automaticHeading(catalog, document);
  // An example's title and suggestion can each state its result. Its description states only the setup.
  const asked = { title: automatic.question ?? automatic.title, description: automatic.description };
  return {
    ...(hidesAnswer ? asked : automatic),
    ...(title && { title, question: title }),
    ...(about && { description: about }),
  };
}

/** A document that takes the place of `present`, with its answer hidden only if that one's is. */
export function withAnswerAsIn(
  present: PlaygroundDocument,
  document: PlaygroundDocument,
): PlaygroundDocument {
  const { hidesAnswer } = present.view;
  if (hidesAnswer === document.view.hidesAnswer) return document;
  return { ...document, view: { ...document.view, hidesAnswer } };
}

/** The paths of a module's most useful sliders. */
export function leadingControls(module: ScenarioModule, count: number): string[] {
  const isFavourite = ({ path }: Parameter): boolean =>
    favouriteKeys.has(path.slice(`${module.path}.`.length));
  const parameters = parametersOf(module);
  const otherNumbers = parameters.filter((one) => !isFavourite(one) && one.param.kind === 'number');
  // Those that only matter under some settings come last.
  const mayBeIdle = (one: Parameter): number =>
    Number(Boolean(one.param.caveat ?? (!isFavourite(one) && one.param.needs)));
  return [...parameters.filter(isFavourite), ...otherNumbers]
    .sort((a, b) => mayBeIdle(a) - mayBeIdle(b))
    .slice(0, count)
    .map(({ path }) => path);
}

export function controlsOf(catalog: Catalog, { scenario, view }: PlaygroundDocument): readonly string[] {
  if (view.controls) return view.controls;
  const subject = mainFamilyOf(scenario);
  const setting = subject === 'protocol' ? 'network' : 'environment';
  function countSliders({ family }: ScenarioModule): number {
    if (family === subject) return 3;
    if (family === setting) return 2;
    return family === 'faults' ? 1 : 0;
  }
  return [
    'agents',
    ...modulesOf(catalog, scenario).flatMap((module) => leadingControls(module, countSliders(module))),
  ];
}

/** The last of `paths` that the example's Try button, its suggested experiment, changes. */
export function triedPath(document: PlaygroundDocument, paths: readonly string[]): string | undefined {
  const changed = exampleOf(document)?.action?.set ?? {};
  const choosesPreset = presetPaths(document.display).some((path) => path in changed);
  return choosesPreset && paths.includes(PRESETS) ? PRESETS : paths.findLast((path) => path in changed);
}

/** The first `count` of `paths`, where the one that Try changes always has a place. A design needs all of its rows. */
export function fewControls(document: PlaygroundDocument, paths: readonly string[], count: number): string[] {
  if (buildsDesign(document.display)) return [...paths];
  const tried = triedPath(document, paths);
  const first = paths.slice(0, count);
  return tried === undefined || first.includes(tried) ? first : [...first.slice(0, -1), tried];
}

const MESSAGE_RATE = `${RATE_PREFIX}world.sent`;

/** Two charts: those that the profile names, or else the modules' primary metrics, and the message rate if needed. */
export function defaultCharts(catalog: Catalog, scenario: Scenario): string[] {
  // A metric with `axis` counts episodes or rounds, and serves only as an x-axis.
  const primaryOf = (family: string): string[] =>
    (describeFamily(catalog, scenario, family)?.metrics ?? [])
      .filter(({ primary, axis }) => primary && !axis)
      .map(({ id }) => `${family}.${id}`);
  const subject = mainFamilyOf(scenario);
  const leadingFamily = subject === 'protocol' ? 'protocol' : 'environment';
  const [leading, ...others] = [leadingFamily, 'environment', subject].flatMap(primaryOf);
  // The agents' turns come second: an environment's other metrics may be about queues that an architecture bypasses.
  // Without an architecture, `hasChart` drops them.
  const candidates = profileOf(finderOf(catalog), scenario, leadingFamily).charts ?? [
    leading ?? MESSAGE_RATE,
    'architecture.agentTurns',
    ...others,
  ];
  return [...new Set([...candidates, MESSAGE_RATE])]
    .filter((chart) => hasChart(catalog, scenario, chart))
    .slice(0, 2);
}

/** Whether a chart id names a metric that this scenario has. */
export function hasChart(catalog: Catalog, scenario: Scenario, chart: string): boolean {
  const metric = metricOfChart(chart);
  return (
    metric.startsWith('world.') ||
    chart.startsWith(AGENTS_PREFIX) ||
    modulesOf(catalog, scenario).some(({ path, description }) =>
      description.metrics.some(({ id }) => `${path}.${id}` === metric),
    )
  );
}

/** While rows are ticked in Compare, only the charts that all of their runs have. */
export function chartsOf(catalog: Catalog, { scenario, view, pinned }: PlaygroundDocument): string[] {
  const runs = [scenario, ...pinned.flatMap((run) => (run.option === undefined ? [] : run.scenario))];
  const isShared = (chart: string): boolean => runs.every((run) => hasChart(catalog, run, chart));
  const charts = [...new Set(view.charts)].filter(isShared);
  if (charts.length > 0) return charts;
  const usual = defaultCharts(catalog, scenario).filter(isShared);
  return usual.length > 0 ? usual : [MESSAGE_RATE];
}

/** The document's example, unless the user or a lesson has chosen other charts than it declares. */
export function exampleOfCharts(document: PlaygroundDocument): Example | undefined {
  const example = exampleOf(document);
  return isSameValue(document.view.charts, example?.document.view.charts) ? example : undefined;
}

/** The metric that the document names for its large number, unless the user has replaced its example's charts or measure. */
export function mainFigureOf(document: PlaygroundDocument): string | undefined {
  const isReplaced = document.comparison?.measure ?? (exampleOf(document) && !exampleOfCharts(document));
  return isReplaced ? undefined : document.display?.mainFigure;
}

const DEFAULT_STEPS_PER_SECOND = 40;

/** Simulated seconds per second at which learning is visible, or undefined where the engine's own pace suits. */
export function learningPace(catalog: Catalog, scenario: Scenario): number | undefined {
  const stepSeconds = scenario.learner?.roundSeconds;
  if (typeof stepSeconds !== 'number') return undefined;
  const { stepsPerSecond = DEFAULT_STEPS_PER_SECOND } = profileOf(finderOf(catalog), scenario, 'environment');
  return stepSeconds * stepsPerSecond;
}

/** Seconds of playback at 1× that the timeline spans at first, unless the document has a duration. */
const DEFAULT_PLAYBACK_SECONDS = 30;

export const initialHorizon = ({ duration }: ViewSettings, pace: number): number =>
  duration ?? Number((pace * DEFAULT_PLAYBACK_SECONDS).toPrecision(1));
