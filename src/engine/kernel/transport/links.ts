import { adjacent, degree, type Graph, neighbour } from '../../contract/graph.ts';
import type { LinkState } from '../../contract/recording.ts';
import { assignChanged } from '../assignChanged.ts';
import { clone } from '../clone.ts';

/** Entries of the shortest-path cache: 200 MB, enough for all pairs of 10,000 agents. */
const MAX_CACHED_HOPS = 100_000_000;

/** The owner of a partition that belongs to no layer, such as the user's. */
const NO_LAYER = -1;

interface Partition {
  owner: number;
  /** The group of each agent. */
  sides: Int32Array;
  /** The blocked directions, as sending group × 65536 + receiving group. Null blocks all directions. */
  oneWay: Set<number> | null;
}

/** The state of the network's links: which are cut or slowed, and how the agents are partitioned. */
export class Links {
  readonly graph: Graph;
  private readonly alive: Uint8Array;
  /** Latency factor by from × n + to. 0 means cut. */
  factors = new Map<number, number>();
  /** At most one for each owner. A message must pass them all. */
  partitions: Partition[] = [];
  /** Latency factor on all links of an agent. */
  agentFactors = new Map<number, number>();
  /** Agents that are cut off from all others. */
  isolated = new Set<number>();
  /** Whether any link is cut, slowed or partitioned. If not, senders can skip all other tests. */
  touched = false;
  onChange: (() => void) | null = null;
  /**
   * Cached hop counts by agent, where 0 means no path. The key `agent` holds the paths from it, and the key
   * `-1 - agent` those to it. Cleared when a link changes, or an agent crashes or restarts.
   */
  private hops = new Map<number, Uint16Array>();

  constructor(graph: Graph, alive: Uint8Array) {
    this.graph = graph;
    this.alive = alive;
  }

  /** Each agent's group under all partitions together, or null if there is none. */
  get sides(): Int32Array | null {
    return this.partitions.length === 0
      ? null
      : this.partitions.map(({ sides }) => sides).reduce(intersectGroups);
  }

  blocked(from: number, to: number): boolean {
    for (let i = 0; i < this.partitions.length; i++) {
      const { sides, oneWay } = this.partitions[i];
      const a = sides[from];
      const b = sides[to];
      if (a !== b && (oneWay === null || oneWay.has(a * 65536 + b))) return true;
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

  partition(sides: Int32Array | null, oneWay: Set<number> | null = null, owner = NO_LAYER): void {
    this.partitions = this.partitions.filter((partition) => partition.owner !== owner);
    if (sides !== null) this.partitions.push({ owner, sides, oneWay });
    this.changed();
  }

  healAll(): void {
    this.factors.clear();
    this.isolated.clear();
    this.partitions = [];
    this.changed();
  }

  forgetRoutes(): void {
    if (this.hops.size > 0) this.hops.clear();
  }

  private changed(): void {
    assignChanged<Links>(this, {
      touched: this.hasFactors || this.isolated.size > 0 || this.partitions.length > 0,
    });
    this.forgetRoutes();
    this.onChange?.();
  }

  /** Hops on a shortest path of working links and running relays, or 0 if there is none. */
  distance(from: number, to: number): number {
    if (!this.touched && adjacent(this.graph, from, to)) return 1;
    // In a complete graph, messages are not routed around a blocked link.
    if (this.graph.complete) return this.blocked(from, to) ? 0 : 1;
    return this.hopsOf(from, 'outgoing')[to];
  }

  /**
   * The agents on a path of `distance(from, to)` hops, with both ends. There must be one. Routing counts hops only,
   * so it does not avoid a slow link.
   */
  path(from: number, to: number): number[] {
    const { graph, alive } = this;
    const counts = this.hopsOf(from, 'outgoing');
    const path = [to];
    for (let agent = to, k = 0; counts[agent] > 1;) {
      const relay = neighbour(graph, agent, k++);
      if (counts[relay] !== counts[agent] - 1 || !alive[relay] || this.blocked(relay, agent)) continue;
      path.push(relay);
      agent = relay;
      k = 0;
    }
    path.push(from);
    return path.reverse();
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
    const { graph, alive, touched } = this;
    const counts = new Uint16Array(graph.n);
    const queue = [from];
    for (let head = 0; head < queue.length && queue.length < graph.n; head++) {
      const agent = queue[head];
      const count = degree(graph, agent);
      for (let k = 0; k < count; k++) {
        const next = neighbour(graph, agent, k);
        if (next === from || counts[next] !== 0) continue;
        if (touched && (isIncoming ? this.blocked(next, agent) : this.blocked(agent, next))) continue;
        counts[next] = counts[agent] + 1;
        if (alive[next]) queue.push(next);
      }
    }
    return counts;
  }

  save(): SavedLinks {
    const { factors, agentFactors, isolated, partitions } = this;
    const perAgent = agentFactors.size + isolated.size > 0 ? { agentFactors, isolated } : {};
    return clone({ factors, partitions, ...perAgent });
  }

  load(saved: SavedLinks): void {
    this.agentFactors.clear();
    this.isolated.clear();
    assignChanged<Links>(this, clone(saved));
    this.changed();
  }
}

/** Numbers the groups of agents that are together in both groupings. */
function intersectGroups(first: Int32Array, second: Int32Array): Int32Array {
  const groups = new Map<string, number>();
  return first.map((side, agent) => {
    const key = `${side} ${second[agent]}`;
    const group = groups.get(key) ?? groups.size;
    groups.set(key, group);
    return group;
  });
}

export type SavedLinks = Pick<Links, 'factors' | 'partitions'> &
  Partial<Pick<Links, 'agentFactors' | 'isolated'>>;
