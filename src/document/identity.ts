/**
 * Gives each compared run an id, a colour and a list of its own settings. Every edit starts with `identify`, so an
 * example, or a link of any release, stays as it is until the user changes it. This is the only place that concludes
 * from equal values that runs share a setting.
 */
import type { PinnedRun, PlaygroundDocument } from '../content/schema/document.ts';
import { findColourPlaces } from './colourPlaces.ts';
import { designOf, detachCurrentRun, idOf, isTicked, runsOf, withRuns } from './designs.ts';
import { originalOf } from './links/exampleLink.ts';
import { listSettingsToOwn } from './ownSettings.ts';
import type { Catalog } from './parameters.ts';

const isIdentified = ({ design, colour, own }: PinnedRun): boolean =>
  design !== undefined && colour !== undefined && own !== undefined;

/** The id for a run that no author has given one. It must not depend on the view, whose `selected` names it. */
function findFreeId({ aside = [] }: PlaygroundDocument, runs: readonly PinnedRun[]): string {
  const taken = [...runs, ...aside].flatMap(({ design, keptFrom }) => [design, keptFrom]);
  let number = 1;
  while (taken.includes(`run ${number}`)) number += 1;
  return `run ${number}`;
}

/** Whether an author, of an example for instance, gave the run its id. */
export const hasAuthorsId = ({ design }: PinnedRun): boolean =>
  design !== undefined && !/^run \d+$/.test(design);

/** Whether a document compares designs that an author has arranged, although it is no example. */
export const hasOwnDesigns = (document: PlaygroundDocument): boolean =>
  document.example === undefined && document.display !== undefined && hasAuthorsId(document);

/**
 * Each of the document's runs with the id and the own settings of the design that it started as. The designs of an
 * example thus keep what the example contrasts, even in a link in which their values have become equal.
 */
function recognizeDesigns(catalog: Catalog, document: PlaygroundDocument): PinnedRun[] {
  const original = originalOf(document);
  const shipped = original && original !== document ? runsOf(identify(catalog, original)) : [];
  return [detachCurrentRun(document), ...document.pinned].map((run, position) => {
    const started = designOf(document, runsOf(document)[position]);
    if (!started) return run;
    const design = idOf(started);
    const own = run.own ?? shipped.find((one) => one.design === design)?.own;
    // Up to release 0.14, a typed name replaced the label.
    const isRenamed = !run.own && run.design !== undefined && run.label !== undefined && run.label !== design;
    return { ...run, design, own, ...(isRenamed && { name: run.label, label: started.label }) };
  });
}

/** A run whose companions have all gone starts its next comparison afresh. */
function withoutEndedComparison(document: PlaygroundDocument): PlaygroundDocument {
  const wasLeftAlone =
    isIdentified(document) && !document.aside?.length && !document.pinned.some(isIdentified);
  return wasLeftAlone ? { ...document, colour: undefined, own: undefined } : document;
}

function identifyRuns(catalog: Catalog, document: PlaygroundDocument): PlaygroundDocument {
  const colours = findColourPlaces(catalog, document);
  const runs = recognizeDesigns(catalog, document);
  for (const [position, given] of runsOf(document).entries()) {
    if (isIdentified(given)) continue;
    const run = runs[position];
    const earlierDesigns = run.linked ? runs.slice(0, position).filter(({ linked }) => linked) : [];
    const own = new Set([
      ...(run.own ?? []),
      ...(isTicked(run) && document.comparison ? [document.comparison.path] : []),
      ...earlierDesigns.flatMap((other) => listSettingsToOwn(catalog, run, other)),
    ]);
    const design = run.design ?? findFreeId(document, runs);
    runs[position] = { ...run, design, colour: run.colour ?? colours[position], own: [...own] };
  }
  return withRuns(document, runs);
}

/** Controls ask for the same unedited example each time they render. */
const identified = new WeakMap<PlaygroundDocument, { catalog: Catalog; result: PlaygroundDocument }>();

export function identify(catalog: Catalog, document: PlaygroundDocument): PlaygroundDocument {
  if (document.pinned.length === 0 || runsOf(document).every(isIdentified)) return document;
  const known = identified.get(document);
  if (known?.catalog === catalog) return known.result;
  const result = identifyRuns(catalog, withoutEndedComparison(document));
  identified.set(document, { catalog, result });
  return result;
}
