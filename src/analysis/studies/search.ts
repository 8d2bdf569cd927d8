import type { Resumable } from '../../engine/contract/resumable.ts';
import type { Search } from './study.ts';

const MAX_DOUBLINGS = 6;
/** Four bisections of a factor of 2 leave an uncertainty of 4%. */
const BISECTIONS = 4;

/**
 * The result of the highest value that passes, or null if none does. `attempt` returns null for a value that
 * fails. The search doubles or halves the value until the outcome changes, then bisects on a log scale.
 */
export function* searchHighest<T>(
  { from }: Search,
  attempt: (value: number) => Resumable<T | null>,
): Resumable<T | null> {
  let best: T | null = null;
  // The highest value that has passed, and the lowest that has failed.
  let passed = 0;
  let failed = Infinity;
  function* tryValue(value: number): Resumable {
    const result = yield* attempt(value);
    if (result === null) {
      failed = value;
      return;
    }
    passed = value;
    best = result;
  }
  const isBracketed = (): boolean => passed > 0 && failed < Infinity;
  yield* tryValue(from);
  for (let i = 0; i < MAX_DOUBLINGS && !isBracketed(); i++)
    yield* tryValue(passed > 0 ? 2 * passed : failed / 2);
  for (let i = 0; i < BISECTIONS && isBracketed(); i++) yield* tryValue(Math.sqrt(passed * failed));
  return best;
}
