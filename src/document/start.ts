/**
 * The settings against which the page holds what a visitor has changed. An example gives them, and a document that has
 * not been changed is its own start. Any other holds them in `start`, from its first change on.
 */
import type { PinnedRun, PlaygroundDocument, RunSpec, Start } from '../content/schema/document.ts';
import { originalOf } from './links/exampleLink.ts';
import { demoFamilies } from '../engine/contract/demo.ts';
import { programsOf } from '../engine/contract/program.ts';
import { type Scenario, several, single } from '../engine/contract/scenario.ts';
import { designOf, locateOrigin } from './designs.ts';
import { scenarioDifferences } from './differences.ts';
import { inherit } from './ownSettings.ts';
import { type Catalog, isSameValue, withLiveValues } from './parameters.ts';
import { defaultCharts, hasSteps, mainFamilyOf } from './presentation.ts';

const settingsOf = ({ scenario, commands }: RunSpec): Scenario => withLiveValues(scenario, commands);

/** Other commands are not in the trials. */
const withoutActions = ({ scenario, commands }: RunSpec): RunSpec => ({
  scenario,
  commands: commands.filter((command) => command.do === 'set'),
});

const openingOf = (document: PlaygroundDocument): Start =>
  document.start ?? withoutActions(designOf(document, document) ?? originalOf(document) ?? document);

/** The snapshot of the current run that the visitor kept last. */
export const findKeptStart = (document: PlaygroundDocument): PinnedRun | undefined =>
  document.pinned.findLast((run) => !run.linked && !run.isGiven && locateOrigin(document, run) === 0);

/**
 * The run that was kept last, or else the current run as its document opened. While rows are ticked in Compare, it has
 * the current run's option, because choosing the designs is not a change.
 */
export function startOf(catalog: Catalog, document: PlaygroundDocument): Scenario {
  const start = settingsOf(findKeptStart(document) ?? openingOf(document));
  const { comparison, own = [] } = document;
  if (!comparison) return start;
  return inherit(
    catalog,
    { scenario: settingsOf(document), own: [...own, comparison.path] },
    { scenario: start },
  );
}

/**
 * The document of a lesson's step or an embed. What its author has changed or kept is no change of the reader's. The
 * author's selected design goes, since a challenge marks the current run, unless the headline must stay about it.
 */
export function asGivenStart(document: PlaygroundDocument, keepsSelected = false): PlaygroundDocument {
  const pinned = findKeptStart(document)
    ? document.pinned.map((run) => (run.linked ? run : { ...run, isGiven: true }))
    : document.pinned;
  const { selected, ...unselected } = document.view;
  const view = selected === undefined || keepsSelected || unselected.alone ? document.view : unselected;
  return { ...document, pinned, view, start: { ...withoutActions(document), isGiven: true } };
}

/** Whether the results before and after a change compare. The page forgets a program once it has been edited. */
export function keepsMeasure(catalog: Catalog, before: Scenario, after: Scenario): boolean {
  const [old, current] = [before, after].map((scenario) => [
    scenario.environment.id,
    mainFamilyOf(scenario),
    defaultCharts(catalog, scenario)[0],
    programsOf(scenario),
  ]);
  return isSameValue(old, current);
}

/** The start of the system that takes the place of a document's. What it has taken over is as it was at the old start. */
function moveStart(document: PlaygroundDocument, successor: RunSpec): Start {
  const opening = openingOf(document);
  const [start, before, after] = [opening, document, successor].map(settingsOf);
  // The old start's protocol, say, need not run in the new environment.
  const replaced = new Set<string>(demoFamilies.filter((family) => start[family]?.id !== after[family]?.id));
  const scenario = (['agents', ...single, ...several] as const)
    .filter((field) => !replaced.has(field) && isSameValue(before[field], after[field]))
    .reduce((moved, field) => ({ ...moved, [field]: start[field] }), after);
  return { ...opening, scenario, commands: [] };
}

/** The changed document, with the start of the one before it unless it gives that by itself. */
export function keepStart(
  catalog: Catalog,
  before: PlaygroundDocument,
  { start: _start, ...changed }: PlaygroundDocument,
): PlaygroundDocument {
  // Your system has a search of its own.
  if (hasSteps(catalog, changed.scenario)) return changed;
  const start = keepsMeasure(catalog, before.scenario, changed.scenario)
    ? openingOf(before)
    : moveStart(before, changed);
  const differences = scenarioDifferences(catalog, settingsOf(start), settingsOf(openingOf(changed)));
  return start.isGiven || differences.some(({ path }) => path !== 'seed') ? { ...changed, start } : changed;
}
