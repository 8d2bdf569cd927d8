/**
 * A binary min-heap of keys by time, stored in parallel arrays. Entries with equal times leave in FIFO order.
 */
export interface TimeQueue {
  times: number[];
  /** Sequence numbers that break ties. */
  orders: number[];
  keys: number[];
  nextOrder: number;
}

export const createTimeQueue = (): TimeQueue => ({ times: [], orders: [], keys: [], nextOrder: 0 });

/** The time of the earliest entry, or Infinity if the queue is empty. */
export const earliestTime = ({ times }: TimeQueue): number => (times.length === 0 ? Infinity : times[0]);

/**
 * Inserts a key and returns whether it is now the earliest. A caller can pass an `order` that it reserved
 * earlier by incrementing `nextOrder`.
 */
export function enqueue(queue: TimeQueue, time: number, key: number, order = queue.nextOrder++): boolean {
  const { times, orders } = queue;
  let hole = times.length;
  // Sift up: move the hole at the end towards the root until the new entry fits in it.
  while (hole > 0) {
    const parent = (hole - 1) >> 1;
    const precedesParent = time < times[parent] || (time === times[parent] && order < orders[parent]);
    if (!precedesParent) break;
    copyEntry(queue, parent, hole);
    hole = parent;
  }
  times[hole] = time;
  orders[hole] = order;
  queue.keys[hole] = key;
  return hole === 0;
}

/** Removes the earliest entry and returns its key, or -1 if the queue is empty. */
export function dequeue(queue: TimeQueue): number {
  const { times, orders, keys } = queue;
  if (times.length === 0) return -1;
  const key = keys[0];
  const last = times.length - 1;
  const time = times[last];
  const order = orders[last];
  // Sift down: move the hole at the root towards the leaves until the last entry fits in it.
  let hole = 0;
  for (let child = 1; child < last; child = 2 * hole + 1) {
    const left = times[child];
    const right = times[child + 1];
    // Choose the earlier child. Adding the comparison as 0 or 1 avoids a branch that cannot be predicted.
    if (left === right) child += +(orders[child + 1] < orders[child]);
    else child += +(right < left);
    const childPrecedes = times[child] < time || (times[child] === time && orders[child] < order);
    if (!childPrecedes) break;
    times[hole] = times[child];
    orders[hole] = orders[child];
    keys[hole] = keys[child];
    hole = child;
  }
  copyEntry(queue, last, hole);
  times.pop();
  orders.pop();
  keys.pop();
  return key;
}

function copyEntry({ times, orders, keys }: TimeQueue, from: number, to: number): void {
  times[to] = times[from];
  orders[to] = orders[from];
  keys[to] = keys[from];
}

/** Gives every entry a new time, and removes those that get Infinity. */
export function retime(queue: TimeQueue, timeOf: (time: number, key: number) => number): void {
  const [times, keys, orders] = [queue.times.splice(0), queue.keys.splice(0), queue.orders.splice(0)];
  for (const [i, key] of keys.entries()) {
    const time = timeOf(times[i], key);
    if (time < Infinity) enqueue(queue, time, key, orders[i]);
  }
}
