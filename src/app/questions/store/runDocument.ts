/** A question's designs as a Playground document: the selected one is the current run, and the others are pinned. */
import {
  MAX_PINNED_RUNS,
  type PlaygroundDocument,
  type ViewSettings,
} from '../../../content/documents/document.ts';
import type { Recording } from '../../../engine/contract/recording.ts';
import type { Design, Patch, Question } from '../../../content/questions/question.ts';
import { designsAt, selectedDesign } from '../../../content/questions/setting.ts';
import type { ChartOverrides } from '../../playground/context.ts';
import { chartMetric } from '../../playground/store/curves.ts';
import { followCommands } from '../../playground/store/linkedRuns.ts';
import { agentChartId } from '../../playground/store/presentation.ts';
import { lineColour } from '../../views/sweep/draw/curve.ts';
import { loadCatalog, measureDuration } from '../../views/sweep/store/workers.ts';
import { type PageState, seedOf } from './model.ts';
import { choosePicture } from './picture.ts';
import { resolveSetting } from './scenarios.ts';

/** Longer runs get a timeline that grows. On a fixed one, their start would be too compressed to see. */
const MAX_PLAYBACK_SECONDS = 120;
/** The stage replays finished tasks, so it opens after this share of the shortest run. */
const STAGE_START_SHARE = 0.4;
/** As in the examples, the figures beside the stage average several seeds, because one has too few tasks. */
export const STAGE_SEEDS = 8;

/** Names that links of earlier releases gave to a team's progress. */
const formerCharts = new Map([
  ['right', 'environment.stepsRight'],
  ['spent', 'environment.tokens'],
]);

export const metricOf = (question: Question, design: Design): string => design.metric ?? question.metric.id;

/** The single agent that a question measures its teams against, if it does. */
export const singleAgentOf = ({ axis, baselines }: Question): Design | undefined =>
  axis.baselineAt === undefined ? undefined : baselines?.[0];

type Selection = Pick<PageState, 'question' | 'setting'>;

/** The selected design, the single agent that it is measured against, and the others that run at the selected point. */
export function orderedDesigns({ question, setting }: Selection): Design[] {
  const selected = selectedDesign(question, setting);
  const designs = new Set([
    selected,
    singleAgentOf(question) ?? selected,
    ...designsAt(question, setting.at),
  ]);
  return [...designs].slice(0, 1 + MAX_PINNED_RUNS);
}

/** Charts call the question's metric by the name that its answer uses, and colour the designs as its Curve does. */
export function chartOverrides({ question, setting }: Selection): ChartOverrides {
  const { designs, metric } = question;
  return {
    // The runs are short, so a mean is shown from its first sample.
    minSamples: 1,
    hasOwnLayouts: true,
    colours: orderedDesigns({ question, setting }).map(({ id }) => lineColour(question, id)),
    titles: Object.fromEntries(designs.map((design) => [metricOf(question, design), metric.label])),
  };
}

/** The chart that a link's `follow` key names, if the run has it. */
export function findChart({ metrics, channels }: Recording, name: string): string | undefined {
  const chart = formerCharts.get(name) ?? name;
  if (chartMetric(metrics, chart)) return chart;
  const channel = channels.find((one) => one.id === name || agentChartId(one) === name);
  return channel && agentChartId(channel);
}

/**
 * A document that runs `designs` side by side. By default these are the scenarios that were measured, so their charts
 * converge on the question's numbers. `patch` changes them all, for example to shorten them for playback.
 */
export async function playgroundDocument(
  state: PageState,
  designs = orderedDesigns(state),
  patch?: Patch,
): Promise<PlaygroundDocument> {
  const { question, setting } = state;
  const { run, axis, parameters, seconds } = question;
  const chart = run.chart ?? metricOf(question, designs[0]);
  const [current, ...pinned] = await Promise.all(
    designs.map(async (design) => {
      const extra = { ...patch, seed: seedOf(state) };
      const { scenario } = await resolveSetting(question, { ...setting, design: design.id }, extra);
      // Designs may measure the same thing under different metric ids, and still share one chart.
      const chartAliases = { [metricOf(question, designs[0])]: metricOf(question, design) };
      const actions = state.designActions?.filter((action) => action.design === design.id) ?? [];
      const commands = actions.map(({ command }) => command).sort((a, b) => a.time - b.time);
      return { scenario, commands, label: design.label, linked: true, chartAliases };
    }),
  );
  const document: PlaygroundDocument = {
    scenario: { ...current.scenario, title: question.title },
    label: current.label,
    commands: [],
    pinned,
    view: {
      main: run.view,
      pace: run.pace,
      duration: run.seconds ?? seconds,
      charts: [chart],
      controls: [axis.path, ...parameters.map(({ path }) => path)],
    },
  };
  const commands = state.commands.filter(({ agent = 0 }) => agent < current.scenario.agents);
  if (commands.length === 0) return document;
  return { ...document, commands, pinned: followCommands(await loadCatalog(), document, commands) };
}

const measureDurations = (document: PlaygroundDocument): Promise<number[]> =>
  Promise.all(
    [document, ...document.pinned].map(({ scenario }) => measureDuration({ scenario, commands: [] })),
  );

/** The stage plays while every team still has tasks, so that any agent can be crashed. */
async function timeStage(document: PlaygroundDocument, pace: number): Promise<ViewSettings> {
  const duration = Math.min(document.view.duration ?? Infinity, ...(await measureDurations(document)));
  if (!Number.isFinite(duration)) return {};
  return {
    duration,
    seeds: document.pinned.length > 0 ? STAGE_SEEDS : undefined,
    start: STAGE_START_SHARE * duration,
    pace: Math.max(pace, duration / MAX_PLAYBACK_SECONDS),
  };
}

/** The length of the longest run without manual actions. Undefined if the timeline should grow with the runs instead. */
async function findDuration(document: PlaygroundDocument, pace: number): Promise<number | undefined> {
  const { id, limit } = document.scenario.environment;
  // `limit` is the number of tasks. Only a single task is played to a known end.
  if (id === 'tasks' && limit !== 1) return undefined;
  const longest = Math.max(...(await measureDurations(document)));
  return longest / pace <= MAX_PLAYBACK_SECONDS ? longest : undefined;
}

/** The document that a question's own page plays: the shortened runs, in the Compare view. */
export async function runDocument(state: PageState, designs: Design[]): Promise<PlaygroundDocument> {
  const { question, setting } = state;
  const { run } = question;
  // Only baselines run at `baselineAt`.
  const at = setting.at === question.axis.baselineAt ? question.guess.at : setting.at;
  const [catalog, document, whole] = await Promise.all([
    loadCatalog(),
    playgroundDocument(state, designs, run.patch),
    playgroundDocument({ ...state, setting: { ...setting, at }, commands: [] }, [...question.designs]),
  ]);
  const picture = choosePicture(catalog, whole, run);
  const timing =
    picture.compared === 'stage'
      ? await timeStage(document, run.pace)
      : { start: run.start, duration: document.view.duration ?? (await findDuration(document, run.pace)) };
  return { ...document, view: { ...document.view, ...picture, ...timing, main: 'compare' } };
}
