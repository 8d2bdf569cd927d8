/** Finds the settings that lie too deep in JSON to become columns, so that rows which differ in them are not pooled. */
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { cleanCell } from '../delimited.ts';
import type { CellRecord } from '../tables/cells.ts';
import { isScalar } from '../tables/json.ts';
import type { JsonRow, RowSet } from '../tables/rowSets.ts';
import { isSettingName } from './columnKinds.ts';
import { omitInnerRows } from './jsonFields.ts';

const MAX_DEPTH = 8;

type Setting = [name: string, cell: string];

type KeyTest = (key: string) => boolean;

/**
 * Adds to each row's record the settings in it and around it, if they vary between the rows. `records[i]` holds the
 * cells of `set.rows[i]`. A row is nested in its `parent`.
 */
export function addNestedSettings(set: RowSet, records: readonly CellRecord[]): void {
  const isSetting = cacheByKey(isSettingName);
  const settingsByParent = new Map<JsonRow, Setting[]>();
  /** The settings of the rows in which a row is nested, outermost first. */
  function listOuterSettings(row: JsonRow, rowSet: RowSet): Setting[] {
    const { parent: outerRow } = row;
    const { parent: outerSet } = rowSet;
    // A single outer row has the same settings for all, so they cannot vary.
    if (!outerRow || !outerSet || outerSet.rows.length === 1) return [];
    const outerSettings = settingsByParent.get(outerRow) ?? [
      ...listOuterSettings(outerRow, outerSet),
      ...listSettings(omitInnerRows(outerRow.object, row, rowSet), isSetting),
    ];
    settingsByParent.set(outerRow, outerSettings);
    return outerSettings;
  }

  const settings = set.rows.map(
    (row) => new Map([...listOuterSettings(row, set), ...listSettings(row.object, isSetting)]),
  );
  const varies = cacheByKey((name) => settings.some((own) => own.get(name) !== settings[0].get(name)));
  for (const [row, own] of settings.entries())
    for (const [name, cell] of own) if (varies(name) && !records[row].has(name)) records[row].set(name, cell);
}

/** The system prompts in an object, and the settings below its first level, under dotted names. */
function listSettings(object: JsonObject, isSetting: KeyTest, path: readonly string[] = []): Setting[] {
  return Object.entries(object).flatMap(([key, value]): Setting[] => {
    if (isObject(value)) return path.length < MAX_DEPTH ? listSettings(value, isSetting, [...path, key]) : [];
    const [first] = Array.isArray(value) ? value : [];
    if (isObject(first) && first.role === 'system') {
      const name = [...path, key, 'system prompt'].join('.');
      return [[name, cleanCell(JSON.stringify(first.content ?? ''))]];
    }
    const isNestedSetting = path.length > 0 && isScalar(value) && isSetting(key);
    return isNestedSetting ? [[[...path, key].join('.'), cleanCell(String(value))]] : [];
  });
}

/** Many rows have the same keys, so each is tested once. */
function cacheByKey(test: KeyTest): KeyTest {
  const results = new Map<string, boolean>();
  return (key) => {
    const result = results.get(key) ?? test(key);
    results.set(key, result);
    return result;
  };
}
