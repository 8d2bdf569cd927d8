/** Which option of a row a scenario has, and the scenario with another. */
import type { DisplaySettings, Row, RowOption } from '../content/schema/display.ts';
import type { PlaygroundDocument } from '../content/schema/document.ts';
import { buildsDesign, findRow, findRowSetting, listDesignRows } from '../content/schema/rows.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { type Catalog, findParameter, modulesOf, parametersOf, withValue } from './parameters.ts';

type Setting = [path: string, value: RowOption['set'][string]];

export const withSettings = (scenario: Scenario, set: RowOption['set']): Scenario =>
  Object.entries(set).reduce<Scenario>((changed, [path, value]) => withValue(changed, path, value), scenario);

/** A module counts only with all of its values, including those that the option leaves at their defaults. */
function hasSetting(catalog: Catalog, scenario: Scenario, [path, value]: Setting): boolean {
  if (typeof value !== 'object') return findParameter(catalog, scenario, path)?.value === value;
  const module = modulesOf(catalog, scenario).find((one) => one.path === path);
  if (!module || module.choice.id !== value.id) return false;
  return parametersOf(module).every(
    (own) => own.value === (value[own.path.slice(path.length + 1)] ?? own.param.default),
  );
}

/** Undefined if the user has left all of the row's options, as under All parameters. */
export const findOption = (catalog: Catalog, scenario: Scenario, { options }: Row): RowOption | undefined =>
  options.find(({ set }) => Object.entries(set).every((setting) => hasSetting(catalog, scenario, setting)));

/** The option that accounts for a scenario's value at a path, or for its module there. */
export function findOptionAt(
  catalog: Catalog,
  display: DisplaySettings | undefined,
  scenario: Scenario,
  path: string,
): RowOption | undefined {
  const row = findRowSetting(display, path);
  return row && findOption(catalog, scenario, row);
}

/** False once a parameter of the row has gone with its module. Another module may have a number of the same name. */
export const fitsScenario = (catalog: Catalog, scenario: Scenario, { options }: Row): boolean =>
  options.every(({ set }) => {
    const chosen = withSettings(scenario, set);
    return Object.entries(set).every(
      ([path, value]) =>
        typeof value === 'object' ||
        typeof findParameter(catalog, chosen, path)?.param.default === typeof value,
    );
  });

/** The rows of designs that can be used at the scenario's present settings. */
export const listUsableRows = (
  catalog: Catalog,
  display: DisplaySettings | undefined,
  scenario: Scenario,
): Row[] => listDesignRows(display).filter((row) => fitsScenario(catalog, scenario, row));

/** The row whose other options are shown beside the user's design. Other runs on screen take their place. */
export function findTouchedRow(catalog: Catalog, document: PlaygroundDocument): Row | undefined {
  const { display, pinned, scenario, view } = document;
  if (!buildsDesign(display) || pinned.length > 0) return undefined;
  const rows = listUsableRows(catalog, display, scenario);
  return findRow({ rows }, view.row) ?? rows.at(0);
}
