/**
 * Flattens the JSON objects of an evaluation into the cells of a table: their own fields, under dotted names, and
 * those that they inherit from the objects around them. A tally is an object that counts the votes for each answer.
 * In `{"id": 7, "samples": [{"usage": {"tokens": 90}}]}`, the sample has the field "usage.tokens" and inherits "id".
 */

import { sum } from 'd3';
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { cleanCell } from '../delimited.ts';
import { type CellRecord, type CellTable, MAX_COLUMNS } from '../tables/cells.ts';
import { isScalar, objectsIn } from '../tables/json.ts';
import type { JsonRow, RowSet } from '../tables/rowSets.ts';
import { isErrorName, isResultName, isSettingName, isTallyName, REPEAT_WORDS } from './columnKinds.ts';
import { ADDED, suitsRole, wordsOf } from './names.ts';

export const MAX_FIELD_DEPTH = 3;
/** A nested field that fewer of the rows have, such as the name of one test, is no column. */
const MIN_FIELD_SHARE = 0.1;
/** Room for the columns that are added later. */
const SPARE_COLUMNS = 10;

/** The most votes that a tally may hold. */
const MAX_VOTES = 1024;

const ATTEMPT_WORDS = [
  ...REPEAT_WORDS,
  // "tries" without its final "s".
  'trie',
  'completion',
  'response',
  'output',
  'prediction',
  'candidate',
  'solution',
  'path',
  'chain',
];
/** Whether a path of JSON keys ends in one such as "samples" or "model_outputs". */
export const namesAttempts = (path: readonly string[]): boolean =>
  wordsOf(path.at(-1) ?? '').some((word) => ATTEMPT_WORDS.includes(word.replace(/s$/, '')));

/** Each answer of a tally, as often as it was given. */
function listVotes(tally: JsonObject): string[] | undefined {
  const counts = Object.entries(tally).map(([answer, count]) => ({ answer, count: Number(count) }));
  const areCounts = counts.every(({ count }) => Number.isInteger(count) && count >= 0);
  if (!areCounts || sum(counts, ({ count }) => count) > MAX_VOTES) return undefined;
  return counts.flatMap(({ answer, count }) => Array.from({ length: count }, () => answer));
}

/** `[{"name": "exact_match", "score": 1}]` as `{"exact_match": 1}`. HELM wraps the name, and gives a mean. */
function metricsToObject(key: string, value: unknown): unknown {
  if (!/^(?:stats|metrics|scores|feedback)$/.test(key) || !Array.isArray(value)) return value;
  const entries = objectsIn(value).flatMap((metric) => {
    const name = isObject(metric.name) ? metric.name.name : (metric.name ?? metric.key);
    return typeof name === 'string' ? [[name, metric.score ?? metric.value ?? metric.mean]] : [];
  });
  return entries.length > 0 ? Object.fromEntries(entries) : value;
}

/** Rewrites a tally as its votes, a list of metrics as an object, and a list of one plain value as that value. */
function simplify(key: string, written: unknown): unknown {
  const votes = isObject(written) && isTallyName(key) ? listVotes(written) : undefined;
  let value = votes ?? metricsToObject(key, written);
  while (Array.isArray(value) && value.length === 1 && !isObject(value[0])) [value] = value;
  return value;
}

function toCell(value: unknown): string {
  if (isScalar(value)) return cleanCell(String(value));
  return Array.isArray(value) ? JSON.stringify(value) : '';
}

/** Flattens an object into fields with dotted names. `depth` is the number of levels that are read. */
function addFields(fields: CellRecord, object: JsonObject, prefix: string, depth: number): void {
  for (const [key, written] of Object.entries(object)) {
    const name = prefix + key;
    const value = simplify(key, written);
    if (!isObject(value)) {
      // Of the lists of objects, only a prompt's messages are of use.
      const isUnusedList = Array.isArray(value) && value.some(isObject) && !suitsRole(key, 'task');
      if (!isUnusedList) fields.set(name, toCell(value));
      continue;
    }
    // A wrapper named "value" is opened even at the last level.
    const isWrapper = key === 'value' && prefix !== '' && !prefix.endsWith('value.');
    if (isErrorName(key)) fields.set(name, Object.keys(value).length > 0 ? 'error' : '');
    else if (depth > 1 || isWrapper) addFields(fields, value, `${name}.`, Math.max(1, depth - 1));
  }
}

