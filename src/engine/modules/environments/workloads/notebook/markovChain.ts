import { pow } from '../../../../math/index.ts';
import type { Values } from './params.ts';

/**
 * The probability of solving an agent's first task, its second, and so on. It is exact if `n` agents work in step, no
 * note is checked, and each note reaches all of them within a task. The note on one kind of task is then a Markov
 * chain with the states missing, right and wrong.
 */
export function predictSuccess(n: number, values: Values): number[] {
  const { kinds, tasks, unaided, wrongFirst, rewrites, spoils, mends } = values;
  // Of the notes that several agents write in one round, a random one stays.
  const created = 1 - pow(1 - unaided / kinds, n);
  const rewritten = rewrites ? 1 - pow(1 - 1 / kinds, n) : 0;
  let [right, wrong] = [0, 0];
  return Array.from({ length: tasks }, () => {
    const missing = 1 - right - wrong;
    const success = right + missing * unaided;
    const decay = rewritten * (right * spoils - wrong * mends);
    right += missing * created * (1 - wrongFirst) - decay;
    wrong += missing * created * wrongFirst + decay;
    return success;
  });
}
