// Scratch arrays in which `SendBuffer` collects the messages that one event sends, so that the queue can insert them
// in one loop (`putStaged`). Message i is element i of each array. All simulations share the arrays, because they
// are empty between events, and V8 compiles faster loops for constant arrays.

export const STAGED_CAPACITY = 64;

export const senders = new Int32Array(STAGED_CAPACITY);
export const receivers = new Int32Array(STAGED_CAPACITY);
/** Indices into `EventContents`, which holds each message's kind, value and payload. */
export const contents = new Int32Array(STAGED_CAPACITY);
/** The low 32 bits of the sequence numbers. */
export const lowOrders = new Int32Array(STAGED_CAPACITY);
/** Arrival times. */
export const times = new Float64Array(STAGED_CAPACITY);
/** The send time, which all of them share, as an array of one element. */
export const sentAt = new Float64Array(new ArrayBuffer(8));
/** Written by the queue: the index of each message's event record. */
export const slots = new Int32Array(STAGED_CAPACITY);
