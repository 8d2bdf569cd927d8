import {
  type CounterVector,
  countsByAgent,
  EMPTY_VECTOR,
  ENTRY_BYTES,
  increment,
  mergeVectors,
  sumCounts,
} from './counterVector.ts';
import { parseAmount, type ReplicatedType } from './replicatedType.ts';

/**
 * G-Counter, a grow-only counter. Each replica increments its own entry, merge takes the entry-wise maximum,
 * and the value is the sum (Shapiro et al. 2011, specification 6).
 */
export const gCounter: ReplicatedType<CounterVector> = {
  empty: EMPTY_VECTOR,
  merge: mergeVectors,
  applyRandom: (state, actor) => increment(state, actor, 1),
  applyCommand: (state, actor, _serial, command) =>
    increment(state, actor, Math.max(0, parseAmount(command))),
  format: (state) => String(sumCounts(state)),
  toNumber: sumCounts,
  listTerms: countsByAgent,
  bytes: (state) => ENTRY_BYTES * state.actors.length,
};
