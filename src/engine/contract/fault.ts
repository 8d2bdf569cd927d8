import type { Host } from './host.ts';
import type { Module } from './module.ts';
import type { Params, ValuesOf } from './params.ts';

/**
 * Injects failures through the host: `crash`, `restart`, `misbehave`, `garble`, `partition`, `raiseNetwork` and
 * `skew`.
 *
 * Most faults define only the effect on an agent (`defineAgentFault`, as in `faults/slow.ts`) or on the
 * network (`defineNetworkFault`, as in `faults/partition.ts`), and take timing and targets from
 * `faults/schedule`. A fault can also be written in full:
 *
 *     export const blackout = defineFault({
 *       id: 'blackout', label: 'Blackout', summary: 'Everyone crashes after a minute.', source: '…', params: {}, timers: ['out'],
 *       init: () => null,
 *       begin: (_state, host) => host.after(-1, 0, 60),
 *       onTimer(_state, host) {
 *         for (let agent = 0; agent < host.n; agent++) host.crash(agent);
 *       },
 *     });
 *
 * Register a new one in `faults/index.ts`, and state what it needs in `profile.needs`.
 */
export interface Fault<P extends Params = Params, S = unknown> extends Module<P, S> {
  /**
   * Set by faults with the schedule parameters of `faults/schedule`, whose fixed times the timeline then shows.
   * It says how the interval between two occurrences is measured.
   */
  timing?: 'start-to-start' | 'end-to-start';
  /** True while this fault's outage of an agent lasts, so that the end of another one does not restart it. */
  keepsDown?(state: S, agent: number): boolean;
  /** Return true to enable `letsArrive` and `heard`, which slow down delivery. Read once, before the run. */
  heedsMessages?(values: ValuesOf<P>): boolean;
  /** Called before any module's message arrives. Return false to drop it. */
  letsArrive?(state: S, host: Host, values: ValuesOf<P>, from: number, to: number): boolean;
  /** Called when an agent receives a message, over the network or within a team. */
  heard?(state: S, host: Host, values: ValuesOf<P>, agent: number, from: number): void;
}

/** Returns its argument, inferring the types of the parameters and the state. */
export const defineFault = <P extends Params, S>(fault: Fault<P, S>): Fault<P, S> => fault;
