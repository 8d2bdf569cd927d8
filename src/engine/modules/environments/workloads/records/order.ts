/** Checks that the replicas of the key-value store commit the same commands in the same order. */
import { HONEST, type Host } from '../../../../contract/host.ts';
import { isRecordCommand } from './clients.ts';
import type { Values } from './params.ts';
import type { State } from './state.ts';

/** Detects when two honest agents commit different commands at the same position. */
export function checkOrder(
  state: State,
  host: Host,
  values: Values,
  agent: number,
  index: number,
  command: unknown,
): void {
  const { committedOrder } = state;
  const hasDiverged = state.replicatedAtDivergence >= 0;
  if (host.byzantine[agent] !== HONEST || hasDiverged) return;
  // The first honest agent to commit a position sets its command, up to the length of the history.
  if (index === committedOrder.length && index < values.remembered) committedOrder.push(command);
  else if (index < committedOrder.length && !isSameCommand(committedOrder[index], command))
    state.replicatedAtDivergence = countFullyReplicated(state, host);
}

/** Record commands are compared by id, and other commands by identity. */
const isSameCommand = (a: unknown, b: unknown): boolean =>
  a === b || (isRecordCommand(a) && isRecordCommand(b) && a.client === b.client && a.sequence === b.sequence);

/** Commands that every honest running agent has applied. The count stops when honest agents diverge. */
export function countFullyReplicated(
  { applied, replicatedAtDivergence }: State,
  { n, alive, byzantine }: Host,
): number {
  if (replicatedAtDivergence >= 0) return replicatedAtDivergence;
  let fewest = Infinity;
  for (let agent = 0; agent < n; agent++)
    if (alive[agent] === 1 && byzantine[agent] === HONEST) fewest = Math.min(fewest, applied[agent]);
  return fewest === Infinity ? 0 : fewest;
}
