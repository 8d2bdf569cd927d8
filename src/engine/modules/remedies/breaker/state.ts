import { createTimeQueue, type TimeQueue } from '../../../math/timeQueue.ts';
import type { RttEstimate } from '../shared/roundTrip.ts';
import type { Circuit } from './circuit.ts';

/** The breaker and bulkhead of one directed link. */
export interface Link {
  circuit: Circuit;
  rtt: RttEstimate;
  /** The number of unacknowledged messages. */
  inFlight: number;
}

/** The breaker and bulkhead of one service, shared by all its callers. */
export interface Service {
  name: string;
  circuit: Circuit;
  /** The number of calls that have not ended. */
  inFlight: number;
}

export interface State {
  /** By from × n + to. */
  links: Map<number, Link>;
  /** Unacknowledged messages by serial number. `sentAt` is when one left its sender's network queue. */
  unacked: Map<number, { key: number; startedAt: number; sentAt: number }>;
  ackTimers: TimeQueue;
  /** Empty unless the architecture makes service calls. */
  services: Map<number, Service>;
  /** Calls that have not ended, by id. A slow one has already counted as a failure. */
  calls: Map<number, { service: number; startedAt: number; isCounted: boolean }>;
  slowCallTimers: TimeQueue;
  /** Messages or calls that were allowed and blocked, and the number of times that a breaker opened. */
  allowed: number;
  blocked: number;
  opened: number;
}

export const createState = (): State => ({
  links: new Map(),
  unacked: new Map(),
  ackTimers: createTimeQueue(),
  services: new Map(),
  calls: new Map(),
  slowCallTimers: createTimeQueue(),
  allowed: 0,
  blocked: 0,
  opened: 0,
});
