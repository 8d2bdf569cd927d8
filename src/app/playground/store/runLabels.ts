/**
 * Names the compared runs, in legends and headings, by how they differ. A run keeps the name that the user or an example
 * gave it only while that name still describes its settings.
 */
import type { PinnedRun, PlaygroundDocument, RunSpec } from '../../../content/documents/document.ts';
import type { Example, ReadSetting } from '../../../content/examples/example.ts';
import { examples } from '../../../content/examples/index.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { commandsWithout, type Difference, runDifferences, scenarioDifferences } from './differences.ts';
import { type Catalog, findParameter, withLiveValues } from './parameters.ts';

const MAX_LABEL_PARTS = 4;

/** The numbers in a text, and its words of at least three letters. */
const wordsOf = (text: string): string[] => text.toLowerCase().match(/\d+(?:[.,]\d+)*|\p{L}{3,}/gu) ?? [];

/** A run's given name, unless it mentions a module or value that the run no longer has. */
export function labelAfterChange(
  catalog: Catalog,
  label: string | undefined,
  before: Scenario,
  after: Scenario,
): string | undefined {
  if (label === undefined) return undefined;
  const wordsFor = (own: Scenario, other: Scenario): string[] =>
    scenarioDifferences(catalog, own, other).flatMap(({ path, text }) =>
      path === 'seed' || text.startsWith('without ') ? [] : wordsOf(text),
    );
  const kept = new Set(wordsFor(after, before));
  const lost = new Set(wordsFor(before, after).filter((word) => !kept.has(word)));
  return wordsOf(label).some((word) => lost.has(word)) ? undefined : label;
}

/** "20 agents, Fanout = 3 and 2 more". */
function summarize(differences: readonly Difference[]): string {
  const texts = differences.slice(0, MAX_LABEL_PARTS).map(({ text }) => text);
  const rest = differences.length - texts.length;
  return texts.join(', ') + (rest > 0 ? ` and ${rest} more` : '');
}

/** Names the run before the latest change by what it had instead. */
export function describePrevious(catalog: Catalog, previous: RunSpec, current: RunSpec): string {
  const differences = runDifferences(catalog, previous, current);
  if (differences.length === 0) return 'Previous run';
  return differences.length === 1 ? `Before: ${differences[0].text}` : 'Before your changes';
}

const exampleRuns = ({ document }: Example): PinnedRun[] => [document, ...document.pinned];

/** The example, if a run is one of those that it compares and the user has not named it. */
function exampleOfRun(document: PlaygroundDocument, run: PinnedRun): Example | undefined {
  const example = examples.find(({ id }) => id === document.example);
  if (!example?.document.pinned.length || (run !== document && !run.linked)) return undefined;
  const isOwnName = run.label === undefined || exampleRuns(example).some(({ label }) => label === run.label);
  return isOwnName ? example : undefined;
}

/** The paths of the settings in which an example's run differs from its first, or any of its runs if it has no name. */
export function contrastOf(catalog: Catalog, document: PlaygroundDocument, run: PinnedRun): string[] {
  const original = exampleOfRun(document, run)?.document;
  if (!original) return [];
  const named = original.pinned.filter(({ label }) => label === run.label);
  return (named.length > 0 ? named : original.pinned)
    .flatMap(({ scenario }) => [
      ...scenarioDifferences(catalog, scenario, original.scenario),
      ...scenarioDifferences(catalog, original.scenario, scenario),
    ])
    .map(({ path }) => path);
}

/** Reads a run's settings by path, with the changes that were made during the run. */
export function settingsOf(catalog: Catalog, { scenario, commands }: RunSpec): ReadSetting {
  const settings = withLiveValues(scenario, commands);
  return (path) => findParameter(catalog, settings, path)?.value;
}

/**
 * A name for one of an example's runs that agrees with its present settings. Undefined if it is not such a run, or
 * if only its differences from the other runs can name it.
 */
