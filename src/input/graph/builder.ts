import { EdgeSet } from '../../engine/modules/topologies/build/edgeSet.ts';
import { cleanCell } from '../delimited.ts';
import { listSome, quote } from '../report.ts';

const MAX_NODES = 1_000_000;
const MAX_EDGES = 5_000_000;

interface GraphNode {
  id: string;
  label?: string;
  x?: number;
  y?: number;
}

/** Quotes a name that the engine's edge-list reader would split or take for a comment or arrow. */
const formatName = (name: string): string =>
  /^[\p{L}\p{N}_][^\s,;"]*$/u.test(name) ? name : `"${name.replaceAll('"', '""')}"`;

/** Collects a graph from any format and writes it in a form that the engine reads. */
export class GraphBuilder {
  isDirected = false;
  isWeighted = false;
  /** As in `ImportReport`. */
  ambiguity?: string;
  readonly warnings: string[] = [];
  private readonly nodes: GraphNode[] = [];
  private readonly indexById = new Map<string, number>();
  /** Node indices, two per edge. */
  private readonly endpoints: number[] = [];

  /** Labels of the boxes that are drawn around other nodes, by id. */
  private readonly groups = new Map<string, string | undefined>();
  /** The edges that `connectOnce` has added. */
  private readonly distinctEdges = new EdgeSet();

  /** Declares a box around other nodes. It becomes a node only if an edge ends at it. */
  addGroup(id: string, label?: string): void {
    this.groups.set(id, label);
  }

  hasNode(id: string): boolean {
    return this.indexById.has(id);
  }

  /** A warning about the groups that became nodes, if there are any. */
  describeGroups(): string[] {
    const linked = [...this.groups].filter(([id]) => this.indexById.has(id));
    if (linked.length === 0) return [];
    const names = listSome(linked.map(([id, label]) => quote(label ?? id)));
    return [`Groups with edges of their own became agents, without links to their members: ${names}.`];
  }

  /** Adds or updates a node and returns its index. */
  addNode(id: string, details?: Omit<GraphNode, 'id'>): number {
    let index = this.indexById.get(id);
    if (index === undefined) {
      if (this.nodes.length === MAX_NODES)
        throw new RangeError(`too many nodes; expected at most ${MAX_NODES}`);
      index = this.nodes.push({ id, label: this.groups.get(id) }) - 1;
      this.indexById.set(id, index);
    }
    if (details) Object.assign(this.nodes[index], details);
    return index;
  }

  /** Adds the nodes 1 to `count`. */
  addNumberedNodes(count: number, prefix = ''): void {
    if (!Number.isInteger(count) || count < 1 || count > MAX_NODES)
      throw new RangeError(`node count: ${count}; expected a whole number from 1 to ${MAX_NODES}`);
    for (let id = 1; id <= count; id++) this.addNode(prefix + id);
  }

  addEdge(source: string, target: string): void {
    if (this.endpoints.length === 2 * MAX_EDGES)
      throw new RangeError(`too many edges; expected at most ${MAX_EDGES}`);
    this.endpoints.push(this.addNode(source), this.addNode(target));
  }

  /** Adds an edge in a format that declares its nodes, where an unknown endpoint is an error. */
  connect(source: string | undefined, target: string | undefined, where: string): void {
    this.addEdge(...this.checkEndpoints(source, target, where));
  }

  /** Like `connect`, for formats that list an edge at both of its ends. */
  connectOnce(source: string | undefined, target: string | undefined, where: string): void {
    const [a, b] = this.checkEndpoints(source, target, where);
    if (this.distinctEdges.add(this.addNode(a), this.addNode(b))) this.addEdge(a, b);
  }

  private checkEndpoints(
    source: string | undefined,
    target: string | undefined,
    where: string,
  ): [string, string] {
    if (source === undefined || target === undefined)
      throw new RangeError(`${where}: incomplete edge; expected a source and a target`);
    for (const id of [source, target])
      if (!this.indexById.has(id) && !this.groups.has(id))
        throw new RangeError(`${where}: unknown node ${quote(id)}; expected a declared node`);
    return [source, target];
  }

  /** Node-link JSON if every node has a position, otherwise an edge list. */
  toText(): string {
    const { nodes } = this;
    if (nodes.length === 0) throw new RangeError('the graph has no nodes; expected at least one');
    const labels = nodes.map(({ id, label }) => cleanCell(label ?? '') || cleanCell(id));
    // Labels serve as names only if they tell all nodes apart.
    const names = new Set(labels).size === nodes.length ? labels : nodes.map(({ id }) => id);
    const hasLayout =
      nodes.every(({ x, y }) => Number.isFinite(x) && Number.isFinite(y)) &&
      nodes.some(({ x, y }) => x !== nodes[0].x || y !== nodes[0].y);
    return hasLayout ? this.toNodeLink(names) : this.toEdgeList(names.map(formatName));
  }

  private toNodeLink(names: readonly string[]): string {
    const { endpoints } = this;
    return JSON.stringify({
      nodes: this.nodes.map(({ x, y }, i) => ({ name: names[i], x, y })),
      links: Array.from({ length: endpoints.length / 2 }, (_, i) => ({
        source: endpoints[2 * i],
        target: endpoints[2 * i + 1],
      })),
    });
  }

  private toEdgeList(names: readonly string[]): string {
    const lines = ['source,target'];
    // The engine numbers agents by first appearance. To keep the order of the nodes, one that would otherwise appear
    // too late gets a line of its own. `listed` counts the nodes that have appeared.
    let listed = 0;
    for (let i = 0; i < this.endpoints.length; i += 2) {
      const source = this.endpoints[i];
      const target = this.endpoints[i + 1];
      const last = Math.max(source, target);
      // The edge itself introduces its later endpoint, or both if they are consecutive and in order.
      const firstIntroduced = target === source + 1 ? source : last;
      while (listed < firstIntroduced) lines.push(names[listed++]);
      listed = Math.max(listed, last + 1);
      lines.push(`${names[source]},${names[target]}`);
    }
    return `${lines.concat(names.slice(listed)).join('\n')}\n`;
  }
}
