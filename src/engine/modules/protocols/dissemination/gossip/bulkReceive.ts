// Receives many gossip messages at once. The result equals that of `receiveMessage` in contacts.ts for each,
// but a run with a million agents is much faster.

import type { Host } from '../../../../contract/host.ts';
import { isCurrent } from '../../shared/seenSet.ts';
import { receiveMessage, tracksNewUpdates } from './contacts.ts';
import { reportEach, RULES } from './explanation.ts';
import { PULL_REPLY, PUSH } from './messages.ts';
import type { Values } from './params.ts';
import { type GossipState, soleLiveSlot } from './state.ts';

/** The number of messages processed together. */
const CHUNK_SIZE = 4096;

/** Scratch space for the receivers in one chunk. Nothing is kept between calls. */
const agents = new Int32Array(CHUNK_SIZE);

/** Handles `count` messages, from `from[i]` to `to[i]`, that have the same kind and the same set of updates. */
export function receiveInBulk(
  state: GossipState,
  host: Host,
  values: Values,
  to: Int32Array,
  from: Int32Array,
  word: number,
  kind: number,
  count: number,
): void {
  const needsNoReply = kind === PUSH || kind === PULL_REPLY;
  const hasFastPath = needsNoReply && state.seen.words === 1;
  const needsSenders = state.informers !== null;
  if (hasFastPath && !tracksNewUpdates(values) && !needsSenders) {
    const wasHandled = tryAcceptSoleUpdate(state, host, to, word, count);
    if (wasHandled) return;
  }
  const { bits } = state.seen;
  const { log } = host;
  let redundant = 0;
  for (let i = 0; i < count; i++) {
    const bringsNothingNew = hasFastPath && (word & ~bits[to[i]]) === 0;
    if (bringsNothingNew) {
      log?.followed(to[i], RULES.ignore);
      redundant += 1;
    } else receiveMessage(state, host, values, to[i], from[i], kind, word, undefined);
  }
  host.redundant(redundant);
}

/**
 * Gives the update in `word` to the first `count` agents in `to`. It applies only if that is the only update
 * being spread and the host accepts bulk reports. Otherwise it does nothing and returns false.
 */
function tryAcceptSoleUpdate(
  { seen, informed }: GossipState,
  host: Host,
  to: Int32Array,
  word: number,
  count: number,
): boolean {
  const { learnedMany, log } = host;
  const slot = soleLiveSlot(host);
  if (!learnedMany || slot < 0 || word !== 1 << slot || !isCurrent(host, slot)) return false;
  const { bits } = seen;
  for (let first = 0; first < count; first += CHUNK_SIZE) {
    const length = Math.min(CHUNK_SIZE, count - first);
    agents.set(to.subarray(first, first + length));
    if (log)
      for (let i = 0; i < length; i++) if (bits[agents[i]] & word) log.followed(agents[i], RULES.ignore);
    const candidates = keepUninformed(informed, length);
    const accepted = markEachInformed(informed, candidates);
    for (let i = 0; i < accepted; i++) bits[agents[i]] = word;
    reportEach(host, agents, accepted, RULES.learn);
    if (accepted > 0) learnedMany(agents, accepted, slot);
    host.redundant(length - accepted);
  }
  return true;
}

/**
 * Removes informed agents from the first `length` entries of `agents`, and returns how many remain. The loop
 * is unrolled, and it writes every agent but advances only past uninformed ones, because a branch per agent
 * would be unpredictable. The last one to three entries are kept unchecked; `markEachInformed` filters them.
 */
function keepUninformed(informed: Int32Array, length: number): number {
  let count = 0;
  let i = 0;
  const unrolledLength = length & ~3; // Rounded down to a multiple of 4.
  for (; i < unrolledLength; i += 4) {
    const a = agents[i];
    const b = agents[i | 1];
    const c = agents[i | 2];
    const d = agents[i | 3];
    // The lowest bit of each of these is that agent's bit in `informed`.
    const aInformed = informed[a >> 5] >> a;
    const bInformed = informed[b >> 5] >> b;
    const cInformed = informed[c >> 5] >> c;
    const dInformed = informed[d >> 5] >> d;
    if (aInformed & bInformed & cInformed & dInformed & 1) continue;
    agents[count] = a;
    count += ~aInformed & 1;
    agents[count] = b;
    count += ~bInformed & 1;
    agents[count] = c;
    count += ~cInformed & 1;
    agents[count] = d;
    count += ~dInformed & 1;
  }
  while (i < length) agents[count++] = agents[i++];
  return count;
}

/** Marks `agents` as informed and keeps only those that were not, once each. Returns how many remain. */
function markEachInformed(informed: Int32Array, length: number): number {
  let count = 0;
  for (let i = 0; i < length; i++) {
    const agent = agents[i];
    const before = informed[agent >> 5];
    informed[agent >> 5] = before | (1 << agent);
    if (((before >> agent) & 1) === 0) agents[count++] = agent;
  }
  return count;
}
