/** The state of the links: cuts, slowdowns and partitions. Modules reach it as `host.links`. */
export interface Links {
  /** Whether any link is cut, slowed or partitioned. */
  readonly touched: boolean;
  /**
   * Blocks messages between groups. `sides` gives each agent's group, or is null to heal. With `oneWay`, only
   * messages from group a to b with oneWay.has(a × 65536 + b) are blocked.
   */
  partition(sides: Int32Array | null, oneWay?: Set<number> | null): void;
  /** Hops on a shortest path of working links and running relays, or 0 if there is none. */
  distance(from: number, to: number): number;
  /** Whether two agents can reach each other. Searches are cached by the first argument. */
  joins(one: number, other: number): boolean;
}
