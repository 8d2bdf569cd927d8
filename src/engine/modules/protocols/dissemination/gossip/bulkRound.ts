// One gossip round for many agents at once. The result equals that of `contactPeers` in contacts.ts, but the work is
// done in short loops over many agents, which V8 compiles early and the CPU pipelines well.
//
// A set of updates is a bit mask, with one bit for each slot of `host.items`. A message's value is such a set.

import { degree, type Graph } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type { BitArray } from '../../shared/seenSet.ts';
import { wordMessageBytes } from '../../shared/updateSets.ts';
import { reportEach, RULES } from './explanation.ts';
import { PULL_REQUEST, PUSH, PUSH_PULL } from './messages.ts';
import { type GossipState, listInformed, soleLiveSlot } from './state.ts';

/** The maximum number of contacts drawn together. */
const CHUNK_SIZE = 8192;

/** Scratch space, in which `callers[i]` contacts `peers[i]`. Nothing is kept between calls. */
const callers = new Int32Array(CHUNK_SIZE);
const peers = new Int32Array(CHUNK_SIZE);
/** The same for the contacts that `sendInGroups` sends together. */
const groupCallers = new Int32Array(CHUNK_SIZE);
const groupPeers = new Int32Array(CHUNK_SIZE);

/** `state.informed` has one bit per agent, in 32-bit integers. A block is the agents of one such integer. */
const AGENTS_PER_BLOCK = 32;

/** Runs a round in which no contact fails and an agent's set of updates fits in one integer. */
export function contactInBulk(state: GossipState, host: Host, mode: string, fanout: number): void {
  const blockCount = state.informed.length;
  const blocksPerChunk = Math.floor(CHUNK_SIZE / AGENTS_PER_BLOCK / fanout);
  for (let firstBlock = 0; firstBlock < blockCount; firstBlock += blocksPerChunk) {
    const endBlock = Math.min(blockCount, firstBlock + blocksPerChunk);
    const callerCount = listCallers(state, host, mode, firstBlock, endBlock);
    if (callerCount === 0) continue;
    reportEach(host, callers, callerCount, RULES.contact);
    const contactCount = fanout > 1 ? repeatCallers(callerCount, fanout) : callerCount;
    drawPeers(host, contactCount);
    state.contacts += contactCount;
    sendContacts(host, state.seen.bits, mode, contactCount);
  }
}

/**
 * Fills `callers` with the agents of these blocks that make contacts, and returns their number. Each helper
 * rewrites the start of `callers` and returns the new count.
 */
function listCallers(
  { informed }: GossipState,
  host: Host,
  mode: string,
  firstBlock: number,
  endBlock: number,
): number {
  const { graph, n } = host;
  // Only informed agents have something to push, but any agent can pull.
  let count =
    mode === 'push'
      ? listInformed(informed, firstBlock, endBlock, callers)
      : listAll(AGENTS_PER_BLOCK * firstBlock, Math.min(n, AGENTS_PER_BLOCK * endBlock));
  if (host.down > 0) count = keepRunning(host.alive, count);
  // On a complete graph every agent has a neighbour, unless it is alone.
  if (!graph.complete || n === 1) count = keepConnected(graph, count);
  return count;
}

function listAll(first: number, end: number): number {
  for (let agent = first; agent < end; agent++) callers[agent - first] = agent;
  return end - first;
}

function keepRunning(alive: Uint8Array, count: number): number {
  let kept = 0;
  for (let i = 0; i < count; i++) if (alive[callers[i]] === 1) callers[kept++] = callers[i];
  return kept;
}

function keepConnected(graph: Graph, count: number): number {
  let kept = 0;
  for (let i = 0; i < count; i++) if (degree(graph, callers[i]) > 0) callers[kept++] = callers[i];
  return kept;
}

/** Repeats each caller in place. It works backwards, so that no entry is overwritten before it is read. */
function repeatCallers(count: number, times: number): number {
  for (let i = count * times - 1; i > 0; i--) callers[i] = callers[Math.floor(i / times)];
  return count * times;
}

/** Fills `peers` with a random neighbour of each caller. */
function drawPeers({ graph, chance }: Host, count: number): void {
  if (graph.complete) return chance.otherEach(callers, count, peers);
  const { offsets, targets } = graph;
  for (let i = 0; i < count; i++) {
    const agent = callers[i];
    const firstEdge = offsets[agent];
    const neighbourCount = offsets[agent + 1] - firstEdge;
    peers[i] = targets[firstEdge + chance.at(agent).below(neighbourCount)];
  }
}

/** `updatesOf[agent]` is the agent's set of updates, which is the value of the messages that it pushes. */
function sendContacts(host: Host, updatesOf: BitArray, mode: string, count: number): void {
  if (mode === 'pull')
    return host.sendMany(callers, peers, count, PULL_REQUEST, 0, wordMessageBytes(host, 0));
  if (mode === 'push-pull') return sendInGroups(host, updatesOf, PUSH_PULL, count);
  const slot = soleLiveSlot(host);
  const hasSoleUpdate = slot >= 0;
  if (!hasSoleUpdate) return sendInGroups(host, updatesOf, PUSH, count);
  // Only one update is being spread, so all callers have the same set.
  const updates = 1 << slot;
  host.sendMany(callers, peers, count, PUSH, updates, wordMessageBytes(host, updates));
}

/** Consecutive callers with the same updates share one `sendMany`. Those with none send a pull request. */
function sendInGroups(host: Host, updatesOf: BitArray, kind: number, count: number): void {
  let next = 0;
  while (next < count) {
    const updates = updatesOf[callers[next]];
    let size = 0;
    while (next < count && updatesOf[callers[next]] === updates) {
      groupCallers[size] = callers[next];
      groupPeers[size] = peers[next];
      size += 1;
      next += 1;
    }
    const groupKind = updates === 0 ? PULL_REQUEST : kind;
    host.sendMany(groupCallers, groupPeers, size, groupKind, updates, wordMessageBytes(host, updates));
  }
}
