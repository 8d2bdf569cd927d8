/**
 * Ticks in Compare can take an author's designs off the screen, into the document's `aside`. They miss the edits that
 * follow, and catch up here when they are needed again.
 *
 * If the first design is unticked, a ticked run becomes the current run, and the first design leads `aside`.
 */
import { sort } from 'd3';
import type { PinnedRun, PlaygroundDocument, RunSpec } from '../content/schema/document.ts';
import type { Command } from '../engine/contract/command.ts';
import { designsOf, detachCurrentRun, isTicked, withRuns } from './designs.ts';
import { commandsWithout } from './differences.ts';
import { followCommands } from './linkedRuns.ts';
import { inherit } from './ownSettings.ts';
import type { Catalog } from './parameters.ts';

/** A design with the shared settings, and the user's changes and actions, that the current run has now. */
function catchUp(catalog: Catalog, document: PlaygroundDocument, run: PinnedRun): PinnedRun {
  const scripted = designsOf(document).flatMap(({ commands }) => commands);
  function keepScripted({ commands }: RunSpec): readonly Command[] {
    const users = commandsWithout(commands, scripted);
    return users.length > 0 ? commandsWithout(commands, users) : commands;
  }
  const restarted = { ...run, scenario: inherit(catalog, run, document), commands: keepScripted(run) };
  const untouched = { ...document, commands: keepScripted(document), pinned: [restarted] };
  return followCommands(catalog, untouched, document.commands)[0];
}

/** The document with nothing set aside. The first design is the current run, and the others are in the example's order. */
export function withAllDesigns(catalog: Catalog, document: PlaygroundDocument): PlaygroundDocument {
  const aside = (document.aside ?? []).map((run) => catchUp(catalog, document, run));
  if (aside.length === 0) return document;
  const current = detachCurrentRun(document);
  const [first, ...others] = isTicked(current)
    ? [...aside, current, ...document.pinned]
    : [current, ...aside, ...document.pinned];
  const ids = designsOf(document).map(({ design }) => design);
  const rank = ({ design }: PinnedRun): number => (ids.includes(design) ? ids.indexOf(design) : ids.length);
  return withRuns({ ...document, aside: [] }, [first, ...sort(others, rank)]);
}
