import { type History, historyAt } from '../../shared/replicatedLog/history.ts';
import type { ClientRequest, Sessions } from '../../shared/replicatedLog/sessions.ts';

/**
 * Message kinds. Except for requests, a message's numeric value is the id of the sender's last stored write.
 */
export const REQUEST = 0;
export const UPDATE = 1;
export const HEARTBEAT = 2;
export const REPLY = 3;
export const ACK = 4;

export const HEADER_BYTES = 24;

export const HEARTBEAT_TIMER = 0;
export const FAILOVER_TIMER = 1;

/** Stands for the last write of an empty log. It is lower than every id. */
export const NO_WRITE = -1;

/**
 * A write, whose id is its index in `State.history`. Writes form a tree, because two primaries can extend the
 * same write. Immutable.
 */
export interface Write {
  readonly request: ClientRequest;
  /** The id of the preceding write, or `NO_WRITE`. */
  readonly previous: number;
  /** The number of ancestors, which is the write's position in the replica's order. */
  readonly position: number;
}

/** Sent with every message from the primary. Immutable. */
export interface PrimaryStatus {
  readonly view: number;
  readonly lastAcknowledged: number;
}

interface PrimaryState {
  /** By backup: when its last Ack arrived, and the id of the last write that it has stored, or `NO_WRITE`. */
  lastAckAt: Float64Array;
  storedBy: Float64Array;
  /** The `requestKey`s of the writes that have not been acknowledged to their clients. */
  pendingRequests: Set<number>;
}

export interface Replica {
  /** Increases with every failover. The primary of a view is agent view mod n. */
  view: number;
  /** The id of the last write stored here. All its ancestors are stored too. */
  lastStored: number;
  /** The id of the last write known to be acknowledged to its client, and applied here. */
  lastAcknowledged: number;
  sessions: Sessions;
  /** True from a restart until the next message from a primary. */
  isCatchingUp: boolean;
  /** For the picture: when the failover timer was set, and for how many seconds. */
  failoverTimerSetAt: number;
  failoverTimeout: number;
  /** Null on a backup. */
  primary: PrimaryState | null;
}

export interface State {
  replicas: Replica[];
  /** Every write that any primary has accepted. */
  history: History<Write>;
  /** The next sequence number of each agent's default client session. */
  nextSequence: Float64Array;

  // The remaining fields serve the metrics and the picture.

  /** The latest view, and the last acknowledged write that its primary has. */
  latestView: number;
  lastAcknowledged: number;
  /** Writes acknowledged to clients, and those of them that a later primary lacks. */
  acknowledged: number;
  lost: number;
  /** Time without a primary up to the last failover, and the start of the current such period, if any. */
  leaderlessSeconds: number;
  leaderlessSince: number | null;
}

export const createReplica = (): Replica => ({
  view: 0,
  lastStored: NO_WRITE,
  lastAcknowledged: NO_WRITE,
  sessions: new Map(),
  isCatchingUp: false,
  failoverTimerSetAt: 0,
  failoverTimeout: 0,
  primary: null,
});

/** The number of writes in the log that ends at write `last`. */
export function logLength(history: History<Write>, last: number): number {
  const write = historyAt(history, last);
  return write === undefined ? 0 : write.position + 1;
}

export const primaryOf = (view: number, n: number): number => view % n;
