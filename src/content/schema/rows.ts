/** A document's rows, as far as they can be read without the catalog. */
import type { DisplaySettings, NamedLimit, Row } from './display.ts';

/** The id of the row that is a menu of named settings, such as kinds of task. They are conditions, and not designs. */
export const PRESETS = 'presets';

export const findRow = (display: DisplaySettings | undefined, id: string | undefined): Row | undefined =>
  display?.rows?.find((row) => row.id === id);

export const rowIds = (display?: DisplaySettings): string[] => display?.rows?.map(({ id }) => id) ?? [];

export const rowLimits = (display?: DisplaySettings): NamedLimit[] =>
  display?.rows?.flatMap(({ limit }) => limit ?? []) ?? [];

/** The parameters and the families of modules that a row sets. */
export const pathsOfRow = ({ options }: Row): string[] => [
  ...new Set(options.flatMap(({ set }) => Object.keys(set))),
];

/** The menu of presets as a list of controls, which is empty without one. */
export const presetControls = (display?: DisplaySettings): string[] =>
  rowIds(display).filter((id) => id === PRESETS);

/** The parameters that the menu of presets sets. */
export const presetPaths = (display?: DisplaySettings): string[] =>
  display?.rows?.filter(({ id }) => id === PRESETS).flatMap(pathsOfRow) ?? [];

/** The rows whose options are designs, or parts of one. */
export const listDesignRows = (display?: DisplaySettings): Row[] =>
  display?.rows?.filter(({ id }) => id !== PRESETS) ?? [];

/** The row of designs that sets a path, or the module to which that path belongs. */
export const findRowSetting = (display: DisplaySettings | undefined, path: string): Row | undefined =>
  listDesignRows(display).find((row) =>
    pathsOfRow(row).some((own) => path === own || path.startsWith(`${own}.`)),
  );

/** Whether a row is another control for one parameter, whose path is then its id. */
export const setsOneParameter = (row: Row): boolean =>
  row.id.includes('.') && pathsOfRow(row).every((path) => path === row.id);

/** A row that no parameter's menu stands for, and that is therefore a choice of its own in Compare. */
export function findCompoundRow(display: DisplaySettings | undefined, id: string): Row | undefined {
  return listDesignRows(display).find((row) => row.id === id && !setsOneParameter(row));
}

/** Everything that tells a row's options apart: its paths, and the parameters that its modules set. */
export const listRowSettings = ({ options }: Row): string[] =>
  options
    .flatMap(({ set }) => Object.entries(set))
    .flatMap(([path, value]) =>
      typeof value === 'object'
        ? Object.keys(value).map((key) => (key === 'id' ? path : `${path}.${key}`))
        : path,
    );

/** Whether the page is about one design, which the user puts together from its rows. */
export const buildsDesign = (display?: DisplaySettings): boolean =>
  display?.buildsDesign === true && listDesignRows(display).length > 0;

/** The row whose options are the designs that the page compares, with a colour each and a part in the headline. */
export const findComparedRow = (display?: DisplaySettings): Row | undefined =>
  buildsDesign(display) ? undefined : display?.rows?.find(setsOneParameter);
