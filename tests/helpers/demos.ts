/** Opens modules' demos as the page does, without a browser. */
import { readAgentLines } from '../../src/app/playground/store/agentLines.ts';
import { curveOf } from '../../src/app/playground/store/curves.ts';
import { prepareDemo } from '../../src/app/playground/store/demos.ts';
import {
  agentChartId,
  blankDocument,
  chartsOf,
  initialHorizon,
  learningPace,
} from '../../src/app/playground/store/presentation.ts';
import { initialState, type PlaygroundState } from '../../src/app/playground/store/state.ts';
import { RunData } from '../../src/app/session/runData.ts';
import { hasTimeAxis } from '../../src/app/views/environment/draw/availability.ts';
import { NO_CHANNEL, nodeChannels } from '../../src/app/views/network/draw/channels.ts';
import type { PlaygroundDocument } from '../../src/content/documents/document.ts';
import { timeAfter } from '../../src/content/documents/pacing.ts';
import { type DemoFamily, demoFamilies } from '../../src/engine/contract/demo.ts';
import { atOnce } from '../../src/engine/contract/resumable.ts';
import { describe } from '../../src/engine/describe.ts';
import { Recorder } from '../../src/engine/kernel/recording/recorder.ts';
import { DEFAULT_WORK_LIMIT, partsOf } from '../../src/engine/open.ts';
import { readScenes } from '../../src/engine/session/scenes.ts';
import { chooseDemo } from '../../src/worker/playground/chooseDemo.ts';
import { trialRun } from '../../src/worker/playground/trialRun.ts';

/** Seconds of playback within which a demo must show something. */
export const WATCHED_SECONDS = 5;
/** A line with fewer points does not look like one. */
const MIN_POINTS = 3;

export const catalog = describe();

export const demoModules = demoFamilies.flatMap((family) =>
  catalog
    .filter((section) => section.family === family)
    .flatMap(({ parts }) => parts.map(({ id, demo }) => ({ family, id, demo, name: `${family}.${id}` }))),
);

/** The modules that these ids, families or topics name, or all of them for none. */
export function selectModules(names: readonly string[]): typeof demoModules {
  const isNamed = ({ family, id, name, demo }: (typeof demoModules)[number], wanted: string): boolean =>
    [family, id, name, demo?.topic].includes(wanted);
  const unknown = names.find((wanted) => !demoModules.some((module) => isNamed(module, wanted)));
  if (unknown !== undefined)
    throw new RangeError(
      `module: "${unknown}"; expected an id, a topic or one of ${demoFamilies.join(', ')}`,
    );
  return demoModules.filter(
    (module) => names.length === 0 || names.some((wanted) => isNamed(module, wanted)),
  );
}

export const stateOf = (document: PlaygroundDocument = blankDocument): PlaygroundState => ({
  ...initialState,
  catalog,
  document,
  opened: document,
});

/** The Playground's state after the user has chosen a module. */
export async function afterChoosing(
  state: PlaygroundState,
  family: DemoFamily,
  id: string,
): Promise<PlaygroundState> {
  const { document, options } = await prepareDemo(state, family, id, { chooseDemo, trialRun });
  return { ...state, ...options.origin, document, report: options.report ?? null };
}

export function startRecorder({ scenario, commands }: PlaygroundDocument): Recorder {
  return new Recorder(partsOf(scenario), commands);
}

/** The length of a document's time axis, and the simulated second that playback reaches after some seconds. */
export function timesOf(
  document: PlaygroundDocument,
  seconds = WATCHED_SECONDS,
): { time: number; horizon: number } {
  const { view } = document;
  const { scenario, pace: ownPace = 1 } = atOnce(startRecorder(document).describe());
  const pace = view.pace ?? learningPace(catalog, scenario ?? document.scenario) ?? ownPace;
  const horizon = initialHorizon(view, pace);
  return { time: Math.min(timeAfter({ ...view, pace }, seconds), horizon), horizon };
}

/** What is missing from the screen after the first seconds of playback. */
export function findDullParts(document: PlaygroundDocument): string[] {
  const { view } = document;
  const { time, horizon } = timesOf(document);
  const recorder = startRecorder(document);
  const recording = atOnce(recorder.record(time, DEFAULT_WORK_LIMIT));
  const linesOf = (chart: string): number[][] => {
    const channel = recording.channels.findIndex((one) => agentChartId(one) === chart);
    if (channel >= 0) return readAgentLines(recording, channel, time).lines.map(({ y }) => y);
    return [curveOf(recording, { chart, xAxis: view.xAxis, horizon, window: view.window })?.y ?? []];
  };
  const charts = chartsOf(catalog, document);
  const problems = charts.flatMap((chart) => {
    const lines = linesOf(chart).map((line) => line.filter(Number.isFinite));
    if (lines.some((line) => line.length >= MIN_POINTS && new Set(line).size > 1)) return [];
    return [`${chart} does not move by ${time} s: it has ${lines[0].length} points, at ${lines[0][0]}`];
  });
  if (charts.length < 2) problems.push(`it has only the chart ${charts.join()}`);
  if (!recording.complete) problems.push(`it takes too much work to reach ${time} s`);
  const rules = recording.rules?.find(({ path }) => path === 'protocol')?.rules ?? [];
  const { ruleTimes } = recorder.rules.save();
  if (view.subject === 'protocol' && rules.every(({ index }) => Number.isNaN(ruleTimes[index])))
    problems.push('none of the protocol’s rules has fired');

  const data = new RunData(recording);
  const channels = [...nodeChannels(data).map(({ id }) => id), NO_CHANNEL, undefined];
  for (const channel of [view.colour, view.size])
    if (!channels.includes(channel)) problems.push(`it has no channel ${channel}`);
  const hasScene = readScenes(recorder.world, 0).some(({ minor }) => !minor);
  if (view.main === 'environment' && !hasScene && recording.committed.count === 0 && !hasTimeAxis(data))
    problems.push('it opens on the environment, which has nothing to draw');
  return problems;
}
