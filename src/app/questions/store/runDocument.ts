/** A question's designs as a Playground document: the selected one is the current run, and the others are pinned. */
import { MAX_PINNED_RUNS, type PlaygroundDocument } from '../../../content/documents/document.ts';
import type { Recording } from '../../../engine/contract/recording.ts';
import type { Design, Patch, Question } from '../../../content/questions/question.ts';
import { designsAt, selectedDesign } from '../../../content/questions/setting.ts';
import type { ChartOverrides } from '../../playground/context.ts';
import { chartMetric } from '../../playground/store/curves.ts';
import { followCommands } from '../../playground/store/linkedRuns.ts';
import { agentChartId } from '../../playground/store/presentation.ts';
import { loadCatalog, measureDuration } from '../../views/sweep/store/workers.ts';
import { type PageState, seedOf } from './model.ts';
import { resolveSetting } from './scenarios.ts';

/** Longer runs get a timeline that grows. On a fixed one, their start would be too compressed to see. */
const MAX_PLAYBACK_SECONDS = 120;

/** Names that links of earlier releases gave to a team's progress. */
const formerCharts = new Map([
  ['right', 'environment.stepsRight'],
  ['spent', 'environment.tokens'],
]);

export const metricOf = (question: Question, design: Design): string => design.metric ?? question.metric.id;

/** The selected design, then the others that run at the selected point. Baselines come last. */
export function orderedDesigns({ question, setting }: PageState): Design[] {
  const selected = selectedDesign(question, setting);
  const others = designsAt(question, setting.at).filter((design) => design !== selected);
  return [selected, ...others.slice(0, MAX_PINNED_RUNS)];
}

/** Charts call the question's metric by the name that its answer uses. */
export function chartOverrides(question: Question): ChartOverrides {
  const { scenario, run, designs, metric } = question;
  // Charts normally wait for several samples. A team yields one per task, which takes seconds of playback, and a run
  // that `run.patch` has shortened yields few in all, so these are drawn from the first.
  const hasFewSamples = scenario.environment.id === 'tasks' || run.patch !== undefined;
  return {
    minSamples: hasFewSamples ? 1 : undefined,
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

/** The length of the longest run without manual actions. Undefined if the timeline should grow with the runs instead. */
async function findDuration(
  { scenario, pinned }: PlaygroundDocument,
  pace: number,
): Promise<number | undefined> {
  const { id, limit } = scenario.environment;
  // `limit` is the number of tasks. Only a single task is played to a known end.
  if (id === 'tasks' && limit !== 1) return undefined;
  const scenarios = [scenario, ...pinned.map((run) => run.scenario)];
  const durations = await Promise.all(
    scenarios.map((one) => measureDuration({ scenario: one, commands: [] })),
  );
  const longest = Math.max(...durations);
  return longest / pace <= MAX_PLAYBACK_SECONDS ? longest : undefined;
}

/** The document that a question's own page plays: the shortened runs, in the Compare view. */
export async function runDocument(state: PageState, designs: Design[]): Promise<PlaygroundDocument> {
  const { run } = state.question;
  const document = await playgroundDocument(state, designs, run.patch);
  const duration = document.view.duration ?? (await findDuration(document, run.pace));
  // A network of one agent shows nothing of its work.
  const picture = run.view ?? (document.scenario.agents === 1 ? 'environment' : 'network');
  return { ...document, view: { ...document.view, main: 'compare', compared: picture, duration } };
}
