/** Cytoscape's simple interaction format: "source type target…" per line, or a single isolated node. */
import { readRows, type TextRow } from '../delimited.ts';
import { isNumeric } from '../numbers.ts';
import { quote } from '../report.ts';
import type { GraphBuilder } from './builder.ts';

/** The interaction types that Cytoscape's manual lists. */
const STANDARD_TYPE = /^(?:pp|pd|pr|rc|cr|gl|pm|mp)$/;
const MAX_TYPES = 20;
const SAMPLE_LINES = 2000;

/** Tabs, if there are any, are the only separator, so that names can contain spaces. */
const splitRows = (text: string): TextRow[] =>
  readRows(text, text.includes('\t') ? '\t' : ' ').map(({ line, cells }) => ({
    line,
    cells: cells.filter(Boolean),
  }));

/** SIF has no signature. Its second column holds a few words that are never the names of nodes. */
export function looksLikeSif(text: string): boolean {
  const sample = text.split('\n', SAMPLE_LINES).join('\n');
  if (/["{]/.test(sample)) return false;
  const rows = splitRows(sample).filter(({ cells }) => cells.length > 1);
  if (rows.length === 0 || rows.some(({ cells }) => cells.length === 2)) return false;
  const types = new Set(rows.map(({ cells }) => cells[1]));
  const sources = new Set(rows.map(({ cells }) => cells[0]));
  const targets = rows.flatMap(({ cells }) => cells.slice(2));
  if ([...sources, ...targets].some((name) => types.has(name))) return false;
  if ([...types].every((type) => STANDARD_TYPE.test(type))) return true;
  const areFewWords =
    types.size <= Math.min(MAX_TYPES, rows.length / 2) &&
    [...types].every((type) => /^\p{L}[^,;]*$/u.test(type));
  if (!areFewWords || targets.some(isNumeric)) return false;
  // Unlike the categories of a data table, names vary, and they occur at both ends of edges.
  const looksLikeNodes = sources.size > 2 && targets.some((name) => sources.has(name));
  if (!looksLikeNodes) return false;
  const rowsSeldomRepeat = new Set(rows.map(({ cells }) => cells.join('\t'))).size > 0.9 * rows.length;
  const targetsDifferInRow = rows.every(({ cells }) => new Set(cells.slice(2)).size === cells.length - 2);
  return rowsSeldomRepeat && targetsDifferInRow;
}

export function readSif(text: string, graph: GraphBuilder): void {
  for (const { line, cells } of splitRows(text)) {
    if (cells.length === 2)
      throw new RangeError(`line ${line}: ${quote(cells.join(' '))}; expected a source, a type and a target`);
    graph.addNode(cells[0]);
    for (const target of cells.slice(2)) graph.addEdge(cells[0], target);
  }
}
