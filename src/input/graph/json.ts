/** JSON graph formats other than node-link, which the engine reads itself. */
import { isObject, type JsonObject, rejectValue } from '../../engine/contract/values.ts';
import { expectList, expectObject } from '../json.ts';
import type { GraphBuilder } from './builder.ts';

/** NetworkX writes a tuple node as a list. */
function readId(value: unknown, path: string): string {
  if (typeof value === 'string' || typeof value === 'number') return String(value);
  return Array.isArray(value) ? `(${value.join(', ')})` : rejectValue(path, value, 'a text or a number');
}

const readLabel = ({ label, name }: JsonObject): string | undefined =>
  [label, name].find((value) => typeof value === 'string');

export const isAdjacencyJson = (json: unknown): boolean =>
  isObject(json) && Array.isArray(json.nodes) && Array.isArray(json.adjacency);

/**
 * Reads the output of NetworkX's `adjacency_data`, a list of neighbours for each node:
 * `{"nodes": [{"id": 1}, {"id": 2}], "adjacency": [[{"id": 2}], [{"id": 1}]]}`.
 */
export function readAdjacencyJson(json: unknown, graph: GraphBuilder): void {
  const { nodes, adjacency, directed } = expectObject(json, 'the file');
  const ids = expectList(nodes, 'nodes').map((value, i) => {
    const node = expectObject(value, `nodes[${i}]`);
    const id = readId(node.id, `nodes[${i}].id`);
    graph.addNode(id, { label: readLabel(node), x: Number(node.x), y: Number(node.y) });
    return id;
  });
  const lists = expectList(adjacency, 'adjacency');
  if (lists.length !== ids.length)
    throw new RangeError(`adjacency: ${lists.length} lists; expected ${ids.length}, one per node`);
  graph.isDirected = directed === true;
  for (const [i, list] of lists.entries())
    for (const value of expectList(list, `adjacency[${i}]`)) {
      const { id, weight = 1 } = expectObject(value, `adjacency[${i}]`);
      graph.connectOnce(ids[i], readId(id, `adjacency[${i}].id`), `adjacency[${i}]`);
      graph.isWeighted ||= weight !== 1;
    }
}

/** Cytoscape's elements are one list or separate lists of nodes and edges, optionally under "elements". */
function listElements(json: unknown): unknown[] {
  const elements = isObject(json) ? (json.elements ?? json) : json;
  if (Array.isArray(elements)) return elements;
  return isObject(elements) ? [elements.nodes, elements.edges].filter(Array.isArray).flat() : [];
}

export function isCytoscapeJson(json: unknown): boolean {
  const [first] = listElements(json);
  return (
    isObject(first) &&
    !('id' in first) &&
    isObject(first.data) &&
    ('id' in first.data || 'source' in first.data)
  );
}

/**
 * Reads the JSON of Cytoscape and Cytoscape.js, in which a node is `{"data": {"id": "a"}}` and an edge is
 * `{"data": {"source": "a", "target": "b"}}`. A node that others name as their `parent` is a group.
 */
export function readCytoscapeJson(json: unknown, graph: GraphBuilder): void {
  const elements = listElements(json).map((value, i) => {
    const path = `elements[${i}].data`;
    const { data, position } = expectObject(value, `elements[${i}]`);
    return { path, data: expectObject(data, path), position: isObject(position) ? position : {} };
  });
  const isEdge = ({ data }: { data: JsonObject }): boolean => 'source' in data && 'target' in data;
  const nodes = elements.filter((element) => !isEdge(element));
  const parents = new Set(nodes.map(({ data }) => data.parent));
  for (const { path, data, position } of nodes) {
    const id = readId(data.id, `${path}.id`);
    if (parents.has(data.id)) graph.addGroup(id, readLabel(data));
    else graph.addNode(id, { label: readLabel(data), x: Number(position.x), y: Number(position.y) });
  }
  for (const { path, data } of elements.filter(isEdge)) {
    graph.connect(readId(data.source, `${path}.source`), readId(data.target, `${path}.target`), path);
    graph.isWeighted ||= Number(data.weight ?? 1) !== 1;
  }
  graph.isDirected = isObject(json) && json.directed === true;
}
