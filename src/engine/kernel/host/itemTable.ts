import { clone } from '../clone.ts';
import type { Items } from '../../contract/items.ts';

/**
 * The updates that a run is spreading, which modules see as `host.items`. Each update, or item, takes one slot: an
 * index into all of these arrays. `Items` documents them. `onRetire` tells the modules to clear a slot before it is
 * reused.
 */
export class ItemTable implements Items {
  readonly capacity: number;
  readonly live: Uint8Array;
  readonly serial: Float64Array;
  readonly origin: Int32Array;
  readonly bornAt: Float64Array;
  readonly reached: Int32Array;
  readonly bytes: Float64Array;
  readonly bodies: unknown[];
  private created = 0;
  private readonly now: () => number;
  private readonly onRetire: (slot: number) => void;

  constructor(capacity: number, now: () => number, onRetire: (slot: number) => void) {
    this.capacity = capacity;
    this.live = new Uint8Array(capacity);
    this.serial = new Float64Array(capacity).fill(-1);
    this.origin = new Int32Array(capacity).fill(-1);
    this.bornAt = new Float64Array(capacity);
    this.reached = new Int32Array(capacity);
    this.bytes = new Float64Array(capacity);
    this.bodies = new Array(capacity).fill(null);
    this.now = now;
    this.onRetire = onRetire;
  }

  private freeOrOldestSlot(): number {
    let oldest = 0;
    for (let slot = 0; slot < this.capacity; slot++) {
      if (!this.live[slot]) return slot;
      if (this.serial[slot] < this.serial[oldest]) oldest = slot;
    }
    return oldest;
  }

  create(origin: number, body: unknown, bytes: number): number {
    const slot = this.freeOrOldestSlot();
    if (this.live[slot]) this.retire(slot);
    this.live[slot] = 1;
    this.serial[slot] = this.created++;
    this.origin[slot] = origin;
    this.bornAt[slot] = this.now();
    this.reached[slot] = 0;
    this.bytes[slot] = bytes;
    this.bodies[slot] = body;
    return slot;
  }

  retire(slot: number): void {
    if (!this.live[slot]) return;
    this.onRetire(slot);
    this.live[slot] = 0;
    this.bodies[slot] = null;
  }

  save(): SavedItems {
    const { created, live, serial, origin, bornAt, reached, bytes, bodies } = this;
    return clone({ created, live, serial, origin, bornAt, reached, bytes, bodies });
  }

  /** Copies into the existing arrays, because replacing them would discard compiled code. */
  load(saved: SavedItems): void {
    this.created = saved.created;
    for (const name of COLUMNS) this[name].set(saved[name]);
    Object.assign(this.bodies, clone(saved.bodies));
  }
}

const COLUMNS = ['live', 'serial', 'origin', 'bornAt', 'reached', 'bytes'] as const;

export type SavedItems = Pick<ItemTable, (typeof COLUMNS)[number] | 'bodies'> & { created: number };
