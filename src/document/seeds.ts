/** Gives a featured example more seeds once the visitor leaves the settings for which it needs only a few. */
import type { PlaygroundDocument, ScalingSettings } from '../content/schema/document.ts';
import { changesBeyondControls } from './differences.ts';
import { originalOf } from './links/exampleLink.ts';
import type { Catalog } from './parameters.ts';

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
  const listDepartures = ({ view: { scaling }, scenario }: PlaygroundDocument): string[] => [
    ...(scaling?.measure === shipped.measure ? [] : ['measure']),
    ...(axisOf(scaling) === axisOf(shipped) ? [] : ['axis']),
    ...changesBeyondControls(catalog, original, scenario).map(({ path }) => path),
  ];
  const [earlier, present] = [before, after].map(listDepartures);
  const [usual, seeds] = [earlier, present].map(({ length }) => (length > 0 ? ENOUGH_SEEDS : shipped.seeds));
  const { scaling } = after.view;
  // A Try in Why? keeps the example's few seeds, which must not then hold for whatever is changed next.
  const outgrows = scaling?.seeds === shipped.seeds && present.some((one) => !earlier.includes(one));
  const isChosen = scaling?.seeds !== before.view.scaling?.seeds || (scaling?.seeds !== usual && !outgrows);
  if (isChosen || seeds === scaling?.seeds) return after;
  return { ...after, view: { ...after.view, scaling: { ...scaling, seeds } } };
}

/** Takes back what `withEnoughSeeds` did, for an edit whose result was promised on the seeds of `before`. */
export function withSeedsOf(before: PlaygroundDocument, after: PlaygroundDocument): PlaygroundDocument {
  const seeds = before.view.scaling?.seeds;
  if (after.view.scaling?.seeds === seeds) return after;
  return { ...after, view: { ...after.view, scaling: { ...after.view.scaling, seeds } } };
}
