/**
 * Names the compared runs in legends and headings. A run has the name that the user or an example gave it, as long as
 * that is true (see `givenLabels.ts`). Otherwise it is named by how it differs from the other runs.
 */
import type { PinnedRun, PlaygroundDocument, RunSpec } from '../../content/documents/document.ts';
import { commandsWithout, runDifferences, summarizeDifferences } from './differences.ts';
import { nameExampleRun } from './givenLabels.ts';
import { withSliderLabel } from './markers.ts';
import type { Catalog } from './parameters.ts';

/** Names the run before the latest change by what it had instead. */
export function describePrevious(
  catalog: Catalog,
  previous: RunSpec,
  current: RunSpec & Pick<PlaygroundDocument, 'display'>,
): string {
  const differences = runDifferences(catalog, previous, current);
  if (differences.length === 0) return 'Previous run';
  // After Undo, it is the previous run that has the user's changes.
  if (differences.length > 1) return 'Earlier settings';
  return `Before: ${withSliderLabel(differences[0].text, differences[0], current.display)}`;
}

/** The current run's given name, or else what sets it apart from every pinned run. */
function nameCurrentRun(catalog: Catalog, document: PlaygroundDocument): string {
  const [fromFirst = [], ...fromOthers] = document.pinned.map((run) =>
    runDifferences(catalog, document, run),
  );
  const fromAll = fromFirst.filter(({ path }) =>
    fromOthers.every((differences) => differences.some((other) => other.path === path)),
  );
  // A setting that was changed during the run is listed twice. Its latest value counts.
  const latestByPath = new Map(fromAll.map((difference) => [difference.path, difference]));
  const latest = [...latestByPath.values()];
  // The given name is taken to describe the first difference, so it is wrong once that setting has been changed.
  const isFirstChanged = latest[0] !== fromAll[0];
  const givenName = isFirstChanged ? undefined : document.label;
  return (givenName ?? summarizeDifferences(latest)) || 'This run';
}

function namePinnedRun(
  catalog: Catalog,
  document: PlaygroundDocument,
  run: PinnedRun,
  design: PinnedRun | undefined,
): string {
  const name = nameExampleRun(catalog, document, run, design) ?? run.label;
  if (name !== undefined) return name;
  return summarizeDifferences(runDifferences(catalog, run, document)) || 'Kept run';
}

/** What tells the current run from a pinned run with the same name. It may have got those settings during playback. */
function distinguishingRemark(current: RunSpec, namesake: RunSpec): string {
  const ownCommands = commandsWithout(current.commands, namesake.commands);
  const wasChanged = ownCommands.some((command) => command.do === 'set' && command.time > 0);
  return wasChanged ? 'set during the run' : 'this run';
}

/** Distinct names for the current run and then each pinned run. `designs` has the design that each started as. */
export function nameRuns(
  catalog: Catalog,
  document: PlaygroundDocument,
  designs: readonly (PinnedRun | undefined)[],
): string[] {
  const pinnedNames = document.pinned.map((run, i) => namePinnedRun(catalog, document, run, designs[i + 1]));
  const name = nameExampleRun(catalog, document, document, designs[0]) ?? nameCurrentRun(catalog, document);
  const namesake = document.pinned.find((_, index) => pinnedNames[index] === name);
  const currentName = namesake ? `${name} (${distinguishingRemark(document, namesake)})` : name;
  const labels = [currentName, ...pinnedNames];
  // A name that is still repeated gets the run's number.
  return labels.map((label, index) => (labels.indexOf(label) === index ? label : `${label} (${index})`));
}
