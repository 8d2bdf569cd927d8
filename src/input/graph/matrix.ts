/**
 * Recognizes and reads an adjacency matrix in rows of text, with or without labels, titles and totals:
 *
 *      ,a,b,c
 *     a,0,1,1
 *     b,1,0,0
 *     c,1,0,0
 */

import { countFilled, dropEmptyColumns, type TextRow } from '../delimited.ts';
import { isMissing, isNumeric, parseNumber } from '../numbers.ts';
import { type ImportReport, quote, reportSkipped } from '../report.ts';
import type { GraphBuilder } from './builder.ts';
import { isPandasDefaultHeader, MAX_EDGE_COLUMNS } from './header.ts';

/** Smaller tables are read as edge lists. */
const MIN_NODES = 3;
const MAX_MATRIX_TITLE_ROWS = 10;

/** Adds one edge for each pair of nodes with a nonzero entry in either direction. */
export function addMatrix(graph: GraphBuilder, matrix: readonly number[][], names?: readonly string[]): void {
  const ids = names ?? matrix.map((_, i) => String(i + 1));
  for (const id of ids) graph.addNode(id);
  for (let i = 0; i < ids.length; i++)
    for (let j = i; j < ids.length; j++) {
      const weight = matrix[i][j] || matrix[j][i];
      if (weight === 0) continue;
      graph.addEdge(ids[i], ids[j]);
      graph.isDirected ||= matrix[i][j] !== matrix[j][i];
      graph.isWeighted ||= weight !== 1;
    }
}

function parseEntry(cell: string): number {
  if (isMissing(cell) || /^(?:false|-)$/i.test(cell)) return 0;
  return /^true$/i.test(cell) ? 1 : parseNumber(cell);
}

export function parseEntries({ line, cells }: TextRow): number[] {
  const entries = cells.map(parseEntry);
  const bad = entries.findIndex(Number.isNaN);
  if (bad >= 0) throw new RangeError(`line ${line}: matrix entry ${quote(cells[bad])}; expected a number`);
  return entries;
}

/** Parses the rows of a square matrix. Throws a RangeError that names the first bad row. */
export function parseMatrix(rows: readonly TextRow[]): number[][] {
  return rows.map(({ line, cells }) => {
    if (cells.length !== rows.length)
      throw new RangeError(
        `line ${line}: ${cells.length} entries in a matrix of ${rows.length} rows; expected a square matrix`,
      );
    return parseEntries({ line, cells });
  });
}

/** Distinguishes a matrix from a numeric edge list that happens to be square. */
function looksLikeMatrix(rows: readonly TextRow[]): boolean {
  const size = rows.length;
  if (size < MIN_NODES) return false;
  const isBinary = (cell: string): boolean => [0, 1].includes(parseEntry(cell));
  // Rows of zeros and ones count even if they are not square, so that `parseMatrix` can report the bad row.
  if (rows.every(({ cells }) => cells.length >= Math.min(size, MAX_EDGE_COLUMNS) && cells.every(isBinary)))
    return true;
  if (rows.some(({ cells }) => cells.length !== size || cells.map(parseEntry).some(Number.isNaN)))
    return false;
  // A matrix that is narrow enough to be an edge list must have a zero diagonal.
  return size > MAX_EDGE_COLUMNS || rows.every(({ cells }, i) => parseEntry(cells[i]) === 0);
}

const withoutLabels = (rows: readonly TextRow[]): TextRow[] =>
  rows.map(({ line, cells }) => ({ line, cells: cells.slice(1) }));
const labelsOf = (rows: readonly TextRow[]): string[] => rows.map(({ cells }) => cells[0]);
const areDistinct = (names: readonly string[]): boolean => new Set(names).size === names.length;

/** Finds the entries of a matrix with labels on both sides, on one side or on neither. */
function findMatrix(rows: readonly TextRow[]): { entries: readonly TextRow[]; names?: string[] } | null {
  const header = rows[0].cells;
  const body = rows.slice(1);
  // The header has a name for each row below it, and may have a corner cell before them.
  const names = header.slice(-body.length);
  const byLabel = new Map(body.map((row) => [row.cells[0], row]));
  const hasHeader = names.length === body.length && header.length <= body.length + 1 && areDistinct(names);
  // Labels above and at the left. The rows may be in another order than the columns.
  if (hasHeader && body.every(({ cells }) => cells.length === body.length + 1)) {
    const ordered = withoutLabels(names.flatMap((name) => byLabel.get(name) ?? []));
    const hasEmptyCorner = header[0] === '';
    const isTooWideForEdges = body.length + 1 > MAX_EDGE_COLUMNS;
    if (ordered.length === body.length && (hasEmptyCorner || isTooWideForEdges || looksLikeMatrix(ordered)))
      return { entries: ordered, names };
    // Otherwise the rows are taken to be in the order of the columns, whatever their labels.
    if (byLabel.size === body.length && looksLikeMatrix(withoutLabels(body)))
      return { entries: withoutLabels(body), names };
  }
  // Labels only above, no labels, or labels only at the left.
  if (hasHeader && looksLikeMatrix(body)) return { entries: body, names };
  if (looksLikeMatrix(rows)) return { entries: rows };
  if (areDistinct(labelsOf(rows)) && looksLikeMatrix(withoutLabels(rows)))
    return { entries: withoutLabels(rows), names: labelsOf(rows) };
  return null;
}

