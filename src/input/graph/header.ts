/** Finds the header of an edge list, and in it the columns of the two endpoints, by their names or by its shape. */
import { columnKey, countFilled, isIndexName, type TextRow } from '../delimited.ts';
import { isNumeric } from '../numbers.ts';

/** Names of the two endpoint columns, in the form of `columnKey`: "src", "FromNodeId", "target_name" and so on. */
const SOURCE =
  /^(?:node|id)?(?:source|src|from|origin|start|sender|caller|parent|head|follower|ego|u|i)(?:node|vertex|agent)?(?:id|name)?$/;
const TARGET =
  /^(?:node|id)?(?:target|tgt|trg|dst|dest|destination|to|end|receiver|recipient|callee|child|tail|followee|alter|v|j)(?:node|vertex|agent)?(?:id|name)?$/;

/** How far down the header may be, below titles and notes. */
export const MAX_TITLE_ROWS = 20;
const MAX_HEADER_COLUMNS = 1000;
/** The widest plain row of an edge list: two endpoints, a weight and a time. */
export const MAX_EDGE_COLUMNS = 4;

export interface EdgeHeader {
  /** Index of the header among the rows. */
  row: number;
  /** Column indices of the two endpoints. */
  source: number;
  target: number;
  /** True if the header is a guess: it was recognized by its shape, or by names of a single letter. */
  isInferred: boolean;
}

/** The source and target columns by their usual names, or null. */
export function findEndpointColumns(cells: readonly string[]): { source: number; target: number } | null {
  const keys = cells.slice(0, MAX_HEADER_COLUMNS).map(columnKey);
  // "Source" and "Target" take precedence over, for example, "Start" and "End" times.
  const find = (...patterns: RegExp[]): number | undefined =>
    patterns.map((pattern) => keys.findIndex((key) => pattern.test(key))).find((index) => index >= 0);
  const source = find(/^from$/, /^source$/, /^src$/, SOURCE);
  const target = find(/^to$/, /^target$/, /^dst$/, TARGET);
  return source === undefined || target === undefined ? null : { source, target };
}

/** "node1, node2" or "person_a, person_b", above rows that are not named in the same way. */
function isNumberedPair(names: readonly string[], body: readonly TextRow[]): boolean {
  const [first, second] = names.map(columnKey);
  const stem = first.slice(0, -1);
  const hasPairedEndings = ['12', '01', 'ab', 'xy'].some(
    ([a, b]) => first === stem + a && second === stem + b,
  );
  if (!hasPairedEndings || !/^\p{L}+$/u.test(stem)) return false;
  // If "node3" appears below, then "node1, node2" is an edge.
  const writtenStem = names[0].slice(0, -1);
  const isNamedAlike = (cell: string): boolean =>
    /^\p{L}{1,20}\d+$/u.test(cell) && cell.startsWith(writtenStem);
  return !body.some(({ cells }) => cells.some(isNamedAlike));
}

/** ",0,1,2": what pandas writes above an index and unnamed columns. */
export const isPandasDefaultHeader = (cells: readonly string[]): boolean =>
  cells.every((cell, i) => cell === (i === 0 ? '' : String(i - 1)));

/** Whether any of the names appears in another row, which makes it a node and not a column name. */
export const appearsElsewhere = (rows: readonly TextRow[], row: number, names: readonly string[]): boolean =>
  rows.some(({ cells }, i) => i !== row && cells.some((cell) => names.includes(cell)));

/** The first row with the usual names of endpoints, unless it is more likely an edge. */
function findHeaderByNames(rows: readonly TextRow[]): EdgeHeader | null {
  for (const [row, { cells }] of rows.slice(0, MAX_TITLE_ROWS).entries()) {
    const columns = findEndpointColumns(cells);
    if (!columns) continue;
    const names = [cells[columns.source], cells[columns.target]];
    const isStandard = /^(?:source|from|src),(?:target|to|dst)$/i.test(names.join());
    const followsEdges = row > 0 && rows.slice(0, row).every((above) => countFilled(above) === cells.length);
    // A row is data if the rows above it are as wide as it is, or if it is the only row and its names are unusual.
    if (followsEdges || (rows.length === 1 && !isStandard)) break;
    const isCertain = isStandard && row === 0;
    if (!isCertain && appearsElsewhere(rows, row, names)) continue;
    // Single letters such as "u, v" could also be nodes.
    return { row, ...columns, isInferred: names[0].length === 1 };
  }
  return null;
}

/** The first row of several cells, if it differs from the rows below it as a header would. */
function findHeaderByShape(rows: readonly TextRow[]): EdgeHeader | null {
  const row = rows.findIndex((candidate) => countFilled(candidate) > 1);
  if (row < 0 || row === rows.length - 1) return null;
  const { cells } = rows[row];
  const body = rows.slice(row + 1, row + 1000);
  if (cells.length > 2 && isIndexName(cells[0])) return { row, source: 1, target: 2, isInferred: true };
  const startsWithEdgeId = cells.length > 2 && /^(?:edge)?(?:id|index)$/.test(columnKey(cells[0]));
  const source = startsWithEdgeId ? 1 : 0;
  const names = cells.slice(source, source + 2);
  if (cells.some(isNumeric) || appearsElsewhere(rows, row, names)) return null;
  const isAboveNumbers = cells.some((_, i) => body.every((below) => isNumeric(below.cells[i] ?? '')));
  return isAboveNumbers || isNumberedPair(names, body)
    ? { row, source, target: source + 1, isInferred: true }
    : null;
}

/** Finds the header of an edge list, if it has one. */
export const findEdgeHeader = (rows: readonly TextRow[]): EdgeHeader | null =>
  findHeaderByNames(rows) ?? findHeaderByShape(rows);
