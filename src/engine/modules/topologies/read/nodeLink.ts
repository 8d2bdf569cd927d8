import { IGNORED_IN_GRAPH } from '../../../contract/graph.ts';
import { isObject } from '../../../contract/values.ts';
import { type ParsedGraph, NameIndex, quote } from './parsedGraph.ts';
import { isPauseDue, type Resumable } from '../../../contract/resumable.ts';
import { EdgeList } from '../build/edges.ts';
import { readJson } from '../../../parsing/json.ts';

const ITEMS_PER_YIELD = 1024;
/** `JSON.parse` reads this many characters in a few milliseconds, so it need not yield. */
const MAX_NATIVE_LENGTH = 300_000;

/**
 * Reads node-link JSON as written by NetworkX, D3 and graphology: `nodes` with `id` (or `key`, or `name`) and
 * `links` (or `edges`) with `source` and `target`. Endpoints are ids, or indices into `nodes` if no node has
 * an id. `x`, `y` and `group` are used if every node has them. An error names the line or the JSON path.
 *
 *     {"nodes": [{"id": "a"}, {"id": "b"}], "links": [{"source": "a", "target": "b"}]}
 */
export function* readNodeLink(text: string): Resumable<ParsedGraph> {
  const root = yield* parseText(text);
  if (!isObject(root))
    throw new Error(`line 1: found ${describeValue(root)}, expected an object with nodes and links`);
  const nodes = root.nodes;
  const linksKey = Array.isArray(root.links) ? 'links' : 'edges';
  const links = root[linksKey];
  if (!Array.isArray(nodes))
    throw new Error(`nodes: found ${describeValue(nodes)}, expected a list of nodes`);
  if (!Array.isArray(links))
    throw new Error(`links: found ${describeValue(root.links)}, expected a list of links`);
  if (nodes.length === 0) throw new Error('nodes: found an empty list, expected at least one node');
  const { names, usesIndices } = yield* readNames(nodes);
  const edges = new EdgeList(links.length);
  let isWeighted = false;
  for (let i = 0; i < links.length; i++) {
    if (isPauseDue(i, ITEMS_PER_YIELD)) yield;
    const link: unknown = links[i];
    const path = `${linksKey}[${i}]`;
    if (!isObject(link))
      throw new Error(`${path}: found ${describeValue(link)}, expected an object with source and target`);
    edges.push(
      resolveEndpoint(link.source, `${path}.source`, names, usesIndices),
      resolveEndpoint(link.target, `${path}.target`, names, usesIndices),
    );
    isWeighted ||= Number(getAttribute(link, 'weight') ?? getAttribute(link, 'value') ?? 1) !== 1;
  }
  const isDirected = root.directed === true || (isObject(root.options) && root.options.type === 'directed');
  const warnings = isDirected ? [IGNORED_IN_GRAPH.directions] : [];
  if (isWeighted) warnings.push(IGNORED_IN_GRAPH.weights);
  return {
    names: names.list,
    edges,
    positions: yield* readPositions(nodes),
    groups: yield* readGroups(nodes),
    warnings,
  };
}

function* parseText(text: string): Resumable<unknown> {
  if (text.length > MAX_NATIVE_LENGTH) return yield* readJson(text);
  try {
    return JSON.parse(text);
  } catch {
    // This fails too, with a message that names the line.
    return yield* readJson(text);
  }
}

/** A short description of a value for an error message. */
function describeValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (Array.isArray(value)) return 'a list';
  if (isObject(value)) return 'an object';
  return typeof value === 'string' ? quote(value) : JSON.stringify(value);
}

const isName = (value: unknown): value is string | number =>
  typeof value === 'string' || typeof value === 'number';

const isIndexBelow = (value: unknown, n: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < n;

/** A node or an endpoint is an object with an `id` or `key`, or else is the id itself. */
const readId = (value: unknown): unknown => (isObject(value) ? (value.id ?? value.key) : value);

/** A node's name is its id, or else its `name`, or else its index. `usesIndices` means that no node has an id. */
function* readNames(nodes: readonly unknown[]): Resumable<{ names: NameIndex; usesIndices: boolean }> {
  const names = new NameIndex();
  let withId = 0;
  for (let i = 0; i < nodes.length; i++) {
    if (isPauseDue(i, ITEMS_PER_YIELD)) yield;
    const node = nodes[i];
    const id = readId(node);
    const name = isObject(node) ? (id ?? node.name ?? i) : id;
    if (!isName(name)) {
      throw new Error(`nodes[${i}].id: found ${describeValue(name)}, expected a text or a number`);
    }
    if (names.find(String(name)) >= 0) {
      throw new Error(`nodes[${i}].id: found ${describeValue(name)} a second time, expected a unique id`);
    }
    names.intern(String(name));
    if (id !== undefined && id !== null) withId++;
  }
  return { names, usesIndices: withId === 0 };
}

function resolveEndpoint(value: unknown, path: string, names: NameIndex, usesIndices: boolean): number {
  const endpoint = readId(value);
  const n = names.list.length;
  if (usesIndices && isIndexBelow(endpoint, n)) return endpoint;
  const index = isName(endpoint) ? names.find(String(endpoint)) : -1;
  if (index >= 0) return index;
  const expected = usesIndices ? `a node index from 0 to ${n - 1}` : `the id of one of the ${n} nodes`;
  throw new Error(`${path}: found ${describeValue(endpoint)}, expected ${expected}`);
}

/** Reads a property of a node or link, or of its `attributes` as graphology writes it. */
function getAttribute(item: unknown, name: string): unknown {
  if (!isObject(item)) return undefined;
  return item[name] ?? (isObject(item.attributes) ? item.attributes[name] : undefined);
}

/** The x and y of each node in turn. Null unless every node has both. */
function* readPositions(nodes: readonly unknown[]): Resumable<number[] | null> {
  const positions: number[] = [];
  for (const [i, node] of nodes.entries()) {
    if (isPauseDue(i, ITEMS_PER_YIELD)) yield;
    const x = getAttribute(node, 'x');
    const y = getAttribute(node, 'y');
    if (typeof x !== 'number' || typeof y !== 'number') return null;
    positions.push(x, y);
  }
  return positions;
}

/** Each node's group, numbered by first appearance. Null unless every node has one. */
function* readGroups(nodes: readonly unknown[]): Resumable<number[] | null> {
  const names = new NameIndex();
  const groups: number[] = [];
  for (const [i, node] of nodes.entries()) {
    if (isPauseDue(i, ITEMS_PER_YIELD)) yield;
    const group = getAttribute(node, 'group');
    if (!isName(group)) return null;
    groups.push(names.intern(String(group)));
  }
  return groups;
}
