import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { createDisk, type Disk } from '../../shared/replicatedLog/disk.ts';
import { createHistory, type History } from '../../shared/replicatedLog/history.ts';
import type { ClientRequest, Sessions } from '../../shared/replicatedLog/sessions.ts';
import { createTimeline, type Timeline } from '../../shared/replicatedLog/timeline.ts';
import { countAcceptors, type Values } from './params.ts';

export const FOLLOWER = 0;
export const PREPARING = 1;
export const LEADER = 2;

/** Indices into `timers`. The fourth is the shared DISK_TIMER. */
export const ELECTION_TIMER = 0;
export const HEARTBEAT_TIMER = 1;
export const RETRY_TIMER = 2;
export const timers = ['patience', 'heartbeat', 'retry', 'disk'] as const;

/** A ballot is round × n + proposer, so no two agents share one, and a later round outbids an earlier one. */
export const createBallot = (round: number, proposer: number, n: number): number => round * n + proposer;
export const roundOf = (ballot: number, n: number): number => Math.floor(ballot / n);
export const proposerOf = (ballot: number, n: number): number => ballot % n;
/** Lower than every ballot. Its round is -1. */
export const NO_BALLOT = -1;

/** The invariant checks remember at least this many slots before they drop the executed ones. */
export const MIN_PRUNE_THRESHOLD = 1024;

/** The value of a slot (a position in the log): a client command, or a no-op that fills a gap. Immutable. */
export interface Entry extends ClientRequest {
  readonly isNoOp: boolean;
}

/** A value together with the ballot in which it was accepted (van Renesse and Altinbuken's "pvalue"). */
export interface PValue {
  readonly ballot: number;
  readonly entry: Entry;
}

/** One agent's state in all three roles. */
export interface Server {
  // Acceptor (persistent).
  /** The highest ballot promised, or NO_BALLOT. */
  promisedBallot: number;
  /** The latest accepted value of each unexecuted slot. */
  accepted: Map<number, PValue>;

  // Learner (persistent).
  /** The next slot to execute. */
  slotOut: number;
  sessions: Sessions;
  /** Unlike `slotOut`, this excludes no-ops and duplicates. */
  commandsApplied: number;
  /** Changes to the fields above that have not reached stable storage yet. */
  disk: Disk<Undo>;

  // Learner (volatile).
  /** Chosen values that are waiting for an earlier slot. */
  chosen: Map<number, Entry>;
  /** The leader that this agent knows of, or NO_AGENT. */
  leaderId: number;
  /** Requests submitted at this agent and not yet executed here, by `requestKey`. */
  pendingRequests: Map<number, ClientRequest>;

  // Proposer (volatile).
  role: number;
  ballot: number;
  /** Phase 1: the acceptors that have promised. */
  promises: Set<number>;
  /** Phase 1: for each slot, the reported value with the highest ballot. */
  highestAccepted: Map<number, PValue>;
  /** Phase 2: proposals that are not chosen yet, by slot. */
  proposals: Map<number, { entry: Entry; acceptedBy: Set<number> }>;
  /** The next free slot. */
  slotIn: number;
  /** Keys of the requests that are proposed but not yet executed, to avoid proposing them twice. */
  unappliedRequests: Set<number>;
  /** When each agent last replied to this leader. */
  lastReplyAt: Float64Array;
  /** For the picture: when the election timer was last set, and for how long. */
  electionTimerSetAt: number;
  electionTimeout: number;
}

/** Restores the persistent state if a crash interrupts a disk write. */
export interface Undo {
  readonly promisedBallot: number;
  readonly accepted: Map<number, PValue>;
  readonly slotOut: number;
}

/** A ballot's race against its proposer's timer. Times other than `startedAt` are seconds since then. */
export interface Race {
  ballot: number;
  startedAt: number;
  timeout: number;
  /** By sender, the promises of other agents that have arrived, in time or not. */
  promises: Map<number, { sent: number; arrived: number }>;
  /** The promise that completed a majority. */
  reply?: { from: number; arrived: number; isLate: boolean };
}

export interface State {
  servers: Server[];
  /** Agents 0 to acceptors - 1 are acceptors. The rest only learn. */
  acceptors: number;
  /** The value of every executed slot, stored once for all agents. */
  history: History<Entry>;
  /** Commands reported to the host per agent, so that re-executing slots after a crash reports none twice. */
  commandsDelivered: Float64Array;
  /** The next sequence number of each agent's default client session. */
  nextSequence: Float64Array;

  // For metrics, the verdict and the picture.
  ballots: number;
  committed: number;
  latencySum: number;
  /** When a leader was last in contact with a majority. */
  lastQuorumAt: number;
  timeline: Timeline;
  /** The latest ballots, and the last one that won or whose promises came too late. Studies record neither. */
  races: Race[];
  decidedRace: Race | null;

  // For the invariant checks.
  /** Who accepted what in each ballot, by slot. */
  acceptances: Map<number, { ballot: number; entry: Entry; voters: number[] }[]>;
  /** The values that a majority has accepted, whether or not any agent knows it. */
  chosenValues: Map<number, Entry>;
  /** The size at which slots that every agent has executed are removed from these maps. */
  pruneThreshold: number;
  /** The highest sequence number that each client has submitted. */
  highestSubmitted: Map<number, number>;
}

export const createServer = (): Server => ({
  promisedBallot: NO_BALLOT,
  accepted: new Map(),
  slotOut: 0,
  sessions: new Map(),
  commandsApplied: 0,
  ...createVolatileState(),
});

/** The fields that a crash resets. */
export const createVolatileState = () => ({
  disk: createDisk<Undo>(),
  chosen: new Map<number, Entry>(),
  role: FOLLOWER,
  ballot: NO_BALLOT,
  promises: new Set<number>(),
  highestAccepted: new Map<number, PValue>(),
  proposals: new Map<number, { entry: Entry; acceptedBy: Set<number> }>(),
  slotIn: 0,
  unappliedRequests: new Set<number>(),
  lastReplyAt: new Float64Array(0),
  electionTimerSetAt: 0,
  electionTimeout: 0,
  leaderId: NO_AGENT,
  pendingRequests: new Map<number, ClientRequest>(),
});

export function createState(host: Host, values: Values): State {
  return {
    servers: Array.from({ length: host.n }, createServer),
    acceptors: countAcceptors(values, host.n),
    history: createHistory(),
    commandsDelivered: new Float64Array(host.n),
    nextSequence: new Float64Array(host.n),
    ballots: 0,
    committed: 0,
    latencySum: 0,
    lastQuorumAt: 0,
    timeline: createTimeline(host),
    races: [],
    decidedRace: null,
    acceptances: new Map(),
    chosenValues: new Map(),
    pruneThreshold: MIN_PRUNE_THRESHOLD,
    highestSubmitted: new Map(),
  };
}
