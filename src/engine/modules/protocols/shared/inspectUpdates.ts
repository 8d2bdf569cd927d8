// What the inspector shows about the updates that a protocol disseminates. A slot is an index into `host.items`.

import type { Host } from '../../../contract/host.ts';
import type { Detail } from '../../../contract/inspection.ts';
import { fields, formatAgent, tableOf } from './details.ts';
import { hasSeen, type SeenSet } from './seenSet.ts';
import { countUpdates, type SetPayload } from './updateSets.ts';

/** Which of the updates now spreading an agent has received. */
export function inspectUpdates(seen: SeenSet, { items }: Host, _values: unknown, agent: number): Detail[] {
  const slots = [...items.live.keys()]
    .filter((slot) => items.live[slot])
    .sort((a, b) => items.serial[a] - items.serial[b]);
  return tableOf('Updates', ['Update', 'Source', 'Received'], slots, (slot) => [
    items.serial[slot] + 1,
    formatAgent(items.origin[slot]),
    hasSeen(seen, agent, slot) ? 'yes' : 'no',
  ]);
}

/** Describes a message that carries a set of updates. */
export const describeUpdateSet = (_kind: number, value: number, payload: unknown): Detail[] =>
  fields({ 'Updates carried': countUpdatesInMessage(value, payload) });

/** A bit set of one word travels as the message's value, and a longer one as its payload. */
export const countUpdatesInMessage = (value: number, payload: unknown): number =>
  countUpdates((payload as SetPayload) ?? [value]);

/**
 * Describes a message that carries one update. Its value, the update's index in `host.items`, is not shown.
 */
export const describeUpdate = (): Detail[] => fields({ 'Updates carried': 1 });

/** Describes the updates piggybacked on a message whose payload is a bit set or undefined. */
export const describePiggyback = (_kind: number, _value: number, payload: unknown): Detail[] =>
  fields({ 'Updates carried': countUpdates((payload as SetPayload) ?? []) });
