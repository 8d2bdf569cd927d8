/**
 * Reads a graph from plain rows of text. `readTabularGraph` decides whether they are an edge list, with or without
 * a header, an adjacency list or an adjacency matrix. Whatever is skipped or guessed goes into the import report.
 * An edge list has rows such as "a,b" or "1 2 0.5", and an adjacency list rows such as "a: b c d".
 * `report.endpoints` lists the columns that the user could choose as endpoints, and the two that were used.
 */
import {
  countFilled,
  DELIMITER_NAMES,
  findColumn,
  isIndexName,
  padHeader,
  type TextRow,
} from '../delimited.ts';
import { isMissing, isNumeric } from '../numbers.ts';
import { countOf, type ImportReport, listSome, quote, reportSkipped } from '../report.ts';
import type { GraphBuilder } from './builder.ts';
import { declaresEdgeList } from './formats.ts';
import { appearsElsewhere, type EdgeHeader, findEdgeHeader } from './header.ts';
import { readAdjacencyMatrix } from './matrix.ts';
import { readGraphRows } from './rows.ts';

/** pandas writes "2.0" and NumPy "2.000e+00" for node 2. */
const FLOAT_ID = /^\d+(?:[.,]0+|(?:[.,]\d+)?e\+\d+)$/i;

/** Up to this many words among numeric node names are probably notes or typing errors. */
const MAX_STRAY_NAMES = 3;

/** Returns the function that turns a cell into a node's name. Among numeric ids, a missing value becomes "". */
function createNameReader(rows: readonly TextRow[], columns: readonly number[]): (cell?: string) => string {
  const hasNumericIds = rows.every(({ cells }) =>
    columns.every((i) => /^\d*$/.test(cells[i] ?? '') || FLOAT_ID.test(cells[i]) || isMissing(cells[i])),
  );
  return (cell = '') => {
    if (!hasNumericIds) return cell;
    if (FLOAT_ID.test(cell)) return String(Number(cell.replace(',', '.')));
    return isMissing(cell) ? '' : cell;
  };
}

/** `columns` are the positions of the two endpoints. */
function addEdges(
  rows: readonly TextRow[],
  columns: readonly number[],
  graph: GraphBuilder,
  report: ImportReport,
): void {
  const nameOf = createNameReader(rows, columns);
  const incomplete: TextRow[] = [];
  const namesLikeMissing = new Set<string>();
  const textNames = new Set<string>();
  let numberCount = 0;
  for (const row of rows) {
    const names = columns.map((i) => nameOf(row.cells[i])).filter(Boolean);
    for (const name of names) {
      if (isMissing(name)) namesLikeMissing.add(name);
      else if (/^\d+$/.test(name)) numberCount += 1;
      // One name beyond the limit is enough to show that they are not strays.
      else if (textNames.size <= MAX_STRAY_NAMES) textNames.add(name);
    }
    if (names.length === 2) graph.addEdge(names[0], names[1]);
    else if (names.length === 1) graph.addNode(names[0]);
    // A row with a single cell is an isolated node, not a broken edge.
    if (names.length < Math.min(2, row.cells.length)) incomplete.push(row);
  }
  reportSkipped(report, incomplete, 'with a missing endpoint, keeping any node named there');
  // Each row has two endpoints.
  const isMostlyNumeric = numberCount > rows.length;
  if (isMostlyNumeric && textNames.size > 0 && textNames.size <= MAX_STRAY_NAMES)
    report.warnings.push(`All node names are numbers except ${[...textNames].map(quote).join(', ')}.`);
  for (const name of namesLikeMissing)
    report.warnings.push(`${quote(name)} was read as a node name, not as a missing value.`);
}

