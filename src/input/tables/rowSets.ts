/**
 * Lists the places in a JSON document where the rows of a table may be: lists of objects, and objects keyed by an id.
 * Sets nest. {"tasks": {"t1": {"runs": [{…}, {…}]}, "t2": {"runs": [{…}]}}} has the document as a set of one row, in
 * that a keyed set at "tasks", and in that a set of three rows at "runs". `findRowSets` is the entry point.
 */
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { isScalar, objectsIn } from './json.ts';

export interface JsonRow {
  object: JsonObject;
  /** The row in which this one is nested. */
  parent?: JsonRow;
  /** Its key in an object that is keyed by an id. */
  entry?: string;
}

export interface RowSet {
  rows: JsonRow[];
  /** The keys that lead from a row of `parent` to these rows. */
  path: string[];
  parent?: RowSet;
}

/** Where a set of rows is within an object. `isKeyed` is true for an object keyed by an id, and false for a list. */
interface Place {
  path: string[];
  isKeyed: boolean;
}

/** The shape of a set is judged by its first rows. */
const SAMPLE_ROWS = 30;
/** Limits on the levels of sets within sets, and on the keys that lead from one level to the next. */
const MAX_NESTING = 3;
const MAX_PATH = 3;
const MAX_SETS = 300;
/** An object with more keys than this is taken to be keyed by an id, and no single key is followed. */
const MAX_FIELDS = 60;

/** An object that is keyed by an id may also hold plain values, such as a total, if it has this many rows for each. */
const MIN_ROWS_PER_SCALAR = 5;

/** The objects that a value holds: itself, or the items of a list or of a list of lists. */
const itemsOf = (value: unknown): JsonObject[] => {
  if (isObject(value)) return [value];
  return Array.isArray(value) ? objectsIn(value.flat()) : [];
};

function hasFewScalars(values: readonly unknown[]): boolean {
  const rows = values.filter((value) => itemsOf(value).length > 0);
  return rows.length >= MIN_ROWS_PER_SCALAR * values.filter(isScalar).length;
}

/** Whether a value is true, false, 0 or 1, or a list of these. */
const isFlags = (value: unknown): boolean =>
  [value].flat().every((item) => item === true || item === false || item === 0 || item === 1);

/** Whether over three quarters of the lists share most of their keys with the first list. */
function haveSimilarKeys(keyLists: readonly string[][]): boolean {
  const first = new Set(keyLists[0]);
  const similar = keyLists.filter((keys) => {
    const shared = keys.filter((key) => first.has(key));
    return shared.length > Math.min(first.size, keys.length) / 2;
  });
  return similar.length > 0.75 * keyLists.length;
}

/** Whether an object is keyed by an id: its values are alike, as the rows of a table are and a row's fields are not. */
function isKeyed(object: JsonObject): boolean {
  const values = Object.values(object).slice(0, SAMPLE_ROWS);
  // As in {"task1": true, "task2": false, "task3": true}.
  if (values.length > 2 && values.every(isFlags)) return true;
  if (!hasFewScalars(values)) return false;
  const containers = values.filter((value) => itemsOf(value).length > 0);
  if (containers.length === 0) return false;
  // As in {"results": [...]}, where the rows are the list's items and not the object's entries.
  if (containers.length === 1 && Array.isArray(containers[0])) return false;
  return haveSimilarKeys(containers.map((value) => Object.keys(itemsOf(value)[0])));
}

/** The places within one object that may hold rows, including the object itself. */
function findPlaces(object: JsonObject, path: string[] = []): Place[] {
  const entries = Object.entries(object);
  const own = isKeyed(object) ? [{ path, isKeyed: true }] : [];
  if (entries.length > MAX_FIELDS || path.length >= MAX_PATH) return own;
  return own.concat(
    entries.flatMap(([key, value]) => {
      if (isObject(value)) return findPlaces(value, [...path, key]);
      const isRows = Array.isArray(value) && itemsOf(value.slice(0, SAMPLE_ROWS)).length > 0;
      return isRows ? { path: [...path, key], isKeyed: false } : [];
    }),
  );
}

/** The rows at a place within one row. A plain value under an id, such as `true`, becomes `{ result: true }`. */
function rowsAt(parent: JsonRow, { path, isKeyed: hasEntries }: Place): JsonRow[] {
  const value = path.reduce<unknown>(
    (outer, key) => (isObject(outer) ? outer[key] : undefined),
    parent.object,
  );
  if (!hasEntries) return Array.isArray(value) ? itemsOf(value).map((object) => ({ object, parent })) : [];
  const entries = Object.entries(isObject(value) ? value : {});
  // A few plain values among many rows are totals. Otherwise they are the rows, as in {"task1": true}.
  const skipsScalars = hasFewScalars(entries.map(([, inner]) => inner));
  return entries.flatMap(([entry, inner]) => {
    if (skipsScalars && isScalar(inner)) return [];
    const items = itemsOf(inner);
    const isPlain = items.length === 0 && [inner].flat().some(isScalar);
    return (isPlain ? [{ result: inner }] : items).map((object) => ({ object, parent, entry }));
  });
}

/** The rows of a data frame that pandas wrote by column, or as a header and lists of values. */
function readFrame(json: JsonObject): JsonObject[] | null {
  const { columns, data } = json;
  if (Array.isArray(columns) && Array.isArray(data) && data.every(Array.isArray))
    return data.map((cells) => Object.fromEntries(columns.map((name, i) => [name, cells[i]])));
  // By column, a frame is {"name": {"0": "a", "1": "b"}, "score": {"0": 1, "1": 0}}.
  const byColumn = Object.entries(json).flatMap(([name, cells]) =>
    isObject(cells) && '0' in cells && isScalar(cells[0] ?? '') ? { name, cells } : [],
  );
  if (byColumn.length < 2 || byColumn.length < Object.keys(json).length) return null;
  const indices = Object.keys(byColumn[0].cells);
  return indices.map((index) => Object.fromEntries(byColumn.map(({ name, cells }) => [name, cells[index]])));
}

/** Lists the candidate sets of rows, outermost first. A set that `descends` rejects is skipped with all inside it. */
export function findRowSets(json: unknown, descends: (set: RowSet) => boolean = () => true): RowSet[] {
  const top = (isObject(json) && readFrame(json)) || itemsOf(json);
  const sets: RowSet[] = [{ rows: top.map((object) => ({ object })), path: [] }];
  const depthOf = ({ parent }: RowSet): number => (parent ? 1 + depthOf(parent) : 0);
  // This is a breadth-first search: the loop also visits the sets that it appends.
  for (const parent of sets) {
    if (depthOf(parent) >= MAX_NESTING) break;
    const places = parent.rows.slice(0, SAMPLE_ROWS).flatMap(({ object }) => findPlaces(object));
    const distinctPlaces = new Map(places.map((place) => [JSON.stringify(place), place]));
    for (const place of distinctPlaces.values()) {
      if (sets.length >= MAX_SETS) return sets;
      const set = { rows: parent.rows.flatMap((row) => rowsAt(row, place)), path: place.path, parent };
      if (descends(set)) sets.push(set);
    }
  }
  return sets;
}
