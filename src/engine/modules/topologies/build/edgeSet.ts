/**
 * A hash set of undirected edges, for generators that must reject duplicates. It uses open addressing with
 * linear probing and two int32 per slot.
 */
export class EdgeSet {
  size = 0;
  /** Slot i is entries 2i and 2i + 1: the edge's smaller agent plus 1, and its larger agent. 0 means empty. */
  private slots: Int32Array;
  /** The number of slots, a power of two, minus 1. */
  private mask: number;

  constructor(expected = 64) {
    let capacity = 64;
    while (capacity < expected * 2) capacity *= 2;
    this.slots = new Int32Array(capacity * 2);
    this.mask = capacity - 1;
  }

  has(a: number, b: number): boolean {
    return this.slots[2 * this.findSlot(Math.min(a, b), Math.max(a, b))] !== 0;
  }

  /** Returns false if the edge was already in the set. */
  add(a: number, b: number): boolean {
    const low = Math.min(a, b);
    const high = Math.max(a, b);
    const slot = this.findSlot(low, high);
    if (this.slots[2 * slot] !== 0) return false;
    this.slots[2 * slot] = low + 1;
    this.slots[2 * slot + 1] = high;
    this.size += 1;
    const isHalfFull = this.size * 2 > this.mask;
    if (isHalfFull) this.grow();
    return true;
  }

  /** The slot that holds the edge, or the empty slot where it would be inserted. */
  private findSlot(low: number, high: number): number {
    let slot = this.hash(low, high);
    while (this.slots[2 * slot] !== 0) {
      if (this.slots[2 * slot] === low + 1 && this.slots[2 * slot + 1] === high) return slot;
      slot = (slot + 1) & this.mask;
    }
    return slot;
  }

  /** A multiplicative hash. The factors are large odd numbers that mix the bits well. */
  private hash(low: number, high: number): number {
    const mixed = Math.imul(Math.imul(low, 0x9e3779b1) ^ high, 0x85ebca6b);
    return (mixed ^ (mixed >>> 15)) & this.mask;
  }

  private grow(): void {
    const old = this.slots;
    this.slots = new Int32Array(old.length * 2);
    this.mask = this.slots.length / 2 - 1;
    for (let i = 0; i < old.length; i += 2) {
      if (old[i] === 0) continue;
      const slot = this.findSlot(old[i] - 1, old[i + 1]);
      this.slots[2 * slot] = old[i];
      this.slots[2 * slot + 1] = old[i + 1];
    }
  }
}
