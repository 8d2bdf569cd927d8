import type { Violation } from '../../../../contract/frame.ts';
import type { Host } from '../../../../contract/host.ts';
import { createHistory, type History } from '../../shared/replicatedLog/history.ts';
import type { Sessions } from '../../shared/replicatedLog/sessions.ts';
import { createAgentSet } from '../shared/agentSet.ts';
import { type Clients, createClients } from '../shared/clients.ts';
import type { Executed } from '../shared/executed.ts';
import type { Batch, Request } from '../shared/requests.ts';
import type { Signatures } from '../shared/signatures.ts';
import {
  type Certificate,
  messages,
  type NewView,
  type PrePrepare,
  type StableCheckpoint,
  type ViewChange,
} from './messages.ts';

/** Indices into `timers`. */
export const VIEW_CHANGE_TIMER = 0;
export const CLIENT_TIMER = 1;
export const STATUS_TIMER = 2;
export const timers = ['patience', 'retry', 'status'] as const;

/** The prepares and commits received for one view, sequence number and digest. */
export interface VoteTally {
  view: number;
  digest: number;
  /** The primary's pre-prepare counts as its prepare. */
  prepares: Uint32Array;
  prepareCount: number;
  commits: Uint32Array;
  commitCount: number;
}

/** The log entry for one sequence number between the watermarks. */
export interface LogEntry {
  sequence: number;
  /** The view of the accepted pre-prepare, or -1. */
  view: number;
  batch: Batch | null;
  /** For display only: the first pre-prepare accepted, which a view change may replace. */
  firstProposal: { view: number; digest: number } | null;
  tallies: VoteTally[];
  /** Whether the entry is prepared in `view`. */
  prepared: boolean;
  /** The latest prepared certificate, from this view or an earlier one. */
  preparedCertificate: Certificate | null;
  /** Byzantine replicas keep their first certificate, to present it when it is out of date. */
  firstCertificate: Certificate | null;
  /** Set once the entry is committed. */
  commitCertificate: Certificate | null;
  /** A pre-prepare for a view that this replica has not entered yet. */
  earlyPrePrepare: PrePrepare | null;
}

/** Replica state. Everything except timers is persisted before a message is sent. */
export interface Replica {
  view: number;
  /** False between sending a view-change and accepting the new-view. */
  active: boolean;
  /** Primary only: the highest sequence number assigned. */
  lastAssigned: number;
  /** Its sequence number is the low watermark h. */
  stableCheckpoint: StableCheckpoint;
  /** A stable checkpoint beyond `lastExecuted`, whose state must be fetched. */
  checkpointToFetch: StableCheckpoint | null;
  lastExecuted: number;
  stateDigest: number;
  /** The number of commands executed. */
  commandCount: number;
  log: Map<number, LogEntry>;
  sessions: Sessions;
  /** Requests received but not yet executed, in order of arrival. */
  pendingRequests: Map<number, Request>;
  /** Primary only: requests without a sequence number. */
  queue: Request[];
  /**
   * What the view-change timer is waiting for: a request's key or, between views, the view. Null if it is
   * stopped.
   */
  timerKey: number | null;
  /** The number of view changes since the last execution. */
  backoffExponent: number;
  /** Checkpoint messages received beyond the stable checkpoint. */
  checkpoints: { sequence: number; digest: number; signers: Uint32Array; count: number }[];
  /** The latest view-change message from each replica. */
  viewChanges: (ViewChange | null)[];
  newView: NewView | null;
  /** Whether the status timer is running. */
  statusArmed: boolean;
  /** Set by a message above the high watermark, which suggests that this replica is behind. */
  sawHigherSequence: boolean;
  /** The replica's progress when the status timer was started. */
  lastStatusCheck: { view: number; lastExecuted: number; active: boolean };
}

/** A batch as the first honest replica executed it. */
export interface ExecutedBatch extends Executed {
  readonly batch: Batch;
  /** The digest of the state after the batch. */
  readonly stateDigest: number;
}

export interface State {
  replicas: Replica[];
  clients: Clients;
  history: History<ExecutedBatch>;
  /** Prepare, commit and checkpoint signatures, by sequence number. */
  signatures: Signatures;
  /** The view-change messages that replicas really sent, by `viewChangeKey`. Any other is a forgery. */
  signedViewChanges: Map<number, ViewChange>;
  /** Message counts by kind. */
  sent: Float64Array;
  /** How many times an honest replica has entered a new view. */
  viewChanges: number;
  highestView: number;
  /** When an honest replica last executed something new. */
  lastProgressAt: number;
  /** When a view change was last added to the event log, which limits how often that happens. */
  lastNoteAt: number;
  /** The number of fake batches and digests created, which makes each one unique. */
  fakeCount: number;
  /** The most recent fake digests, kept so that forged messages can be drawn differently. */
  fakeDigests: number[];
  /**
   * For the invariant checks: digests by sequence number (and view, for prepares), and the requests executed.
   */
  preparedDigests: Map<number, Map<number, number>>;
  committedDigests: Map<number, number>;
  executedRequests: Sessions;
  /** The first violation, which the `check` hook reports after the event. */
  violation: Violation | null;
}

export function createReplica(n: number): Replica {
  return {
    view: 0,
    active: true,
    lastAssigned: 0,
    stableCheckpoint: Object.freeze({ sequence: 0, digest: 0, signers: createAgentSet(n) }),
    checkpointToFetch: null,
    lastExecuted: 0,
    stateDigest: 0,
    commandCount: 0,
    log: new Map(),
    sessions: new Map(),
    pendingRequests: new Map(),
    queue: [],
    timerKey: null,
    backoffExponent: 0,
    checkpoints: [],
    viewChanges: new Array<ViewChange | null>(n).fill(null),
    newView: null,
    statusArmed: false,
    sawHigherSequence: false,
    lastStatusCheck: { view: 0, lastExecuted: 0, active: true },
  };
}

export const createState = ({ n }: Host): State => ({
  replicas: Array.from({ length: n }, () => createReplica(n)),
  clients: createClients(n),
  history: createHistory(),
  signatures: new Map(),
  signedViewChanges: new Map(),
  sent: new Float64Array(messages.length),
  viewChanges: 0,
  highestView: 0,
  lastProgressAt: 0,
  lastNoteAt: -Infinity,
  fakeCount: 0,
  fakeDigests: [],
  preparedDigests: new Map(),
  committedDigests: new Map(),
  executedRequests: new Map(),
  violation: null,
});

/** Keys increase with the view. */
export const viewChangeKey = (n: number, view: number, agent: number): number => view * n + agent;

export const primaryOfView = (n: number, view: number): number => view % n;

export const isPrimary = (n: number, agent: number, { view, active }: Replica): boolean =>
  active && primaryOfView(n, view) === agent;

/** The votes that match the batch that the replica has accepted for a sequence number. */
export function acceptedTally({ log }: Replica, sequence: number): VoteTally | undefined {
  const entry = log.get(sequence);
  return entry?.tallies.find(({ view, digest }) => view === entry.view && digest === entry.batch?.digest);
}
