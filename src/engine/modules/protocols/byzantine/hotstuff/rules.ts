// The context of HotStuff's handlers, and the conditions that its safety depends on. A quorum certificate (QC) proves
// that a quorum voted for a block, and a block's `justify` is the QC that it carries. Algorithm numbers refer to the
// paper that index.ts cites.

import type { Host } from '../../../../contract/host.ts';
import { markApplied, type Sessions } from '../../shared/replicatedLog/sessions.ts';
import { countAgents, hasAgent } from '../shared/agentSet.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import type { Request } from '../shared/requests.ts';
import { verifySignatures } from '../shared/signatures.ts';
import { type Block, COMMIT_PHASE, type QuorumCertificate, type Vote, voteStatement } from './messages.ts';
import type { Values } from './params.ts';
import { GENESIS, type Replica, type State } from './state.ts';
import { extendsFrom } from './tree.ts';

/** The context that every handler receives. */
export interface HotStuff {
  readonly state: State;
  readonly host: Host;
  readonly values: Values;
  readonly rules: Rules;
  readonly callbacks: Callbacks;
  readonly chained: boolean;
  readonly n: number;
  /** The number of Byzantine faults tolerated. */
  readonly f: number;
  readonly quorum: number;
}

/** Lets lower-level files call back into the pacemaker and the vote handler without an import cycle. */
export interface Callbacks {
  enterView(hotstuff: HotStuff, agent: number, view: number, options?: { notifyLeader: boolean }): void;
  handleVote(hotstuff: HotStuff, agent: number, from: number, vote: Vote): void;
}

/**
 * The conditions that HotStuff's safety depends on. Handlers call them through `hotstuff.rules`, so that a
 * mutation test can break one at a time.
 */
export interface Rules {
  /** The number of votes in a QC: n - f when n = 3f + 1. */
  quorum(n: number): number;
  /** A request must carry its client's signature. */
  authentic(request: Request): boolean;
  /** Each replica's vote counts once. */
  isNewVote(voters: Uint32Array, from: number): boolean;
  /** A QC has valid signatures from a quorum. */
  isValidQC(hotstuff: HotStuff, qc: QuorumCertificate): boolean;
  /** The proposal extends the block that its QC certifies (Algorithm 2, line 8). */
  extendsJustify(block: Block): boolean;
  /** The block extends the locked block, or its QC is from a higher view than the lock (Algorithm 1). */
  safeNode(replica: Replica, block: Block): boolean;
  /** A replica votes once per view and phase. */
  mayVote(replica: Replica, phase: number, view: number): boolean;
  /** The lock moves only to a QC from a higher view. */
  updateLock(replica: Replica, qc: QuorumCertificate): void;
  /** Basic: only a commitQC decides (Algorithm 2, line 32). */
  isDecidingPhase(phase: number): boolean;
  /** Chained: the three blocks are direct descendants from consecutive views (Algorithm 3). */
  isThreeChain(oldest: Block, child: Block, grandchild: Block): boolean;
  /** Chained: a three-chain commits its oldest block. */
  blockToCommit(oldest: Block, child: Block): Block;
  /** Marks a request as executed. Returns false for a duplicate. */
  executeOnce(sessions: Sessions, client: number, sequence: number): boolean;
  /** The number of matching replies that a client needs. */
  repliesNeeded(f: number): number;
}

export const standardRules: Rules = {
  quorum: byzantineQuorum,

  authentic: ({ authentic }) => authentic,

  isNewVote: (voters, from) => !hasAgent(voters, from),

  isValidQC({ state, host, quorum }, { phase, view, block, signers }) {
    // The QC of the genesis block needs no signatures.
    if (view === GENESIS.view) return block === GENESIS.id;
    return (
      countAgents(signers) >= quorum &&
      verifySignatures(state.signatures, host, view, voteStatement(phase, block), signers)
    );
  },

  extendsJustify: (block) => block.parent === block.justify.block,

  safeNode: (replica, block) =>
    extendsFrom(replica, block, replica.lockedQC.block) || block.justify.view > replica.lockedQC.view,

  mayVote: (replica, phase, view) => view > replica.lastVotedView[phase],

  updateLock(replica, qc) {
    if (qc.view > replica.lockedQC.view) replica.lockedQC = qc;
  },

  isDecidingPhase: (phase) => phase === COMMIT_PHASE,

  isThreeChain: (oldest, child, grandchild) =>
    child.parent === oldest.id &&
    grandchild.parent === child.id &&
    child.view === oldest.view + 1 &&
    grandchild.view === child.view + 1,

  blockToCommit: (oldest) => oldest,

  executeOnce: markApplied,

  repliesNeeded: (f) => f + 1,
};

/** Views start at 1. The replicas take turns to lead, each for `tenure` views in a row. */
export const leaderOfView = ({ n, values }: Pick<HotStuff, 'n' | 'values'>, view: number): number =>
  Math.floor((view - 1) / values.tenure) % n;

/** The replica that counts the votes of a view: its leader or, in the chained protocol, the next view's. */
export const voteCollector = (hotstuff: HotStuff, view: number): number =>
  leaderOfView(hotstuff, hotstuff.chained ? view + 1 : view);
