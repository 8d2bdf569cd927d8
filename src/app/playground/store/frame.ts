/**
 * Decides how many charts accompany the Playground's main picture. A live chart plots a metric as the run plays. A curve
 * is a small version of the Scaling tab's chart, which plots complete runs against a setting.
 */
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import type { Catalog } from './parameters.ts';
import { comparedPicture, exampleOf } from './presentation.ts';

export const MAX_CHARTS = 2;

const ALL = Infinity;
/** The `view.window` with which charts average over the whole run so far. */
const SINCE_START = 0;

export interface FramePlan {
  /** How many of the document's charts are drawn as the run plays, or ALL. */
  live: number;
  /** The most curves to draw. The first shows the Scaling tab's measure, and the second a cost. */
  curves: number;
}

/** Whether the main picture is the stage (the replay of a team's task), for one run or a comparison. */
export const isStaged = (catalog: Catalog, document: PlaygroundDocument): boolean =>
  (document.view.main === 'compare' ? comparedPicture(catalog, document) : document.view.main) === 'stage';

/** Whether an example plots means since the start, which soon become flat lines. A learner's keep moving. */
export const hasSettledMeans = (document: PlaygroundDocument): boolean =>
  !document.scenario.learner && exampleOf(document)?.document.view.window === SINCE_START;

/** The stage has curves in place of live charts, unless they are turned off. */
function planForStage({ view, scenario }: PlaygroundDocument, allowsCurve: boolean): FramePlan {
  const wantsCurve = view.scaling?.tile ?? true;
  if (!allowsCurve || !wantsCurve) return { live: MAX_CHARTS, curves: 0 };
  const isSecondChartTokens = view.charts?.[1] === 'environment.tokens';
  // A pipeline divides the same work among its agents, so its curve of tokens says little.
  const isPipeline = scenario.architecture?.id === 'chain';
  return { live: 0, curves: isSecondChartTokens && !isPipeline ? MAX_CHARTS : 1 };
}

/**
 * An example has one live chart and its scaling curve, or two curves where the live chart would be flat. Charts that
 * the user or a lesson chose are all shown.
 */
export function planFrame(catalog: Catalog, document: PlaygroundDocument, allowsCurve: boolean): FramePlan {
  if (isStaged(catalog, document)) return planForStage(document, allowsCurve);
  const { charts, scaling, window, start = 0 } = document.view;
  const wantsCurve = scaling?.tile ?? false;
  if (!allowsCurve || !wantsCurve) return { live: ALL, curves: 0 };
  const example = exampleOf(document);
  const hasExampleCharts = example && String(charts) === String(example.document.view.charts);
  if (!hasExampleCharts) return { live: ALL, curves: 1 };
  // In a `sizeless` scenario, the number of agents means nothing.
  if (example.hidesLiveChart) return { live: 0, curves: scaling?.sizeless ? 0 : 1 };
  // Means are still moving unless a warm-up was skipped.
  const isLiveChartFlat = hasSettledMeans(document) && window === SINCE_START && start > 0;
  return isLiveChartFlat ? { live: 0, curves: MAX_CHARTS } : { live: 1, curves: 1 };
}

/** The plan for room that holds `limit` charts. Live charts come first, unless an example `prefersCurve`. */
export function fitFrame({ live, curves }: FramePlan, limit: number, prefersCurve: boolean): FramePlan {
  if (limit === Infinity) return { live, curves };
  const hasChosenCharts = live === ALL;
  const reservedForCurves = prefersCurve && !hasChosenCharts ? Math.min(curves, limit) : 0;
  const fittedLive = Math.min(live, limit - reservedForCurves);
  return { live: fittedLive, curves: Math.min(curves, limit - fittedLive) };
}
