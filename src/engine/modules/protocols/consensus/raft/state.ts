import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { createDisk, type Disk } from '../../shared/replicatedLog/disk.ts';
import { appendToHistory, createHistory, type History } from '../../shared/replicatedLog/history.ts';
import type { ClientRequest, Sessions } from '../../shared/replicatedLog/sessions.ts';
import { type Configuration, createLog, type Entry, type Log } from './log.ts';
import { targetVoterCount, type Values } from './params.ts';

export const FOLLOWER = 0;
export const PRE_CANDIDATE = 1;
export const CANDIDATE = 2;
export const LEADER = 3;

/** Indices into `timers`. The fourth is the shared DISK_TIMER. */
export const ELECTION_TIMER = 0;
export const HEARTBEAT_TIMER = 1;
export const RETRY_TIMER = 2;
export const timers = ['election', 'heartbeat', 'retry', 'disk'] as const;

/** The invariant checks remember at least this many entries before they drop the compacted ones. */
export const MIN_PRUNE_THRESHOLD = 8192;

/** The "State" box of Figure 2, with the additions that the dissertation describes. */
export interface Server {
  // Persistent state on all servers.
  currentTerm: number;
  /** The candidate that received this server's vote in the current term, or NO_AGENT. */
  votedFor: number;
  log: Log;
  /** The state machine as of log entry `index`. */
  snapshot: { index: number; commandsApplied: number; sessions: Sessions };
  /** Changes to the fields above that have not reached stable storage yet. */
  disk: Disk<Undo>;

  // Volatile state on all servers.
  role: number;
  commitIndex: number;
  lastApplied: number;
  /** The leader that this server knows of, or NO_AGENT. */
  leaderId: number;
  /** When it last heard from a current leader, or -Infinity. */
  leaderContactAt: number;
  votesGranted: Set<number>;
  /** When the election timer was last reset, and to how many seconds. Only the views read these. */
  electionTimerSetAt: number;
  electionTimeout: number;
  /** Unlike `lastApplied`, this excludes no-ops, configuration entries and duplicates. */
  commandsApplied: number;
  sessions: Sessions;
  /** Requests submitted at this server and not yet applied here, by `requestKey`. */
  pendingRequests: Map<number, ClientRequest>;

  // Volatile state on leaders, reinitialized after election. The arrays are indexed by server.
  nextIndex: Float64Array;
  matchIndex: Float64Array;
  /** The last index of the unacknowledged AppendEntries or snapshot, or 0 if there is none. */
  inFlightIndex: Float64Array;
  /** Heartbeats sent while waiting for that acknowledgement. */
  heartbeatsSinceSend: Uint8Array;
  /** 1 if the server forwarded a command and does not know yet that it is committed. */
  needsCommitNotice: Uint8Array;
  lastReplyAt: Float64Array;
  /** Keys of the requests that are in the log but not yet applied, to avoid appending them twice. */
  unappliedRequests: Set<number>;
}

/** Restores the persistent state if a crash interrupts a disk write. */
export interface Undo {
  readonly currentTerm: number;
  readonly votedFor: number;
  /** The write left the log unchanged up to this index. */
  readonly keptIndex: number;
  /** The entries that followed `keptIndex` before the write. */
  readonly removedEntries: readonly Entry[];
  /** Set if the write installed a leader's snapshot. */
  readonly beforeSnapshot: Pick<Server, 'log' | 'snapshot'> | null;
}

/** A server's state at its last invariant check. */
interface Observation {
  role: number;
  term: number;
  lastLogIndex: number;
  lastEntry: Entry | null;
  commitIndex: number;
  lastApplied: number;
}

/** For the picture (overwrites.ts): an entry that followers have replaced. */
interface Overwrite {
  index: number;
  oldTerm: number;
  newTerm: number;
  /** The number of servers that stored it before the first replaced it. */
  copies: number;
  /** The servers that have replaced it. */
  servers: number[];
}

export interface State {
  servers: Server[];
  /** Every committed entry, at position index - 1. Snapshots refer to this instead of holding a copy. */
  history: History<Entry>;
  /**
   * Commands reported to the host per agent, so that replaying the log after a restart reports none twice.
   */
  commandsDelivered: Float64Array;
  /** The next sequence number of each agent's default client session. */
  nextSequence: Float64Array;

