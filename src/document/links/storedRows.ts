/**
 * The page knows only `rows` and `buildsDesign`. Files and links have shorter forms: `presets` for the row of that id,
 * `alternatives` for a lone row of one menu, and no `buildsDesign` where the rows suggest it.
 */
import type { DisplaySettings, Row } from '../../content/schema/display.ts';
import {
  findComparedRow,
  findRow,
  listDesignRows,
  PRESETS,
  setsOneParameter,
} from '../../content/schema/rows.ts';
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { sortedJson } from './sortedJson.ts';

export interface StoredDisplay extends DisplaySettings {
  presets?: Omit<Row, 'id'>;
}

/** Takes display settings that need not be valid. Those that cannot be converted stay, and get their notice later. */
export function expandAlternatives(display: JsonObject): JsonObject {
  const { alternatives, ...others } = display;
  if (!isObject(alternatives) || !isObject(alternatives.options)) return display;
  const { path, label, limit } = alternatives;
  const options = Object.entries(alternatives.options).map(([value, text]) => ({
    label: text,
    set: { [String(path)]: value },
  }));
  return { ...others, rows: [{ id: path, label, options, ...(limit !== undefined && { limit }) }] };
}

/** Takes valid display settings in any form. Rows build a design by default, except for a lone row of one parameter. */
export function readRows(stored: StoredDisplay): DisplaySettings {
  const { presets, ...display }: StoredDisplay = expandAlternatives({ ...stored });
  const rows = listDesignRows(display);
  const suggestsDesign = rows.length > 1 || !rows.every(setsOneParameter);
  return {
    ...display,
    ...(suggestsDesign && { buildsDesign: display.buildsDesign ?? true }),
    ...(presets && { rows: [{ id: PRESETS, ...presets }, ...rows] }),
  };
}

export function writePresets(display: DisplaySettings): StoredDisplay {
  const menu = findRow(display, PRESETS);
  if (!menu) return display;
  const { id: _id, ...presets } = menu;
  const rows = listDesignRows(display);
  return { ...display, presets, rows: rows.length > 0 ? rows : undefined };
}

function writeAlternatives(display: DisplaySettings): StoredDisplay & { alternatives?: object } {
  const row = findComparedRow(display);
  if (!row) return display;
  const { id: path, label, limit } = row;
  const options = Object.fromEntries(row.options.map((option) => [option.set[path], option.label]));
  return { ...display, rows: undefined, alternatives: { label, path, options, limit } };
}

/** Uses a shorter form only if that loses nothing, such as an option's tooltip. */
export function writeRows(display: DisplaySettings): object {
  const stored = writePresets(display);
  const isWhole = (short: StoredDisplay): boolean =>
    sortedJson(readRows(short)) === sortedJson(readRows(stored));
  const undeclared = { ...stored, buildsDesign: undefined };
  return [writeAlternatives(undeclared), undeclared].find(isWhole) ?? stored;
}
