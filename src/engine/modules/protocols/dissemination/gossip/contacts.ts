// The gossip algorithm: whom an agent contacts, and what it does with a message.
//
// A message carries a set of updates as a bit set. If the set fits in one 32-bit word (`seen.words === 1`), that
// word is the message's numeric value. Otherwise the words are its payload. See shared/updateSets.ts.

import { degree, neighbour } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import { HEADER_BYTES } from '../../shared/seenSet.ts';
import {
  acceptSet,
  copyWords,
  copyWordsExcept,
  isEmpty,
  sendSet,
  setMessageBytes,
  type SetPayload,
  wordMessageBytes,
} from '../../shared/updateSets.ts';
import { RULES } from './explanation.ts';
import { observeInformer } from './informers.ts';
import { PULL_REPLY, PULL_REQUEST, PUSH, PUSH_PULL } from './messages.ts';
import type { Values } from './params.ts';
import { type GossipState, isInformed, markInformed } from './state.ts';

/** Each running agent from `first` (inclusive) to `end` contacts `fanout` random neighbours. */
export function contactPeers(
  state: GossipState,
  host: Host,
  values: Values,
  first: number,
  end: number,
): void {
  const { seen, informed } = state;
  const { graph, alive } = host;
  const { fanout, contactLoss: failureRate } = values;
  const mayPush = values.mode !== 'pull';
  const pulls = values.mode !== 'push';
  const pushKind = pulls ? PUSH_PULL : PUSH;
  // Consecutive agents usually have the same updates, so `word` and `bytes` are recomputed only if they differ.
  let word = 0;
  let bytes = HEADER_BYTES;
  for (let agent = first; agent < end; agent++) {
    const neighbourCount = degree(graph, agent);
    if (neighbourCount === 0 || alive[agent] === 0) continue;
    const pushes = mayPush && isInformed(informed, agent);
    if (!pushes && !pulls) continue;

    const kind = pushes ? pushKind : PULL_REQUEST;
    let payload: SetPayload;
    if (seen.words > 1) {
      payload = pushes ? copyWords(seen, agent) : undefined;
      bytes = setMessageBytes(host, 0, payload);
    } else if (mayPush && seen.bits[agent] !== word) {
      word = seen.bits[agent];
      bytes = wordMessageBytes(host, word);
    }

    host.log?.followed(agent, RULES.contact);
    state.contacts += fanout;
    const { chance } = host;
    for (let i = 0; i < fanout; i++) {
      const peer = neighbour(graph, agent, chance.at(agent).below(neighbourCount));
      // `chance` is still on the agent's random stream, which `at` has selected.
      if (failureRate > 0 && chance.flip(failureRate)) state.failedContacts += 1;
      else host.send(agent, peer, kind, word, payload, bytes);
    }
  }
}

/** Keeps the new updates in a message, and replies if the message asks for updates. */
export function receiveMessage(
  state: GossipState,
  host: Host,
  values: Values,
  to: number,
  from: number,
  kind: number,
  word: number,
  payload: unknown,
): void {
  const { seen, informed } = state;
  if (kind !== PULL_REQUEST) {
    // Most messages bring nothing new. With one word, a single comparison shows that.
    const hasAll = seen.words === 1 && (word & ~seen.bits[to]) === 0;
    const newThisRound = tracksNewUpdates(values) ? state.newThisRound : null;
    const observer = observeInformer(state, host, to);
    const newCount = hasAll ? 0 : acceptSet(seen, host, to, from, word, payload as SetPayload, newThisRound);
    observer?.accepted(from);
    host.log?.followed(to, newCount > 0 ? RULES.learn : RULES.ignore);
    if (newCount > 0) markInformed(informed, to);
    else host.redundant();
  }
  const asksForUpdates = kind === PULL_REQUEST || kind === PUSH_PULL;
  if (asksForUpdates && isInformed(informed, to)) sendPullReply(state, host, to, from);
}

/** Whether `state.newThisRound` is needed. Only pull replies in synchronous rounds read it. */
export const tracksNewUpdates = ({ timing, mode }: Values): boolean => timing === 'rounds' && mode !== 'push';

/** Replies with the updates that the agent had at the start of the round. */
function sendPullReply({ seen, newThisRound }: GossipState, host: Host, agent: number, peer: number): void {
  host.log?.followed(agent, RULES.reply);
  if (seen.words === 1) {
    const word = seen.bits[agent] & ~newThisRound[agent];
    if (word !== 0) host.send(agent, peer, PULL_REPLY, word, undefined, wordMessageBytes(host, word));
    return;
  }
  const set = copyWordsExcept(seen, newThisRound, agent);
  if (!isEmpty(set)) sendSet(host, agent, peer, PULL_REPLY, set, setMessageBytes(host, set[0], set));
}
