/** What the worker would answer about an example, stored by the build so that the page need not wait for it. */
import type { AxisPlan, ScalingPlan } from '../../../../analysis/studies/scaling/experiment.ts';
import type { Catalog } from '../../store/document/parameters.ts';

export interface Preview {
  /** Only the modules that the example uses. */
  catalog: Catalog;
  /** By the `resultKey` of the request. */
  scalingPlans: Record<string, ScalingPlan | undefined>;
  axisPlans: Record<string, AxisPlan | undefined>;
}

/** JSON, with NaN and the infinities as `{ nonFinite: "NaN" }`. */
export const formatPreview = (preview: Preview): string =>
  JSON.stringify(preview, (_, value) =>
    typeof value === 'number' && !Number.isFinite(value) ? { nonFinite: String(value) } : value,
  );

export const parsePreview = (text: string): Preview =>
  JSON.parse(text, (_, value) => (value?.nonFinite ? Number(value.nonFinite) : value));

/** By example. */
export const loadedPreviews = new Map<string | undefined, Preview>();

/** Rejects on the development server and in an exported page, which have no previews. */
export async function loadPreview(example: string): Promise<Preview> {
  const preview = parsePreview(await (await fetch(`./previews/${example}.json`)).text());
  loadedPreviews.set(example, preview);
  return preview;
}