export function ownFields(object: JsonObject, depth = MAX_FIELD_DEPTH): CellRecord {
  const fields: CellRecord = new Map();
  addFields(fields, object, '', depth);
  return fields;
}

/** The object around a row, without the field that leads to the row and its siblings. */
export function omitInnerRows(outer: JsonObject, row: JsonRow, { path }: RowSet): JsonObject {
  // As in {"task 1": {…}, "task 2": {…}}, where every field is a row.
  const holdsOnlyRows = row.entry !== undefined && path.length === 0;
  if (holdsOnlyRows) return {};
  const { [path[0]]: _innerRows, ...rest } = outer;
  return rest;
}

/** What a row inherits from the rows around it. Their marks, answers and costs are summaries, and are left out. */
function inheritedFields(row: JsonRow, set: RowSet, cache: Map<JsonRow, CellRecord>): CellRecord {
  const { parent: outerRow } = row;
  const { parent: outerSet } = set;
  if (!outerRow) return new Map();
  const known = cache.get(outerRow);
  if (known) return known;
  const fields: CellRecord = new Map();
  // A single outer row describes the whole evaluation, and only its top-level fields are inherited.
  const depth = outerSet?.rows.length === 1 ? 1 : 2;
  for (const [name, cell] of ownFields(omitInnerRows(outerRow.object, row, set), depth)) {
    // The outer "answer" may be the right one, so it is kept, under a name that differs from the attempt's own.
    if (name === 'answer') fields.set('task answer', cell);
    else if (!isResultName(name)) fields.set(name, cell);
  }
  const all = outerSet ? addInheritedFields(outerRow, outerSet, fields, cache) : fields;
  cache.set(outerRow, all);
  return all;
}

/** The name for an inherited field that the row also has itself, or undefined if the inherited one is dropped. */
function renameInherited(name: string, set: RowSet): string | undefined {
  if (/^(?:id|idx|index|name)$/.test(name) && namesAttempts(set.path)) return `task ${name}`;
  if (set.parent?.rows.length === 1) return undefined;
  const identifiesOuterRow = /^(?:id|name|label|title|type)$/.test(name) || isSettingName(name);
  return identifiesOuterRow ? `outer ${name}` : undefined;
}

/** Adds to `fields` what a row inherits, and the JSON key under which it is stored. */
export function addInheritedFields(
  row: JsonRow,
  set: RowSet,
  fields: CellRecord,
  cache: Map<JsonRow, CellRecord>,
): CellRecord {
  if (!row.parent) return fields;
  for (const [name, cell] of inheritedFields(row, set, cache)) {
    const newName = fields.has(name) ? renameInherited(name, set) : name;
    if (newName !== undefined) fields.set(newName, cell);
  }
  // The rows around this one may have been stored under keys too, which then have the first names.
  const entryName = ['', ' 2', ' 3'].map((suffix) => ADDED.entry + suffix).find((name) => !fields.has(name));
  if (row.entry !== undefined && entryName) fields.set(entryName, cleanCell(row.entry));
  return fields;
}

/** Makes a column of each common field. If there are too many, the most deeply nested ones are dropped. */
export function tabulate(records: readonly CellRecord[]): CellTable {
  const counts = new Map<string, number>();
  for (const fields of records)
    for (const name of fields.keys()) counts.set(name, (counts.get(name) ?? 0) + 1);
  const depthOf = (name: string): number => name.split('.').length;
  const common = [...counts].flatMap(([name, count]) =>
    depthOf(name) === 1 || count >= MIN_FIELD_SHARE * records.length ? name : [],
  );
  const kept = new Set(
    common.toSorted((a, b) => depthOf(a) - depthOf(b)).slice(0, MAX_COLUMNS - SPARE_COLUMNS),
  );
  const names = common.filter((name) => kept.has(name));
  const rows = records.map((fields, i) => ({
    line: i + 1,
    cells: names.map((name) => fields.get(name) ?? ''),
  }));
  return { names, rows, warnings: [] };
}
