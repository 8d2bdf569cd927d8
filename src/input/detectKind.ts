/**
 * Guesses what kind of data an imported file holds. The hard case is a plain table, which may be the edge list of a
 * graph or the samples of a dataset. `guessKind` is the entry point.
 */
import { isObject } from '../engine/contract/values.ts';
import { isTargetName } from './dataset/target.ts';
import { normalizeText } from './decode.ts';
import { countFilled, isIndexName, mostFrequent } from './delimited.ts';
import { GraphBuilder } from './graph/builder.ts';
import { detectGraphFormat } from './graph/formats.ts';
import { findEdgeHeader, isPandasDefaultHeader } from './graph/header.ts';
import { isCytoscapeJson } from './graph/json.ts';
import { readAdjacencyMatrix } from './graph/matrix.ts';
import { readGraphRows } from './graph/rows.ts';
import { looksLikeJobShop } from './jobShop.ts';
import type { DataKind } from './kinds.ts';
import { isNumeric } from './numbers.ts';
import { createReport } from './report.ts';
import { detectTaskFormat } from './tasks/normalize.ts';
import { isWorkflowJson } from './workflow/normalize.ts';

export interface KindGuess {
  kind: DataKind;
  /** Set if the contents would also fit this kind. */
  alternative?: DataKind;
  /** Set for a graph that neither a signature nor the file's name identifies. */
  isLastGuess?: boolean;
}

const SAMPLE_LINES = 4000;
/** Two columns that share this few values may be categories, such as "yes" and "no", and not nodes. */
const MAX_SHARED_CATEGORIES = 12;

const MIN_SENTENCE_WORDS = 8;

/** The comment that starts a CSV file of results that this program exported. */
const RESULTS_HEADER = /^"?# \{"+murmuration"/;
const GRAPH_EXTENSION = /\.(?:edges|edgelist|adjlist|ncol|sif|metis)$/i;
const GRAPH_COMMENT = /^# ?(?:adjacency|format: ?edge list)/i;
/** A number that is not whole: "0.5", but not "2.0". */
const FRACTION = /^-?\d*[.,]0*[1-9]\d*$/;

const GRAPH: KindGuess = { kind: 'graph' };
const DATASET: KindGuess = { kind: 'dataset' };
const PROBABLY_GRAPH: KindGuess = { kind: 'graph', alternative: 'dataset' };
const PROBABLY_DATASET: KindGuess = { kind: 'dataset', alternative: 'graph' };

const isDate = (cell: string): boolean => /^\d{1,4}([-/.])\d\d?\1\d{1,4}(?:$|[ T])/.test(cell);

function isSentence(cells: readonly string[]): boolean {
  const line = cells.join(' ').trim();
  return /[.!?]$/.test(line) && line.split(' ').length >= MIN_SENTENCE_WORDS && !cells.some(isNumeric);
}

function detectJsonKind(json: unknown): KindGuess | null {
  if (detectTaskFormat(json)) return { kind: 'tasks' };
  if (isWorkflowJson(json)) return { kind: 'workflow' };
  return (isObject(json) && Array.isArray(json.nodes)) || isCytoscapeJson(json) ? GRAPH : null;
}

/**
 * The evidence on whether two columns are the endpoints of edges. Endpoints share names, since a node is the source
 * of one edge and the target of another. They also rarely repeat a pair, and have no fractions.
 */
function describePairs(body: readonly string[][], source: number, target: number) {
  const sources = new Set(body.map((cells) => cells[source]));
  const targets = new Set(body.map((cells) => cells[target]));
  const pairs = new Set(body.map((cells) => `${cells[source]}\n${cells[target]}`));
  return {
    sharesNames: [...targets].some((name) => sources.has(name)),
    hasFewNames: new Set([...sources, ...targets]).size <= MAX_SHARED_CATEGORIES,
    repeatsPairs: pairs.size <= body.length / 2,
    hasFractions: [...sources, ...targets].some((cell) => FRACTION.test(cell)),
  };
}

