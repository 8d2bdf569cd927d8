import type { Resumable } from '../contract/resumable.ts';
import type { Command } from '../contract/command.ts';
import type { Note, Verdict } from '../contract/frame.ts';
import type { Scenario } from '../contract/scenario.ts';
import type { Traits } from '../contract/traits.ts';
import type { Value } from '../contract/params.ts';
import type { WorkLog } from '../contract/work.ts';
import type { Digest } from './recording/digest.ts';
import type { CoreState } from './coreState.ts';
import type { EventTimes } from './recording/eventTimes.ts';
import type { HookIndex } from './host/hookIndex.ts';
import type { ItemTable } from './host/itemTable.ts';
import type { Layer } from './host/layer.ts';
import type { Message } from './transport/message.ts';
import type { Noise } from './transport/noise.ts';
import type { Transport } from './transport/transport.ts';

/** Events that the kernel itself reports to a recorder. */
export interface KernelLog {
  /** If false, `heard` need not be called. */
  readonly keepsAgentHistory: boolean;
  /** A message is about to be delivered. */
  arrived(to: number, serial: number): void;
  heard(agent: number, item: number, from: number): void;
  aliveChanged(agent: number, up: boolean): void;
  committed(agent: number, place: number, command: unknown): void;
  byzantineChanged(agent: number, behaviour: number): void;
}

export interface WorldOptions {
  /** Schedule metric sample events, which call `onSample`. */
  samples?: boolean;
  /** Hash every event into `digest`. */
  digest?: boolean;
  /** Check invariants after every event. On by default. */
  checks?: boolean;
  /** The work that a single event may cause before it throws a RangeError. Unlimited by default. */
  maxWorkPerEvent?: number;
  /** The log of a recorded run. */
  log?: (Required<WorkLog> & KernelLog) | null;
}

/** The interface through which kernel components use `World`. It avoids import cycles. */
export interface WorldContext extends CoreState {
  readonly scenario: Scenario;
  readonly options: Required<WorldOptions>;
  readonly layers: readonly Layer[];
  readonly layersByHook: HookIndex;
  /** Sends messages and counts them. */
  readonly transport: Transport;
  readonly digest: Digest;
  /** Bit errors in messages. */
  readonly noise: Noise;
  /** The updates being spread. */
  readonly items: ItemTable;
  readonly traits: Traits;
  /** By agent: the factor on the length of its timers. */
  readonly skew: Float64Array;
  /** Called for one in every `arrivalSampling` messages when it arrives or is lost. */
  readonly onArrival: ((message: Message, lost: boolean) => void) | null;
  readonly arrivalSampling: number;
  /** Gets the rest of a hook that has yielded. It must be finished before the next event. */
  readonly onPause: (rest: Resumable) => void;
  readonly verdict: Verdict | null;
  readonly eventTimes: EventTimes | null;
  /** The number of events handled so far. */
  events: number;
  /** When the message that is being delivered was sent. */
  sentAt: number;
  /** The number of messages that carried no new information. */
  redundant: number;
  /** The applied commands whose effect has not ended, in order. */
  lasting: readonly Command[];
  layer(path: string): Layer | undefined;
  set(path: string, value: Value): void;
  skipAhead(delaySeconds: number): boolean;
  crash(agent: number): void;
  restart(agent: number, wiped?: boolean): void;
  /** Whether a command's crash or a fault's outage of the agent is under way. */
  isKeptDown(agent: number): boolean;
  note(kind: string, text: string, agent?: number, tone?: Note['tone'], period?: string): void;
  violate(invariant: string, text: string): void;
  /** Counts an event and adds it to the digest, if enabled. */
  count(event: Message): void;
}
