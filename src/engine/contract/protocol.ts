import type { LeftOut } from './frame.ts';
import type { Quorum } from './flowPicture.ts';
import type { Host } from './host.ts';
import type { Module } from './module.ts';
import type { Params, ValuesOf } from './params.ts';

/**
 * A communication protocol. It offers other modules one or both of two services:
 * - `share` spreads an item, and calls `host.learned` for each agent that receives it;
 * - `agree` orders a command, and calls `host.committed` for each agent in the same order.
 *
 * A minimal protocol that sends to all neighbours:
 *
 *     export const shout = defineProtocol({
 *       id: 'shout', label: 'Shout', summary: 'Sends each update to all neighbours.', source: '…', params: {},
 *       messages: [{ id: 'news', label: 'News', glyph: 'payload' }],
 *       init: () => null,
 *       share(_state, host, _values, agent, slot) {
 *         host.learned(agent, slot, -1);
 *         host.sendAround(agent, -1, 0, slot);
 *       },
 *       receive: (_state, host, _values, to, from, _kind, slot) => host.learned(to, slot, from),
 *     });
 *
 * `protocols/dissemination/flooding.ts` is a complete example. Register a new one in `protocols/index.ts`.
 */
export interface Protocol<P extends Params = Params, S = unknown> extends Module<P, S> {
  /** Spreads the item in a slot of `host.items` from this agent. */
  share?(state: S, host: Host, values: ValuesOf<P>, agent: number, slot: number): void;
  /** Submits a command at this agent for total ordering. */
  agree?(state: S, host: Host, values: ValuesOf<P>, agent: number, command: unknown): void;
  /** For pictures: whom a command needs now. It must not change state. */
  drawnQuorum?(state: S, host: Host, values: ValuesOf<P>): Quorum;
}

/** Returns its argument, inferring the types of the parameters and the state. */
export const defineProtocol = <P extends Params, S>(protocol: Protocol<P, S>): Protocol<P, S> => protocol;

/** What a time or cost per replicated command leaves out. */
export const UNANSWERED_COMMANDS: LeftOut = {
  metric: 'environment.unserved',
  clause: 'of commands get no answer',
};
