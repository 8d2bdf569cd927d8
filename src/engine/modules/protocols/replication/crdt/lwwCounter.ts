import { parseAmount, type ReplicatedType } from './replicatedType.ts';

interface Total {
  readonly count: number;
  /** A logical clock (Lamport 1978). Ties are broken by actor and then by count, so the order is total. */
  readonly timestamp: number;
  /** The replica that wrote the count, or -1 before the first write. */
  readonly actor: number;
}

/** The size of the count, the timestamp and the actor in a message. */
const STATE_BYTES = 20;

/**
 * A count in a last-writer-wins register (lwwRegister.ts): an increment reads the total and writes it back. Replicas
 * converge, but of concurrent increments only one survives, which is the problem that the G-Counter solves.
 */
export const lwwCounter: ReplicatedType<Total> = {
  empty: Object.freeze({ count: 0, timestamp: 0, actor: -1 }),
  merge: (a, b) => (isLater(b, a) ? b : a),
  applyRandom: (state, actor) => add(state, actor, 1),
  applyCommand: (state, actor, _serial, command) => add(state, actor, parseAmount(command)),
  format: ({ count }) => String(count),
  toNumber: ({ count }) => count,
  // Each write adds 1 to the timestamp that it read, so the timestamp counts the writes that led to this value.
  countRetained: ({ timestamp }) => timestamp,
  bytes: () => STATE_BYTES,
};

const add = ({ count, timestamp }: Total, actor: number, amount: number): Total =>
  Object.freeze({ count: count + amount, timestamp: timestamp + 1, actor });

function isLater(a: Total, b: Total): boolean {
  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp;
  if (a.actor !== b.actor) return a.actor > b.actor;
  return a.count > b.count;
}
