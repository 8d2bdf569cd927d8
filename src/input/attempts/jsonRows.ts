/**
 * Turns a JSON document into a table with one row per attempt. `findRowSets` lists every collection of objects in it;
 * this file picks the one that holds the attempts, and flattens each into cells, with the fields that it inherits
 * from the objects around it. A "mark" says whether an attempt was correct, and a "key" is the right answer.
 */

import { sum } from 'd3';
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { cleanCell } from '../delimited.ts';
import { countOf, listSome, quote } from '../report.ts';
import { type CellRecord, type CellTable, cellsOf, MAX_COLUMNS } from '../tables/cells.ts';
import { isScalar, objectsIn } from '../tables/json.ts';
import { findRowSets, type JsonRow, type RowSet } from '../tables/rowSets.ts';
import { profileMarks } from './marks.ts';
import {
  ADDED,
  findCandidates,
  isErrorName,
  isSettingName,
  isTallyName,
  REPEAT_WORDS,
  suitsRole,
  wordsOf,
} from './names.ts';
import { addNestedSettings } from './nestedSettings.ts';
import { parseList } from './reshape.ts';

const SAMPLE_ROWS = 200;
const MAX_FIELD_DEPTH = 3;
/** A nested field that fewer of the rows have, such as the name of one test, is no column. */
const MIN_FIELD_SHARE = 0.1;
/** Room for the columns that are added later. */
const SPARE_COLUMNS = 10;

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
/** The parts of one attempt, which have marks of their own. */
const PART_WORDS =
  /^(?:assertion|check|step|turn|criteria|rubric|component|message|event|traj|trajectory|parser|call)s?$/;

const namesAttempts = (path: readonly string[]): boolean =>
  wordsOf(path.at(-1) ?? '').some((word) => ATTEMPT_WORDS.includes(word.replace(/s$/, '')));

/** The most votes that a tally may hold. */
const MAX_VOTES = 1024;

/** Each answer of a tally, as often as it was given. */
function listVotes(tally: JsonObject): string[] | undefined {
  const counts = Object.entries(tally).map(([answer, count]) => ({ answer, count: Number(count) }));
  if (
    !counts.every(({ count }) => Number.isInteger(count) && count >= 0) ||
    sum(counts, ({ count }) => count) > MAX_VOTES
  )
    return undefined;
  return counts.flatMap(({ answer, count }) => Array.from({ length: count }, () => answer));
}

/** `[{"name": "exact_match", "score": 1}]` as `{"exact_match": 1}`. HELM wraps the name, and gives a mean. */
function keyMetrics(key: string, value: unknown): unknown {
  if (!/^(?:stats|metrics|scores|feedback)$/.test(key) || !Array.isArray(value)) return value;
  const entries = objectsIn(value).flatMap((metric) => {
    const name = isObject(metric.name) ? metric.name.name : (metric.name ?? metric.key);
    return typeof name === 'string' ? [[name, metric.score ?? metric.value ?? metric.mean]] : [];
  });
  return entries.length > 0 ? Object.fromEntries(entries) : value;
}

/** Rewrites a tally as its votes, a list of metrics as an object, and a list of one plain value as that value. */
function simplify(key: string, written: unknown): unknown {
  let value = (isObject(written) && isTallyName(key) && listVotes(written)) || keyMetrics(key, written);
  while (Array.isArray(value) && value.length === 1 && !isObject(value[0])) [value] = value;
  return value;
}

/** Flattens an object into fields with dotted names. `depth` is the number of levels that are read. */
function addFields(fields: CellRecord, object: JsonObject, prefix: string, depth: number): void {
  for (const [key, written] of Object.entries(object)) {
    const name = prefix + key;
    const value = simplify(key, written);
    // A wrapper named "value" is opened even at the last level.
    const isWrapper = key === 'value' && prefix !== '' && !prefix.endsWith('value.');
    if (isScalar(value)) fields.set(name, cleanCell(String(value)));
    else if (Array.isArray(value)) {
      // Of the lists of objects, only a prompt's messages are of use.
      if (!value.some(isObject) || suitsRole(key, 'task')) fields.set(name, JSON.stringify(value));
    } else if (!isObject(value)) fields.set(name, '');
    else if (isErrorName(key)) fields.set(name, Object.keys(value).length > 0 ? 'error' : '');
    else if (depth > 1 || isWrapper) addFields(fields, value, `${name}.`, Math.max(1, depth - 1));
  }
}

