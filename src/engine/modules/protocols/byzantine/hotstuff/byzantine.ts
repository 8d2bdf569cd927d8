// The messages that a Byzantine replica can tamper with. The exported functions also cover the honest case.

import { EQUIVOCATING, HONEST, LYING } from '../../../../contract/host.ts';
import { createFakeBatch, isMalicious, randomSplit } from '../shared/adversary.ts';
import { addAgent, createAgentSet } from '../shared/agentSet.ts';
import { multicast, unicast } from '../shared/send.ts';
import { rememberForResend, storeBlock } from './replica.ts';
import { type HotStuff, leaderOfView } from './rules.ts';
import { ALL_REPLICAS, GENESIS, GENESIS_QC } from './state.ts';
import { createLeaf } from './tree.ts';
import * as messages from './messages.ts';

const nextFakeBatch = ({ state, host }: HotStuff, agent: number, authentic: boolean) =>
  createFakeBatch(host, state.fakeCount++, agent, authentic);

const blockBytes = ({ batch }: messages.Block): number =>
  messages.VOTE_BYTES + messages.QC_BYTES + batch.bytes;

/**
 * Multicasts the leader's proposal, or a Byzantine leader's version of it. Returns the block that the leader
 * itself votes on.
 */
export function multicastProposal(hotstuff: HotStuff, agent: number, block: messages.Block): messages.Block {
  const { host } = hotstuff;
  if (!isMalicious(host, agent)) {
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

/**
 * Proposes a different block to each half of the honest replicas, and both to Byzantine ones. Sometimes
 * everyone gets both.
 */
function equivocate(hotstuff: HotStuff, agent: number, block: messages.Block): messages.Block {
  const { host, n, state } = hotstuff;
  const replica = state.replicas[agent];
  const parent = replica.blocks.get(block.parent) ?? GENESIS;
  const fakeBlock = createLeaf(parent, block.view, nextFakeBatch(hotstuff, agent, true), block.justify);
  const side = randomSplit(host, agent);
  replica.equivocation = { view: block.view, blocks: [block.id, fakeBlock.id], side };
  storeBlock(hotstuff, agent, fakeBlock);
  const bothToAll = host.chance.at(agent).flip(0.3);
  for (let to = 0; to < n; to++) {
    if (to === agent) continue;
    const getsOnlyOne = host.byzantine[to] === HONEST && !bothToAll;
    if (!getsOnlyOne || side[to] === 0)
      unicast(hotstuff, agent, to, messages.PROPOSAL, block, blockBytes(block));
    if (!getsOnlyOne || side[to] === 1)
      unicast(hotstuff, agent, to, messages.PROPOSAL, fakeBlock, blockBytes(fakeBlock));
  }
  voteBlindly(hotstuff, agent, fakeBlock);
  return block;
}

/**
 * A lying leader picks one of four at random: the real block, a forged request, a stale QC or a forged QC.
 */
function createFalseProposal(hotstuff: HotStuff, agent: number, block: messages.Block): messages.Block {
  const { host, state } = hotstuff;
  const replica = state.replicas[agent];
  const attack = host.chance.at(agent).below(4);
  if (attack === 0) return block;
  if (attack === 1) {
    const parent = replica.blocks.get(block.parent) ?? GENESIS;
    return createLeaf(parent, block.view, nextFakeBatch(hotstuff, agent, false), block.justify);
  }
  const known = [...replica.blocks.values()];
  const parent = known[host.chance.at(agent).below(known.length)];
  if (attack === 2) {
    // Reuse the QC that an existing child holds for this earlier block.
    const child = known.find((candidate) => candidate.justify.block === parent.id);
    const justify = child?.justify ?? GENESIS_QC;
    return createLeaf(
      replica.blocks.get(justify.block) ?? GENESIS,
      block.view,
      nextFakeBatch(hotstuff, agent, true),
      justify,
    );
  }
  const fakeParent = createLeaf(parent, block.view - 1, nextFakeBatch(hotstuff, agent, true), parent.justify);
  storeBlock(hotstuff, agent, fakeParent);
  return createLeaf(
    fakeParent,
    block.view,
    nextFakeBatch(hotstuff, agent, true),
    forgeQC(hotstuff, fakeParent.id, block.view - 1),
  );
}

/** A QC that claims every replica's signature, and so does not verify. */
function forgeQC({ n }: HotStuff, block: number, view: number): messages.QuorumCertificate {
  const signers = createAgentSet(n);
  for (let agent = 0; agent < n; agent++) addAgent(signers, agent);
  return Object.freeze({ phase: messages.PREPARE_PHASE, view, block, signers });
}

/** A Byzantine replica votes for every block it sees, in all phases at once, and sometimes twice. */
export function voteBlindly(hotstuff: HotStuff, agent: number, { id, view }: messages.Block): void {
  const { chained, host } = hotstuff;
  const leader = leaderOfView(hotstuff, chained ? view + 1 : view);
  const lastPhase = chained ? messages.PREPARE_PHASE : messages.COMMIT_PHASE;
  for (let phase = messages.PREPARE_PHASE; phase <= lastPhase; phase++) {
    const vote: messages.Vote = Object.freeze({ phase, view, block: id });
    if (leader === agent) {
      hotstuff.callbacks.handleVote(hotstuff, agent, agent, vote);
      continue;
    }
    unicast(hotstuff, agent, leader, messages.VOTE, vote, messages.VOTE_BYTES);
    if (host.chance.at(agent).flip(0.2))
      unicast(hotstuff, agent, leader, messages.VOTE, vote, messages.VOTE_BYTES);
  }
}

/**
 * Basic: multicasts a phase's QC. A Byzantine leader sends it only to the half that received that block, or
 * else usually to a random half.
 */
export function multicastPhaseQC(
  hotstuff: HotStuff,
  agent: number,
  kind: number,
  qc: messages.QuorumCertificate,
): void {
  const { host, n, state } = hotstuff;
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
  const { equivocation } = state.replicas[agent];
  // The index of the certified block among the two that this leader proposed, or -1 if it proposed only one.
  const half =
    equivocation !== null && equivocation.view === qc.view ? equivocation.blocks.indexOf(qc.block) : -1;
  const side = half >= 0 && equivocation !== null ? equivocation.side : randomSplit(host, agent);
  const targetHalf = half >= 0 ? half : host.chance.at(agent).below(2);
  const toAll = host.chance.at(agent).flip(0.4);
  for (let to = 0; to < n; to++)
    if (to !== agent && (host.byzantine[to] !== HONEST || side[to] === targetHalf || (toAll && half < 0)))
      unicast(hotstuff, agent, to, kind, qc, messages.QC_BYTES);
}

/** The highQC that a replica reports. A Byzantine replica may hide it or forge one. */
export function corruptHighQC(
  hotstuff: HotStuff,
  agent: number,
  highQC: messages.QuorumCertificate,
): messages.QuorumCertificate {
  const { host, state } = hotstuff;
  if (!isMalicious(host, agent)) return highQC;
  const { view } = state.replicas[agent];
  if (host.byzantine[agent] === LYING && host.chance.at(agent).flip(0.5))
    return forgeQC(
      hotstuff,
      createLeaf(GENESIS, view, nextFakeBatch(hotstuff, agent, true), GENESIS_QC).id,
      view,
    );
  return host.chance.at(agent).flip(0.5) ? GENESIS_QC : highQC;
}

/** A lying replica sometimes wishes for a view far in the future. */
export const corruptWish = ({ host }: HotStuff, agent: number, view: number): number =>
  host.byzantine[agent] === LYING && host.chance.at(agent).flip(0.2) ? view + 1000 : view;