const isTotal = (label: string): boolean => /^(?:(?:grand )?total|sum|all)$/i.test(label);

/** The matrix that has the first row as its header and its row labels in `labelColumn`, or null if there is none. */
function cropAt([header, ...below]: readonly TextRow[], labelColumn: number): TextRow[] | null {
  const columns = [...header.cells.keys()].filter(
    (i) => i !== labelColumn && header.cells[i] !== '' && !isTotal(header.cells[i]),
  );
  const names = new Set(columns.map((i) => header.cells[i]));
  const labelOf = ({ cells }: TextRow): string => cells[labelColumn];
  const isNamedInHeader = (row: TextRow): boolean => names.has(labelOf(row));
  const hasEntries = (row: TextRow): boolean =>
    row.cells.length === header.cells.length &&
    !isTotal(labelOf(row)) &&
    columns.some((i) => isNumeric(row.cells[i]));
  const entryRows = below.filter(hasEntries);
  const sharedLabels = new Set(entryRows.filter(isNamedInHeader).map(labelOf));
  if (sharedLabels.size < MIN_NODES || isNumeric(labelOf(header))) return null;
  // This includes rows without entries, which belong to isolated nodes.
  const nodeRows = below.filter(isNamedInHeader);
  if (nodeRows.length !== columns.length || !entryRows.every(isNamedInHeader))
    throw new RangeError(
      `line ${header.line}: the row and column labels of the adjacency matrix differ; expected the same ${columns.length} names`,
    );
  return [header, ...nodeRows].map(({ line, cells }, row) => ({
    line,
    cells: [row === 0 ? '' : cells[labelColumn], ...columns.map((i) => cells[i] ?? '')],
  }));
}

/**
 * Cuts out a matrix whose row labels repeat its header, leaving out titles, notes and totals. The header is sought in
 * the first rows, and the labels in the first or last column. Returns null if there is no such matrix, and throws
 * if rows or columns are missing from it.
 */
function cropLabelledMatrix(rows: readonly TextRow[]): TextRow[] | null {
  for (const [start, header] of rows.slice(0, MAX_MATRIX_TITLE_ROWS).entries()) {
    const fromHeader = rows.slice(start);
    const cropped = cropAt(fromHeader, 0) ?? cropAt(fromHeader, header.cells.length - 1);
    if (cropped) return cropped;
  }
  return null;
}

/** pandas numbers the rows and columns of an edge list as it does those of a matrix, but the list has no zero diagonal. */
function isPandasEdgeList([header, ...body]: readonly TextRow[]): boolean {
  // The first cell of each row is its index.
  const columns = header.cells.length - 1;
  const hasNonzeroDiagonal = ({ cells }: TextRow, i: number): boolean => parseEntry(cells[i + 1] ?? '') !== 0;
  // Text parses as NaN, and so counts as a name, as does a number above 1.
  const namesNode = (cell: string): boolean => !(parseEntry(cell) <= 1);
  return (
    isPandasDefaultHeader(header.cells) &&
    body.length > columns &&
    body.slice(0, columns).some(hasNonzeroDiagonal) &&
    body.some(({ cells }) => cells.slice(1, 3).some(namesNode))
  );
}

/** Reads the rows as an adjacency matrix, or returns false if they are not one. */
export function readAdjacencyMatrix(rows: TextRow[], graph: GraphBuilder, report: ImportReport): boolean {
  // The middle row is unlikely to be a title or a note.
  const width = rows[rows.length >> 1].cells.length;
  const start = rows.findIndex((row) => countFilled(row) > 1);
  const height = rows.length - start;
  if (start < 0 || width < MIN_NODES || height < MIN_NODES) return false;
  // A table that is much longer than it is wide is an edge list.
  if (height > 2 * width) return false;
  const filled = dropEmptyColumns(rows.slice(start));
  if (isPandasEdgeList(filled)) return false;
  const needsCropping = filled[0].cells.some(isTotal) || !findMatrix(filled);
  const matrixRows = (needsCropping ? cropLabelledMatrix(filled) : null) ?? filled;
  const found = findMatrix(matrixRows);
  if (!found) return false;
  addMatrix(graph, parseMatrix(found.entries), found.names);
  const usedLines = new Set(matrixRows.map(({ line }) => line));
  reportSkipped(
    report,
    rows.filter(({ line }) => !usedLines.has(line)),
    'outside the matrix',
  );
  return true;
}
