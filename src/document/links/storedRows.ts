/** Files and links store a lone row for one menu in a shorter form, `display.alternatives`. The page knows only `rows`. */
import type { DisplaySettings } from '../../content/schema/display.ts';
import { findComparedRow } from '../../content/schema/rows.ts';
import { isObject } from '../../engine/contract/values.ts';

const replaceField = (display: object, name: string, field: [name: string, value: unknown]) =>
  Object.fromEntries(Object.entries(display).map((entry) => (entry[0] === name ? field : entry)));

/** Takes display settings that need not be valid. Those that cannot be converted stay, and get their notice later. */
export function readRows<Display>(display: Display): Display {
  if (!isObject(display) || !isObject(display.alternatives)) return display;
  const { path, label, options, limit } = display.alternatives;
  if (!isObject(options)) return display;
  const row = {
    id: path,
    label,
    options: Object.entries(options).map(([value, text]) => ({
      label: text,
      set: { [String(path)]: value },
    })),
    ...(limit !== undefined && { limit }),
  };
  return replaceField(display, 'alternatives', ['rows', [row]]) as Display;
}

/** Uses the shorter form only if that loses nothing, such as an option's tooltip. */
export function writeRows(display: DisplaySettings): object {
  const row = findComparedRow(display);
  if (!row) return display;
  const { id: path, label, limit } = row;
  const options = Object.fromEntries(row.options.map((option) => [option.set[path], option.label]));
  const short = replaceField(display, 'rows', ['alternatives', { label, path, options, limit }]);
  return JSON.stringify(readRows(short)) === JSON.stringify(display) ? short : display;
}