function nameExampleRun(catalog: Catalog, document: PlaygroundDocument, run: PinnedRun): string | undefined {
  const example = exampleOfRun(document, run);
  if (!example) return undefined;
  const others = [document, ...document.pinned].filter((other) => other !== run);
  const name = example.nameRun?.(
    settingsOf(catalog, run),
    others.map((other) => settingsOf(catalog, other)),
  );
  if (name) return name;
  // A run that lost its name gets it back with its settings.
  const original = exampleRuns(example).find(({ label }) =>
    run.label === undefined ? others.every((other) => other.label !== label) : label === run.label,
  );
  if (original?.label === undefined) return undefined;
  const settings = withLiveValues(run.scenario, run.commands);
  const contrast = contrastOf(catalog, document, { ...original, linked: true });
  const isSlider = (path: string): boolean =>
    example.document.view.controls?.includes(path) === true &&
    findParameter(catalog, settings, path)?.param.kind === 'number';
  const changes = scenarioDifferences(catalog, settings, original.scenario);
  const defining = changes.filter(({ path }) => contrast.includes(path) && !isSlider(path));
  if (defining.length > 0) return summarize(defining);
  // Sliders leave the words of the label valid, so only its numbers are checked.
  const numbers = original.label.replace(/\p{L}/gu, '');
  const isStillAccurate = labelAfterChange(catalog, numbers, original.scenario, settings) !== undefined;
  return isStillAccurate ? original.label : summarize(changes);
}

/**
 * The label to store with a run of a revised document. An example's own label stays while it is true, and is
 * otherwise left to `runLabels`. Any other run gets `fallback`.
 */
export function reviseLabel(
  catalog: Catalog,
  document: PlaygroundDocument,
  run: PinnedRun,
  fallback: string | undefined,
): string | undefined {
  const example = exampleOfRun(document, run);
  if (!example) return fallback;
  const name = nameExampleRun(catalog, document, run);
  return exampleRuns(example).find(({ label }) => label === name)?.label;
}

/** The current run's given name, or else what sets it apart from every pinned run. */
function nameCurrentRun(catalog: Catalog, document: PlaygroundDocument): string {
  const [first = [], ...rest] = document.pinned.map((run) => runDifferences(catalog, document, run));
  const distinctive = first.filter(({ path }) =>
    rest.every((list) => list.some((other) => other.path === path)),
  );
  // A setting that was changed during the run is listed twice. Its latest value counts.
  const latest = [...new Map(distinctive.map((difference) => [difference.path, difference])).values()];
  const isGivenNameTrue = latest[0] === distinctive[0];
  const givenName = isGivenNameTrue ? document.label : undefined;
  return (givenName ?? summarize(latest)) || 'This run';
}

function namePinnedRun(catalog: Catalog, document: PlaygroundDocument, run: PinnedRun): string {
  const name = nameExampleRun(catalog, document, run) ?? run.label;
  return name ?? `Pinned: ${summarize(runDifferences(catalog, run, document)) || 'same settings'}`;
}

/** What tells the current run from a pinned run with the same name. It may have got those settings during playback. */
function distinguishingRemark(current: RunSpec, namesake: RunSpec): string {
  const ownCommands = commandsWithout(current.commands, namesake.commands);
  const wasChanged = ownCommands.some((command) => command.do === 'set' && command.time > 0);
  return wasChanged ? 'set during the run' : 'this run';
}

/** Distinct names for the current run and then each pinned run. */
export function runLabels(catalog: Catalog, document: PlaygroundDocument): string[] {
  const pinnedNames = document.pinned.map((run) => namePinnedRun(catalog, document, run));
  const name = nameExampleRun(catalog, document, document) ?? nameCurrentRun(catalog, document);
  const namesake = document.pinned.find((_, index) => pinnedNames[index] === name);
  const currentName = namesake ? `${name} (${distinguishingRemark(document, namesake)})` : name;
  const labels = [currentName, ...pinnedNames];
  return labels.map((label, index) => (labels.indexOf(label) === index ? label : `${label} (${index})`));
}