function ownFields(object: JsonObject, depth = MAX_FIELD_DEPTH): CellRecord {
  const fields: CellRecord = new Map();
  addFields(fields, object, '', depth);
  return fields;
}

/** What the rows inside a row inherit from it. Its marks, answers and costs sum them up, and are left out. */
function inheritedFields(
  row: JsonRow,
  { path, parent }: RowSet,
  isKeyed: boolean,
  cache: Map<JsonRow, CellRecord>,
): CellRecord {
  const known = cache.get(row);
  if (known) return known;
  // Leave out the field that holds the inner rows. If they are the object's own entries, no field is left.
  const { [path[0]]: _, ...rest } = isKeyed && path.length === 0 ? {} : row.object;
  const fields: CellRecord = new Map();
  const isOnly = parent?.rows.length === 1;
  for (const [name, cell] of ownFields(rest, isOnly ? 1 : 2)) {
    if (name === 'answer') fields.set('task answer', cell);
    else if (!(['correct', 'answer', 'tokens', 'cost'] as const).some((role) => suitsRole(name, role)))
      fields.set(name, cell);
  }
  const all = parent ? withContext(row, parent, fields, cache) : fields;
  cache.set(row, all);
  return all;
}

/** Adds a row's key and what it inherits. An inherited field whose name is taken, such as "id", becomes "task id". */
function withContext(
  row: JsonRow,
  set: RowSet,
  fields: CellRecord,
  cache: Map<JsonRow, CellRecord>,
): CellRecord {
  if (!row.parent) return fields;
  const outer = inheritedFields(row.parent, set, row.entry !== undefined, cache);
  for (const [name, cell] of outer)
    if (!fields.has(name)) fields.set(name, cell);
    else if (/^(?:id|idx|index|name)$/.test(name) && namesAttempts(set.path))
      fields.set(`task ${name}`, cell);
    else if (
      set.parent?.rows.length !== 1 &&
      (/^(?:id|name|label|title|type)$/.test(name) || isSettingName(name))
    )
      fields.set(`outer ${name}`, cell);
  const free = ['', ' 2', ' 3'].map((suffix) => ADDED.entry + suffix).find((name) => !fields.has(name));
  if (row.entry !== undefined && free) fields.set(free, cleanCell(row.entry));
  return fields;
}

