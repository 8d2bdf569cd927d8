import { isPlottable } from '../../charts/draw/axis.ts';

/**
 * One run's agents in order of a value, highest first, and equal ones by their number. Only the values are sorted,
 * which is many times faster than sorting agents, and an agent is looked up when it is named.
 */
export class Ranking {
  /** By agent. */
  readonly values: Float32Array;
  /** By rank. An agent without a plottable value has no rank. */
  readonly sorted: Float32Array;

  constructor(values: Float32Array) {
    this.values = values;
    this.sorted = values.filter((value) => isPlottable(value));
    this.sorted.sort();
    this.sorted.reverse();
  }

  agentAt(rank: number): number {
    const value = this.sorted[rank];
    let agent = -1;
    for (let tied = this.sorted.indexOf(value); tied <= rank; tied++)
      agent = this.values.indexOf(value, agent + 1);
    return agent;
  }

  /** -1 if the agent has no value. */
  rankOf(agent: number): number {
    const value = this.values[agent];
    let rank = this.sorted.indexOf(value);
    if (rank < 0) return -1;
    for (let other = 0; other < agent; other++) if (this.values[other] === value) rank++;
    return rank;
  }

  /** The number of agents that have the value at a rank. */
  countTied(rank: number): number {
    const value = this.sorted[rank];
    return this.sorted.lastIndexOf(value) - this.sorted.indexOf(value) + 1;
  }

  /** All agents that have a rank, in order. */
  listAgents(): number[] {
    const { values } = this;
    return [...values.keys()]
      .filter((agent) => isPlottable(values[agent]))
      .toSorted((a, b) => values[b] - values[a]);
  }
}
