/** Which charts accompany the picture. */
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import type { Catalog } from './parameters.ts';
import { comparedPicture, exampleOf } from './presentation.ts';

export const MAX_CHARTS = 2;

export interface FramePlan {
  /** How many of the document's charts are drawn as the run plays. Infinity means all of them. */
  live: number;
  /** The most curves on the Scaling tab's axis: its measure, then a cost. */
  curves: number;
}

/** Whether the main picture is the stage, for one run or a comparison. */
export const isStaged = (catalog: Catalog, document: PlaygroundDocument): boolean =>
  (document.view.main === 'compare' ? comparedPicture(catalog, document) : document.view.main) === 'stage';

/** Whether an example plots means since the start, which soon become flat lines. A learner's keep moving. */
export const hasSettledMeans = (document: PlaygroundDocument): boolean =>
  !document.scenario.learner && exampleOf(document)?.document.view.window === 0;

/**
 * An example has one live chart and its scaling curve, or two curves where the live chart would be flat. Charts that
 * the user or a lesson chose are all shown.
 */
export function planFrame(catalog: Catalog, document: PlaygroundDocument, allowsCurve: boolean): FramePlan {
  // `scaling.tile` asks for the scaling curve beside the picture. A `window` of 0 plots means since the start.
  const { charts, scaling, window } = document.view;
  if (isStaged(catalog, document)) {
    if (!allowsCurve || scaling?.tile === false) return { live: MAX_CHARTS, curves: 0 };
    // A pipeline's handoffs take the place of the curve of tokens.
    const plotsTokens =
      charts?.[1] === 'environment.tokens' && document.scenario.architecture?.id !== 'chain';
    return { live: 0, curves: plotsTokens ? MAX_CHARTS : 1 };
  }
  if (!allowsCurve || !scaling?.tile) return { live: Infinity, curves: 0 };
  const example = exampleOf(document);
  if (!example || String(charts) !== String(example.document.view.charts))
    return { live: Infinity, curves: 1 };
  if (example.hidesLiveChart) return { live: 0, curves: scaling.sizeless ? 0 : 1 };
  return hasSettledMeans(document) && window === 0 ? { live: 0, curves: MAX_CHARTS } : { live: 1, curves: 1 };
}

/** The plan for room that holds `limit` charts. Live charts come first, unless an example `prefersCurve`. */
export function fitFrame({ live, curves }: FramePlan, limit: number, prefersCurve: boolean): FramePlan {
  if (limit === Infinity) return { live, curves };
  const isExample = live < Infinity;
  const reserved = prefersCurve && isExample ? Math.min(curves, limit) : 0;
  const fitted = Math.min(live, limit - reserved);
  return { live: fitted, curves: Math.min(curves, limit - fitted) };
}
