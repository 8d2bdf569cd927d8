// What the page shows of rumour mongering. Most of it follows the latest rumour, whose index in `host.items` is
// `newestSlot`, or -1 before the first.

import { perAgent } from '../../../../contract/channel.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import { hasPlainUpdate, hasSeen, newestSlot } from '../../shared/seenSet.ts';
import type { params } from './params.ts';
import { counterIndex, hasDiedOut, isHot, type RumourState } from './state.ts';

type RumourProtocol = Protocol<typeof params, RumourState>;

/** Indices into the categories of the `role` channel. */
const SUSCEPTIBLE = 0;
const INFECTIVE = 1;
const REMOVED = 2;

export const channels: RumourProtocol['channels'] = [
  {
    id: 'role',
    label: 'State',
    categories: ['susceptible', 'infective', 'removed'],
    categoryLabels: () => ['Not reached', 'Spreading', 'Lost interest'],
    colours: ['grey', 'blue', 'paleBlue'],
    read(state, host) {
      const slot = newestSlot(host);
      return perAgent(host, (agent) => {
        if (slot < 0 || !hasSeen(state.seen, agent, slot)) return SUSCEPTIBLE;
        return isHot(state, agent, slot) ? INFECTIVE : REMOVED;
      });
    },
  },
  {
    id: 'tired',
    label: 'Unnecessary contacts',
    read({ unnecessaryContacts }, host) {
      const slot = newestSlot(host);
      return perAgent(host, (agent) => (slot < 0 ? 0 : unnecessaryContacts[counterIndex(host, agent, slot)]));
    },
  },
];

export const glyphs: RumourProtocol['glyphs'] = [
  {
    kind: 'number',
    label: 'Unnecessary contacts',
    applies: (_state, host, { tiring }) => tiring === 'counter' && hasPlainUpdate(host),
    read({ seen, unnecessaryContacts }, host, _values, agent) {
      const slot = newestSlot(host);
      return hasSeen(seen, agent, slot) ? unnecessaryContacts[counterIndex(host, agent, slot)] : undefined;
    },
  },
];

export const metrics: RumourProtocol['metrics'] = [
  {
    id: 'residue',
    label: 'Residue',
    unit: '%',
    help: 'Percentage of agents that have not received the latest rumour.',
    better: 'less',
    primary: true,
    read(_state, host) {
      const slot = newestSlot(host);
      return slot < 0 ? 100 : 100 * (1 - host.items.reached[slot] / host.n);
    },
  },
  {
    id: 'infective',
    label: 'Active spreaders',
    unit: '',
    help: 'Agents still spreading the latest rumour.',
    primary: true,
    read({ infective }, host) {
      const slot = newestSlot(host);
      return slot < 0 ? 0 : infective[slot];
    },
  },
  {
    id: 'traffic',
    label: 'Traffic',
    unit: 'messages per agent',
    better: 'less',
    help: 'Rumour messages per agent and rumour.',
    sinceStartOnly: true,
    read({ rumoursSent }, host) {
      const slot = newestSlot(host);
      if (slot < 0) return Number.NaN;
      const rumourCount = host.items.serial[slot] + 1;
      return rumoursSent / host.n / rumourCount;
    },
  },
  {
    id: 'refused',
    label: 'Rejected connections',
    unit: '',
    better: 'less',
    help: 'Contacts rejected by the connection limit.',
    read: ({ rejectedConnections }) => rejectedConnections,
  },
];

/** Stalled once all rumours have died out, if one of them has missed an agent. */
export const verdict: RumourProtocol['verdict'] = (state, host, values) => {
  const { items, n } = host;
  let firstIncomplete: number | undefined;
  for (let slot = 0; slot < items.capacity; slot++) {
    if (!items.live[slot]) continue;
    if (!hasDiedOut(state, host, values, slot)) return null;
    if (items.reached[slot] < n) firstIncomplete ??= slot;
  }
  if (firstIncomplete === undefined) return null;
  const reached = items.reached[firstIncomplete];
  const coverage = Math.floor((100 * reached) / n);
  return {
    state: 'stalled',
    text: `Rumour ${items.serial[firstIncomplete] + 1} died out at ${coverage}% coverage: ${n - reached} never received it.`,
  };
};
