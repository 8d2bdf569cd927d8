import { readRows, type TextRow } from '../delimited.ts';
import type { GraphBuilder } from './builder.ts';
import { addMatrix, parseEntries, parseMatrix } from './matrix.ts';

const SECTIONS = ['*network', '*vertices', '*edges', '*arcs', '*edgeslist', '*arcslist', '*matrix'];
const OTHER_PARTS = ['*partition', '*vector', '*permutation', '*cluster', '*hierarchy'];

/** A vertex is its number, then optionally its label, x and y. */
function readVertex({ line, cells }: TextRow, vertexCount: number, graph: GraphBuilder): void {
  const [id, label, x, y] = cells;
  if (graph.addNode(id, { label, x: Number(x), y: Number(y) }) >= vertexCount)
    throw new RangeError(`line ${line}: invalid vertex number; expected 1 to ${vertexCount}`);
}

/** A row of a list section is a source and all its targets. Other rows are a source, a target and a weight. */
function readLinks({ line, cells }: TextRow, section: string, graph: GraphBuilder): void {
  const [source, target, weight] = cells;
  const isList = section.endsWith('list');
  for (const to of isList ? cells.slice(1) : [target]) graph.connect(source, to, `line ${line}`);
  graph.isDirected ||= section.startsWith('*arcs');
  graph.isWeighted ||= !isList && Number(weight ?? 1) !== 1;
}

/** With two modes, the rows are the vertices of the first mode, and the columns those of the second. */
function readTwoModeMatrix(rows: readonly TextRow[], firstMode: number, graph: GraphBuilder): void {
  for (const [row, { line, cells }] of rows.entries())
    for (const [column, weight] of parseEntries({ line, cells }).entries()) {
      if (weight === 0) continue;
      graph.connect(String(row + 1), String(firstMode + column + 1), `line ${line}`);
      graph.isWeighted ||= weight !== 1;
    }
}

/** Reads a Pajek network, and merges its relations. The other parts of a project file are ignored. */
export function readPajek(text: string, graph: GraphBuilder): void {
  const matrices: TextRow[][] = [];
  let section = '';
  let isInNetwork = true;
  let vertexCount = 0;
  let firstMode = 0;
  for (const row of readRows(text, ' ')) {
    const { line, cells } = row;
    const isHeading = cells[0].startsWith('*');
    if (isHeading) section = cells[0].toLowerCase();
    if (OTHER_PARTS.includes(section) && vertexCount > 0) break;
    // A partition or a vector has a section of vertices too.
    if (section === '*network' || OTHER_PARTS.includes(section)) isInNetwork = section === '*network';
    if (!isInNetwork) continue;
    if (!isHeading) {
      if (section === '*vertices') readVertex(row, vertexCount, graph);
      else if (section === '*matrix') matrices.at(-1)?.push(row);
      else readLinks(row, section, graph);
      continue;
    }
    if (!SECTIONS.includes(section))
      throw new RangeError(`line ${line}: unknown section; expected one of ${SECTIONS.join(', ')}`);
    if (section === '*matrix') matrices.push([]);
    if (section !== '*vertices') continue;
    if (vertexCount > 0) throw new RangeError(`line ${line}: a second network; expected one per file`);
    [vertexCount, firstMode] = [Number(cells[1]), Number(cells[2])];
    graph.addNumberedNodes(vertexCount);
  }
  for (const rows of matrices)
    if (rows.length === firstMode && firstMode < vertexCount) readTwoModeMatrix(rows, firstMode, graph);
    else addMatrix(graph, parseMatrix(rows));
}
