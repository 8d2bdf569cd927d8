/** Converts a user's graph to an edge list or node-link JSON, and builds it once in the engine to validate it. */
import { atOnce, resultOf } from '../../engine/contract/resumable.ts';
import { edgeCount, type Graph, IGNORED_IN_GRAPH } from '../../engine/contract/graph.ts';
import { Chance } from '../../engine/math/chance.ts';
import { given } from '../../engine/modules/topologies/given.ts';
import type { ColumnChoice } from '../kinds.ts';
import { type ImportReport, withContext } from '../report.ts';
import { GraphBuilder } from './builder.ts';
import { readTabularGraph } from './edgeList.ts';
import { detectGraphFormat } from './formats.ts';

/** A line that is not one or two whole numbers, a comment or blank. */
const IRREGULAR_LINE = /^(?!\d+(?:[ \t,]\d+)?$|#|$)/m;
/** A comment such as "#3 4", which may be an edge. */
const COMMENT_LIKE_EDGE = /^#[^\s#,]+[ \t,]\S+$/m;

const isPlainEdgeList = (text: string): boolean =>
  !IRREGULAR_LINE.test(text) && !COMMENT_LIKE_EDGE.test(text);

function convert(text: string, report: ImportReport, columns?: readonly string[]): string {
  const format = detectGraphFormat(text);
  const isNodeLink = !format && /^\s*[{[]/.test(text);
  if (columns && (format || isNodeLink))
    throw new RangeError(
      `columns: given for a ${format?.name ?? 'JSON'} file; expected an edge list or a table`,
    );
  // The engine reads these two as they are, which matters for the largest graphs.
  if (isNodeLink || (!format && !columns && isPlainEdgeList(text))) {
    report.format = isNodeLink ? 'Node-link JSON' : 'Edge list';
    return text;
  }
  const graph = new GraphBuilder();
  if (format) {
    report.format = format.name;
    withContext(format.name, () => format.read(text, graph));
  } else readTabularGraph(text, graph, report, columns);
  if (graph.ambiguity) {
    report.ambiguity = graph.ambiguity;
    report.warnings.push(`Nodes or links may be missing (${graph.ambiguity}).`);
  }
  report.warnings.push(...graph.warnings, ...graph.describeGroups());
  if (graph.isDirected) report.warnings.push(IGNORED_IN_GRAPH.directions);
  if (graph.isWeighted) report.warnings.push(IGNORED_IN_GRAPH.weights);
  return graph.toText();
}

/** Builds the graph with the topology module `given`, as a run will. Throws a RangeError if that rejects the text. */
function buildInEngine(text: string): Graph {
  const problem = atOnce(resultOf(given.params.graph.check?.(text) ?? null));
  if (problem !== null) throw new RangeError(problem);
  const values = { graph: text };
  const size = given.size?.(0, values) ?? 0;
  return atOnce(resultOf(given.build(size, values, new Chance(1, 'topology'))));
}

/** Converts any supported graph format to text that the engine reads. */
export function normalizeGraph(text: string, report: ImportReport, { columns }: ColumnChoice = {}): string {
  const normalized = convert(text, report, columns);
  const graph = buildInEngine(normalized);
  report.counts = { nodes: graph.n, edges: edgeCount(graph) };
  report.warnings.push(...(graph.warnings ?? []));
  if (report.counts.edges === 0) report.warnings.push('The graph has no edges.');
  return normalized;
}
