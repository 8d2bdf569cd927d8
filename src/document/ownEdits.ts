/** Changes the settings that a linked run does not share with the current run. They hold from the start of the run. */
import type { PinnedRun, PlaygroundDocument } from '../content/schema/document.ts';
import type { Value } from '../engine/contract/params.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { carryCommands } from './carriedCommands.ts';
import { labelAfterChange } from './givenLabels.ts';
import { optionOf, readOptionId } from './options.ts';
import { listSettingsToOwn, wouldFollow } from './ownSettings.ts';
import { type Catalog, withValue } from './parameters.ts';
import { resizeCommands } from './resizing.ts';
import { translateValues } from './sharedSettings.ts';

/** The row in Compare that a ticked run stands for once it has another scenario. */
function findRow(
  catalog: Catalog,
  { comparison, display }: PlaygroundDocument,
  { option }: PinnedRun,
  scenario: Scenario,
): string | undefined {
  if (!comparison || option === undefined) return undefined;
  const present = optionOf(catalog, scenario, comparison.path, display);
  return present === readOptionId(option).untuned ? option : present;
}

/** The pinned runs after the one at position `edited` gets new values. The designs that share them with it follow. */
export function withOwnValues(
  catalog: Catalog,
  document: PlaygroundDocument,
  edited: number,
  values: Readonly<Record<string, Value>>,
): PinnedRun[] {
  const { pinned } = document;
  const source = pinned[edited - 1];
  return pinned.map((run) => {
    const shared = Object.entries(values).filter(
      ([path, value]) =>
        run === source || (run.linked && source.linked && wouldFollow(catalog, run, source, { path, value })),
    );
    if (shared.length === 0) return run;
    const set = translateValues(catalog, run.scenario, source.scenario, Object.fromEntries(shared));
    const scenario = Object.entries(set).reduce(
      (all, [path, value]) => withValue(all, path, value),
      run.scenario,
    );
    const commands = resizeCommands(run, scenario.agents).filter(({ path = '' }) => !(path in set));
    return {
      ...run,
      scenario,
      commands,
      label: labelAfterChange(catalog, document, run, scenario),
      option: findRow(catalog, document, run, scenario),
    };
  });
}

/**
 * The pinned runs after the one at position `edited` gets a scenario with another module. The run then owns whatever
 * had to be adjusted to that module.
 */
export function withOwnScenario(
  catalog: Catalog,
  document: PlaygroundDocument,
  edited: number,
  scenario: Scenario,
): PinnedRun[] {
  const run = document.pinned[edited - 1];
  const changed = { scenario, commands: carryCommands(run, scenario, Infinity) };
  const own = [...new Set([...(run.own ?? []), ...listSettingsToOwn(catalog, changed, document)])];
  const label = labelAfterChange(catalog, document, { ...run, own }, scenario);
  const option = findRow(catalog, document, run, scenario);
  return document.pinned.with(edited - 1, { ...run, ...changed, own, label, option });
}
