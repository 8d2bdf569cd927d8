import { formatActor } from './actor.ts';
import { parseOperand, type ReplicatedType } from './replicatedType.ts';

interface Register {
  readonly text: string;
  /** A logical clock (Lamport 1978). Ties are broken by actor and then by text, so the order is total. */
  readonly timestamp: number;
  readonly actor: number;
}

/** LWW-Register: merge keeps the write with the later timestamp (Shapiro et al. 2011, specification 8). */
export const lwwRegister: ReplicatedType<Register> = {
  empty: Object.freeze({ text: '', timestamp: 0, actor: -1 }),
  merge: (a, b) => (isLater(b, a) ? b : a),
  applyRandom: (state, actor, serial) => write(state, actor, `${formatActor(actor)}.${serial}`),
  applyCommand: (state, actor, _serial, command) => write(state, actor, parseOperand(command)),
  format: (state) => (state.actor < 0 ? 'empty' : `"${state.text}", written by ${formatActor(state.actor)}`),
  countRetained: ({ timestamp }) => timestamp,
  bytes: (state) => 12 + state.text.length,
};

const write = ({ timestamp }: Register, actor: number, text: string): Register =>
  Object.freeze({ text, timestamp: timestamp + 1, actor });

function isLater(a: Register, b: Register): boolean {
  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp;
  if (a.actor !== b.actor) return a.actor > b.actor;
  return a.text > b.text;
}
