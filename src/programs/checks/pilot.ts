/**
 * A pilot run: one short simulation of a user's program without faults. Before the Check command searches for
 * faults that break the program, it learns from this run how long the timeouts are and which message announces a
 * decision, so that it can time and target its faults.
 */
import type { Resumable } from '../../engine/contract/resumable.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { advanceResumable } from '../../engine/kernel/advanceResumable.ts';
import { messageTypeOf } from '../../engine/kernel/queue/events.ts';
import { World } from '../../engine/kernel/world.ts';
import { assembleParts } from '../../engine/open.ts';
import { completing } from '../../engine/scenario/parse.ts';
import type { ProtocolState } from '../sandbox/module/reports.ts';

export interface Pilot {
  /** The longest delay of the program's timers. */
  timeoutSeconds: number;
  /** The type (see `messageTypeOf`) of the message that made the last agent decide. Null unless all have decided. */
  decisionType: number | null;
}

const PILOT_SECONDS = 10;
/** The run also stops after about this many events per agent. */
const MAX_WORK_PER_AGENT = 500;
/** A program without timers is taken to time out after this many network latencies. */
const TIMEOUT_LATENCIES = 8;

/** The delays of the program's timers so far that are long enough to wait for a message. The list is never empty. */
export function listTimeouts({ timerSeconds }: ProtocolState, latency: number): number[] {
  const delays = [...timerSeconds].filter((seconds) => seconds > latency);
  return delays.length > 0 ? delays : [TIMEOUT_LATENCIES * latency];
}

/** Runs until every agent has decided, or to a limit. It yields to its caller whenever `isLate` returns true. */
export function* runPilot(scenario: Scenario, isLate?: () => boolean): Resumable<Pilot> {
  const completed = yield* completing(scenario);
  const world = new World(yield* assembleParts(completed));
  yield* world.startup.initialization;
  // The program is the protocol, which is the first layer of the simulation.
  const state = world.layers[0].state as ProtocolState;

  let lastArrivedType: number | null = null;
  world.onArrival = ({ meta }) => {
    lastArrivedType = messageTypeOf(meta);
  };
  // An agent's decision is NaN until it decides.
  const haveAllDecided = (): boolean => !state.decisions.some(Number.isNaN);
  yield* advanceResumable(world, PILOT_SECONDS, MAX_WORK_PER_AGENT * world.n, haveAllDecided, isLate);

  return {
    timeoutSeconds: Math.max(...listTimeouts(state, world.transport.meanSeconds)),
    decisionType: haveAllDecided() ? lastArrivedType : null,
  };
}