/** Rows whose first two columns hold text: names of nodes, or categories. */
function guessFromText(body: readonly string[][], width: number, isDelimited: boolean): KindGuess | null {
  const { sharesNames, hasFewNames, repeatsPairs } = describePairs(body, 0, 1);
  if (body.every((cells) => cells.slice(0, 2).some(isDate))) return DATASET;
  const isProse = width <= 3 && body.filter(isSentence).length >= body.length / 4;
  if (isProse && !sharesNames && !repeatsPairs) return null;
  if (width === 2) return GRAPH;
  const mayBeCategories = hasFewNames && repeatsPairs;
  if (sharesNames && !mayBeCategories) return GRAPH;
  // From here on, the more columns there are, the likelier it is a dataset.
  if (sharesNames) return width > 4 ? PROBABLY_DATASET : PROBABLY_GRAPH;
  const hasNumbers = body.some((cells) => cells.some(isNumeric));
  // Without numbers, the text is taken for prose, unless it has a real delimiter and repeats pairs as categories do.
  if (!hasNumbers && !(isDelimited && repeatsPairs)) return null;
  if (repeatsPairs) return DATASET;
  return width > 3 ? PROBABLY_DATASET : PROBABLY_GRAPH;
}

/** Rows whose first two columns hold numbers: node numbers, or features. */
function guessFromNumbers(body: readonly string[][], width: number, names?: readonly string[]): KindGuess {
  const { sharesNames, hasFractions } = describePairs(body, 0, 1);
  if (hasFractions || !body.every((cells) => cells.every(isNumeric))) return DATASET;
  if (width === 2) return GRAPH;
  if (width > 3) return DATASET;
  // Three columns of whole numbers may be edges with weights.
  if (!names || (isPandasDefaultHeader(names) && sharesNames)) return PROBABLY_GRAPH;
  return /weight/i.test(names.join()) ? PROBABLY_GRAPH : DATASET;
}

function detectTabularKind(text: string): KindGuess | null {
  const { rows, delimiter } = readGraphRows(text);
  const fullWidth = mostFrequent(rows.map(countFilled).filter((count) => count > 1)).value;
  if (fullWidth === 0) return null;
  const header = findEdgeHeader(rows);
  const below = rows.slice(header ? header.row + 1 : 0).map(({ cells }) => cells);
  // A header is inferred if only its shape gives it away. Otherwise it names two columns as endpoints.
  if (header?.isInferred === false) {
    // A data table can also have columns named "source" and "target", or "start" and "end".
    const { sharesNames, repeatsPairs, hasFractions } = describePairs(below, header.source, header.target);
    const looksLikeData = hasFractions || (repeatsPairs && !sharesNames);
    return fullWidth > 2 && looksLikeData ? PROBABLY_DATASET : GRAPH;
  }
  // Only whether it reads as a matrix matters, so the graph and the report are discarded.
  if (readAdjacencyMatrix(rows, new GraphBuilder(), createReport())) return GRAPH;
  const names = header ? rows[header.row].cells : undefined;
  const indexColumns = names && isIndexName(names[0]) ? 1 : 0;
  const body = below.map((cells) => cells.slice(indexColumns));
  const width = fullWidth - indexColumns;
  const rowsStartingWithNumbers = body.filter((cells) => cells.slice(0, 2).some(isNumeric));
  const isNumberFirst = rowsStartingWithNumbers.length > body.length / 2;
  // A column such as "label" names what a model should predict, which suggests a dataset.
  if (names?.some(isTargetName)) {
    const { sharesNames, hasFractions } = describePairs(body, 0, 1);
    if (hasFractions || (width > 2 && (isNumberFirst || !sharesNames))) return DATASET;
    if (!sharesNames) return PROBABLY_DATASET;
  }
  return isNumberFirst ? guessFromNumbers(body, width, names) : guessFromText(body, width, delimiter !== ' ');
}

/** Guesses which kind of data a file holds. Returns null for anything else, such as a scenario or a trace. */
export function guessKind(text: string, fileName = ''): KindGuess | null {
  const clean = normalizeText(text);
  if (RESULTS_HEADER.test(clean)) return null;
  const isJson = /^\s*[{[]/.test(clean);
  try {
    if (isJson) return detectJsonKind(JSON.parse(clean));
    if (GRAPH_EXTENSION.test(fileName) || detectGraphFormat(clean) || GRAPH_COMMENT.test(clean)) return GRAPH;
    if (!clean.trim().includes('\n') || /\.jsonl?$/i.test(fileName)) return null;
    const sample = clean.split('\n', SAMPLE_LINES).join('\n');
    if (looksLikeJobShop(sample)) return { kind: 'jobShop' };
    const guess = detectTabularKind(sample);
    return guess?.kind === 'graph' ? { ...guess, isLastGuess: true } : guess;
  } catch {
    // A malformed table: importing it reports the line.
    return isJson ? null : { ...GRAPH, isLastGuess: true };
  }
}
