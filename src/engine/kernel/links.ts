import { adjacent, degree, type Graph, neighbour } from '../contract/graph.ts';
import { amend } from './amend.ts';

/**
 * What hands and faults have done to links: cut (in one direction or both), slowed, or divided by a partition. The maps are empty in a
 * healthy network, and `touched` says so at the price of one comparison.
 */
export class Links {
  readonly graph: Graph;
  /** Factor on the delay by from × n + to; 0 is cut. */
  readonly factors = new Map<number, number>();
  /** Side of each agent, or null: messages between sides are blocked. */
  sides: Int32Array | null = null;
  /** Where given, only messages from side a to side b with oneWay.has(a × 65536 + b) are blocked. */
  oneWay: Set<number> | null = null;
  touched = false;
  /** Hops from a source to all, and under -1 - source from all to it; forgotten when a link changes. */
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
    return this.factors.size > 0 && this.factors.get(from * this.graph.n + to) === 0;
  }

  factor(from: number, to: number): number {
    return this.factors.get(from * this.graph.n + to) ?? 1;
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
    this.partition(null);
  }

  private changed(): void {
    amend<Links>(this, { touched: this.factors.size > 0 || this.sides !== null });
    this.hops.clear();
  }

  /** Links on a shortest path of live links, 0 if there is none. */
  distance(from: number, to: number): number {
    if (!this.touched && adjacent(this.graph, from, to)) return 1;
    if (this.graph.complete) return this.blocked(from, to) ? 0 : 1;
    return this.hopsOf(from, false)[to];
  }

  /** Whether there is a way from one to another and back. */
  joins(one: number, other: number): boolean {
    if (this.graph.complete) return !this.blocked(one, other) && !this.blocked(other, one);
    return this.hopsOf(one, false)[other] > 0 && this.hopsOf(one, true)[other] > 0;
  }

  private hopsOf(agent: number, isBack: boolean): Uint16Array {
    const key = isBack ? -1 - agent : agent;
    let row = this.hops.get(key);
    if (row === undefined) {
      row = this.search(agent, isBack);
      this.hops.set(key, row);
    }
    return row;
  }

  private search(from: number, isBack: boolean): Uint16Array {
    const { graph } = this;
    const row = new Uint16Array(graph.n);
    const queue = [from];
    for (let head = 0; head < queue.length && queue.length < graph.n; head++) {
      const agent = queue[head];
      const count = degree(graph, agent);
      for (let k = 0; k < count; k++) {
        const next = neighbour(graph, agent, k);
        if (next === from || row[next] !== 0) continue;
        if (isBack ? this.blocked(next, agent) : this.blocked(agent, next)) continue;
        row[next] = row[agent] + 1;
        queue.push(next);
      }
    }
    return row;
  }

  save(): Record<string, unknown> {
    return {
      factors: new Map(this.factors),
      sides: this.sides?.slice() ?? null,
      oneWay: this.oneWay && new Set(this.oneWay),
    };
  }

  load(saved: Record<string, unknown>): void {
    this.factors.clear();
    for (const [link, factor] of saved.factors as Map<number, number>) this.factors.set(link, factor);
    this.partition(
      (saved.sides as Int32Array | null)?.slice() ?? null,
      saved.oneWay ? new Set(saved.oneWay as Set<number>) : null,
    );
  }
}
