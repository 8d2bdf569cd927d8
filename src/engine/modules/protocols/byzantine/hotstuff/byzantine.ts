// Sends the HotStuff messages that a Byzantine replica can tamper with. The exported functions cover the
// honest case too. An equivocating replica tells different replicas different things, and a lying one tells
// all the same falsehood. A QC is a quorum certificate for a block, and a block's `justify` is the QC that it
// carries.

import { EQUIVOCATING, HONEST, LYING } from '../../../../contract/host.ts';
import { createFakeBatch, isMalicious, randomSplit, sendTwoVersions } from '../shared/adversary.ts';
import { createFullAgentSet } from '../shared/agentSet.ts';
import { multicast, unicast } from '../shared/send.ts';
import { rememberForResend, storeBlock } from './replica.ts';
import { type HotStuff, voteCollector } from './rules.ts';
import { ALL_REPLICAS, GENESIS, GENESIS_QC } from './state.ts';
import { createLeaf } from './tree.ts';
import * as messages from './messages.ts';

/** The probabilities with which a Byzantine replica takes each opportunity to misbehave. */
const DUPLICATE_VOTE_PROBABILITY = 0.2;
const FORGED_HIGH_QC_PROBABILITY = 0.5;
const HIDDEN_HIGH_QC_PROBABILITY = 0.5;
const FALSE_WISH_PROBABILITY = 0.2;
/** The probability that a Byzantine leader sends a QC to all replicas, as an honest one does. */
const QC_TO_ALL_PROBABILITY = 0.4;
const FALSE_WISH_VIEWS_AHEAD = 1000;

/** A lying leader picks one of these at random for each proposal. */
const PROPOSAL_LIES = ['none', 'forgedRequest', 'staleQC', 'forgedQC'] as const;

/** A batch that no real client submitted. The adversary's own client signs it, unless it `isForged`. */
const inventBatch = ({ state, host }: HotStuff, agent: number, { isForged = false } = {}) =>
  createFakeBatch(host, state.fakeCount++, agent, !isForged);

const blockBytes = ({ batch }: messages.Block): number =>
  messages.VOTE_BYTES + messages.QC_BYTES + batch.bytes;

/**
 * Multicasts the leader's proposal, or a Byzantine leader's version of it. Returns the block that the leader
 * itself votes on.
 */
export function multicastProposal(hotstuff: HotStuff, agent: number, block: messages.Block): messages.Block {
  const { host } = hotstuff;
  // A lone replica has nobody to deceive, and would certify its own inventions without end.
  if (!isMalicious(host, agent) || host.n === 1) {
    const bytes = blockBytes(block);
    multicast(hotstuff, agent, messages.PROPOSAL, block, bytes);
    rememberForResend(hotstuff, agent, {
      view: block.view,
      to: ALL_REPLICAS,
      kind: messages.PROPOSAL,
      payload: block,
      bytes,
    });
    return block;
  }
  if (host.byzantine[agent] === EQUIVOCATING) return equivocate(hotstuff, agent, block);
  const falseBlock = createFalseProposal(hotstuff, agent, block);
  storeBlock(hotstuff, agent, falseBlock);
  multicast(hotstuff, agent, messages.PROPOSAL, falseBlock, blockBytes(falseBlock));
  return falseBlock;
}

/** Proposes the real block to one half of the honest replicas, and an invented one to the other. */
function equivocate(hotstuff: HotStuff, agent: number, block: messages.Block): messages.Block {
  const { host, state } = hotstuff;
  const replica = state.replicas[agent];
  const parent = replica.blocks.get(block.parent) ?? GENESIS;
  const fakeBlock = createLeaf(parent, block.view, inventBatch(hotstuff, agent), block.justify);
  // `side[to]` is 0 for a replica that gets the real block, and 1 for one that gets the invented block.
  const side = randomSplit(host, agent);
  replica.equivocation = { view: block.view, blocks: [block.id, fakeBlock.id], side };
  storeBlock(hotstuff, agent, fakeBlock);
  const versions = [block, fakeBlock];
  sendTwoVersions(host, agent, side, (to, version) =>
    unicast(hotstuff, agent, to, messages.PROPOSAL, versions[version], blockBytes(versions[version])),
  );
  voteBlindly(hotstuff, agent, fakeBlock);
  return block;
}

/** What a lying leader proposes in place of `block`. */
function createFalseProposal(hotstuff: HotStuff, agent: number, block: messages.Block): messages.Block {
  const { host, state } = hotstuff;
  const lie = PROPOSAL_LIES[host.chance.at(agent).below(PROPOSAL_LIES.length)];
  if (lie === 'none') return block;
  const { blocks } = state.replicas[agent];
  if (lie === 'forgedRequest') {
    const parent = blocks.get(block.parent) ?? GENESIS;
    return createLeaf(parent, block.view, inventBatch(hotstuff, agent, { isForged: true }), block.justify);
  }
  const known = [...blocks.values()];
  const forkPoint = known[host.chance.at(agent).below(known.length)];
  return lie === 'staleQC'
    ? forkWithStaleQC(hotstuff, agent, forkPoint, block.view)
    : forkWithForgedQC(hotstuff, agent, forkPoint, block.view);
}

/**
 * Extends an earlier block, with the genuine QC that one of its children carries. Without one, extends
 * genesis.
 */
