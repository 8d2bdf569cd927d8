/**
 * Depth-first search for a linearization of one register's history: J. Wing & C. Gong, Testing and verifying
 * concurrent objects, JPDC 17, 1993, with the memoization of G. Lowe, Testing for linearizability, CCPE 29(4), 2017,
 * as in A. Athalye's Porcupine (2017). It is exponential in the number of overlapping operations.
 */
import type { RegisterOperation } from './operation.ts';

/** `found` is null if the step limit was reached. */
export function searchLinearization(
  operations: readonly RegisterOperation[],
  maxSteps: number,
): { found: boolean | null; steps: number } {
  const timeline = new Timeline(operations);
  const linearized = new LinearizedSet(operations.length);
  /** The linearization so far, with the register's value before each operation. */
  const stack: { operation: number; valueBefore: number }[] = [];
  // Only the operations with a response must be linearized. The others are writes that may never have taken effect.
  let remaining = operations.filter(({ respondedAt }) => respondedAt < Infinity).length;
  // The register's value after the operations on the stack.
  let value = 0;
  let steps = 0;
  let event = timeline.first();
  while (remaining > 0) {
    if (!timeline.isInvocation(event)) {
      // No operation that starts before this response can come next, so backtrack.
      const last = stack.pop();
      if (last === undefined) return { found: false, steps };
      linearized.toggle(last.operation);
      value = last.valueBefore;
      if (operations[last.operation].respondedAt < Infinity) remaining += 1;
      timeline.restore(last.operation);
      event = timeline.after(last.operation);
      continue;
    }
    // An invocation's event number is its operation's index. A read can come next only if it saw the current value.
    const operation = operations[event];
    if (operation.write || operation.value === value) {
      if (++steps > maxSteps) return { found: null, steps };
      const nextValue = operation.write ? operation.value : value;
      linearized.toggle(event);
      if (linearized.markVisited(nextValue)) {
        stack.push({ operation: event, valueBefore: value });
        value = nextValue;
        if (operation.respondedAt < Infinity) remaining -= 1;
        timeline.remove(event);
        event = timeline.first();
        continue;
      }
      linearized.toggle(event);
    }
    event = timeline.after(event);
  }
  return { found: true, steps };
}

const END = -1;

/**
 * The invocations and responses of the operations that are not yet linearized, as a doubly linked list in time order.
 * Event i < n is the invocation of operation i, and n + i is its response. Index 2n is the head of the list.
 */
class Timeline {
  private readonly n: number;
  private readonly next: Int32Array;
  private readonly previous: Int32Array;

  constructor(operations: readonly RegisterOperation[]) {
    const n = operations.length;
    const timeOf = (event: number): number =>
      event < n ? operations[event].invokedAt : operations[event - n].respondedAt;
    // At equal times invocations come first, so operations that touch count as concurrent.
    const events = [...Array(2 * n).keys()].sort((a, b) => timeOf(a) - timeOf(b) || a - b);
    this.n = n;
    this.next = new Int32Array(2 * n + 1);
    this.previous = new Int32Array(2 * n + 1);
    let last = 2 * n;
    for (const event of events) {
      this.next[last] = event;
      this.previous[event] = last;
      last = event;
    }
    this.next[last] = END;
  }

  first(): number {
    return this.next[2 * this.n];
  }

  after(event: number): number {
    return this.next[event];
  }

  isInvocation(event: number): boolean {
    return event !== END && event < this.n;
  }

  remove(operation: number): void {
    this.unlink(operation);
    this.unlink(this.n + operation);
  }

  /** Undoes the latest `remove`. The removed events still point to their neighbours. */
  restore(operation: number): void {
    this.relink(this.n + operation);
    this.relink(operation);
  }

  private unlink(event: number): void {
    const { next, previous } = this;
    next[previous[event]] = next[event];
    if (next[event] !== END) previous[next[event]] = previous[event];
  }

  private relink(event: number): void {
    const { next, previous } = this;
    next[previous[event]] = event;
    if (next[event] !== END) previous[next[event]] = event;
  }
}

/** The operations that are linearized, as a bit set, and the states that the search has already visited. */
class LinearizedSet {
  private readonly bits: Uint32Array;
  /** The XOR of a hash of each member, so that adding or removing one updates it. */
  private hash = 0;
  private readonly visited = new Map<number, { bits: Uint32Array; value: number }[]>();

  constructor(operationCount: number) {
    this.bits = new Uint32Array(Math.ceil(operationCount / 32));
  }

  toggle(operation: number): void {
    this.bits[operation >> 5] ^= 1 << (operation & 31);
    this.hash ^= Math.imul(operation + 1, 0x9e3779b1);
  }

  /** Records the current set with this value of the register. Returns false if that state was visited before. */
  markVisited(value: number): boolean {
    const { bits } = this;
    const key = this.hash ^ Math.imul(value | 0, 0x85ebca6b);
    const known = this.visited.get(key);
    if (known === undefined) {
      this.visited.set(key, [{ bits: bits.slice(), value }]);
      return true;
    }
    for (const state of known)
      if (state.value === value && state.bits.every((word, i) => word === bits[i])) return false;
    known.push({ bits: bits.slice(), value });
    return true;
  }
}
