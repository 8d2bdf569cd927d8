/** A link stores its example's range of sizes. Where the example now has stops, an earlier default gives way to them. */
import type { PlaygroundDocument, ScalingSettings } from '../../../content/schema/document.ts';
import { originalOf } from '../exampleLink.ts';

const FIELDS = ['against', 'from', 'to', 'steps', 'spacing', 'seeds'] as const;

/** By example, up to release 0.7. */
const formerRanges: Readonly<Partial<Record<string, ScalingSettings>>> = {
  'how-far': { from: 1, to: 48, steps: 8 },
  'hot-service': { from: 4, to: 16, steps: 7, spacing: 'linear', seeds: 6 },
  doctors: { from: 6, to: 20, steps: 8, spacing: 'linear', seeds: 12 },
  'team-designs': { from: 1, to: 16, steps: 5, seeds: 36 },
  gossip: { from: 8, to: 1000, steps: 7 },
  'small-world-gossip': { from: 64, to: 1024, steps: 5 },
  'changing-picture': { from: 1, to: 32, steps: 6, seeds: 4 },
  commons: { from: 1, to: 24, steps: 12, spacing: 'linear', seeds: 4 },
  trust: { against: 'population.dishonest', from: 0, to: 0.8, steps: 9, spacing: 'linear' },
  'self-healing': { against: 'faults.0.many', from: 0.05, to: 0.4, steps: 8, spacing: 'linear' },
  recommenders: { from: 1, to: 32, steps: 6, seeds: 12 },
};

/** A lesson that compares other runs than the example does keeps its range. */
export function withPresentRange(document: PlaygroundDocument): PlaygroundDocument {
  const { scaling = {} } = document.view;
  const original = originalOf(document);
  const former = formerRanges[original?.example ?? ''];
  if (!former || !document.display?.sliderStops) return document;
  if (original?.pinned.length !== document.pinned.length) return document;
  if (FIELDS.some((field) => scaling[field] !== former[field])) return document;
  const isRange = ([key]: [string, unknown]): boolean => FIELDS.some((field) => field === key);
  const entries = [
    ...Object.entries(scaling).filter((entry) => !isRange(entry)),
    ...Object.entries(original.view.scaling ?? {}).filter(isRange),
  ];
  return { ...document, view: { ...document.view, scaling: Object.fromEntries(entries) } };
}
