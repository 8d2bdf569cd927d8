import { adjacent, degree, type Graph, neighbour } from '../../contract/graph.ts';
import type { LinkState } from '../../contract/recording.ts';
import { assignChanged } from '../assignChanged.ts';
import { clone } from '../clone.ts';

/** Entries of the shortest-path cache: 200 MB, enough for all pairs of 10,000 agents. */
const MAX_CACHED_HOPS = 100_000_000;

/** The state of the network's links: which are cut or slowed, and how the agents are partitioned. */
export class Links {
  readonly graph: Graph;
  /** Latency factor by from × n + to. 0 means cut. */
  factors = new Map<number, number>();
  /** The partition group of each agent, or null. */
  sides: Int32Array | null = null;
  /** The blocked directions of a partition, as sending group × 65536 + receiving group. Null blocks all directions. */
  oneWay: Set<number> | null = null;
  /** Latency factor on all links of an agent. */
  agentFactors = new Map<number, number>();
  /** Agents that are cut off from all others. */
  isolated = new Set<number>();
  /** Whether any link is cut, slowed or partitioned. If not, senders can skip all other tests. */
  touched = false;
  onChange: (() => void) | null = null;
  /**
   * Cached hop counts by agent, where 0 means no path. The key `agent` holds the paths from it, and the key
   * `-1 - agent` those to it. Cleared when a link changes.
   */
  private hops = new Map<number, Uint16Array>();

  constructor(graph: Graph) {
    this.graph = graph;
  }

  blocked(from: number, to: number): boolean {
    if (this.sides !== null) {
      const a = this.sides[from];
      const b = this.sides[to];
      if (a !== b && (this.oneWay === null || this.oneWay.has(a * 65536 + b))) return true;
    }
    if (this.isolated.size > 0 && from !== to && (this.isolated.has(from) || this.isolated.has(to)))
      return true;
    return this.factors.size > 0 && this.factors.get(from * this.graph.n + to) === 0;
  }

  get hasFactors(): boolean {
    return this.factors.size > 0 || this.agentFactors.size > 0;
  }

  factor(from: number, to: number): number {
    const { factors, agentFactors, graph } = this;
    return (
      (factors.get(from * graph.n + to) ?? 1) * (agentFactors.get(from) ?? 1) * (agentFactors.get(to) ?? 1)
    );
  }

  setAgentFactor(agent: number, factor: number): void {
    if (factor === 1) this.agentFactors.delete(agent);
    else this.agentFactors.set(agent, factor);
    this.changed();
  }

  setIsolated(agent: number, isIsolated: boolean): void {
    if (isIsolated) this.isolated.add(agent);
    else this.isolated.delete(agent);
    this.changed();
  }

  /** A copy of the current state for a recording. */
  stateAt(at: number): LinkState {
    const { n } = this.graph;
    const agents = new Map(this.agentFactors);
    // A recording shows an isolated agent as one with the factor 0.
    for (const agent of this.isolated) agents.set(agent, 0);
    return {
      at,
      links: [...this.factors].map(([key, factor]) => ({ from: Math.floor(key / n), to: key % n, factor })),
      agents: [...agents].map(([agent, factor]) => ({ agent, factor })),
      groups: this.sides?.slice() ?? null,
    };
  }

  setFactor(from: number, to: number, factor: number): void {
    const key = from * this.graph.n + to;
    if (factor === 1) this.factors.delete(key);
    else this.factors.set(key, factor);
    this.changed();
  }

  partition(sides: Int32Array | null, oneWay: Set<number> | null = null): void {
    this.sides = sides;
    this.oneWay = oneWay;
    this.changed();
  }

  healAll(): void {
    this.factors.clear();
    this.isolated.clear();
    this.partition(null);
  }

  private changed(): void {
    assignChanged<Links>(this, { touched: this.hasFactors || this.isolated.size > 0 || this.sides !== null });
    this.hops.clear();
    this.onChange?.();
  }

  /** Hops on a shortest path of working links, or 0 if there is none. */
  distance(from: number, to: number): number {
    if (!this.touched && adjacent(this.graph, from, to)) return 1;
    // In a complete graph, messages are not routed around a blocked link.
    if (this.graph.complete) return this.blocked(from, to) ? 0 : 1;
    return this.hopsOf(from, 'outgoing')[to];
  }

  /** Whether two agents can reach each other. Searches are cached by the first argument. */
  joins(one: number, other: number): boolean {
    if (this.graph.complete) return !this.blocked(one, other) && !this.blocked(other, one);
    return this.hopsOf(one, 'outgoing')[other] > 0 && this.hopsOf(one, 'incoming')[other] > 0;
  }

  private hopsOf(agent: number, direction: 'outgoing' | 'incoming'): Uint16Array {
    const isIncoming = direction === 'incoming';
    const key = isIncoming ? -1 - agent : agent;
    let counts = this.hops.get(key);
    if (counts === undefined) {
      counts = this.search(agent, isIncoming);
      if (this.hops.size * this.graph.n > MAX_CACHED_HOPS) this.hops.clear();
      this.hops.set(key, counts);
    }
    return counts;
  }

  /** Counts hops by breadth-first search over working links, against their direction if `isIncoming`. */
  private search(from: number, isIncoming: boolean): Uint16Array {
    const { graph } = this;
    const counts = new Uint16Array(graph.n);
    const queue = [from];
    for (let head = 0; head < queue.length && queue.length < graph.n; head++) {
      const agent = queue[head];
      const count = degree(graph, agent);
      for (let k = 0; k < count; k++) {
        const next = neighbour(graph, agent, k);
        if (next === from || counts[next] !== 0) continue;
        if (isIncoming ? this.blocked(next, agent) : this.blocked(agent, next)) continue;
        counts[next] = counts[agent] + 1;
        queue.push(next);
      }
    }
    return counts;
  }

  save(): SavedLinks {
    const { factors, agentFactors, isolated, sides, oneWay } = this;
    const perAgent = agentFactors.size + isolated.size > 0 ? { agentFactors, isolated } : {};
    return clone({ factors, sides, oneWay, ...perAgent });
  }

  load(saved: SavedLinks): void {
    this.agentFactors.clear();
    this.isolated.clear();
    assignChanged<Links>(this, clone(saved));
    this.changed();
  }
}

export type SavedLinks = Pick<Links, 'factors' | 'sides' | 'oneWay'> &
  Partial<Pick<Links, 'agentFactors' | 'isolated'>>;
