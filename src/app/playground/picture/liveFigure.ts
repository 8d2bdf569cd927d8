/** The one live figure that a run has on its picture, while its header gives the means of finished runs. */
import type { MetricInfo } from '../../../engine/contract/frame.ts';
import { mainFigureOf } from '../../../document/presentation.ts';
import type { Snapshot } from '../../../findings/runs/snapshot.ts';
import type { Scores } from '../../../findings/scores.ts';
import { describePaneFigure, nameAfterFigure, nameMetric } from './paneFigure.ts';

export interface LiveFigure {
  /** "59% of agents reached now". Empty until the run has results with the present settings. */
  text: string;
  method: string;
}

/** The main figure of a race only counts up to its end, like a clock. A chart of its progress says more. */
export function chooseLiveMetric(
  { document }: Snapshot,
  [main, ...others]: readonly MetricInfo[],
): MetricInfo {
  const countsUp = ({ id, unit, cumulative }: MetricInfo): boolean =>
    Boolean(cumulative) || (id === mainFigureOf(document) && unit !== '%');
  return (countsUp(main) && others.find((metric) => !countsUp(metric))) || main;
}

/**
 * `metrics` are the main one, and then those of the charts. Undefined for a mean since the start or over several seeds,
 * which is a second estimate of the header's result, and not what the picture shows.
 */
export function describeLive(
  snapshot: Snapshot,
  run: number,
  metrics: readonly MetricInfo[],
  scores?: Scores,
): LiveFigure | undefined {
  const metric = chooseLiveMetric(snapshot, metrics);
  const figure = snapshot.read(run, metric.id);
  if (figure.span?.seconds === 0 || (snapshot.document.view.seeds ?? 1) > 1) return undefined;
  const { value, absence, method, period, leftOut } = describePaneFigure(snapshot, run, metric, [], figure);
  const isNamed = metric.id === scores?.metric && metric.unit !== '';
  const name = !isNamed && nameAfterFigure(nameMetric(snapshot.document, metric), metric.unit);
  const when = metrics.some(({ peakMetric }) => peakMetric === metric.id) ? 'so far' : period;
  const words = [value, name, when].filter(Boolean).join(' ');
  return { text: figure.isStale ? '' : (absence ?? `${words}${leftOut ? `, but ${leftOut}` : ''}`), method };
}

/** "59% of agents reached now", if the main figure only counts up. */
export const describeProgress = (
  snapshot: Snapshot,
  run: number,
  metrics: readonly MetricInfo[],
): string | undefined =>
  chooseLiveMetric(snapshot, metrics) === metrics[0] ? undefined : describeLive(snapshot, run, metrics)?.text;
