/** Checks that the replies to the clients of a run's key-value store (the `records` environment) are linearizable. */
import type { World } from '../../../engine/kernel/world.ts';
import { clientHistory, type State } from '../../../engine/modules/environments/workloads/records/state.ts';
import { checkRegisters } from './registers.ts';
import type { RegisterOperation } from './operation.ts';

/** The client history of the records workload, in the checker's format. */
export function registerHistory(world: World): RegisterOperation[] {
  const layer = world.layers.find(({ module }) => module.id === 'records');
  if (!layer) return [];
  return clientHistory(layer.state as State).map(({ command, invokedAt, respondedAt, result }) => ({
    key: command.key,
    write: command.write,
    value: command.write ? command.value : result,
    invokedAt,
    respondedAt,
  }));
}

/** The first reply after which the history is no longer linearizable, or null. */
export function findUnexplainedReply(world: World): { time: number; text: string } | null {
  const history = registerHistory(world);
  const isBrokenAt = (time: number): boolean => {
    const known = history.map((one) => (one.respondedAt <= time ? one : { ...one, respondedAt: Infinity }));
    return checkRegisters(known).verdict === 'not linearizable';
  };
  if (!isBrokenAt(Infinity)) return null;
  // The history is in order of replies.
  const read = history.find(({ write, respondedAt }) => !write && isBrokenAt(respondedAt));
  if (!read) return null;
  const { key, value, invokedAt, respondedAt } = read;
  const earlier = history.findLast(
    (one) => one.key === key && one.respondedAt < invokedAt && one.value !== value,
  );
  const contrast = earlier
    ? `, although a ${earlier.write ? 'write of' : 'read that returned'} ${earlier.value} had finished before it began`
    : '';
  return {
    time: respondedAt,
    text: `A read of register ${key} returned ${value}${contrast}. No order of the requests explains that.`,
  };
}