function forkWithStaleQC(
  hotstuff: HotStuff,
  agent: number,
  forkPoint: messages.Block,
  view: number,
): messages.Block {
  const { blocks } = hotstuff.state.replicas[agent];
  const child = [...blocks.values()].find(({ justify }) => justify.block === forkPoint.id);
  const staleQC = child?.justify ?? GENESIS_QC;
  const parent = blocks.get(staleQC.block) ?? GENESIS;
  return createLeaf(parent, view, inventBatch(hotstuff, agent), staleQC);
}

/**
 * Extends an earlier block by two invented ones, and claims that the first was certified in the previous
 * view.
 */
function forkWithForgedQC(
  hotstuff: HotStuff,
  agent: number,
  forkPoint: messages.Block,
  view: number,
): messages.Block {
  const parent = createLeaf(forkPoint, view - 1, inventBatch(hotstuff, agent), forkPoint.justify);
  storeBlock(hotstuff, agent, parent);
  return createLeaf(parent, view, inventBatch(hotstuff, agent), forgeQC(hotstuff, parent.id, view - 1));
}

/** A QC that claims every replica's signature, and so does not verify. */
const forgeQC = ({ n }: HotStuff, block: number, view: number): messages.QuorumCertificate =>
  Object.freeze({ phase: messages.PREPARE_PHASE, view, block, signers: createFullAgentSet(n) });

/** A Byzantine replica votes for every block it sees, in all phases at once, and sometimes twice. */
export function voteBlindly(hotstuff: HotStuff, agent: number, { id, view }: messages.Block): void {
  const { chained, host } = hotstuff;
  const leader = voteCollector(hotstuff, view);
  // Chained HotStuff has only one phase of voting.
  const lastPhase = chained ? messages.PREPARE_PHASE : messages.COMMIT_PHASE;
  for (let phase = messages.PREPARE_PHASE; phase <= lastPhase; phase++) {
    const vote: messages.Vote = Object.freeze({ phase, view, block: id });
    if (leader === agent) {
      hotstuff.callbacks.handleVote(hotstuff, agent, agent, vote);
      continue;
    }
    unicast(hotstuff, agent, leader, messages.VOTE, vote, messages.VOTE_BYTES);
    if (host.chance.at(agent).flip(DUPLICATE_VOTE_PROBABILITY))
      unicast(hotstuff, agent, leader, messages.VOTE, vote, messages.VOTE_BYTES);
  }
}

/**
 * Multicasts the QC that ends a phase of Basic HotStuff. A Byzantine leader may keep it from some replicas.
 */
export function multicastPhaseQC(
  hotstuff: HotStuff,
  agent: number,
  kind: number,
  qc: messages.QuorumCertificate,
): void {
  const { host, n } = hotstuff;
  if (!isMalicious(host, agent)) {
    multicast(hotstuff, agent, kind, qc, messages.QC_BYTES);
    rememberForResend(hotstuff, agent, {
      view: qc.view,
      to: ALL_REPLICAS,
      kind,
      payload: qc,
      bytes: messages.QC_BYTES,
    });
    return;
  }
  const isChosen = chooseQCRecipients(hotstuff, agent, qc);
  for (let to = 0; to < n; to++) {
    if (to === agent) continue;
    if (host.byzantine[to] !== HONEST || isChosen(to))
      unicast(hotstuff, agent, to, kind, qc, messages.QC_BYTES);
  }
}

/**
 * Which honest replicas get a Byzantine leader's QC. If it proposed two blocks, they are the half that
 * received the certified one. Otherwise they are a random half, or sometimes all.
 */
function chooseQCRecipients(
  { host, state }: HotStuff,
  agent: number,
  qc: messages.QuorumCertificate,
): (to: number) => boolean {
  const { equivocation } = state.replicas[agent];
  if (equivocation?.view === qc.view && equivocation.blocks.includes(qc.block)) {
    // The result is not needed, but omitting the draw would shift the agent's later random numbers.
    host.chance.at(agent).flip(QC_TO_ALL_PROBABILITY);
    const certifiedSide = equivocation.blocks.indexOf(qc.block);
    return (to) => equivocation.side[to] === certifiedSide;
  }
  const side = randomSplit(host, agent);
  const chosenSide = host.chance.at(agent).below(2);
  const sendsToAll = host.chance.at(agent).flip(QC_TO_ALL_PROBABILITY);
  return (to) => sendsToAll || side[to] === chosenSide;
}

/** The highest QC that a replica reports to a new leader. A Byzantine replica may hide it or forge one. */
export function corruptHighQC(
  hotstuff: HotStuff,
  agent: number,
  highQC: messages.QuorumCertificate,
): messages.QuorumCertificate {
  const { host, state } = hotstuff;
  if (!isMalicious(host, agent)) return highQC;
  const { view } = state.replicas[agent];
  if (host.byzantine[agent] === LYING && host.chance.at(agent).flip(FORGED_HIGH_QC_PROBABILITY)) {
    const fakeBlock = createLeaf(GENESIS, view, inventBatch(hotstuff, agent), GENESIS_QC);
    return forgeQC(hotstuff, fakeBlock.id, view);
  }
  return host.chance.at(agent).flip(HIDDEN_HIGH_QC_PROBABILITY) ? GENESIS_QC : highQC;
}

/**
 * The view that a replica asks the others to enter (see pacemaker.ts). A lying one may name a far later view.
 */
export function corruptWish({ host }: HotStuff, agent: number, view: number): number {
  const lies = host.byzantine[agent] === LYING && host.chance.at(agent).flip(FALSE_WISH_PROBABILITY);
  return lies ? view + FALSE_WISH_VIEWS_AHEAD : view;
}
