/** Finds charts that have something to show when a module is combined with another's demo. */
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import { demoFamilies } from '../../../engine/contract/demo.ts';
import type { Trial } from '../../../worker/playground/trialRun.ts';
import { curveOf } from './curves.ts';
import { type Catalog, modulesOf } from './parameters.ts';
import { AGENTS_PREFIX, chartsOf, hasChart, initialHorizon } from './presentation.ts';

/** A trial is longer than a demo needs, so that a chart which starts late stays. A heavy one ends early. */
const PLAYBACK_SECONDS = { wanted: 10, least: 2 };
/** A line with fewer points does not look like one. */
const MIN_POINTS = 3;

/** The charts of the modules' own demos, then their primary metrics, then the others. */
function spareCharts(catalog: Catalog, { scenario }: PlaygroundDocument): string[] {
  const modules = demoFamilies
    .flatMap((family) => modulesOf(catalog, scenario).filter(({ path }) => path === family))
    .filter(({ family }) => family !== 'protocol' || !(scenario.learner ?? scenario.architecture));
  const shown = modules.flatMap(({ description }) => description.demo?.view.charts ?? []);
  const others = modules
    .flatMap(({ path, description }) => description.metrics.map((metric) => ({ ...metric, path })))
    .filter(({ axis }) => !axis)
    .sort((a, b) => Number(b.primary ?? false) - Number(a.primary ?? false))
    .map(({ path, id }) => `${path}.${id}`);
  return [...shown, ...others].filter(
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
  run: (seconds: number) => Promise<Trial | null> | Trial | null,
): Promise<string[]> {
  const charts = chartsOf(catalog, document);
  const { pace, start = 0, xAxis, window } = document.view;
  if (pace === undefined) return charts;
  const horizon = initialHorizon(document.view, pace);
  const trial = await run(Math.min(horizon, start + pace * PLAYBACK_SECONDS.wanted));
  if (!trial || trial.seconds < Math.min(horizon, start + pace * PLAYBACK_SECONDS.least)) return charts;
  const valuesOf = (chart: string): number[] =>
    curveOf(trial, { chart, xAxis, horizon, window })?.y.filter(Number.isFinite) ?? [];
  const hasLine = (chart: string): boolean => valuesOf(chart).length >= MIN_POINTS;
  const moves = (chart: string): boolean => hasLine(chart) && new Set(valuesOf(chart)).size > 1;
  const kept = charts.filter(
    (chart, i) => chart.startsWith(AGENTS_PREFIX) || (i === 0 ? hasLine(chart) : moves(chart)),
  );
  const spare = spareCharts(catalog, document).filter(moves);
  return [...new Set([...kept, ...spare, ...charts])].slice(0, charts.length);
}
