/** Reads the records of a table from JSON or JSON Lines. */
import { isObject } from '../../engine/contract/values.ts';
import { parseJson } from '../json.ts';
import { withContext } from '../report.ts';
import { type CellRecord, type CellTable, tableOfRecords } from './cells.ts';

/** A string is matched too, so that the words inside it are left alone. */
const STRING_OR_NON_FINITE = /"[^"\\]*(?:\\.[^"\\]*)*"?|NaN|-?Infinity/g;

/** Also accepts Python's bare NaN, which is a missing value, and Infinity. */
function parsePythonJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return parseJson(
      text.replace(STRING_OR_NON_FINITE, (found) => {
        if (found.startsWith('"')) return found;
        return found === 'NaN' ? 'null' : `"${found}"`;
      }),
    );
  }
}

/**
 * The values of a JSON Lines file, or the one value of a JSON file. With `warnings`, a last line that was cut off, as
 * by a run that was stopped, is left out.
 */
export function parseJsonOrLines(text: string, warnings?: string[]): unknown {
  const trimmed = text.trim();
  // In JSON Lines, the first line is a whole object.
  const isLines = /^\{[^\n]*\}[ \t]*\n/.test(trimmed);
  if (!isLines) {
    // Several indented objects in a row are read as a list.
    const indented = trimmed.startsWith('{') ? trimmed.split(/(?<=\n\})\s*(?=\{\n)/) : [];
    return parsePythonJson(indented.length > 1 ? `[${indented.join()}]` : text);
  }
  const lines = trimmed.split('\n');
  return lines.flatMap((line, i) => {
    try {
      return line.trim() ? [withContext(`line ${i + 1}`, () => parsePythonJson(line))] : [];
    } catch (error) {
      if (!warnings || i < lines.length - 1) throw error;
      warnings.push(`Skipped line ${i + 1}, which is cut off.`);
      return [];
    }
  });
}

export const isScalar = (value: unknown): boolean => ['number', 'string', 'boolean'].includes(typeof value);

/**
 * The plain values of an object, and those one level down as "outer.inner". Entries of `params` keep their own key.
 */
export function flatten(object: Record<string, unknown>): CellRecord {
  const fields: CellRecord = new Map();
  const add = (key: string, value: unknown): void => {
    if (isScalar(value)) fields.set(key, String(value));
  };
  for (const [key, value] of Object.entries(object)) add(key, value);
  for (const [key, value] of Object.entries(object)) {
    if (!isObject(value)) continue;
    const isParams = key === 'params' || key === 'parameters';
    for (const [inner, leaf] of Object.entries(value)) {
      const keepsKey = isParams && !fields.has(inner);
      add(keepsKey ? inner : `${key}.${inner}`, leaf);
    }
  }
  return fields;
}

export const objectsIn = (list: unknown): Record<string, unknown>[] =>
  Array.isArray(list) ? list.filter(isObject) : [];

export const tableOfObjects = (objects: readonly Record<string, unknown>[]): CellTable =>
  tableOfRecords(objects.map((object, i) => ({ line: i + 1, fields: flatten(object) })));
