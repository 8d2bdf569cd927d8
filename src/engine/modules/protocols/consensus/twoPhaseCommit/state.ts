import type { Host } from '../../../../contract/host.ts';
import { createHistory, type History } from '../../shared/replicatedLog/history.ts';
import type { ClientRequest, Sessions } from '../../shared/replicatedLog/sessions.ts';
import { createTimeline, type Timeline } from '../../shared/replicatedLog/timeline.ts';
import type { Values } from './params.ts';

/** The coordinator is also a participant. */
export const COORDINATOR = 0;

export const nameAgent = (agent: number): string =>
  agent === COORDINATOR ? 'Coordinator' : `Participant ${agent}`;

/** Indices into `timers`. */
export const COORDINATOR_TIMER = 0;
export const IN_DOUBT_TIMER = 1;
export const RETRY_TIMER = 2;
export const DEADLINE_TIMER = 3;
export const RESTORE_TIMER = 4;
export const timers = ['votes', 'doubt', 'retry', 'deadline', 'restore'] as const;

/** A transaction for which the coordinator is collecting votes. */
export interface Transaction {
  request: ClientRequest;
  /** The participants that have voted to commit. */
  prepared: Set<number>;
  startedAt: number;
}

/** The `commitIndex` of an abort. */
export const ABORTED = -1;

/** The coordinator's decision. Immutable. */
export interface Decision {
  /** The position in the order of commits, or ABORTED. */
  readonly commitIndex: number;
  readonly request: ClientRequest;
}

/**
 * A participant (Gray and Lamport's resource manager). All fields except `pendingRequests` survive a crash.
 */
export interface Participant {
  /** Transactions that are in doubt: prepared, with no known decision. */
  prepared: Map<number, ClientRequest>;
  /** When it voted on each of them. Only the metrics read this. */
  preparedAt: Map<number, number>;
  /** Recently committed or aborted transactions, so that late duplicate messages are ignored. */
  finished: Set<number>;
  /** Commits that are waiting for an earlier one, by commit index. */
  outOfOrderCommits: Map<number, ClientRequest>;
  /** The number of commits applied, which is also the next commit index to apply. */
  applied: number;
  /** The client requests that it has applied, by which it recognizes one that committed twice. */
  sessions: Sessions;
  /** For display: the commands that it has committed, without duplicates, and the aborts that it was told of. */
  distinctCommands: number;
  aborted: number;
  /** For display: the seconds from its vote to the latest decision that reached it. */
  latestDoubt: number;
  /** Whether the latest decision that it applied was an abort. */
  hasJustAborted: boolean;
  /** True from the loss of its disk until it has replayed the archive. */
  needsRestore: boolean;
  /** Requests submitted at this agent and not yet applied here. */
  pendingRequests: Map<number, ClientRequest>;
}

export type Outcome = 'commit' | 'abort';

export interface State {
  participants: Participant[];
  /** Coordinator, volatile: undecided transactions, and the keys of their requests. */
  active: Map<number, Transaction>;
  activeRequests: Set<number>;
  /**
   * Coordinator, persistent: commits that are not fully acknowledged, and who has yet to acknowledge each.
   */
  commitLog: Map<number, Decision>;
  unacknowledged: Map<number, Set<number>>;
  nextTransaction: number;
  /** The committed requests in order. It outlasts any disk, and is read only to restore one. */
  archive: History<ClientRequest>;
  /** The next sequence number of each agent's default client session. */
  nextSequence: Float64Array;

  // For the metrics and the picture.
  /** The transactions that at least one participant has applied. */
  committedAnywhere: number;
  aborted: number;
  latencySum: number;
  /** The longest time in doubt among the transactions whose decision has arrived. */
  longestDoubt: number;
  timeline: Timeline;
  /** For the invariant checks: the votes cast, and each transaction's first outcome. */
  abortVotes: Map<number, Set<number>>;
  commitVotes: Map<number, Set<number>>;
  outcomes: Map<number, Outcome>;
}

/** The context that every handler receives. */
export interface TwoPhase {
  readonly state: State;
  readonly host: Host;
  readonly values: Values;
  readonly rules: Rules;
}

/** The conditions that atomicity depends on. A mutation test can break one at a time. */
export interface Rules {
  /** The coordinator commits only if every participant is prepared. */
  mayCommit(prepared: number, participants: number): boolean;
  /** A prepared participant waits for the decision and may not abort on its own. */
  waitsInDoubt(): boolean;
  /** The coordinator’s decisions survive its crash. */
  remembersDecisions(): boolean;
}

export const standardRules: Rules = {
  mayCommit: (prepared, participants) => prepared === participants,
  waitsInDoubt: () => true,
  remembersDecisions: () => true,
};

export const createParticipant = (): Participant => ({
  prepared: new Map(),
  preparedAt: new Map(),
  finished: new Set(),
  outOfOrderCommits: new Map(),
  applied: 0,
  sessions: new Map(),
  distinctCommands: 0,
  aborted: 0,
  latestDoubt: 0,
  hasJustAborted: false,
  needsRestore: false,
  pendingRequests: new Map(),
});

export const createState = (host: Host): State => ({
  participants: Array.from({ length: host.n }, createParticipant),
  active: new Map(),
  activeRequests: new Set(),
  commitLog: new Map(),
  unacknowledged: new Map(),
  nextTransaction: 0,
  archive: createHistory(),
  nextSequence: new Float64Array(host.n),
  committedAnywhere: 0,
  aborted: 0,
  latencySum: 0,
  longestDoubt: 0,
  timeline: createTimeline(host),
  abortVotes: new Map(),
  commitVotes: new Map(),
  outcomes: new Map(),
});
