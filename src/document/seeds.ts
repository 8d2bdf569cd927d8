/** Gives a featured example more seeds once the visitor leaves the settings for which it needs only a few. */
import type { PlaygroundDocument, ScalingSettings } from '../content/schema/document.ts';
import { changesBeyondControls } from './differences.ts';
import { originalOf } from './links/exampleLink.ts';
import { type Catalog, isSameValue } from './parameters.ts';

const ENOUGH_SEEDS = 12;

const axisOf = ({ against = 'agents' }: ScalingSettings = {}): string => against;

/**
 * `after` is what an edit has made of `before`. An example may declare as few as 2 seeds, because its runs hardly vary,
 * which need not hold with a fault, another measure or another axis. The edit stores the number, so a link or file
 * always keeps the one that it has.
 */
export function withEnoughSeeds(
  catalog: Catalog,
  before: PlaygroundDocument,
  after: PlaygroundDocument,
): PlaygroundDocument {
  const original = originalOf(after);
  const shipped = original?.display?.sliderStops && original.view.scaling;
  if (!shipped?.seeds || shipped.seeds >= ENOUGH_SEEDS) return after;
  const { scaling } = after.view;
  // Any other number than these two was chosen by someone, even if the document does not say so.
  if (scaling?.areSeedsChosen || ![shipped.seeds, ENOUGH_SEEDS].includes(scaling?.seeds ?? 0)) return after;
  const listDepartures = ({ view, scenario }: PlaygroundDocument): string[] => [
    ...(view.scaling?.measure === shipped.measure ? [] : ['measure']),
    ...(axisOf(view.scaling) === axisOf(shipped) ? [] : ['axis']),
    ...changesBeyondControls(catalog, original, scenario).map(({ path }) => path),
  ];
  const [earlier, present] = [before, after].map(listDepartures);
  const seeds = present.length > 0 ? ENOUGH_SEEDS : shipped.seeds;
  if (isSameValue(earlier, present) || seeds === scaling?.seeds) return after;
  return { ...after, view: { ...after.view, scaling: { ...scaling, seeds } } };
}