function readWithHeader(
  text: string,
  rows: TextRow[],
  header: EdgeHeader,
  graph: GraphBuilder,
  report: ImportReport,
): void {
  const { line, cells } = rows[header.row];
  const repeatsHeader = (row: TextRow): boolean => cells.every((name, i) => row.cells[i] === name);
  const body = rows.slice(header.row + 1).filter((row) => !repeatsHeader(row));
  // R quotes its header, and gives its first column no name. Without quotes, an unnamed extra column is more likely
  // a weight at the end.
  const isQuoted = text.split('\n', line)[line - 1].startsWith('"');
  const names = isQuoted ? padHeader(cells, body) : cells;
  const unnamedColumns = names.length - cells.length;
  const columns = [header.source + unnamedColumns, header.target + unnamedColumns];
  report.columns = columns.map((i) => names[i]);
  report.endpoints = { names: names.filter(Boolean), used: report.columns };
  reportSkipped(report, rows.slice(0, header.row), 'above the header');
  if (header.isInferred)
    report.warnings.push(
      `Line ${line} was read as a header, with edges from ${report.columns.map(quote).join(' to ')}.`,
    );
  const ignored = names.filter((name, i) => !columns.includes(i) && !isIndexName(name));
  if (ignored.length > 0) report.warnings.push(`Ignored columns: ${listSome(ignored.map(quote))}.`);
  checkExtraCells(body, names.length, report);
  const isNote = (row: TextRow): boolean => countFilled(row) === 1 && /: |^total\b/i.test(row.cells[0]);
  const end = body.findLastIndex((row) => !isNote(row)) + 1;
  reportSkipped(report, body.slice(end), 'below the table');
  addEdges(body.slice(0, end), columns, graph, report);
}

const numberColumns = ([first]: readonly TextRow[]): string[] => first.cells.map((_, i) => String(i + 1));

/** Reads the first two columns, and warns if the first row may be a header after all. */
function readWithoutHeader(rows: readonly TextRow[], graph: GraphBuilder, report: ImportReport): void {
  addEdges(rows, [0, 1], graph, report);
  const first = rows[0].cells.slice(0, 2);
  const mayBeHeader = rows.length > 2 && !appearsElsewhere(rows, 0, first);
  const names = mayBeHeader && !rows[0].cells.some(isNumeric) ? rows[0].cells : numberColumns(rows);
  report.endpoints = { names, used: names.slice(0, 2) };
  if (mayBeHeader)
    report.warnings.push(
      `Line ${rows[0].line} (${quote(first.join(' '))}) was read as data, but its names appear nowhere else. If it is a title or header, start it with "#".`,
    );
}

/** With fewer rows, weights can coincide with names by chance. */
const MIN_CONTACTS = 8;

/**
 * Whether the rows are contacts, as "time person person": the first column is sorted, and the second shares its names
 * with the third rather than the first. A sorted list of "user item rating" differs in that its ratings are few, or
 * sometimes equal the item, whereas nobody meets themselves.
 */
function startsWithTime(rows: readonly TextRow[]): boolean {
  const isContact = ({ cells }: TextRow, i: number): boolean =>
    cells.length >= 3 &&
    cells[1] !== cells[2] &&
    Number(cells[0]) >= Number(rows[Math.max(0, i - 1)].cells[0]);
  if (rows.length < MIN_CONTACTS || !rows.every(isContact)) return false;
  const [times, sources, targets] = [0, 1, 2].map((i) => new Set(rows.map(({ cells }) => cells[i])));
  const overlapWithSources = (names: ReadonlySet<string>): number =>
    [...names].filter((name) => sources.has(name)).length / Math.max(names.size, sources.size);
  return overlapWithSources(targets) >= 0.5 && overlapWithSources(times) < 0.2;
}

/** Reads the two columns that the user chose. A name implies that the file has a header. */
function readChosenColumns(
  rows: TextRow[],
  header: EdgeHeader | null,
  chosen: readonly string[],
  graph: GraphBuilder,
  report: ImportReport,
): void {
  if (chosen.length !== 2)
    throw new RangeError(`columns: ${listSome(chosen.map(quote))}; expected the two endpoint columns`);
  // -1 means that there is no header, so that the edges start at row 0.
  const headerRow = header?.row ?? (chosen.every(isNumeric) ? -1 : 0);
  const names = rows[headerRow]?.cells ?? numberColumns(rows);
  const columns = chosen.map((name) => findColumn(names, name, 'columns'));
  report.columns = columns.map((i) => names[i]);
  report.endpoints = { names: names.filter(Boolean), used: report.columns };
  addEdges(rows.slice(headerRow + 1), columns, graph, report);
}

/** Extra numbers are weights or timestamps. Extra words usually mean that a name was split. */
function checkExtraCells(
  rows: readonly TextRow[],
  width: number,
  report: ImportReport,
  { allowText = false } = {},
): void {
  const long = rows.filter(({ cells }) => cells.length > width && cells.slice(width).some(Boolean));
  if (long.length === 0) return;
  const bad = allowText
    ? undefined
    : long.find(({ cells }) => cells.slice(width).some((cell) => !isMissing(cell) && !isNumeric(cell)));
  if (bad)
    throw new RangeError(
      `line ${bad.line}: ${quote(bad.cells.join(' '))}; expected two names (quote names that contain spaces or commas, and name extra columns in a header)`,
    );
  report.warnings.push(
    `Ignored values after column ${width}, such as weights, on ${countOf(long.length, 'lines')}.`,
  );
}

