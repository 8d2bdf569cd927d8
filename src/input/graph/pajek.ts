import { readRows, type TextRow } from '../delimited.ts';
import type { GraphBuilder } from './builder.ts';
import { addMatrix, parseMatrix } from './matrix.ts';

const SECTIONS = ['*network', '*vertices', '*edges', '*arcs', '*edgeslist', '*arcslist', '*matrix'];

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

/** Reads a Pajek network. In a project file, the partitions and vectors after it are ignored. */
export function readPajek(text: string, graph: GraphBuilder): void {
  const matrixRows: TextRow[] = [];
  let section = '';
  let vertexCount = 0;
  for (const row of readRows(text, ' ')) {
    const { line, cells } = row;
    const isHeading = cells[0].startsWith('*');
    if (!isHeading) {
      if (section === '*vertices') readVertex(row, vertexCount, graph);
      else if (section === '*matrix') matrixRows.push(row);
      else readLinks(row, section, graph);
      continue;
    }
    section = cells[0].toLowerCase();
    if (section === '*partition' || section === '*vector') break;
    if (!SECTIONS.includes(section))
      throw new RangeError(`line ${line}: unknown section; expected one of ${SECTIONS.join(', ')}`);
    if (section !== '*vertices') continue;
    if (vertexCount > 0) throw new RangeError(`line ${line}: a second network; expected one per file`);
    vertexCount = Number(cells[1]);
    graph.addNumberedNodes(vertexCount);
  }
  addMatrix(graph, parseMatrix(matrixRows));
}