function tabulate(records: readonly CellRecord[]): CellTable {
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

function profileSet({ rows }: RowSet, depth: number) {
  const step = Math.ceil(rows.length / SAMPLE_ROWS);
  const table = tabulate(rows.filter((_, i) => i % step === 0).map(({ object }) => ownFields(object, depth)));
  const has = (role: 'task' | 'answer' | 'key'): boolean => findCandidates(table.names, role).length > 0;
  const marks = findCandidates(table.names, 'correct').map((column) =>
    profileMarks(cellsOf(table, column).flatMap((cell) => parseList(cell) ?? cell)),
  );
  return {
    hasTask: has('task'),
    hasAnswer: has('answer'),
    hasKey: has('key'),
    hasMarks: marks.some(({ isMarks }) => isMarks),
    hasBinaryMarks: marks.some(({ isBinary }) => isBinary),
  };
}

/** False for the messages, tests or steps of one attempt. */
function mayBeAttempts({ path, parent, rows }: RowSet): boolean {
  const isMessage = ({ object }: JsonRow): boolean =>
    'call_id' in object || ('role' in object && 'content' in object);
  if (rows.slice(0, SAMPLE_ROWS).some(isMessage) || path.some(isTallyName)) return false;
  // lm-evaluation-harness says of each metric which way it points.
  if (path.includes('higher_is_better')) return false;
  if (!parent || namesAttempts(path)) return true;
  const words = path.flatMap(wordsOf);
  const isNested = parent.rows.length > 1;
  const outer = profileSet(parent, 1);
  const namesParts = words.some((word) => PART_WORDS.test(word));
  const namesTestsOfTask = outer.hasTask && words.some((word) => /^tests?$/.test(word));
  if ((isNested || outer.hasTask) && namesParts) return false;
  if (isNested && namesTestsOfTask) return false;
  if (outer.hasBinaryMarks) return !isNested && !namesTestsOfTask;
  return !(isNested && outer.hasTask && profileSet(parent, MAX_FIELD_DEPTH).hasBinaryMarks);
}

/** 2 if the rows can be graded, 1 if they have marks or answers that are not enough for that, and otherwise 0. */
function rateSet(set: RowSet): number {
  const { hasBinaryMarks, hasMarks, hasAnswer, hasKey } = profileSet(set, MAX_FIELD_DEPTH);
  if (set.rows.length === 1 && !profileSet(set, 1).hasTask && !set.parent) return 0;
  const isRepeats = hasAnswer && set.parent !== undefined && namesAttempts(set.path);
  const hasOuterKey = set.parent && isRepeats && profileSet(set.parent, 1).hasKey;
  if (hasBinaryMarks || (hasMarks && set.rows.length > 1) || (hasAnswer && (hasKey || hasOuterKey))) return 2;
  return Number(hasMarks || hasAnswer);
}

/** The objects of a row and of the rows around it, innermost first. */
const lineageOf = (row?: JsonRow): JsonObject[] => (row ? [row.object, ...lineageOf(row.parent)] : []);

/** The objects and lists on the path from the top of the document to a row. */
function listHolders({ parent }: JsonRow, { path, parent: outer }: RowSet): unknown[] {
  if (!parent || !outer) return [];
  const holders: unknown[] = [parent.object];
  for (const key of path) {
    const last = holders.at(-1);
    holders.push(isObject(last) ? last[key] : undefined);
  }
  return [...listHolders(parent, outer), ...holders];
}
const pathOf = (set?: RowSet): string[] => (set ? [...pathOf(set.parent), ...set.path] : []);

/** Names the results that are neither among the rows that were read, nor around or inside them. */
function describeLeftOut(read: RowSet, table: CellTable, others: readonly RowSet[]): string[] {
  if (others.length === 0) return [];
  const own = new Set(read.rows.map(({ object }) => object));
  const seen = new Set(read.rows.flatMap((row) => [row.object, ...listHolders(row, read)]));
  const ids = new Set(findCandidates(table.names, 'task').flatMap((column) => cellsOf(table, column)));
  const places = others.flatMap((set) => {
    // A plain value under a key is wrapped anew in each set.
    const isRead = (row: JsonRow): boolean =>
      seen.has(row.object) ||
      (row.entry !== undefined &&
        Object.keys(row.object).join() === 'result' &&
        seen.has(listHolders(row, set).at(-1)));
    const rows = set.rows.filter((row) => !isRead(row) && !lineageOf(row).some((one) => own.has(one)));
    if (rows.length === 0) return [];
    const { hasTask, hasMarks, hasBinaryMarks, hasAnswer } = profileSet({ ...set, rows }, 2);
    // Without tasks, an object of flags is a configuration, and a list of metrics a summary.
    const isListed =
      rows.length > 1 &&
      !/metric|summar/i.test(set.path.join()) &&
      rows.some(({ entry }) => entry === undefined || ids.has(entry));
    if (!(hasTask ? hasMarks || hasAnswer : isListed && hasBinaryMarks)) return [];
    for (const { object } of rows) seen.add(object);
    return `${quote(pathOf(set).join('.') || (rows[0].entry ?? 'top level'))} (${countOf(rows.length, 'rows')})`;
  });
  return places.length > 0
    ? [`Left out other results: ${listSome(places, 10)}. To read them, save each as a file of its own.`]
    : [];
}

/** Of the sets of rows that have marks, the largest. `isNested` says that they are not at the top of the document. */
export function tabulateJson(json: unknown): CellTable & { isNested: boolean } {
  const rated = findRowSets(json, mayBeAttempts).map((set) => ({ set, rating: rateSet(set) }));
  const [top] = rated;
  const [best] = rated.toSorted((a, b) => b.rating - a.rating || b.set.rows.length - a.set.rows.length);
  // Without any marks, the user chooses among the columns of the outermost list.
  const outermost = top.set.rows.length > 1 ? top : (rated.find(({ set }) => set.rows.length > 1) ?? top);
  const { set } = best.rating > 0 ? best : outermost;
  const cache = new Map<JsonRow, CellRecord>();
  const records = set.rows.map((row) => withContext(row, set, ownFields(row.object), cache));
  addNestedSettings(set, records);
  const table = tabulate(records);
  const others = rated.flatMap((one) => (one.set !== set && one.rating > 0 ? one.set : []));
  return { ...table, warnings: describeLeftOut(set, table, others), isNested: set.parent !== undefined };
}
