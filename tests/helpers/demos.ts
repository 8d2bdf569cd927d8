/** Opens modules' demos as the page does, without a browser. */
import { readAgentLines } from '../../src/app/playground/charts/store/agentLines.ts';
import { demoDocument } from '../../src/app/playground/controls/store/demos.ts';
import { initialState, type PlaygroundState } from '../../src/app/playground/store/state.ts';
import type { DemoFamily } from '../../src/engine/contract/demo.ts';
import { curveOf } from '../../src/findings/runs/lines.ts';
import { agentChartId, blankDocument, chartsOf } from '../../src/document/presentation.ts';
import { RunData } from '../../src/app/session/runData.ts';
import { hasTimeAxis } from '../../src/app/views/environment/draw/availability.ts';
import { NO_CHANNEL, nodeChannels } from '../../src/app/views/drawing/draw/channels.ts';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { atOnce } from '../../src/engine/contract/resumable.ts';
import { DEFAULT_WORK_LIMIT } from '../../src/engine/open.ts';
import { readScenes } from '../../src/engine/session/scenes.ts';
import { catalog, startRecorder, timesOf } from '../../src/node/generate/demos.ts';

export * from '../../src/node/generate/demos.ts';

export const demoOf = (family: DemoFamily, id: string): PlaygroundDocument =>
  demoDocument(catalog, family, id);

export const stateOf = (document: PlaygroundDocument = blankDocument): PlaygroundState => ({
  ...initialState,
  catalog,
  document,
  opened: document,
});

/** A line with fewer points does not look like one. */
const MIN_POINTS = 3;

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