  // For metrics and the verdict.
  elections: number;
  committed: number;
  latencySum: number;
  /** Entries that a majority stored and that were then overwritten. */
  majorityOverwrites: number;
  lastOverwrite: Overwrite | null;
  /** The running leader with the highest term, or -1. */
  currentLeader: number;
  leaderlessSince: number;
  /** Total length of the leaderless periods that have ended. */
  leaderlessSeconds: number;
  /** When a leader was last in contact with a majority. */
  lastQuorumAt: number;

  // For the invariant checks.
  /** Entries from index `from` onwards were committed in `term`. In ascending order. */
  commitTerms: { from: number; term: number }[];
  /** Servers that changed since the last check. */
  touched: number[];
  isTouched: Uint8Array;
  observed: Observation[];
  leaderByTerm: Map<number, number>;
  entryByIndexAndTerm: Map<number, { readonly entry: Entry; readonly prevLogTerm: number }>;
  /** The size at which compacted entries are removed from `entryByIndexAndTerm`. */
  pruneThreshold: number;
}

/** A configuration in which agents 0 to count - 1 vote. */
export function createConfiguration(count: number): Configuration {
  const voters = Array.from({ length: count }, (_, agent) => agent);
  return Object.freeze({ voters: Object.freeze(voters), newVoters: Object.freeze([]) });
}

export function createServer(configuration: Configuration): Server {
  return {
    role: FOLLOWER,
    currentTerm: 0,
    votedFor: NO_AGENT,
    log: createLog(configuration),
    disk: createDisk(),
    snapshot: { index: 0, commandsApplied: 0, sessions: new Map() },
    leaderId: NO_AGENT,
    leaderContactAt: -Infinity,
    votesGranted: new Set(),
    electionTimerSetAt: 0,
    electionTimeout: 0,
    commitIndex: 0,
    lastApplied: 0,
    commandsApplied: 0,
    sessions: new Map(),
    nextIndex: new Float64Array(0),
    matchIndex: new Float64Array(0),
    inFlightIndex: new Float64Array(0),
    heartbeatsSinceSend: new Uint8Array(0),
    needsCommitNotice: new Uint8Array(0),
    lastReplyAt: new Float64Array(0),
    unappliedRequests: new Set(),
    pendingRequests: new Map(),
  };
}

export function createState(host: Host, values: Values): State {
  const configuration = createConfiguration(targetVoterCount(host.n, values));
  const servers: Server[] = [];
  const observed: Observation[] = [];
  for (let agent = 0; agent < host.n; agent++) {
    servers.push(createServer(configuration));
    observed.push({
      role: FOLLOWER,
      term: 0,
      lastLogIndex: 0,
      lastEntry: null,
      commitIndex: 0,
      lastApplied: 0,
    });
  }
  return {
    servers,
    history: createHistory(),
    commitTerms: [],
    commandsDelivered: new Float64Array(host.n),
    nextSequence: new Float64Array(host.n),
    elections: 0,
    committed: 0,
    latencySum: 0,
    majorityOverwrites: 0,
    lastOverwrite: null,
    currentLeader: -1,
    leaderlessSince: 0,
    leaderlessSeconds: 0,
    lastQuorumAt: 0,

    touched: [],
    isTouched: new Uint8Array(host.n),
    observed,
    leaderByTerm: new Map(),
    entryByIndexAndTerm: new Map(),
    pruneThreshold: MIN_PRUNE_THRESHOLD,
  };
}

/** Adds a newly committed entry to the shared history. */
export function recordCommitted({ history, commitTerms }: State, entry: Entry, term: number): void {
  appendToHistory(history, entry);
  if (commitTerms.length === 0 || commitTerms[commitTerms.length - 1].term < term)
    commitTerms.push({ from: history.length, term });
}

/** Queues a server for the invariant check that follows the current event. */
export function markForCheck(state: State, agent: number): void {
  if (state.isTouched[agent]) return;
  state.isTouched[agent] = 1;
  state.touched.push(agent);
}
