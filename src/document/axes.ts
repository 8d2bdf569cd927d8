/**
 * What an axis varies, it varies for all. A curve's x-axis and a map's rows set their parameter in every run that has it,
 * including kept ones. Only a design that this very setting defines stays as it is, and so is a level line.
 */
import type { ByPath } from '../analysis/studies/study.ts';
import type { PinnedRun, PlaygroundDocument, RunSpec } from '../content/schema/document.ts';
import { runsOf, withRuns } from './designs.ts';
import { runDifferences } from './differences.ts';
import { outdatesLabel } from './givenLabels.ts';
import { hasAuthorsId } from './identity.ts';
import { worksAlone } from './options.ts';
import { nameSettingAt, shares } from './ownSettings.ts';
import { type Catalog, isListFamily, withLiveValues } from './parameters.ts';
import { applySettings } from './presentation.ts';
import { resizeCommands } from './resizing.ts';
import { savedRowsOf } from './scalingChoices.ts';
import { findCounterpart, translateValues } from './sharedSettings.ts';

/** The path at which a run has a parameter of the current run. Undefined if it lacks that parameter. */
function locateParameter(
  catalog: Catalog,
  { scenario: current }: PlaygroundDocument,
  { scenario }: RunSpec,
  path: string,
): string | undefined {
  // Another fault may stand at the same place in the list.
  const isOtherModule =
    isListFamily(path.split('.')[0]) && nameSettingAt(scenario, path) !== nameSettingAt(current, path);
  return isOtherModule ? undefined : findCounterpart(catalog, scenario, current, path)?.path;
}

/** A lone agent beside a team has no size to vary, and neither has a custom graph. */
const hasOwnSize = (catalog: Catalog, document: PlaygroundDocument, { scenario }: RunSpec): boolean =>
  scenario.topology.id === 'given' ||
  (worksAlone(catalog, scenario) && !worksAlone(catalog, document.scenario));

const withFinalValues = ({ scenario, commands }: RunSpec): RunSpec => ({
  scenario: withLiveValues(scenario, commands),
  commands: commands.filter((command) => command.do !== 'set'),
});

const listDifferingPaths = (catalog: Catalog, a: RunSpec, b: RunSpec): string[] =>
  runDifferences(catalog, withFinalValues(a), withFinalValues(b)).map(({ path }) => path);

/**
 * Whether a map's rows set a parameter of the current run in this run. A map that was saved with its range keeps its
 * points, so its rows also reach a design with a value of its own, unless nothing else sets that design apart.
 */
function variesInRows(catalog: Catalog, document: PlaygroundDocument, run: PinnedRun, path: string): boolean {
  if (run === document) return true;
  if (locateParameter(catalog, document, run, path) === undefined) return false;
  const isReachedBySavedRows =
    path === savedRowsOf(document.view.scaling)?.path &&
    listDifferingPaths(catalog, run, document).some((other) => other !== path);
  if (run.linked && !isReachedBySavedRows) return shares(catalog, run, document, path);
  return path !== 'agents' || !hasOwnSize(catalog, document, run);
}

/**
 * The run's own path for the parameter on a curve's x-axis, or undefined if its line is level. A curve also runs through
 * designs that differ in nothing else, which are places on one line.
 */
export function findSweptPath(
  catalog: Catalog,
  document: PlaygroundDocument,
  run: PinnedRun,
  path: string,
): string | undefined {
  const ownPath = locateParameter(catalog, document, run, path);
  if (ownPath === undefined || run === document || !run.linked) return ownPath;
  // Groups of different sizes are still compared at every size. Only a question declares baselines with a fixed one.
  if (path === 'agents' && (document.example !== undefined || !hasAuthorsId(run))) return ownPath;
  const setting = nameSettingAt(run.scenario, ownPath);
  const differOtherwise = document.pinned.some(({ own = [] }) => own.some((other) => other !== setting));
  return differOtherwise && run.own?.includes(setting) ? undefined : ownPath;
}

/** A place on a curve or a map: values for the parameter of the x-axis, which has the path `across`, and for the rows. */
export interface Spot {
  across: string;
  values: ByPath;
}

/** By run, the paths of the spot's values that the axes set in it. */
export function listVaried(catalog: Catalog, document: PlaygroundDocument, spot: Spot): string[][] {
  function isVaried(run: PinnedRun, path: string): boolean {
    if (path !== spot.across || run === document) return variesInRows(catalog, document, run, path);
    if (path === 'agents' && hasOwnSize(catalog, document, run)) return false;
    return findSweptPath(catalog, document, run, path) !== undefined;
  }
  return runsOf(document).map((run) => Object.keys(spot.values).filter((path) => isVaried(run, path)));
}

/**
 * By run, the paths that a click on a cell sets in it. They are those that the axes vary, except that a run keeps the
 * values that alone tell it from an earlier one. A mere copy stays where it is, as the "before" of the click.
 */
export function listClicked(catalog: Catalog, document: PlaygroundDocument, spot: Spot): string[][] {
  const runs = runsOf(document);
  const varied = listVaried(catalog, document, spot);
  return varied.map((paths, position) => {
    const apart = runs
      .slice(0, position)
      .map((other) => listDifferingPaths(catalog, runs[position], other))
      .filter((differing, other) =>
        differing.every((path) => paths.includes(path) && varied[other].includes(path)),
      );
    const isCopy = !runs[position].linked && apart.some(({ length }) => length === 0);
    return isCopy ? [] : paths.filter((path) => !apart.flat().includes(path));
  });
}

/** The document in which each run has had some of the `values` from its start: those at its own list of `paths`. */
export function withRunsAt(
  catalog: Catalog,
  document: PlaygroundDocument,
  values: ByPath,
  paths: readonly (readonly string[])[],
): PlaygroundDocument {
  const runs = runsOf(document).map((run, position): PinnedRun => {
    if (paths[position].length === 0) return run;
    const taken = Object.fromEntries(paths[position].map((path) => [path, values[path]]));
    const set = translateValues(catalog, run.scenario, document.scenario, taken);
    const scenario = applySettings(run.scenario, { set });
    return {
      ...run,
      scenario,
      commands: resizeCommands(run, scenario.agents).filter(({ path = '' }) => !(path in set)),
      label: outdatesLabel(catalog, document, run, scenario) ? undefined : run.label,
    };
  });
  return withRuns(document, runs);
}

/** The position of a run that a click on a cell would make equal to another, as by giving the current run its values. */
export function findRunInTheWay(
  catalog: Catalog,
  document: PlaygroundDocument,
  spot: Spot,
): number | undefined {
  const before = runsOf(document);
  const after = runsOf(withRunsAt(catalog, document, spot.values, listClicked(catalog, document, spot)));
  const areEqual = (runs: readonly RunSpec[], a: number, b: number): boolean =>
    listDifferingPaths(catalog, runs[a], runs[b]).length === 0;
  const positions = [...before.keys()];
  return positions.find((run) =>
    positions.some((other) => other < run && areEqual(after, run, other) && !areEqual(before, run, other)),
  );
}
