/**
 * A state-based CRDT (Shapiro, Preguiça, Baquero & Zawirski, SSS 2011). States are frozen plain data and form
 * a join semilattice: `merge` is the least upper bound, so it is commutative, associative and idempotent, and
 * an update only moves a state upwards.
 *
 * `actor` is the replica that makes an update, and `serial` numbers that replica's updates from 1.
 */
export interface ReplicatedType<S> {
  readonly empty: S;
  merge(a: S, b: S): S;
  /** Applies a random update. If the type has several, `random` in 0 … 2³² − 1 selects one. */
  applyRandom(state: S, actor: number, serial: number, random: number): S;
  /** Applies an update given as text: "add x", "remove x", "write x", "+3" or "-1". */
  applyCommand(state: S, actor: number, serial: number, command: string): S;
  /** The value as text. Equal states give equal text. */
  format(state: S): string;
  /** The value of a counter. */
  toNumber?(state: S): number;
  /** The terms that sum to the value, one per replica. */
  listTerms?(state: S, replicas: number): number[];
  /** For a type whose merge discards concurrent updates: the length of the chain of updates behind the value. */
  countRetained?(state: S): number;
  /** The approximate size in a message. */
  bytes(state: S): number;
}

/** The text after a command's verb, or the whole command if it has no verb. */
export const parseOperand = (command: string): string =>
  command.replace(/^\s*(add|remove|write|set)\b\s*/i, '');

/** The first integer in a command, or 1 if there is none. */
export function parseAmount(command: string): number {
  const found = /[+-]?\d+/.exec(command);
  const value = found ? Number(found[0]) : 1;
  return Number.isSafeInteger(value) ? value : 1;
}
