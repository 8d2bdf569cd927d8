import type { Host } from './host.ts';
import type { Module } from './module.ts';
import type { Params, ValuesOf } from './params.ts';

/**
 * How agents talk. A protocol carries what stands above it by one or both of two verbs, and tells what has come of it:
 * `share` an item → `host.learned` at each agent that hears of it; `agree` on a command → `host.committed` at each agent, in one order.
 * Whoever shares never asks which protocol carries it. All that a protocol needs to spread news to every neighbour:
 *
 *     export const shout = defineProtocol({
 *       id: 'shout', label: 'Shout', summary: 'Whoever has news tells all neighbours.', source: '…', params: {},
 *       messages: [{ id: 'news', label: 'News', glyph: 'payload' }],
 *       init: () => null,
 *       share: (_state, host, _values, agent, slot) => host.sendAround(agent, -1, 0, slot),
 *       receive: (_state, host, _values, to, from, _kind, slot) => host.learned(to, slot, from),
 *     });
 *
 * `protocols/flooding.ts` is a whole one, which also remembers what it knows. Name a new one in `protocols/index.ts`.
 */
export interface Protocol<P extends Params = Params, S = unknown> extends Module<P, S> {
  /** Spread the item in a slot of host.items from this agent. */
  share?(state: S, host: Host, values: ValuesOf<P>, agent: number, slot: number): void;
  /** Get a command into the one order, asked at this agent. */
  agree?(state: S, host: Host, values: ValuesOf<P>, agent: number, command: unknown): void;
}

/** Types a protocol by its own parameters and state. */
export const defineProtocol = <P extends Params, S>(protocol: Protocol<P, S>): Protocol<P, S> => protocol;
