import {
  type CounterVector,
  EMPTY_VECTOR,
  ENTRY_BYTES,
  increment,
  mergeVectors,
  sumCounts,
} from './counterVector.ts';
import { parseAmount, type ReplicatedType } from './replicatedType.ts';

interface PnCounter {
  readonly increments: CounterVector;
  readonly decrements: CounterVector;
}

const netCount = ({ increments, decrements }: PnCounter): number =>
  sumCounts(increments) - sumCounts(decrements);

/**
 * PN-Counter: one G-Counter for increments and one for decrements. The value is their difference (Shapiro et
 * al. 2011, specification 7).
 */
export const pnCounter: ReplicatedType<PnCounter> = {
  empty: Object.freeze({ increments: EMPTY_VECTOR, decrements: EMPTY_VECTOR }),

  merge(a, b) {
    const increments = mergeVectors(a.increments, b.increments);
    const decrements = mergeVectors(a.decrements, b.decrements);
    if (increments === a.increments && decrements === a.decrements) return a;
    return Object.freeze({ increments, decrements });
  },

  // Two thirds of the random updates are increments, so that the value drifts visibly.
  applyRandom: (state, actor, _serial, random) => add(state, actor, random % 3 < 2 ? 1 : -1),
  applyCommand: (state, actor, _serial, command) => add(state, actor, parseAmount(command)),
  format: (state) => String(netCount(state)),
  toNumber: netCount,
  bytes: (state) => ENTRY_BYTES * (state.increments.actors.length + state.decrements.actors.length),
};

function add(state: PnCounter, actor: number, delta: number): PnCounter {
  if (delta >= 0)
    return Object.freeze({
      increments: increment(state.increments, actor, delta),
      decrements: state.decrements,
    });
  return Object.freeze({
    increments: state.increments,
    decrements: increment(state.decrements, actor, -delta),
  });
}
