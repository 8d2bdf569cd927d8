import { formatActor } from './actor.ts';
import { parseOperand, type ReplicatedType } from './replicatedType.ts';

interface Register {
  readonly text: string;
  /** A logical clock (Lamport 1978). Ties are broken by actor and then by text, so the order is total. */
  readonly timestamp: number;
  /** The replica that wrote the text. */
  readonly actor: number;
}

/** The actor of a register that nobody has written. */
const NO_WRITER = -1;
/** The size of the timestamp and the actor in a message. */
const METADATA_BYTES = 12;

/** LWW-Register: merge keeps the write with the later timestamp (Shapiro et al. 2011, specification 8). */
export const lwwRegister: ReplicatedType<Register> = {
  empty: Object.freeze({ text: '', timestamp: 0, actor: NO_WRITER }),
  merge: (a, b) => (isLater(b, a) ? b : a),
  applyRandom: (state, actor, serial) => write(state, actor, `${formatActor(actor)}.${serial}`),
  applyCommand: (state, actor, _serial, command) => write(state, actor, parseOperand(command)),
  format: (state) =>
    state.actor === NO_WRITER ? 'empty' : `"${state.text}", written by ${formatActor(state.actor)}`,
  // Each write adds 1 to the timestamp that it read, so the timestamp counts the writes that led to this value.
  countRetained: ({ timestamp }) => timestamp,
  bytes: (state) => METADATA_BYTES + state.text.length,
};

const write = ({ timestamp }: Register, actor: number, text: string): Register =>
  Object.freeze({ text, timestamp: timestamp + 1, actor });

function isLater(a: Register, b: Register): boolean {
  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp;
  if (a.actor !== b.actor) return a.actor > b.actor;
  return a.text > b.text;
}
