/**
 * Gives a run that joins a comparison its id, its colour and the list of its own settings. Examples declare these, and
 * `links/migrations/runIds.ts` supplies them to stored documents, so every compared run has them.
 */
import { isRunNumber, numberRun } from '../content/schema/compareRuns.ts';
import type { PinnedRun, PlaygroundDocument } from '../content/schema/document.ts';
import { findColourPlaces } from './colourPlaces.ts';
import { designOf, detachCurrentRun, isTicked, runsOf, withRuns } from './designs.ts';
import { listSettingsToOwn } from './ownSettings.ts';
import type { Catalog } from './parameters.ts';
import { findCompoundRow, listRowSettings } from '../content/schema/rows.ts';

/** It must not depend on the view, whose `selected` names a run by its id. */
function findFreeId(document: PlaygroundDocument): string {
  const runs = [...runsOf(document), ...(document.aside ?? [])];
  const taken = runs.flatMap(({ design, keptFrom }) => [design, keptFrom]);
  let number = 1;
  while (taken.includes(numberRun(number))) number += 1;
  return numberRun(number);
}

/** Whether an author, of an example for instance, gave the run its id. */
export const hasAuthorsId = ({ design }: PinnedRun): boolean => design !== undefined && !isRunNumber(design);

/** Whether a document compares designs that an author has arranged, although it is no example. */
export const hasOwnDesigns = (document: PlaygroundDocument): boolean =>
  document.example === undefined && document.display !== undefined && hasAuthorsId(document);

function listSettingsOf({ display }: PlaygroundDocument, choice: string): string[] {
  const row = findCompoundRow(display, choice);
  return row ? listRowSettings(row) : [choice];
}

/**
 * Completes the identity of the run at a position. A linked run comes to own the settings in which it differs from the
 * designs before it. One of an example's designs keeps what the example contrasts, even if the values have become equal.
 */
export function completeRun(
  catalog: Catalog,
  document: PlaygroundDocument,
  position: number,
): PlaygroundDocument {
  const runs = [detachCurrentRun(document), ...document.pinned];
  const run = runs[position];
  const earlierDesigns = run.linked ? runs.slice(0, position).filter(({ linked }) => linked) : [];
  const own = new Set([
    ...(run.own ?? designOf(document, run)?.own ?? []),
    ...(isTicked(run) && document.comparison ? listSettingsOf(document, document.comparison.path) : []),
    ...earlierDesigns.flatMap((other) => listSettingsToOwn(catalog, run, other)),
  ]);
  const design = run.design ?? findFreeId(document);
  const colour = run.colour ?? findColourPlaces(catalog, document)[position];
  return withRuns(document, runs.with(position, { ...run, design, colour, own: [...own] }));
}

/** The document with one more run, at the end. A current run that was alone starts the comparison afresh. */
export function addRun(catalog: Catalog, document: PlaygroundDocument, run: PinnedRun): PlaygroundDocument {
  const pinned = [...document.pinned, run];
  const wasAlone = document.pinned.length === 0 && !document.aside?.length;
  const joined = wasAlone
    ? completeRun(catalog, { ...document, pinned, colour: undefined, own: undefined }, 0)
    : { ...document, pinned };
  return completeRun(catalog, joined, pinned.length);
}