/** "1 2 3" alone may be a weighted edge, so an adjacency list needs further evidence. */
function isAdjacencyList(text: string, rows: readonly TextRow[]): boolean {
  const isDeclaredInComment = /^[#%].{0,80}\badj(?:acency)?[ _-]?list/im.test(text.slice(0, 1000));
  if (isDeclaredInComment) return true;
  if (rows.every(({ cells }) => cells[0].endsWith(':'))) return true;
  const long = rows.filter(({ cells }) => cells.length > 2);
  const mayBeWeightedEdges =
    long.every(({ cells }) => cells.length === 3 && isNumeric(cells[2])) &&
    rows.every((row) => countFilled(row) > 1);
  if (long.length === 0 || mayBeWeightedEdges || declaresEdgeList(text)) return false;
  // In an adjacency list, every node starts exactly one row.
  const nodes = new Set(rows.map(({ cells }) => cells[0]));
  if (nodes.size !== rows.length) return false;
  const haveSameLength = new Set(rows.map(countFilled)).size === 1;
  if (haveSameLength && isNumeric(long[0].cells[2])) return false;
  return long.every(({ cells }) => cells.every((cell) => cell === '' || nodes.has(cell)));
}

/**
 * Whether the cells after the second column may be neighbors as well as weights. In an adjacency list, no node starts
 * two rows or occurs twice in one. Its further cells name other rows' nodes, or fill the gaps in their numbering.
 */
function mayListNeighbors(rows: readonly TextRow[]): boolean {
  const lists = rows.map(({ cells }) => cells.filter(Boolean));
  const isDistinct = (names: readonly string[]): boolean => new Set(names).size === names.length;
  const further = lists.flatMap((list) => list.slice(2));
  if (further.length === 0 || !isDistinct(lists.map(([first]) => first)) || !lists.every(isDistinct))
    return false;
  const endpoints = new Set(lists.flatMap((list) => list.slice(0, 2)));
  if (!further.every(isNumeric)) return further.some((name) => endpoints.has(name));
  const all = new Set([...endpoints, ...further]);
  const isNumbering = [...all].every((name) => /^\d+$/.test(name) && Number(name) <= all.size);
  return isNumbering || further.every((name) => endpoints.has(name));
}

function readAdjacencyList(rows: readonly TextRow[], graph: GraphBuilder): void {
  for (const { cells } of rows) {
    const node = cells[0].replace(/:$/, '');
    graph.addNode(node);
    for (const neighbor of cells.slice(1)) if (neighbor !== '') graph.addEdge(node, neighbor);
  }
}

/** Reads the graph formats that consist of plain rows: edge lists, adjacency lists and adjacency matrices. */
export function readTabularGraph(
  text: string,
  graph: GraphBuilder,
  report: ImportReport,
  columns?: readonly string[],
): void {
  const { rows, delimiter } = readGraphRows(text, report);
  if (rows.length === 0) throw new RangeError('no edges; expected two names per line, such as "1 2"');
  const header = findEdgeHeader(rows);
  report.format = `Edge list (${DELIMITER_NAMES[delimiter]})`;
  if (columns) readChosenColumns(rows, header, columns, graph, report);
  else if ((!header || header.isInferred) && readAdjacencyMatrix(rows, graph, report))
    report.format = 'Adjacency matrix';
  else if (header) readWithHeader(text, rows, header, graph, report);
  else if (isAdjacencyList(text, rows)) {
    report.format = 'Adjacency list';
    readAdjacencyList(rows, graph);
  } else if (startsWithTime(rows)) {
    readChosenColumns(rows, null, ['2', '3'], graph, report);
    report.warnings.push(
      'Column 1 was taken for a timestamp and ignored, because it is sorted and columns 2 and 3 share their names. If it holds nodes, choose columns 1 and 2 as the endpoints.',
    );
  } else {
    // Only where spaces separate the cells can an extra word be the rest of a name.
    checkExtraCells(rows, 2, report, { allowText: delimiter !== ' ' });
    if (!declaresEdgeList(text) && mayListNeighbors(rows))
      graph.ambiguity =
        'the values after column 2 may be neighbors or weights; start the file with the line "# adjacency list" or "# format: edge list"';
    readWithoutHeader(rows, graph, report);
  }
}
