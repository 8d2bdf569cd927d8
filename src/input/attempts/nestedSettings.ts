/** Finds the settings that lie too deep in JSON to become columns, so that rows which differ in them are not pooled. */
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { cleanCell } from '../delimited.ts';
import type { CellRecord } from '../tables/cells.ts';
import { isScalar } from '../tables/json.ts';
import type { JsonRow, RowSet } from '../tables/rowSets.ts';
import { isSettingName } from './columnKinds.ts';

const MAX_DEPTH = 8;

type Setting = [name: string, cell: string];

/** Adds to each row's record the settings in it and around it, if they vary between the rows. */
export function addNestedSettings(set: RowSet, records: readonly CellRecord[]): void {
  const isSettingByKey = new Map<string, boolean>();
  function isSetting(key: string): boolean {
    const result = isSettingByKey.get(key) ?? isSettingName(key);
    isSettingByKey.set(key, result);
    return result;
  }

  /** The system prompts in an object, and the settings below its first level, under dotted names. */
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

  const settingsByParent = new Map<JsonRow, Setting[]>();
  /** The settings of the rows around a row, outermost first. */
  function listOuterSettings({ parent, entry }: JsonRow, { path, parent: outer }: RowSet): Setting[] {
    if (!parent || !outer || outer.rows.length === 1) return [];
    if (!settingsByParent.has(parent)) {
      // Leave out the field that holds the inner rows. If they are the object's own entries, no field is left.
      const { [path[0]]: _, ...rest } = entry !== undefined && path.length === 0 ? {} : parent.object;
      settingsByParent.set(parent, [...listOuterSettings(parent, outer), ...listSettings(rest, [])]);
    }
    return settingsByParent.get(parent) ?? [];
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
