// Connects CRDT operations to the environment. The environment supplies updates, each identified by its slot in
// `host.items`, or client commands. Each becomes one operation. When an agent's version vector comes to include
// that operation, the environment is told that the update or command has reached the agent.

import type { Host } from '../../../../contract/host.ts';
import { hasSeen, markSeen } from '../../shared/seenSet.ts';
import { type CounterVector, getCount } from './counterVector.ts';
import type { CrdtState } from './state.ts';

/** Records that `agent` has made its operation number `serial` for an update, and delivers it there. */
export function deliverOwnUpdate(
  state: CrdtState,
  host: Host,
  agent: number,
  serial: number,
  slot: number,
): void {
  state.origins[slot] = state.actors[agent];
  state.serials[slot] = serial;
  markSeen(state.seen, agent, slot);
  // -1 means that the update has no sender.
  host.learned(agent, slot, -1);
}

/** After a merge with the replica of `from`, delivers the updates that the agent did not have. */
export function deliverUpdates(state: CrdtState, host: Host, agent: number, from: number): void {
  const { items } = host;
  const { versionVector } = state.replicas[agent];
  for (let slot = 0; slot < items.capacity; slot++) {
    if (!items.live[slot] || hasSeen(state.seen, agent, slot)) continue;
    // The serial number is 0 until an operation has been made for this slot.
    const serial = state.serials[slot];
    if (serial === 0 || getCount(versionVector, state.origins[slot]) < serial) continue;
    markSeen(state.seen, agent, slot);
    host.learned(agent, slot, from);
  }
}

const operationKey = (actor: number, serial: number): string => `${actor}:${serial}`;

/** Records that `agent` has made its operation number `serial` for a command, and delivers it there. */
export function deliverOwnCommand(
  state: CrdtState,
  host: Host,
  agent: number,
  serial: number,
  command: unknown,
): void {
  state.commands.set(operationKey(state.actors[agent], serial), command);
  host.committed(agent, state.applied[agent]++, command);
}

/** After a merge, delivers the commands that are in the agent's version vector but were not in `before`. */
export function deliverCommands(state: CrdtState, host: Host, agent: number, before: CounterVector): void {
  if (state.commands.size === 0) return;
  const { actors, counts } = state.replicas[agent].versionVector;
  actors.forEach((actor, i) => {
    for (let serial = getCount(before, actor) + 1; serial <= counts[i]; serial++) {
      const command = state.commands.get(operationKey(actor, serial));
      if (command !== undefined) host.committed(agent, state.applied[agent]++, command);
    }
  });
}

/** The text of a command, which a data type parses in `applyCommand`. */
export function commandText(command: unknown): string {
  if (typeof command === 'string') return command;
  const hasTextField = typeof command === 'object' && command !== null && 'text' in command;
  if (hasTextField && typeof command.text === 'string') return command.text;
  return JSON.stringify(command) ?? '';
}
