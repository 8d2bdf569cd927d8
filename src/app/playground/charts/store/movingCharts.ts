/**
 * A demo is the scenario in which a module is first shown, with suitable charts. When the user puts another module
 * into it, those charts may stay empty or flat. This file finds that out in a short trial run, and picks others.
 */
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { timeAfter } from '../../../../document/links/pacing.ts';
import { demoFamilies } from '../../../../engine/contract/demo.ts';
import type { Trial } from '../../../../worker/playground/trialRun.ts';
import { curveOf } from '../../../../findings/runs/lines.ts';
import { type Catalog, modulesOf } from '../../../../document/parameters.ts';
import { AGENTS_PREFIX, chartsOf, hasChart, initialHorizon } from '../../../../document/presentation.ts';

/**
 * The length of a trial, in seconds of playback. It is long, so that a chart which starts late is kept. A trial that is
 * slow to compute ends early, and is ignored if it is shorter than `least`.
 */
const PLAYBACK_SECONDS = { wanted: 10, least: 2 };
/** A line with fewer points does not look like one. */
const MIN_POINTS = 3;

/** The charts of the modules' own demos, then their primary metrics, then the others. */
function spareCharts(catalog: Catalog, { scenario }: PlaygroundDocument): string[] {
  // A protocol only carries the messages of a learner or a team, if there is one.
  const isProtocolSecondary = Boolean(scenario.learner ?? scenario.architecture);
  const modules = demoFamilies
    .flatMap((family) => modulesOf(catalog, scenario).filter(({ path }) => path === family))
    .filter(({ family }) => family !== 'protocol' || !isProtocolSecondary);
  const demoCharts = modules.flatMap(({ description }) => description.demo?.view.charts ?? []);
  const metricCharts = modules
    .flatMap(({ path, description }) => description.metrics.map((metric) => ({ ...metric, path })))
    // A metric that serves as an x-axis, such as the round, is not worth a chart.
    .filter(({ axis }) => !axis)
    .sort((a, b) => Number(b.primary ?? false) - Number(a.primary ?? false))
    .map(({ path, id }) => `${path}.${id}`);
  return [...demoCharts, ...metricCharts].filter(
    (chart) => !chart.startsWith(AGENTS_PREFIX) && hasChart(catalog, scenario, chart),
  );
}

/**
 * A document's charts, with those replaced that stay empty or flat in a trial run. The first gives the result, so it
 * stays if it has any value: that a learner never finds the goal is worth seeing.
 */
export async function findMovingCharts(
  catalog: Catalog,
  document: PlaygroundDocument,
  runTrial: (seconds: number) => Promise<Trial | null> | Trial | null,
): Promise<string[]> {
  const charts = chartsOf(catalog, document);
  // `pace` is simulated seconds per second of playback.
  const { pace, xAxis, window } = document.view;
  if (pace === undefined) return charts;
  const horizon = initialHorizon(document.view, pace);
  const shownAfter = (playbackSeconds: number): number =>
    Math.min(horizon, timeAfter(document.view, playbackSeconds));
  const trial = await runTrial(shownAfter(PLAYBACK_SECONDS.wanted));
  if (!trial || trial.seconds < shownAfter(PLAYBACK_SECONDS.least)) return charts;
  const valuesOf = (chart: string): number[] =>
    curveOf(trial, { chart, xAxis, horizon, window })?.y.filter(Number.isFinite) ?? [];
  const hasLine = (chart: string): boolean => valuesOf(chart).length >= MIN_POINTS;
  const moves = (chart: string): boolean => hasLine(chart) && new Set(valuesOf(chart)).size > 1;
  const kept = charts.filter((chart, index) => {
    // Charts with a line per agent are not tested.
    if (chart.startsWith(AGENTS_PREFIX)) return true;
    return index === 0 ? hasLine(chart) : moves(chart);
  });
  const spare = spareCharts(catalog, document).filter(moves);
  // Flat charts stay only if there are too few others.
  return [...new Set([...kept, ...spare, ...charts])].slice(0, charts.length);
}
