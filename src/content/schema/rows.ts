/** A document's rows of buttons, as far as they can be read without the catalog. */
import type { DisplaySettings, NamedLimit, Row } from './display.ts';

export const findRow = (display: DisplaySettings | undefined, id: string | undefined): Row | undefined =>
  display?.rows?.find((row) => row.id === id);

export const rowIds = (display?: DisplaySettings): string[] => display?.rows?.map(({ id }) => id) ?? [];

export const rowLimits = (display?: DisplaySettings): NamedLimit[] =>
  display?.rows?.flatMap(({ limit }) => limit ?? []) ?? [];

/** The parameters and the families of modules that a row sets. */
export const pathsOfRow = ({ options }: Row): string[] => [
  ...new Set(options.flatMap(({ set }) => Object.keys(set))),
];

/** The row that sets a path, or the module to which that path belongs. */
export const findRowSetting = (display: DisplaySettings | undefined, path: string): Row | undefined =>
  display?.rows?.find((row) => pathsOfRow(row).some((own) => path === own || path.startsWith(`${own}.`)));

/** Whether a row is another control for one parameter, whose path is then its id. */
export const setsOneParameter = (row: Row): boolean =>
  row.id.includes('.') && pathsOfRow(row).every((path) => path === row.id);

/** A row that no parameter's menu stands for, and that is therefore a choice of its own in Compare. */
export function findCompoundRow(display: DisplaySettings | undefined, id: string): Row | undefined {
  const row = findRow(display, id);
  return row && !setsOneParameter(row) ? row : undefined;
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

/**
 * A document's only row, if it sets one parameter. Its options are then the designs that the page compares, with a
 * colour each and a part in the headline.
 */
export function findComparedRow(display?: DisplaySettings): Row | undefined {
  const [row, ...others] = display?.rows ?? [];
  return row && others.length === 0 && setsOneParameter(row) ? row : undefined;
}

/** Whether the page is about one design, which the user puts together from its rows. */
export const buildsDesign = (display?: DisplaySettings): boolean =>
  rowIds(display).length > 0 && !findComparedRow(display);
