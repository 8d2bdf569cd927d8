/** Finds the settings that lie too deep in JSON to become columns, so that rows which differ in them are not pooled. */
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { cleanCell } from '../delimited.ts';
import type { CellRecord } from '../tables/cells.ts';
import { isScalar } from '../tables/json.ts';
import type { JsonRow, RowSet } from '../tables/rowSets.ts';
import { isSettingName } from './names.ts';

const MAX_DEPTH = 8;

type Setting = [name: string, cell: string];

/** Adds to each row's record the settings in it and around it, if they vary between the rows. */
export function addNestedSettings(set: RowSet, records: readonly CellRecord[]): void {
  const keys = new Map<string, boolean>();
  const isSetting = (key: string): boolean =>
    keys.get(key) ?? keys.set(key, isSettingName(key)).get(key) ?? false;
  function listSettings(object: JsonObject, path: readonly string[]): Setting[] {
    return Object.entries(object).flatMap(([key, value]): Setting[] => {
      if (isObject(value)) return path.length < MAX_DEPTH ? listSettings(value, [...path, key]) : [];
      const [first] = Array.isArray(value) ? value : [];
      if (isObject(first) && first.role === 'system')
        return [[[...path, key, 'system prompt'].join('.'), cleanCell(JSON.stringify(first.content ?? ''))]];
      const isNested = path.length > 0 && isScalar(value) && isSetting(key);
      return isNested ? [[[...path, key].join('.'), cleanCell(String(value))]] : [];
    });
  }
  const known = new Map<JsonRow, Setting[]>();
  function listOuterSettings({ parent, entry }: JsonRow, { path, parent: outer }: RowSet): Setting[] {
    if (!parent || !outer || outer.rows.length === 1) return [];
    if (!known.has(parent)) {
      const { [path[0]]: _, ...rest } = entry !== undefined && path.length === 0 ? {} : parent.object;
      known.set(parent, [...listOuterSettings(parent, outer), ...listSettings(rest, [])]);
    }
    return known.get(parent) ?? [];
  }
  const settings = set.rows.map(
    (row) => new Map([...listOuterSettings(row, set), ...listSettings(row.object, [])]),
  );
  const varies = new Map<string, boolean>();
  for (const [row, own] of settings.entries())
    for (const [name, cell] of own) {
      if (!varies.has(name))
        varies.set(
          name,
          settings.some((other) => other.get(name) !== cell),
        );
      if (varies.get(name) && !records[row].has(name)) records[row].set(name, cell);
    }
}
