import type { Violation } from '../../../../contract/frame.ts';
import type { Host } from '../../../../contract/host.ts';
import { createHistory, type History } from '../../shared/replicatedLog/history.ts';
import type { Sessions } from '../../shared/replicatedLog/sessions.ts';
import { createAgentSet } from '../shared/agentSet.ts';
import { type Clients, createClients } from '../shared/clients.ts';
import type { Executed } from '../shared/executed.ts';
import { NULL_BATCH, type Request } from '../shared/requests.ts';
import type { Signatures } from '../shared/signatures.ts';
import { type Block, messages, PREPARE_PHASE, type QuorumCertificate } from './messages.ts';

/** Indices into `timers`. */
export const VIEW_TIMER = 0;
export const CLIENT_TIMER = 1;
export const RESEND_TIMER = 2;
export const timers = ['view', 'retry', 'resend'] as const;

/** The signatures of at least this many views are kept before old ones are pruned. */
export const MIN_PRUNE_THRESHOLD = 256;

/** The `to` of a multicast. */
export const ALL_REPLICAS = -1;

/** The id of the genesis block, which never has to be committed. */
export const NO_PENDING_COMMIT = 0;

/** A message that is kept for retransmission. */
export interface SentMessage {
  view: number;
  /** A replica, or ALL_REPLICAS. */
  to: number;
  kind: number;
  payload: unknown;
  bytes: number;
}

/** Replica state. Everything except timers is persisted before a message is sent. */
export interface Replica {
  view: number;
  /** Indexed by phase. */
  lastVotedView: Float64Array;
  /** The highest quorum certificate (QC): the basic protocol's prepareQC, or the chained one's genericQC. */
  highQC: QuorumCertificate;
  lockedQC: QuorumCertificate;
  /** Basic protocol only: the latest commitQC. */
  commitQC: QuorumCertificate | null;
  /** Blocks by id. Those well below `lastExecuted` are pruned. */
  blocks: Map<number, Block>;
  lastExecuted: Block;
  /** The number of commands executed. */
  commandCount: number;
  sessions: Sessions;
  /** Requests received but not yet executed, in order of arrival. */
  pendingRequests: Map<number, Request>;
  /** Leader: the votes received, by phase, view and block. */
  tallies: { phase: number; view: number; block: number; signers: Uint32Array; count: number }[];
  /** Leader: the senders of new-view messages for each view, and the highest QC among them. */
  newViews: { view: number; senders: Uint32Array; count: number; justify: QuorumCertificate }[];
  lastProposedView: number;
  /** The highest view that each replica has asked to move to. */
  wishes: Float64Array;
  /** Increases with each view timeout and decreases with each commit. */
  backoffExponent: number;
  isTimerRunning: boolean;
  /** The last message to a leader and the last multicast. */
  lastSent: SentMessage[];
  lastSentAt: number;
  /** A proposal that cannot be evaluated yet, because it is for a later view or its parent is missing. */
  deferredProposal: Block | null;
  /** The id of a block that will be committed once its ancestors arrive, or NO_PENDING_COMMIT. */
  pendingCommit: number;
  /** Equivocating leader: its two blocks, and which half of the replicas received which. */
  equivocation: { view: number; blocks: number[]; side: Uint8Array } | null;
}

/** A block as the first honest replica executed it. */
interface ExecutedBlock extends Executed {
  readonly block: Block;
}

export interface State {
  replicas: Replica[];
  clients: Clients;
  /** Indexed by height - 1. */
  history: History<ExecutedBlock>;
  /** Signatures by view. */
  signatures: Signatures;
  /** The size at which old signatures are pruned. */
  pruneThreshold: number;
  /** Message counts by kind. */
  sent: Float64Array;
  /** View timeouts at honest replicas. */
  timeouts: number;
  highestView: number;
  /** Distinct QCs that honest replicas have accepted. */
  certificates: number;
  lastProgressAt: number;
  /** The number of fake batches created, which makes each one unique. */
  fakeCount: number;
  /** For the invariant checks: the block certified in each view and phase, and the requests executed. */
  certifiedBlocks: Map<number, number>;
  executedRequests: Sessions;
  violation: Violation | null;
}

export const GENESIS_QC: QuorumCertificate = Object.freeze({
  phase: PREPARE_PHASE,
  view: 0,
  block: 0,
  signers: createAgentSet(0),
});

export const GENESIS: Block = Object.freeze({
  id: 0,
  parent: -1,
  height: 0,
  view: 0,
  batch: NULL_BATCH,
  justify: GENESIS_QC,
});

/** Phases are numbered 1 to 3, so a table by phase has four entries. */
const PHASE_RANGE = 4;

/** The key of a view and phase in `certifiedBlocks`. */
export const certificateKey = (view: number, phase: number): number => view * PHASE_RANGE + phase;

export function createReplica(n: number): Replica {
  return {
    view: 1,
    lastVotedView: new Float64Array(PHASE_RANGE),
    highQC: GENESIS_QC,
    lockedQC: GENESIS_QC,
    commitQC: null,
    blocks: new Map([[0, GENESIS]]),
    lastExecuted: GENESIS,
    commandCount: 0,
    sessions: new Map(),
    pendingRequests: new Map(),
    tallies: [],
    newViews: [],
    lastProposedView: 0,
    wishes: new Float64Array(n),
    backoffExponent: 0,
    isTimerRunning: false,
    lastSent: [],
    lastSentAt: 0,
    deferredProposal: null,
    pendingCommit: NO_PENDING_COMMIT,
    equivocation: null,
  };
}

export const createState = ({ n }: Host): State => ({
  replicas: Array.from({ length: n }, () => createReplica(n)),
  clients: createClients(n),
  history: createHistory(),
  signatures: new Map(),
  pruneThreshold: MIN_PRUNE_THRESHOLD,
  sent: new Float64Array(messages.length),
  timeouts: 0,
  highestView: 1,
  certificates: 0,
  lastProgressAt: 0,
  fakeCount: 0,
  certifiedBlocks: new Map(),
  executedRequests: new Map(),
  violation: null,
});
