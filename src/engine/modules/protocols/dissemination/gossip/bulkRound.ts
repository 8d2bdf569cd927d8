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

/**
 * A fast path for a round in which no contact fails and an agent's updates fit in one word. It gives the same
 * result as `contactPeers`, but runs in short loops over many agents, which V8 compiles early and the CPU
 * pipelines well. Each step rewrites the first `count` entries of `callers` and returns the new count.
 */
export function contactInBulk(state: GossipState, host: Host, mode: string, fanout: number): void {
  const { graph, n } = host;
  const { seen, informed } = state;
  // `first` and `end` count words of `informed`, each of which covers 32 agents.
  const wordsPerChunk = Math.floor(CHUNK_SIZE / 32 / fanout);
  for (let first = 0; first < informed.length; first += wordsPerChunk) {
    const end = Math.min(informed.length, first + wordsPerChunk);
    let count =
      mode === 'push'
        ? listInformed(informed, first, end, callers)
        : listAll(32 * first, Math.min(n, 32 * end));
    if (host.down > 0) count = keepRunning(host.alive, count);
    if (!graph.complete || n === 1) count = keepConnected(graph, count);
    if (count === 0) continue;
    reportEach(host, callers, count, RULES.contact);
    if (fanout > 1) count = repeatCallers(count, fanout);
    drawPeers(host, count);
    state.contacts += count;
    sendContacts(host, seen.bits, mode, count);
  }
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
    const row = offsets[agent];
    peers[i] = targets[row + chance.at(agent).below(offsets[agent + 1] - row)];
  }
}

/** `bits[agent]` is the agent's set of updates, which is the value of the messages that it pushes. */
function sendContacts(host: Host, bits: BitArray, mode: string, count: number): void {
  if (mode === 'pull')
    return host.sendMany(callers, peers, count, PULL_REQUEST, 0, wordMessageBytes(host, 0));
  if (mode === 'push-pull') return sendInGroups(host, bits, PUSH_PULL, count);
  const slot = soleLiveSlot(host);
  if (slot < 0) return sendInGroups(host, bits, PUSH, count);
  // Only one update is being spread, so all callers have the same set.
  const word = 1 << slot;
  host.sendMany(callers, peers, count, PUSH, word, wordMessageBytes(host, word));
}

/** Consecutive callers with the same updates share one `sendMany`. Those with none send a pull request. */
function sendInGroups(host: Host, bits: BitArray, kind: number, count: number): void {
  let next = 0;
  while (next < count) {
    const word = bits[callers[next]];
    let size = 0;
    while (next < count && bits[callers[next]] === word) {
      groupCallers[size] = callers[next];
      groupPeers[size] = peers[next];
      size += 1;
      next += 1;
    }
    const groupKind = word === 0 ? PULL_REQUEST : kind;
    host.sendMany(groupCallers, groupPeers, size, groupKind, word, wordMessageBytes(host, word));
  }
}
