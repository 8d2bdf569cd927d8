/**
 * Prefetching. Memory is slow, but brings many things side by side: so what will soon be needed is read in one breath before. It is written here, or
 * engines would leave the reading out. Nobody looks at it. With a buffer of its own it has a fixed address.
 */
export const fetched = new Int32Array(new ArrayBuffer(4));
