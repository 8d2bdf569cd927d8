import type { Pausing } from './pausing.ts';
import type { Host } from './host.ts';
import type { Letter } from './letter.ts';
import type { Module } from './module.ts';
import type { Params, ValuesOf } from './params.ts';
import type { Answer, Task } from './task.ts';

/**
 * What is done against faults. A remedy stands between two others and gets what passes between them: what it does with it happens in the run,
 * with messages, time and tokens of its own, and both what that saved and what it cost are among its metrics. Others never know that it is there.
 *
 * - Between those who talk and the network: `carry` gets what they send; `host.send` and `host.route` go on towards the network, and
 *   `host.deliver` hands a letter to whom it was meant for (`remedies/repeat`). `garbled` gets what has come of its own with flipped bits;
 *   whoever lacks that step hears nothing of it (`remedies/correct`).
 * - Between who sets tasks and who works: `offered` and `answered`, both; `host.offer` goes on to who works, `host.answer` back
 *   (`remedies/hedge.ts`). A task can say who is to stay out of it, and its answer then tells who was right (`remedies/quarantine.ts`).
 * - Between an agent and its work: `execute` gets a try as a function, which it calls as often as it thinks right (`remedies/copies.ts`).
 *   `lasts` says how long a step takes with what is done meanwhile (`remedies/checkpoints.ts`).
 * - Between one who waits and the other: `patience` says how long to wait, and `waited` tells how long it has been (`remedies/patience.ts`).
 *
 * Of several remedies the first in the scenario stands farthest from network and workers. Sends everything twice:
 *
 *     export const twice = defineRemedy({
 *       id: 'twice', label: 'Everything twice', summary: 'Each message is sent two times.', source: '…', params: {},
 *       messages: [{ id: 'copy', label: 'Copy', glyph: 'payload' }],
 *       init: () => null,
 *       carry(_state, host, _values, letter) {
 *         for (let i = 0; i < 2; i++) host.route(letter.from, letter.to, 0, 0, letter, letter.bytes);
 *       },
 *       receive: (_state, host, _values, _to, _from, _kind, _value, letter) => host.deliver(letter as Letter),
 *     });
 *
 * Where a remedy has nothing to do, `warnings` says so and why, before the run. Whatever a step calls on the host may come back to the
 * remedy before it returns: bring the state in order first. Name a new one in `remedies/index.ts`.
 */
export interface Remedy<P extends Params = Params, S = unknown> extends Module<P, S> {
  /** Somebody sends a message. */
  carry?(state: S, host: Host, values: ValuesOf<P>, letter: Letter): void;
  /**
   * A message of the remedy's own has come, and the bits at these places of it have flipped, in no order; the payload is still what was sent,
   * and the remedy goes by the places. Absent: nobody can read it, and it is lost.
   */
  garbled?(
    state: S,
    host: Host,
    values: ValuesOf<P>,
    to: number,
    from: number,
    kind: number,
    payload: unknown,
    flipped: Int32Array,
  ): void | Pausing;
  /** A task has come. */
  offered?(state: S, host: Host, values: ValuesOf<P>, task: Task): void;
  /** A task that was passed on has been answered. */
  answered?(state: S, host: Host, values: ValuesOf<P>, answer: Answer): void;
  /**
   * An agent does a piece of work: `once` does it and answers its result, each time at the price of one try. Equal numbers are the same result,
   * and RIGHT (`contract/work.ts`) the right one, which the remedy may count and not go by. Answers the result that stands.
   */
  execute?(state: S, host: Host, values: ValuesOf<P>, agent: number, once: () => number): number;
  /** As often as `execute` may call `once`: so much is paid for beforehand. Absent: once. */
  timesAtMost?(values: ValuesOf<P>): number;
  /**
   * An agent is at a step of a task from `since` on, which by itself takes so many seconds: how long it takes with what is done meanwhile, or what
   * is left of it. After that comes `execute`, unless the agent falls.
   */
  lasts?(
    state: S,
    host: Host,
    values: ValuesOf<P>,
    agent: number,
    serial: number,
    step: number,
    since: number,
    seconds: number,
  ): number;
  /** How long an agent should wait to hear of another before it gives that up; `seconds`: as long as it would by itself. */
  patience?(state: S, host: Host, values: ValuesOf<P>, agent: number, other: number, seconds: number): number;
  /** An agent has waited so long for another, and heard of it or given it up. */
  waited?(
    state: S,
    host: Host,
    values: ValuesOf<P>,
    agent: number,
    other: number,
    seconds: number,
    hasHeard: boolean,
  ): void;
}

/** Types a remedy by its own parameters and state. */
export const defineRemedy = <P extends Params, S>(remedy: Remedy<P, S>): Remedy<P, S> => remedy;
