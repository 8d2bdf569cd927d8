/** What hands and faults have done to links: cut, slowed, or divided by a partition. */
export interface Links {
  /** False in a healthy network. */
  readonly touched: boolean;
  /** Side of each agent: messages between sides are blocked. Where `oneWay` is given, only those from a side a to a side b with oneWay.has(a × 65536 + b). Null heals it. */
  partition(sides: Int32Array | null, oneWay?: Set<number> | null): void;
  /** Links on a shortest path of live links, 0 if there is none. */
  distance(from: number, to: number): number;
  /** Whether there is a way from one to another and back. Cheap for many others of the same one. */
  joins(one: number, other: number): boolean;
}
