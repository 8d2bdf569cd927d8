/** Decides which of the user's overrides reach a compared run, so that it keeps what its name stands for. */
import { patched, valueAt } from '../../analysis/studies/patched.ts';
import type { ByPath } from '../../analysis/studies/study.ts';
import type { PinnedRun } from '../../content/schema/document.ts';
import { listSettingsToOwn, nameSettingAt } from '../../document/ownSettings.ts';
import { findParameter } from '../../document/parameters.ts';
import { describe } from '../../engine/describe.ts';

/** The "protocol" of "protocol.fanout". It is empty for a top-level field, such as "seed". */
const moduleOf = (path: string): string => path.split('.').slice(0, -1).join('.');

export interface Overrides {
  /** Those that apply to the run. */
  shared: ByPath;
  /** The paths of those that do not, because they tell the run from the main one. */
  kept: string[];
}

export function splitOverrides(run: PinnedRun, main: PinnedRun, overrides: ByPath): Overrides {
  const catalog = describe();
  const defining = [...(run.own ?? []), ...(main.own ?? []), ...listSettingsToOwn(catalog, run, main)];
  const changedMain = patched(main.scenario, overrides);
  const idOf = (scenario: unknown, path: string): unknown => valueAt(scenario, `${moduleOf(path)}.id`);

  function isDefining(path: string): boolean {
    const name = nameSettingAt(main.scenario, path);
    // Another module would replace all the parameters of the run's own.
    const replacesModule = idOf(changedMain, path) !== idOf(main.scenario, path) || path.endsWith('.id');
    if (!replacesModule) return defining.includes(name);
    return defining.some((one) => one === moduleOf(name) || moduleOf(one) === moduleOf(name));
  }

  const kept = Object.keys(overrides).filter(isDefining);
  const others = Object.entries(overrides).filter(([path]) => !kept.includes(path));
  const hasParameter = (path: string): boolean =>
    idOf(run.scenario, path) === idOf(main.scenario, path) ||
    findParameter(catalog, run.scenario, path) !== undefined;
  return { shared: Object.fromEntries(others.filter(([path]) => hasParameter(path))), kept };
}
