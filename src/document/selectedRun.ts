/**
 * The selected run is the one that the user has clicked or edits. The headline and Why? are about it, and the controls
 * show the settings that it has for itself. Selecting changes no run and no curve.
 */
import type { PlaygroundDocument } from '../content/schema/document.ts';
import { runsOf } from './designs.ts';
import { worksAlone } from './options.ts';
import { differInFamily, shares } from './ownSettings.ts';
import { type Catalog, findParameter } from './parameters.ts';
import { findCounterpart } from './sharedSettings.ts';

/** A setting of one run, which is given by its position. */
export interface RunSetting {
  run: number;
  path: string;
}

/** The position of the selected run. Undefined if none is selected, or if that run has left the screen. */
export function locateSelected(document: PlaygroundDocument): number | undefined {
  const { selected } = document.view;
  if (selected === undefined || document.pinned.length === 0) return undefined;
  const run = runsOf(document).findIndex(({ design }) => design === selected);
  return run < 0 ? undefined : run;
}

/** The selected run, or else the current one. A kept run is a snapshot, which no control edits. */
export function locateEdited(document: PlaygroundDocument): number {
  const run = locateSelected(document) ?? 0;
  return run > 0 && document.pinned[run - 1].linked ? run : 0;
}

/** The run whose module a family's menu shows: the edited one, unless it has the whole family from the current run. */
export function locateFamily(document: PlaygroundDocument, family: string): number {
  const run = locateEdited(document);
  if (run === 0) return 0;
  const runs = runsOf(document);
  return differInFamily(runs[run], runs[0], family) ? run : 0;
}

/** Where a parameter of one design is set: in the current run if that shares it, and otherwise in the design itself. */
export function locateSetting(
  catalog: Catalog,
  document: PlaygroundDocument,
  setting: RunSetting,
): RunSetting {
  if (setting.run === 0) return setting;
  const runs = runsOf(document);
  const [current, design] = [runs[0], runs[setting.run]];
  const counterpart = findCounterpart(catalog, current.scenario, design.scenario, setting.path);
  return counterpart && shares(catalog, current, design, setting.path)
    ? { run: 0, path: counterpart.path }
    : setting;
}

/**
 * What the control for a path sets. The path names a parameter of the first design that has one there, and a lone agent
 * has no size. If the edited run has the same parameter, perhaps under another key, the control is that run's.
 */
export function locateControl(catalog: Catalog, document: PlaygroundDocument, path: string): RunSetting {
  if (document.pinned.length === 0) return { run: 0, path };
  const runs = runsOf(document);
  const has = (run: number): boolean =>
    path === 'agents'
      ? !worksAlone(catalog, runs[run].scenario)
      : findParameter(catalog, runs[run].scenario, path) !== undefined;
  const first = runs.findIndex(({ linked }, run) => (run === 0 || linked) && has(run));
  if (first < 0) return { run: 0, path };
  const edited = locateEdited(document);
  const counterpart =
    edited > 0 &&
    (path !== 'agents' || has(edited)) &&
    findCounterpart(catalog, runs[edited].scenario, runs[first].scenario, path);
  const setting = counterpart ? { run: edited, path: counterpart.path } : { run: first, path };
  return locateSetting(catalog, document, setting);
}
