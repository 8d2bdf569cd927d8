/**
 * METIS: a line "nodes edges [format [weights per node]]", then one line of neighbours per node, from 1. Each edge is
 * listed at both of its ends, so a path of three nodes has the lines "3 2", "2", "1 3" and "2". With edge weights,
 * neighbours and weights alternate.
 */
import type { GraphBuilder } from './builder.ts';

const HEADER = /^[ \t]*(\d+)[ \t]+(\d+)(?:[ \t]+([01]{1,3})(?:[ \t]+(\d+))?)?[ \t]*$/;
/** Allows for comments and blank lines beside the one line per node. */
const MAX_EXTRA_LINES = 1000;

interface MetisFile {
  nodeCount: number;
  edgeCount: number;
  hasEdgeWeights: boolean;
  /** One row per line after the header. A blank line is an isolated node. */
  rows: { line: number; text: string }[];
  listNeighbours(text: string): string[];
}

function splitFile(text: string): MetisFile | null {
  const lines = text
    .split('\n')
    .map((content, i) => ({ line: i + 1, text: content }))
    .filter((row) => !row.text.startsWith('%'));
  const start = lines.findIndex((row) => row.text.trim() !== '');
  const header = HEADER.exec(lines[start]?.text ?? '');
  if (!header) return null;
  const [, nodes, edges, format = '', weightsPerNode = '1'] = header;
  const nodeCount = Number(nodes);
  // The three digits of the format say whether a line starts with a size, with node weights, and has edge weights.
  const [hasSize, hasNodeWeights, hasEdgeWeights] = Array.from(
    format.padStart(3, '0'),
    (digit) => digit === '1',
  );
  const leadingNumbers = (hasSize ? 1 : 0) + (hasNodeWeights ? Number(weightsPerNode) : 0);
  const rows = lines.slice(start + 1);
  while (rows.length > nodeCount && rows.at(-1)?.text.trim() === '') rows.pop();
  return {
    nodeCount,
    edgeCount: Number(edges),
    hasEdgeWeights,
    rows,
    listNeighbours: (row) =>
      (row.match(/\S+/g) ?? []).slice(leadingNumbers).filter((_, i) => !hasEdgeWeights || i % 2 === 0),
  };
}

function countLines(text: string): number {
  let count = 1;
  for (let i = text.indexOf('\n'); i >= 0; i = text.indexOf('\n', i + 1)) count += 1;
  return count;
}

/** METIS has no signature, so it is recognized by lines that fit the counts in the first one. */
export function looksLikeMetis(text: string): boolean {
  const firstUncommentedLine = /^[^%\n].*/m.exec(text)?.[0] ?? '';
  const [, nodes] = HEADER.exec(firstUncommentedLine) ?? [];
  // Rule out a large edge list without splitting it.
  if (!nodes || Math.abs(countLines(text) - Number(nodes)) > MAX_EXTRA_LINES) return false;
  const file = splitFile(text);
  if (!file || file.rows.length !== file.nodeCount) return false;
  const lists = file.rows.map((row) => file.listNeighbours(row.text).map(Number));
  const isNode = (node: number): boolean => Number.isInteger(node) && node >= 1 && node <= lists.length;
  if (!lists.every((list) => list.every(isNode))) return false;
  // No edge list has rows this uneven, so wrong counts are then reported as errors in a METIS file.
  if (lists.some(({ length }) => length > 3) && lists.some(({ length }) => length !== lists[0].length))
    return true;
  const entries = lists.reduce((sum, { length }) => sum + length, 0);
  const sets = lists.map((list) => new Set(list));
  const isSymmetric = lists.every((list, i) =>
    list.every((node) => node !== i + 1 && sets[node - 1].has(i + 1)),
  );
  return entries > 0 && entries === 2 * file.edgeCount && isSymmetric;
}

export function readMetis(text: string, graph: GraphBuilder): void {
  const file = splitFile(text);
  if (!file) throw new RangeError('no header; expected a first line with the numbers of nodes and edges');
  const { nodeCount, edgeCount, rows } = file;
  if (rows.length !== nodeCount)
    throw new RangeError(`${rows.length} lines after the header; expected ${nodeCount}, one per node`);
  graph.addNumberedNodes(nodeCount);
  graph.isWeighted = file.hasEdgeWeights;
  let entries = 0;
  for (const [i, row] of rows.entries())
    for (const neighbour of file.listNeighbours(row.text)) {
      graph.connectOnce(String(i + 1), neighbour, `line ${row.line}`);
      entries += 1;
    }
  if (entries !== 2 * edgeCount)
    throw new RangeError(
      `${entries} neighbours in all; expected ${2 * edgeCount}, two for each edge in the header`,
    );
}
