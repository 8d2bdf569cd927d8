/** The settings in which a document's runs, or the rows of Compare, differ, as columns for an exported table. */
import type { PlaygroundDocument } from '../content/schema/document.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { runsOf } from './designs.ts';
import { scenarioDifferences } from './differences.ts';
import { nameSettingAt } from './ownSettings.ts';
import {
  type Catalog,
  findParameter,
  isListFamily,
  modulesOf,
  ownerOf,
  parametersOf,
  withLiveValues,
} from './parameters.ts';
import { formatParamValue, roundNoise } from './quantity.ts';
import { withGivenName } from './settingNames.ts';

export interface SettingColumn {
  heading: string;
  /** By run. Empty where a run lacks the setting. */
  cells: (string | number)[];
}

/** The column for the setting that `owner` has at a path. */
function readColumn(
  catalog: Catalog,
  { display }: PlaygroundDocument,
  scenarios: readonly Scenario[],
  [owner, path]: [Scenario, string],
): SettingColumn {
  if (path === 'seed') return { heading: 'Seed', cells: scenarios.map(({ seed }) => seed) };
  // A fault may have another place in each run's list.
  const isSame = (scenario: Scenario, own: { path: string }): boolean =>
    nameSettingAt(scenario, own.path) === nameSettingAt(owner, path);
  const parameter = findParameter(catalog, owner, path);
  if (!parameter) {
    const modules = scenarios.map((one) => modulesOf(catalog, one).find((module) => isSame(one, module)));
    const labels = modules.map((module) => module?.description.label ?? '');
    if (!isListFamily(ownerOf(path)))
      return { heading: catalog.find(({ family }) => family === path)?.label ?? path, cells: labels };
    const cells = modules.map((module) => (module && module.choice.enabled !== false ? 'on' : 'off'));
    return { heading: labels[scenarios.indexOf(owner)], cells };
  }
  const { param } = withGivenName(display, parameter);
  const unit = param.kind === 'number' && (param.percent ? '%' : param.unit);
  const cells = scenarios.map((one) => {
    if (path === 'agents') return one.agents;
    const own = modulesOf(catalog, one)
      .flatMap((module) => parametersOf(module))
      .find((candidate) => isSame(one, candidate));
    if (typeof own?.value !== 'number') return own ? formatParamValue(own.param, own.value) : '';
    return unit === '%' ? roundNoise(100 * own.value) : own.value;
  });
  return { heading: unit ? `${param.label} (${unit})` : param.label, cells };
}

/** Modules come first. The paths that the table's axes vary are left out, since a run has no single value there. */
export function listSettingColumns(
  catalog: Catalog,
  document: PlaygroundDocument,
  varied: readonly string[],
  scenarios = runsOf(document).map(({ scenario, commands }) => withLiveValues(scenario, commands)),
): SettingColumn[] {
  const settings = scenarios.flatMap((own) =>
    scenarios.flatMap((other) =>
      scenarioDifferences(catalog, own, other)
        .filter(({ path, missing }) => !missing && !varied.includes(path))
        .map(({ path }): [Scenario, string] => [own, path]),
    ),
  );
  const distinct = new Map(settings.map((setting) => [nameSettingAt(...setting), setting]));
  const isParameter = (setting: [Scenario, string]): number =>
    Number(Boolean(findParameter(catalog, ...setting)));
  return [...distinct.values()]
    .sort((a, b) => isParameter(a) - isParameter(b))
    .map((setting) => readColumn(catalog, document, scenarios, setting));
}
